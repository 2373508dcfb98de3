//go:build full

package search

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestShortestSchedules: what is found has the length that is known, and breaks what it says it
// breaks.
func TestShortestSchedules(t *testing.T) {
	for _, c := range stories {
		t.Run(c.name, func(t *testing.T) {
			s := c.begin(t, Options{States: cmp.Or(c.worlds, 12_000)})
			for !s.Work(100) {
			}
			p := s.Progress()
			t.Logf("%+v", p)
			if c.lines == 0 {
				require.NotEqual(t, Found, p.End, strings.Join(s.Lines(), "\n"))
				return
			}
			require.Equal(t, Found, p.End)
			require.Len(t, s.Lines(), c.lines, strings.Join(s.Lines(), "\n"))
			require.Equal(t, c.faults != "", s.Schedule().Fault >= 0)
			breaks, err := Breaks(s.Story(), s.Schedule().Invariant, s.options.AnyAck)
			require.NoError(t, err)
			require.True(t, breaks)
		})
	}
}

// TestTheResultIsTheSameForAnyWorkers, however the worlds are shared out.
func TestTheResultIsTheSameForAnyWorkers(t *testing.T) {
	one := stories[1].begin(t, Options{})
	for !one.Work(1) {
	}
	for _, workers := range []int{1, 3, 50} {
		s := stories[1].begin(t, Options{})
		own := make([]Worker, workers)
		for over := false; !over; {
			b := s.Batch(97)
			for i := b.Len() - 1; i >= 0; i-- {
				b.Expand(&own[i%workers], i)
			}
			over = s.Merge(b)
		}
		require.Equal(t, one.Lines(), s.Lines())
		require.Equal(t, one.Progress().States, s.Progress().States)
		require.Equal(t, one.Progress().Lines, s.Progress().Lines)
	}
}

// Lines are the schedule that was found, without the set-up; nil if none was.
func (s *Search) Lines() []string {
	if s.found == nil {
		return nil
	}
	return s.found.Lines
}
