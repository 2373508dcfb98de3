package incident

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/sim/world"
)

const (
	// ClockSkipMax is the longest time that the clock skips with all its background traffic.
	ClockSkipMax = 10 * api.Minute
	// checkInterval exceeds the default intervals at which brokers check the ISR, transactions and
	// compacted logs.
	checkInterval = 20 * api.Second
)

// span is the longest time from now until a wait has had its effect.
func (wait *Wait) span(now api.Time) api.Span {
	return max(api.Span(wait.At-now), api.Millisecond) + wait.late + checkInterval
}

// goesOnAs reports whether a wait at a later moment is still the same one.
func (wait *Wait) goesOnAs(later Wait) bool {
	if wait.isRoutine() { // each record can move its time
		return later.Kind == wait.Kind && later.TP == wait.TP && later.Offset == wait.Offset
	}
	return later.Kind == wait.Kind && later.Node == wait.Node && later.At == wait.At
}

// nextWait is the first wait of a kind. Without a kind, it is the first that is no routine.
func nextWait(w *world.World, kind world.DeadlineKind) *Wait {
	for _, wait := range Waits(w) {
		if wait.Kind == kind || kind == "" && !wait.isRoutine() {
			return &wait
		}
	}
	return nil
}

// SkipRefusal says why the next wait of a kind cannot be skipped. It is empty if it can.
func (w Words) SkipRefusal(kind world.DeadlineKind) string {
	if wait := nextWait(w.World, kind); wait != nil && wait.span(w.World.Now) > ClockSkipMax {
		return w.JumpRefusal(wait.span(w.World.Now))
	}
	return ""
}

// SkipCommand returns the command that lets time pass after step n until the next wait of a kind
// has had its effect. It is empty if there is no such wait.
func SkipCommand(tl *trace.Timeline, n int, kind world.DeadlineKind) string {
	probe := trace.NewPlayer(tl, n)
	start, wait := probe.World().Now, nextWait(probe.World(), kind)
	if wait == nil {
		return ""
	}
	longest := wait.span(start)
	if longest > ClockSkipMax {
		return JumpCommand(probe.World(), wholeSeconds(longest))
	}
	left := max(api.Span(wait.At-start), api.Millisecond)
	// The clock fails only at the limit of a history, which the command will then report.
	for step := left; probe.RunClock(step) == nil; step = api.Second / 2 {
		left = api.Span(probe.World().Now - start)
		if left >= longest || !slices.ContainsFunc(Waits(probe.World()), wait.goesOnAs) {
			break
		}
	}
	if wait.Kind == world.PollTimeout { // the member leaves by a request, which has to arrive
		left += probe.World().Net.Latency
	}
	return "wait " + left.String()
}
