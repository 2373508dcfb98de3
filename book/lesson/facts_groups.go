package lesson

import "highwater/sim/world"

// groupFacts returns the facts of a group member, a group, "total" or "metric", and nil for any
// other subject. A group that exists in several clusters means the newest one.
func groupFacts(w *world.World, who string) (facts []named, state string) {
	if m := w.Member(who); m != nil {
		return []named{{"records", m.Records}, {"partitions", int64(len(m.Owned))},
			{"epoch", int64(m.Epoch)}, {"up", oneIf(m.Running)}}, ""
	}
	switch who {
	case "total":
		c := w.Counters()
		facts = []named{{"acknowledged", c.Acknowledged}, {"lost", c.Lost}, {"lag", c.Lag},
			{"duplicated", c.Duplicated}, {"reordered", c.Reordered}, {"reread", c.Reread},
			{"skipped", c.Skipped}, {"clusters", int64(len(w.Clusters))},
			{"wiped", wipedRecords(w)}}
	case "metric":
		for _, m := range w.Metrics(0).Named() {
			facts = append(facts, named{m.Name, m.Value})
		}
		active := len(w.Clusters) > 0 && !w.Clusters[0].Controller.NoQuorum
		facts = append(facts, named{"ActiveControllerCount", oneIf(active)})
	default:
		for _, g := range w.DescribeGroups() {
			if g.Name == who && brokerNamed(w, who) == nil {
				state = g.State
				facts = []named{{"lag", g.Lag}, {"members", int64(g.Members)},
					{"epoch", int64(g.Epoch)}, {"unprocessed", g.Unprocessed},
					{"idle", idleMembers(w, g)}, {"processing", slowestProcessing(w, who)}}
			}
		}
	}
	return facts, state
}

// slowestProcessing is the longest time per record among a group's members, in milliseconds.
func slowestProcessing(w *world.World, group string) (ms int64) {
	for i := range w.Members {
		if m := &w.Members[i]; m.Group == group {
			ms = max(ms, m.Processing.MS())
		}
	}
	return ms
}

func oneIf(condition bool) int64 {
	if condition {
		return 1
	}
	return 0
}

func wipedRecords(w *world.World) (count int64) {
	for _, d := range w.Wiped() {
		count += d.Count
	}
	return count
}
