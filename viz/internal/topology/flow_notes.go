package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/words/damage"
	"highwater/viz/theme"
)

// noteLine is the height of a line under the logs: that of the brokers, and that of the damage.
const noteLine = 20

// brokerNote is a broker's entry in its line.
type brokerNote struct {
	id    api.NodeID
	state node.State
}

// brokerNotes lists the brokers whose trouble no row tells, and after them, with the part
// "followers", the healthy ones that have no row of their own.
func (f *flow) brokerNotes(w *world.World) (notes []brokerNote) {
	var healthy []brokerNote
	for _, id := range cluster.Brokers(w) {
		state := worstState(w, id)
		hasRow := slices.ContainsFunc(f.rows, func(r *logRow) bool { return r.broker == id })
		switch {
		case hasRow && (state == node.Online || state == node.OutOfSync || state.Halted()):
		case state != node.Online:
			notes = append(notes, brokerNote{id: id, state: state})
		case f.draws("followers"):
			healthy = append(healthy, brokerNote{id: id, state: state})
		}
	}
	return append(notes, healthy...)
}

// worstState is the worst that can be said of a broker and its replicas.
func worstState(w *world.World, id api.NodeID) node.State {
	state := node.Condition(w, id)
	for _, tp := range Partitions(w) {
		if !slices.Contains(w.Clusters[0].Partition(tp.Topic, tp.Partition).Replicas, id) {
			continue
		}
		switch r := node.ReplicaOf(w, id, tp.Topic, tp.Partition); {
		case r.Deposed && !state.Halted():
			return node.Deposed
		case r.Role == node.OutOfSync && state == node.Online:
			state = node.OutOfSync
		}
	}
	return state
}

// drawBrokers writes as many brokers as fit in their line. A narrow one names only bad states.
func (f *flow) drawBrokers() {
	const gap, nameGap = 16, 5
	line, words := f.brokerBox, f.T.Words(theme.Body)
	if line.Empty() {
		return
	}
	notes := f.brokerNotes(f.World)
	usual := words.Bold().Width(f.in.Say("stage.broker", "n", 1)+f.in.Say(node.Online.Key())) +
		nameGap + gap
	narrow := line.W < usual*float32(len(notes))
	for _, note := range notes {
		name := f.in.Say("stage.broker", "n", cluster.Number(note.id))
		width := words.Bold().Width(name) + 1
		if width > line.W {
			return
		}
		if !narrow || note.state != node.Online {
			_, rest := line.CutLeft(width, nameGap)
			stateWidth := note.state.Text(f.in, words).Write(f.Kit, rest)
			if stateWidth == 0 {
				return
			}
			width += nameGap + stateWidth
		}
		var b draw.Box
		b, line = line.CutLeft(width, gap)
		f.label(b, words.Bold(), name)
		f.target(b, note.id.String(), name)
		f.highlightNode(b.Pad(-3, 0), note.id)
	}
}

// isDamaged reports whether the stop has counters of damage to show.
func (f *flow) isDamaged() bool {
	if !f.draws("client-details") || f.in.Cue.Question {
		return false
	}
	counters, all := f.end.Counters(), f.end.Damage()
	return slices.ContainsFunc(damage.Kinds[:],
		func(kind string) bool { return damage.Total(counters, all, kind) > 0 })
}

// drawDamage counts the damaged records by kind.
func (f *flow) drawDamage() {
	if !f.damageBox.Empty() {
		f.gaugeLine(f.damageBox, slices.DeleteFunc(f.Gauges(f.in.Say),
			func(g Gauge) bool { return g.line == "" || g.Value == 0 }), theme.Body)
	}
}
