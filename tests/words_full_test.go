//go:build full

package tests

import (
	"fmt"
	"slices"
	"testing"
)

// checkNoRawKey looks at all that is said and drawn at every single step of a lesson, and at
// what the console answers.
func checkNoRawKey(t *testing.T, l lessonSessions) {
	name, s := l.name, l.window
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
}
