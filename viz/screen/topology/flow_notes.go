package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/view"
	"highwater/viz/words/damage"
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
func (l *flowLayout) brokerNotes(w *world.World, cue *view.Cue) (notes []brokerNote) {
	var healthy []brokerNote
	for _, id := range cluster.Brokers(w) {
		state := worstState(w, id)
		hasRow := slices.ContainsFunc(l.hosts, func(h host) bool { return h.broker == id })
		switch {
		case !cue.Scene.Cast.Brokers.Allows(id.String()):
		case hasRow && (state == node.Online || state == node.OutOfSync || state.Halted()):
		case hasRow && state == node.Slow && l.labelsSlow && !l.leadsOnStage(w, id):
		case state != node.Online:
			notes = append(notes, brokerNote{id: id, state: state})
		case cue.Parts.Shows(partFollowers):
			healthy = append(healthy, brokerNote{id: id, state: state})
		}
	}
	return append(notes, healthy...)
}

// leadsOnStage ignores the topics that the scene does not show.
func (l *flowLayout) leadsOnStage(w *world.World, id api.NodeID) bool {
	return slices.ContainsFunc(l.hosts, func(h host) bool {
		tp := h.rows[0].choices[0]
		return cluster.LeaderOf(w, tp.Topic, tp.Partition) == id
	})
}

// brokersRow is the line of brokers, which matters only if one is in trouble.
func (c *cast) brokersRow(l *flowLayout) planner.Row {
	row := planner.Row{Name: rowBrokers, Priority: keepQuiet}
	for _, stop := range c.stops {
		notes := l.brokerNotes(stop.After, &stop.Cue)
		if len(notes) == 0 {
			continue
		}
		row.Size = noteLine
		if notes[0].state != node.Online {
			row.Priority, row.Named = keepBrokers, true
		}
	}
	return row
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

func (f *flow) drawBrokers() {
	if line := f.Row(rowBrokers).Pad(flowGap, 0); !line.Empty() {
		logview.Note(f.Kit, "broker-states", line, func() { f.writeBrokers(line) })
	}
}

// writeBrokers writes as many brokers as fit in their line. A narrow one names only bad states.
func (f *flow) writeBrokers(line draw.Box) {
	const gap, nameGap = 16, 5
	words := f.T.Words(theme.Body)
	notes := f.brokerNotes(f.World, &f.in.Cue)
	usual := words.Bold().Width(f.in.Say("stage.broker", "n", 1)+f.in.Say(node.Online.Key())) +
		nameGap + gap
	narrow := line.W < usual*float32(len(notes))
	for _, note := range notes {
		name := f.in.Say("stage.broker", "n", cluster.Number(note.id))
		nameWidth, stateWidth := words.Bold().Width(name)+1, float32(0)
		state := note.state.Text(f.in, words)
		if !narrow || note.state != node.Online {
			room := line.W - nameWidth - nameGap - 1
			stateWidth = nameGap + words.Width(logview.FirstFitting(words, room,
				state.Forms...)) + 1
		}
		if nameWidth+stateWidth > line.W {
			return
		}
		var b draw.Box
		b, line = line.CutLeft(nameWidth+stateWidth, gap)
		_, rest := b.CutLeft(nameWidth, nameGap)
		f.label(b, words.Bold(), name)
		state.Write(f.Kit, rest)
		f.target(b, note.id.String(), name)
		nodeview.Ring(f.Kit, b.Pad(-4, -1), f.pointsAt(note.id.String()))
	}
}

// isDamaged reports whether the stop has counters of damage to show.
func isDamaged(stop *view.Input) bool {
	if !stop.Cue.Parts.Shows(partDetails) {
		return false
	}
	counters, all := stop.After.Counters(), stop.After.Damage()
	return slices.ContainsFunc(damage.Kinds[:],
		func(kind string) bool { return damage.Total(counters, all, kind) > 0 })
}

// drawDamage counts the damaged records by kind.
func (f *flow) drawDamage() {
	line := f.Row(rowDamage).Pad(flowGap, 0)
	if line.Empty() || !f.draws(partDetails) {
		return
	}
	gauges := slices.DeleteFunc(f.Gauges(f.in.Say),
		func(g Gauge) bool { return g.line == "" || g.Value == 0 })
	logview.Note(f.Kit, rowDamage, line, func() {
		f.At(draw.Boxes, func() { f.gaugeLine(line, gauges, theme.Body) })
	})
}
