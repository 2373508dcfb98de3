package tests

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/testutil/taskcheck"
	"highwater/viz/app"
)

func TestTasksNeedThoughtAndCanBeSolved(t *testing.T) {
	eachLesson(t, func(t *testing.T, name string) {
		s := session(t, app.Options{Start: name, Chrome: app.Canvas, Lang: "ru", Motion: "none"})
		l := s.History().Lesson
		if l.ClockRuns {
			return // its challenges have no buttons, and tests of their own
		}
		for i := range max(len(l.Variants), 1) {
			link := "#lesson=" + name
			if i > 0 {
				link += "&variant=" + l.Variants[i].ID
			}
			require.NoError(t, s.OpenLink(link))
			require.NoError(t, s.Do("end"))
			assert.NoError(t, taskcheck.Solve(s, t.Logf), link)
		}
	})
}
