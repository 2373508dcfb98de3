//go:build full

package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestTasksAreSolvedThroughMenus finds the commands of each task's last hint in the menus.
func TestTasksAreSolvedThroughMenus(t *testing.T) {
	s := open(t, Options{Motion: "none", Lang: "en"})
	for _, l := range sampleLessons(t, s) {
		if l.ClockRuns {
			continue // its challenges have tests of their own
		}
		t.Run(l.ID, func(t *testing.T) {
			for i := range max(len(l.Variants), 1) {
				begin := []string{"lesson " + l.ID, "seek stop=free"}
				if len(l.Variants) > 0 {
					begin = slices.Insert(begin, 1, "variant "+l.Variants[i].ID)
				}
				t.Run(begin[len(begin)-2], func(t *testing.T) {
					do(t, s, begin...)
					require.NotNil(t, s.taskStop(), "the lesson has no task")
					tasks := s.taskStop().Tasks
					checkTaskTexts(t, tasks)
					do(t, s, "wait 1ms", "jump 1d")
					require.False(t, s.goals()[0].Done, "done by letting a day pass")
					do(t, s, "undo", "undo")
					solve(t, s, tasks, func(i int, command string) { useHint(t, s, i, command) })
					do(t, s, begin...)
					solve(t, s, tasks, func(_ int, command string) { useMenus(t, s, command) })
				})
			}
		})
	}
}
