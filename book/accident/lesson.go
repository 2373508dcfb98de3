package accident

import (
	"fmt"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/search"
)

// Words are the texts of a lesson that was found.
type Words struct {
	Title lesson.Say
	// Fault is said after the last line that makes trouble, Broken in the end.
	Fault, Broken lesson.Say
}

// Lesson is what a search has found as the text of a lesson file, which plays as it is.
func Lesson(f *search.Schedule, words Words) string {
	first := "lesson id=found part=replication screen=replicas"
	if f.OfCopies {
		first = "lesson id=found part=mirroring screen=mirror"
	}
	told := []lesson.Told{{Line: first, Say: words.Title}}
	for _, l := range f.Setup {
		told = append(told, lesson.Told{Line: l})
	}
	for i, l := range f.Lines {
		told = append(told, lesson.Told{Line: l})
		if i == f.Fault {
			told = append(told, lesson.Told{Line: "say at=fault", Say: words.Fault})
		}
	}
	last := "check"
	if len(f.Broken) > 0 {
		last = fmt.Sprintf("check broken=(%s)", strings.Join(f.Broken, ", "))
	}
	return lesson.Write(append(told, lesson.Told{Line: last},
		lesson.Told{Line: "say at=broken", Say: words.Broken}))
}
