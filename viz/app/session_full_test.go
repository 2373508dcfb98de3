//go:build full

package app

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/tests/support/tally"
)

// TestNoLineBreaksASession: whatever is said in whatever order, there is a frame and a status.
func TestNoLineBreaksASession(t *testing.T) {
	accepted := tally.AtLeast(t, 200, "lines accepted")
	s := open(t, Options{})
	lines := []string{"step", "back", "next", "prev", "begin", "end", "play", "pause", "toggle",
		"seek 3", "seek beat=4.5", "seek beat=1e9", "seek beat=-3", "speed 8", "speed 1/4",
		"lang ru",
		"lang en", "theme dark", "theme light", "motion none", "motion full", "ui figure",
		"ui player",
		"compare", "select b1", "select events-0/b1/3", "select events-0/b1/0.log", "select",
		"zoom in", "zoom in", "zoom out", "zoom fit", "scroll 120", "undo", "redo", "future",
		"panel lessons", "panel keys", "panel link", "lesson segments", "lesson compaction",
		"variant snappy", "variant none", "set codec=zstd", "do wait 5s", "do clean b1",
		"do produce app events count=7 size=300", "answer guess 1", "why segment-full",
		"help produce", "show files"}
	rapid.Check(t, func(rt *rapid.T) {
		for range rapid.IntRange(1, 12).Draw(rt, "n") {
			line := rapid.SampledFrom(lines).Draw(rt, "line")
			accepted.If(s.Do(line) == nil)
			s.Tick(time.Duration(rapid.IntRange(0, 100).Draw(rt, "ms")) * time.Millisecond)
			st := s.Status()
			require.NotEmpty(rt, st.Caption)
			require.NotEmpty(rt, st.Link)
			require.LessOrEqual(rt, st.Beat, st.Beats)
			f := s.Frame(760, 460)
			require.NotEmpty(rt, f.Ops)
			require.Same(rt, f, s.Frame(760, 460))
		}
	})
}

// TestEveryHitSaysSomethingThatWorks: clicking anything that can be clicked is a line that the
// session knows.
func TestEveryHitSaysSomethingThatWorks(t *testing.T) {
	n := 0
	everyStop(t, Options{}, func(name string, s *Session) {
		n++
		if n%5 != 1 {
			return
		}
		link, lesson := s.Link(), s.run().Lesson.ID
		f := s.Frame(1440, 900)
		seen := map[string]bool{}
		var lines []string
		for _, h := range f.Hits {
			if h.Line == "" || h.Off || h.Drag != 0 || seen[h.Line] || len(lines) > 60 {
				continue
			}
			seen[h.Line] = true
			lines = append(lines, h.Line)
		}
		for _, l := range lines {
			// An earlier click may have left the stop that offers these.
			if strings.HasPrefix(l, "slide") || strings.HasPrefix(l, "move") || l == "cure" {
				require.NoError(t, s.OpenLink(link), link)
			}
			if err := s.Do(l); err != nil {
				t.Errorf("%s: %q: %v", name, l, err)
			}
			if strings.HasPrefix(l, "lesson") || strings.HasPrefix(l, "variant") ||
				strings.HasPrefix(l, "set") || strings.HasPrefix(l, "do") ||
				strings.HasPrefix(l, "compare") || s.run().IsMachine() ||
				s.run().Lesson.ID != lesson {
				require.NoError(t, s.OpenLink(link), link)
			}
		}
		require.NoError(t, s.OpenLink(link), link)
	})
}
