package logrow

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
)

// DamageMarks has the look of each kind of damage.
var DamageMarks = map[string]logview.Mark{"lost": logview.Lost, "duplicated": logview.Duplicate,
	"reordered": logview.Wrong, "resurrected": logview.Wrong, "skipped": logview.Skipped,
	"reread": logview.ReadTwice, "blocked": logview.Unreadable}

// shown is the world whose damage is marked: it changes once a step is complete.
func shown(in *view.Input) *world.World {
	if in.Phase < 1 {
		return in.Before
	}
	return in.After
}

// Damage returns the damaged records of a partition in all clusters.
func Damage(in *view.Input, topic, part int32) []world.DamagedRun {
	type key struct {
		world *world.World
		tp    api.TP
	}
	k := key{world: shown(in), tp: api.TP{Topic: topic, Partition: part}}
	return view.Memo(in.Cache, k, func() []world.DamagedRun { return k.world.DamagedRuns(k.tp) })
}

// Lost returns the lost records of a partition in all clusters.
func Lost(in *view.Input, topic, part int32) (list []world.DamagedRun) {
	for _, run := range Damage(in, topic, part) {
		if run.Kind == "lost" {
			list = append(list, run)
		}
	}
	return list
}

// Marks returns the marks of damage on the record that a broker's log has at an offset. What
// consumers have done is marked on the leader. There are none while a question is open.
func Marks(in *view.Input, broker api.NodeID, topic, part int32, l *log.Log,
	offset int64) (marks logview.Mark) {
	if in.Cue.Question {
		return 0
	}
	tp := api.TP{Topic: topic, Partition: part}
	for _, p := range pointers(in, shown(in), broker.Cluster(), tp) {
		if p.Group == "" && p.Broker == broker && view.Offsets(p.Reread).Has(offset) {
			marks |= logview.ReadTwice
		}
	}
	for _, run := range Damage(in, topic, part) {
		if run.Kind == "lost" || !run.Covers(broker, l, offset) {
			continue
		}
		switch run.Kind {
		case "reordered":
			in.Explain(view.SymbolMisplaced)
		case "resurrected":
			in.Explain(view.SymbolStale)
		case "reread", "skipped":
			p := cluster.PartitionIn(in.After, run.Cluster, topic, part)
			if p == nil || p.Leader != broker {
				continue
			}
		}
		marks |= DamageMarks[string(run.Kind)]
	}
	return marks
}
