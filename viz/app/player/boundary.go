package player

import "highwater/sim/trace"

// KeepBoundary keeps step n from being folded into the clock steps that follow it. Steps and beats
// stay as they are.
func (r *Run) KeepBoundary(n int) {
	if n <= r.Timeline.ClockStart(r.Timeline.Len()) {
		return // only the clock steps after the last command are ever folded
	}
	tl := r.Timeline.WithBoundary(n)
	if tl == r.Timeline {
		return
	}
	r.Timeline, r.walk.Timeline = tl, tl
	if r.clock != nil {
		r.clock = trace.NewPlayer(tl, tl.Len())
	}
}
