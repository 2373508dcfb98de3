package incident

import (
	"slices"
	"strings"

	"highwater/explain/chain"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Causes returns the chain behind a notable event, beginning with the event itself.
func Causes(tl *trace.Timeline, n *world.Notable) []chain.Link {
	first := tl.StepAt(n.At)
	// Commands take no time, so several steps may end at that instant.
	for step := first; step <= tl.Len() && (step == first || tl.Step(step-1).At == n.At); step++ {
		if i := slices.Index(tl.Step(step).Events, n.Event); i >= 0 {
			return chain.Of(tl, step, i)
		}
	}
	return chain.OfWait(tl, first, n.Event) // a long clock step keeps only its latest events
}

// PassesTime reports whether a command only lets time pass, and so is the cause of nothing.
func PassesTime(command string) bool {
	verb, _, _ := strings.Cut(command, " ")
	return verb == "wait" || verb == "jump"
}
