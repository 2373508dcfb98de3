//go:build full

package tests

import (
	"fmt"
	"slices"
	"testing"

	"highwater/viz/app"
)

// TestNoRawKeyReachesAReader looks at all that is said and drawn at every single step of every
// lesson, and at what the console answers.
func TestNoRawKeyReachesAReader(t *testing.T) {
	eachLesson(t, func(t *testing.T, name string) {
		s := session(t, app.Options{Start: name})
		for _, lang := range languages {
			say(t, s, "lang "+lang, "lesson "+name)
			for n := range s.Status().Steps + 1 {
				say(t, s, fmt.Sprintf("seek %d", n))
				noRaw(t, s, fmt.Sprintf("%s %s step %d", name, lang, n))
			}
			first := s.Status().Stops[0].ID
			for _, lines := range slices.Concat(dialogs, overlays(s, first, false)) {
				say(t, s, lines...)
				noRaw(t, s, fmt.Sprint(name, " ", lang, lines))
			}
		}
	})
}
