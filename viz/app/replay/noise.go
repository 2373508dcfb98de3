package replay

import (
	"cmp"

	"highwater/sim/world"
)

// Another setting shifts the timing of everything, so small differences mean nothing.
const (
	// noise is a number of records or seconds, and noiseShare the divisor of the larger value.
	noise      = 2
	noiseShare = 5
	// unnoticedWait is the longest wait in seconds that is not yet a stall.
	unnoticedWait = 3
)

// compare is negative if the measure is clearly better in a than in b, and positive if it is worse.
// A stall that is still open is worse than one that has ended.
func compare(m *world.Measure, a, b *world.Outcome) int {
	if m.Stall != nil && (m.Stall(a).Open || m.Stall(b).Open) {
		return cmp.Compare(openPartitions(m.Stall(a)), openPartitions(m.Stall(b)))
	}
	x, y := m.Of(a), m.Of(b)
	switch {
	case m.Stall != nil:
		x, y = max(x, unnoticedWait), max(y, unnoticedWait)
	case !m.Seconds && (x == 0 || y == 0):
		return cmp.Compare(x, y)
	}
	if difference := max(x-y, y-x); difference < noise || difference <= max(x, y)/noiseShare {
		return 0
	}
	return cmp.Compare(x, y)
}

func openPartitions(s *world.Stall) int {
	if !s.Open {
		return 0
	}
	return len(s.Partitions)
}
