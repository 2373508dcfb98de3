package trace

import "slices"

// Thinned returns the same history with less memory. After the pinned steps, it keeps only the
// stored worlds whose steps pass a test, and plays the others again when they are asked for.
func (t *Timeline) Thinned(keeps func(step int) bool) *Timeline {
	out := *t
	out.snaps = slices.DeleteFunc(slices.Clone(t.snaps),
		func(s snap) bool { return s.at > t.pinned && !keeps(s.at) })
	return &out
}
