package incident

import (
	"slices"

	"highwater/core/api"
	"highwater/core/trace"
	"highwater/core/world"
)

const (
	// ClockSkipMax is the longest time that the clock skips with its background traffic.
	ClockSkipMax = 10 * api.Minute
	// checkInterval exceeds the default intervals at which brokers check the ISR, transactions and
	// compacted logs.
	checkInterval = 20 * api.Second
)

// SkipCommand returns the command that lets time pass after step n until the next wait of a kind,
// or of any kind if that is empty, has had its effect. It is empty if there is no such wait.
func SkipCommand(tl *trace.Timeline, n int, kind world.DeadlineKind) string {
	probe := trace.NewPlayer(tl, n)
	start, waits := probe.World().Now, Waits(probe.World())
	i := slices.IndexFunc(waits, func(w Wait) bool { return kind == "" || w.Kind == kind })
	if i < 0 {
		return ""
	}
	wait := waits[i]
	left := max(api.Span(wait.At-start), api.Millisecond)
	if left > ClockSkipMax {
		return "jump " + (left + checkInterval).String()
	}
	// The clock fails only at the limit of a history, which the command will then report.
	for step := left; probe.RunClock(step) == nil; step = api.Second / 2 {
		w := probe.World()
		pending := slices.ContainsFunc(Waits(w), func(o Wait) bool {
			return o.Kind == wait.Kind && o.Node == wait.Node && o.At == wait.At
		})
		left = api.Span(w.Now - start)
		if !pending || w.Now > max(wait.At, start).Add(checkInterval) {
			break
		}
	}
	return "wait " + left.String()
}
