package migrate

import (
	"maps"
	"slices"
)

// NamesOfScene lists one of today's scenes and then its predecessors, all as LESSON/SCENE. Saved
// progress keeps the names under which a reader has seen the scenes, and any of these counts.
func NamesOfScene(scene string) []string {
	names := []string{scene}
	for _, id := range slices.Sorted(maps.Keys(sections())) {
		for _, e := range sections()[id] {
			switch {
			case e.kind == "retells" && scene == id+"/"+e.now:
				names = append(names, e.was...)
			case e.kind == "scene" && scene == e.lesson+"/"+e.now:
				for _, was := range e.was {
					names = append(names, id+"/"+was)
				}
			}
		}
	}
	return names
}
