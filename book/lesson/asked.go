package lesson

import (
	"fmt"
	"slices"

	"highwater/core/broker"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/shown"
	"highwater/sim/world"
)

// checklist says line by line what keeps the cleaner from a replica: the question, how it stands,
// its two numbers, and the changes of which one is enough.
func checklist(w *world.World, r *broker.Replica) []shown.Line {
	var out []shown.Line
	of := slices.IndexFunc(w.Brokers(), func(b *broker.Broker) bool {
		return slices.Contains(b.Replicas, r)
	})
	for _, c := range w.Brokers()[of].Checklist(w.Now, r) {
		out = append(out, shown.Check(&c))
	}
	return out
}

// retention says which files a check would take now, and why it stops at the next ones.
func retention(l *log.Log, now int64) []shown.Line {
	if l.Config.Compact && !l.Config.CleanerEnabled {
		return []shown.Line{
			shown.Because("no check, "+why.CleanerDisabled.String(), why.CleanerDisabled)}
	}
	r := l.Clone().DeleteOldSegments(now)
	var out []shown.Line
	for _, x := range r.Removed {
		codes := fmt.Sprintf("%020d.log goes, %s (%d, %d, %d)", x.Base, x.Why, x.A, x.B, x.C)
		out = append(out, shown.Because(codes, x.Why, "a", x.A, "b", x.B, "c", x.C))
	}
	for _, x := range r.Kept {
		codes := fmt.Sprintf("%020d.log stays, %s (%d, %d, %d)", x.Base, x.Why, x.A, x.B, x.C)
		out = append(out, shown.Because(codes, x.Why, "a", x.A, "b", x.B, "c", x.C))
	}
	return out
}
