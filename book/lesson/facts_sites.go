package lesson

import (
	"highwater/core/api"
	"highwater/sim/world"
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
	records := func(n int64) (value, bool) { return value{n: w.Link.Real(n)}, true }
	switch what {
	case "writing":
		return value{n: int64(w.WritingSite() + 1)}, true
	case "linked":
		return value{n: oneIf(len(w.Clusters) > 1 &&
			!w.Net.IsCut(w.Clusters[0].Brokers[0].ID, w.Clusters[1].Brokers[0].ID))}, true
	case "risk":
		return records(w.AtRisk(w.WritingSite()).Records)
	case "risk-time":
		return roundedTime(w.AtRisk(w.WritingSite()).Span), true
	case "only-a":
		return records(w.AtRisk(0).Records)
	case "only-b":
		return records(w.AtRisk(1).Records)
	case "stranded":
		return records(w.Outcome().Stranded)
	case "deleted":
		return records(deletedRecords(w))
	case "reread":
		return records(w.Counters().Reread)
	case "skipped":
		return records(w.Counters().Skipped)
	}
	return switchoverFact(w, what)
}

// deletedRecords counts the lost records that are on no disk. Those that a stopped mirror has left
// behind in a site that is down are lost too, but that site still has them.
func deletedRecords(w *world.World) (count int64) {
	for t, topic := range w.Topics() {
		for p := range topic.Parts {
			tp := api.TP{Topic: int32(t), Partition: int32(p)}
			for _, run := range w.DamagedRuns(tp) {
				if run.Kind == "lost" && !isOnADisk(w, tp, run) {
					count += run.Count
				}
			}
		}
	}
	return count
}

func isOnADisk(w *world.World, tp api.TP, run world.DamagedRun) bool {
	for _, b := range w.Brokers() {
		if r := b.Replica(tp.Topic, tp.Partition); r != nil && run.Covers(b.ID, r.Log, run.From) {
			return true
		}
	}
	return false
}

func switchoverFact(w *world.World, what string) (value, bool) {
	var latest world.Switchover
	var finished int64
	var downtime api.Span
	for _, latest = range w.Switchovers() {
		finished += oneIf(latest.To >= 0 && latest.To != latest.From)
		downtime += latest.Downtime
	}
	ago := value{n: int64(w.Now - latest.ResumedAt), time: true,
		none: latest.ResumedAt == 0 || latest.To == latest.From}
	v, ok := map[string]value{
		"switches":     {n: finished},
		"ago":          ago,
		"missing":      {n: w.Link.Real(latest.Missing)},
		"missing-time": roundedTime(latest.MissingFor),
		"downtime":     roundedTime(downtime),
	}[what]
	return v, ok
}

// hasTopic also finds a topic that no command names, such as a copy by MirrorMaker 2.
func hasTopic(w *world.World, name string) bool {
	for i := range w.Clusters {
		if w.Clusters[i].Image().TopicIndex(name) >= 0 {
			return true
		}
	}
	return false
}

// roundedTime is a time in whole seconds or, under a second, in tenths.
func roundedTime(s api.Span) value {
	unit := api.Second
	if s < unit {
		unit /= 10
	}
	return value{n: int64((s + unit/2) / unit * unit), time: true}
}
