package migrate

import (
	"maps"
	"slices"
	"strings"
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

// FormerProgress is the record of whole lessons that the desktop app once kept. It stays in the
// file, because nothing of a reader's is dropped.
type FormerProgress struct {
	Completed []string            `json:"completed,omitempty"`
	Visited   map[string][]string `json:"visited,omitempty"` // stops of unfinished lessons
	Solved    []string            `json:"solved,omitempty"`  // lessons whose tasks are done
}

// HasCompleted reports whether the lesson of a scene, given as LESSON/SCENE, was completed.
func (p *FormerProgress) HasCompleted(scene string) bool {
	lesson, _, _ := strings.Cut(scene, "/")
	return slices.Contains(p.Completed, lesson)
}
