package causescene

import (
	"slices"
	"strings"
)

// Scene is a part of a built-in lesson that shows one cause from start to end.
type Scene struct {
	Name string
	// keys are the lines of its Markdown block, apart from those that all have.
	keys string
	// Has lists the values of Kafka's configs that it plays with, as NAME=VALUE in English.
	Has []string
	// Stops are those of its lesson that it stands for, in the answer to a log message.
	Stops []string
}

// Block is the scene's figure in Markdown. It plays through, without waiting for the reader.
func (s Scene) Block() string {
	return "```highwater\n" + s.keys + "control: none\nhide: moves\nlines: titles\n```\n"
}

// Named returns a scene, and whether there is one.
func Named(name string) (Scene, bool) {
	return first(func(s Scene) bool { return s.Name == name })
}

// OfStop returns the scene that stands for a stop of a lesson, and whether there is one.
func OfStop(lesson, stop string) (Scene, bool) {
	return first(func(s Scene) bool {
		return strings.HasPrefix(s.keys, "lesson: "+lesson+"\n") && slices.Contains(s.Stops, stop)
	})
}

func first(fits func(Scene) bool) (Scene, bool) {
	if i := slices.IndexFunc(All, fits); i >= 0 {
		return All[i], true
	}
	return Scene{}, false
}
