package search

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/check"
)

func liveBytes() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.GC() // the second one empties the pools
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}

// TestASearchStopsAtItsMemoryBudget, and holds no more than its estimate says.
func TestASearchStopsAtItsMemoryBudget(t *testing.T) {
	c := story{invariant: check.AbortedStays, faults: "stop=1"}
	s := c.begin(t, Options{MemoryMB: reservedMB + 1})
	before := liveBytes()
	for !s.Work(100) {
	}
	require.Less(t, liveBytes()-before, 1_000_000)
	p := s.Progress()
	require.Equal(t, MemoryReached, p.End)
	require.Equal(t, 5_000, p.States)
	require.Equal(t, 7, p.Steps)
	require.Nil(t, s.Story())
}
