package lesson

import (
	"highwater/core/api"
	"highwater/core/world"
)

// siteFact is a client's cluster, or a fact of "sites", whose records are scaled to real ones.
func siteFact(w *world.World, who, what string) (value, bool) {
	switch p, m := w.Producer(who), w.Member(who); {
	case what == "site" && p != nil:
		return value{n: int64(p.Cluster + 1)}, true
	case what == "site" && m != nil:
		return value{n: int64(m.Cluster + 1)}, true
	case who != "sites":
		return value{}, false
	}
	records := func(n int64) value { return value{n: w.Link.Real(n)} }
	var latest world.Switchover
	var finished int64
	for _, latest = range w.Switchovers() {
		finished += oneIf(latest.To >= 0 && latest.To != latest.From)
	}
	risk, counters := w.AtRisk(w.WritingSite()), w.Counters()
	v, ok := map[string]value{
		"writing": {n: int64(w.WritingSite() + 1)},
		"linked": {n: oneIf(len(w.Clusters) > 1 &&
			!w.Net.IsCut(w.Clusters[0].Brokers[0].ID, w.Clusters[1].Brokers[0].ID))},
		"switches":     {n: finished},
		"risk":         records(risk.Records),
		"risk-time":    roundedTime(risk.Span),
		"only-a":       records(w.AtRisk(0).Records),
		"only-b":       records(w.AtRisk(1).Records),
		"reread":       records(counters.Reread),
		"skipped":      records(counters.Skipped),
		"missing":      records(latest.Missing),
		"missing-time": roundedTime(latest.MissingFor),
		"downtime":     roundedTime(latest.Downtime),
	}[what]
	return v, ok
}

// roundedTime is a time in whole seconds or, under a second, in tenths.
func roundedTime(s api.Span) value {
	unit := api.Second
	if s < unit {
		unit /= 10
	}
	return value{n: int64((s + unit/2) / unit * unit), time: true}
}
