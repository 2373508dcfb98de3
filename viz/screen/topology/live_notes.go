package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

const partRemovalTimer = "removal-timer"

// replicaNote stands beside the name of a machine's running broker. It may have no text.
func (f *flow) replicaNote(id api.NodeID, tp api.TP) nodeview.Text {
	note := nodeview.Text{Words: f.T.Words(theme.Body).Bold().In(f.T.Wait.Edge)}
	p := f.World.Clusters[0].Partition(tp.Topic, tp.Partition)
	isIneligible := p != nil && p.Leader == 0 && !p.InISR(id) && !slices.Contains(p.ELR, id)
	if isIneligible && f.in.Cue.Parts.Names(partAcks) {
		note.Forms = []string{f.in.Say("flow.not-eligible"), f.in.Say("flow.not-eligible-short")}
	}
	tellsCleaner := f.in.InSteps && f.in.Cue.Parts.Names(partCleaner) // its steps name the timer
	if !f.in.Cue.Parts.Names(partRemovalTimer) && !tellsCleaner {
		return note
	}
	if absent := f.awaitedReplica(id, tp); absent != 0 {
		note.Forms = []string{f.in.Say("flow.tombstone-held", "n", cluster.Number(absent)),
			f.in.Say("flow.tombstone-held-short")}
		return note
	}
	for _, d := range f.World.Deadlines() {
		if d.Kind != world.TombstoneRemoval || d.Node != id {
			continue
		}
		left := api.Span(d.At - f.World.Now)
		if left > api.Hour {
			left = (left + api.Hour/2) / api.Hour * api.Hour
		}
		ms := (left - left%api.Second).MS()
		note.Forms = []string{f.in.Say("flow.tombstone-left", "ms", ms),
			f.in.Say("flow.tombstone-left-short", "ms", ms)}
		if left <= 0 {
			note.Forms = []string{f.in.Say("flow.tombstone-due")}
		}
	}
	return note
}

// awaitedReplica is one that is off, and whose last report is behind a coordinating leader, or 0.
func (f *flow) awaitedReplica(leader api.NodeID, tp api.TP) api.NodeID {
	r := cluster.ReplicaOf(f.World, leader, tp.Topic, tp.Partition)
	if r == nil || r.Agreed == nil {
		return 0
	}
	for _, peer := range r.Agreed.Peers {
		if !cluster.Up(f.World, peer.Node) &&
			peer.Report.MCCO < max(r.Agreed.MCCO, r.Agreed.Measured.MCCO) {
			return peer.Node
		}
	}
	return 0
}

// emptyLogWords name the first and the last record that a leader with an empty log has lost, if all
// of them are known.
func (f *flow) emptyLogWords(l *shownLog) string {
	var lost []world.DamagedRecord
	for _, d := range f.World.Damage() {
		if d.Kind == "lost" && d.TP == l.tp {
			lost = append(lost, d.Records...)
		}
	}
	if !l.leads || len(lost) < 2 || int64(len(lost)) != f.World.Counters().Lost {
		return f.in.Say("flow.empty-log")
	}
	byOffset := func(x, y world.DamagedRecord) int { return int(x.Offset - y.Offset) }
	return f.in.Say("flow.empty-log-lost", "first", slices.MinFunc(lost, byOffset).Value,
		"last", slices.MaxFunc(lost, byOffset).Value)
}
