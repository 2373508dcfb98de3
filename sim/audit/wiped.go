package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// Wiped lists the acknowledged records that no log has, and that FindLosses has yet to count. Each
// cause names only the broker that wrote them.
func (a *Audit) Wiped(logsOf func(api.TP) []*log.Log) (list []Damage) {
	for _, r := range a.written {
		logs, kept := logsOf(r.TP), r.From
		for _, l := range logs {
			kept = max(kept, r.keptTo(l))
		}
		if kept == r.To {
			continue
		}
		for _, w := range a.writesIn(r.TP, kept, r.To) {
			hasRetry := func(l *log.Log) bool {
				return a.find(a.stream(w.process, w.TP), w.Batch, l) != nil
			}
			if w.Epoch != r.Epoch || w.Cluster != r.origin || slices.ContainsFunc(logs, hasRetry) {
				continue
			}
			from, to := max(w.From, kept), min(w.To, r.To)
			list = append(list, Damage{Kind: Lost, Cluster: r.cluster, TP: r.TP, From: from, To: to,
				Count: to - from, Cause: Cause{Broker: w.Broker},
				Records: w.records(from, to-from)})
		}
	}
	return list
}
