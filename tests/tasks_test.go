package tests

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/taskcheck"
)

// checkTasks requires that the tasks of every variant need thought, and can be solved.
func checkTasks(t *testing.T, in lessonSessions) {
	s := in.canvas
	say(t, s, "lang ru", "motion none")
	l := s.History().Lesson
	if l.ClockRuns {
		return // its challenges have no buttons, and tests of their own
	}
	for i := range max(len(l.Variants), 1) {
		link := "#lesson=" + in.name
		if i > 0 {
			link += "&variant=" + l.Variants[i].ID
		}
		require.NoError(t, s.OpenLink(link))
		require.NoError(t, s.Do("end"))
		assert.NoError(t, taskcheck.Solve(s, t.Logf), link)
	}
}
