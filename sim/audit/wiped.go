package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// Wiped lists the acknowledged records that no log has, and that FindLosses has yet to count. Each
// cause names only the broker that wrote them.
func (a *Audit) Wiped(logsOf func(api.TP) []*log.Log) (list []Damage) {
	isKept := func(w *Write) bool {
		return slices.ContainsFunc(logsOf(w.TP), func(l *log.Log) bool { return a.keptIn(w, l) })
	}
	for _, r := range a.written {
		kept := r.From
		for _, l := range logsOf(r.TP) {
			kept = max(kept, r.keptTo(l))
		}
		if kept == r.To {
			continue
		}
		a.splitMissing(&r, kept, isKept, func(w *Write, gone Range) {
			list = append(list, Damage{Kind: Lost, Cluster: r.cluster, TP: r.TP, From: gone.From,
				To: gone.To, Count: gone.To - gone.From, Cause: Cause{Broker: w.Broker},
				Records: w.records(gone.From, gone.To-gone.From)})
		})
	}
	return list
}
