package course

import (
	"slices"

	"highwater/book/migrate"
)

// Place is where a lesson stands on its route, in words. Only programs follow its steps.
type Place struct {
	ID       string   `json:"id"`
	Title    string   `json:"title"`
	Position string   `json:"position"` // "3 of 9", or that the lesson is optional
	Lessons  []string `json:"lessons"`  // the required ones
	Next     Step     `json:"next"`
	Optional []Step   `json:"optional"` // the lessons that Next skips
}

// Step leads to a lesson.
type Step struct {
	Lesson string `json:"lesson"`
	Label  string `json:"label"`
	Line   string `json:"line"`
}

// Visit is what a session has seen of a lesson.
type Visit struct {
	Stops   []string `json:"stops"` // all that complete the lesson
	Visited []string `json:"visited"`
	Solved  bool     `json:"solved,omitempty"` // its tasks are done
}

// Progress is what the desktop app stores; web/js/progress.js does the same in a browser.
type Progress struct {
	migrate.FormerProgress
	Scenes []string `json:"scenes,omitempty"` // LESSON/SCENE seen in chapters
}

// RecordScene notes that a figure, given as LESSON/SCENE, has been seen.
func (p *Progress) RecordScene(scene string) {
	if !slices.Contains(p.Scenes, scene) {
		p.Scenes = append(p.Scenes, scene)
	}
}

// CountRead counts the scenes that have been read, under any of their names.
func (p *Progress) CountRead(scenes []string) (read int) {
	for _, scene := range scenes {
		if slices.ContainsFunc(migrate.NamesOfScene(scene), p.hasRead) {
			read++
		}
	}
	return read
}

// hasRead reports whether a scene's figure has been seen, or its lesson completed.
func (p *Progress) hasRead(scene string) bool {
	return slices.Contains(p.Scenes, scene) || p.HasCompleted(scene)
}
