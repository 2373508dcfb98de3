package lessonsearch

import (
	"slices"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/line"
)

// A link to a lesson of the library leads into the book or to a scene's page, and only on request
// to the lesson's own player. web/js/way.js has the same rules.

// ScenePage is the name of the page that shows one scene, beside the lessons.
const ScenePage = "scene"

// HasScenes is false for a machine, a level and the sandbox, which keep their player.
func HasScenes(l *lesson.Lesson) bool {
	return slices.ContainsFunc(l.Blocks, func(b lesson.Block) bool { return b.Verb == "scene" })
}

// NeedsPlayer reports whether a link asks for a layout, or has what its reader did in the player.
func NeedsPlayer(l link.Link) bool {
	keys := []string{"ui", "j", "whatif", "topic", "cure", "steps", "follow"}
	return slices.ContainsFunc(keys, l.Has)
}

// IsBare reports whether a link's keys name nothing inside its lesson.
func IsBare(l link.Link) bool {
	return l.Without("lesson", "route", "v", "lang", "theme", "motion", "back").Fragment() == ""
}

// SceneLink leads from the directory of a language to the scene that a link names or stops in, or
// else to its lesson's first.
func SceneLink(l link.Link) link.Link {
	if !slices.ContainsFunc([]string{"scene", "from", "to"}, l.Has) {
		l = l.With("scene", "")
	}
	return l.Without("route").On(ScenePage + "/")
}

// Scene is a scene of a lesson's first variant.
type Scene struct {
	Name  string
	Stops []string
	// Section is nil if the book does not draw it.
	Section *Section
}

// ScenesOf lists those of a lesson in their order, with the stops that their figures show.
func (b Book) ScenesOf(l *lesson.Lesson) (scenes []Scene, err error) {
	stops, err := l.Outline("")
	aside := stopsAside(l)
	for _, stop := range stops {
		if stop.Scene == "" || slices.Contains(aside, stop.Stop) {
			continue
		}
		if len(scenes) == 0 || scenes[len(scenes)-1].Name != stop.Scene {
			scenes = append(scenes, Scene{Name: stop.Scene})
		}
		scene := &scenes[len(scenes)-1]
		scene.Stops = append(scene.Stops, stop.Stop)
		if scene.Section == nil {
			scene.Section = b.Find(Place{Lesson: l.ID, Stop: stop.Stop})
		}
	}
	return scenes, err
}

// stopsAside are a lesson's questions, advice and tasks.
func stopsAside(l *lesson.Lesson) (stops []string) {
	for _, b := range l.Blocks {
		if !slices.Contains([]string{"say", "ask", "sandbox"}, b.Verb) {
			continue
		}
		ln, err := line.Parse(b.Text)
		if _, isAdvice := ln.Get("advice"); err == nil && (b.Verb != "say" || isAdvice) {
			stops = append(stops, ln.Value("at"))
		}
	}
	return stops
}
