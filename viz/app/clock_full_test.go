//go:build full

package app

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
)

// TestTimesAreSinceTheBeginning: nowhere in what is said at any step is there a time in
// milliseconds since 1970, however it is grouped.
func TestTimesAreSinceTheBeginning(t *testing.T) {
	const gap = "[\u00a0\u202f ,]?"
	epoch := regexp.MustCompile(`(^|[^.0-9])1` + gap + "70[0-9]" + gap + "[0-9]{3}" + gap +
		"[0-9]{3}" + gap + "[0-9]{3}")
	prefix := regexp.MustCompile("1" + gap + "70") // much faster: it starts with a literal
	require.True(t, epoch.MatchString("1\u202f700\u202f000\u202f003\u202f100"))
	s := open(t, Options{Motion: "none"})
	for _, l := range sampleLessons(t, s) {
		for i, lang := range []string{"en", "ru"} {
			do(t, s, "lang "+lang, "lesson "+l.ID)
			last := s.run().Timeline.Len()
			for n := range last + 1 {
				if n < last && !suite.InSample(n+i, 2) {
					continue
				}
				do(t, s, "seek "+itoa(n))
				_ = s.walk(1) // where there is something
				text := wordsOf(t, s.Status(), n == last)
				if !prefix.Match(text) {
					continue
				}
				if at := epoch.FindIndex(text); at != nil {
					assert.Fail(t, l.ID, "step %d: %s", n, text[max(at[0]-80, 0):at[1]+20])
				}
			}
		}
	}
}
