//go:build full

package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheNotesOfTheLessonsFindRoom(t *testing.T) {
	notes := 0
	s := open(t, Options{Motion: "none", UI: "figure"})
	for _, lang := range []string{"en", "ru"} {
		do(t, s, "lang "+lang)
		for _, l := range allLessons(t, s) {
			do(t, s, "lesson "+l.ID)
			for _, stop := range s.run().Stops {
				note := strings.ReplaceAll(stop.Picture.Note.In(lang), "\u00a0", " ")
				if note == "" {
					continue
				}
				notes++
				do(t, s, "seek stop="+stop.ID)
				for _, size := range calloutSizes {
					assert.Contains(t, calloutText(t, s, size.X, size.Y), note,
						"%s/%s, %v", l.ID, stop.ID, size)
				}
			}
		}
	}
	assert.Greater(t, notes, 80)
}
