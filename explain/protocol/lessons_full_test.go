//go:build full

package protocol

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/core/event"
	"highwater/sim/trace"
	"highwater/sim/world"
)

func TestEveryLessonCanBeObservedAndDescribed(t *testing.T) {
	paths, err := filepath.Glob("../../assets/lessons/*.lesson")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			source, err := os.ReadFile(path)
			require.NoError(t, err)
			l, err := lesson.Parse(filepath.Base(path), source)
			require.NoError(t, err)
			run, err := l.Play("", nil)
			require.NoError(t, err)
			observeAll(t, run.Timeline)
		})
	}
}

func observeAll(t *testing.T, tl *trace.Timeline) {
	var idle bool
	var kept *world.World
	tl.Observe(1, tl.Len(), func(h trace.Happening, w *world.World) bool {
		kept = w.Clone()
		idle = h.Message != nil && Describe(kept, h.Message).Idle
		return true
	}, func(h trace.Happening, w *world.World) bool {
		kept = w.Clone()
		for _, e := range h.Events {
			require.False(t, idle && (e.Kind == event.Fetched || e.Kind == event.FetchRefused ||
				e.Kind == event.HighWatermarkMoved), "step %d: %s is not idle", h.Step, h.Cause)
		}
		return true
	})
	require.Equal(t, tl.World(tl.Len()).Hash(), kept.Hash())
}
