package layers

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/node"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/words/damage"
)

// addFooter has the lines of words under a flow's logs.
func (f *flow) addFooter(m *stage.Model) {
	add := func(row stage.Row, id string, texts ...stage.Text) {
		if texts != nil {
			row.Shape, row.Marks = stage.Tags, []stage.Mark{stage.Words{ID: id, Texts: texts}}
			m.Footer = append(m.Footer, row)
		}
	}
	if f.cast.lane == stage.AttemptsLane {
		add(stage.Row{Name: "topic", Rank: 1, Keep: stage.KeepAir}, "topic", f.topicName())
	}
	others := stage.Row{Name: "partition-list", Rank: 2, Keep: stage.KeepTable, Named: true}
	if f.only != nil && len(f.DamagedPartitions()) < 2 { // a button leads back to the others
		others.Keep, others.Named = stage.KeepAir, false
	}
	add(others, "others", f.otherPartitions()...)
	states, isTrouble := f.brokerStates()
	brokers := stage.Row{Name: "brokers", Rank: 30, Keep: stage.KeepAir}
	if isTrouble {
		brokers.Keep, brokers.Named = stage.KeepDetail, true
	}
	add(brokers, "broker-states", states...)
	add(stage.Row{Name: "damage", Rank: 40, Keep: stage.KeepWires, Named: true}, "damage",
		f.gaugeTexts()...)
}

func (f *flow) topicName() stage.Text {
	name := cluster.TopicName(f.World, f.partitions[0].topic)
	return stage.Text{ID: "topic", Tone: stage.Muted, Anchor: draw.End,
		Forms: []string{f.in.Say("flow.topic", "name", name), name}}
}

// otherPartitions names those that have no row. From a damaged one, it leads to the other damaged
// ones.
func (f *flow) otherPartitions() (texts []stage.Text) {
	var names []string
	for _, tp := range f.Partitions {
		hasRow := slices.ContainsFunc(f.partitions, func(s *partition) bool { return s.tp() == tp })
		if !hasRow && f.in.Cue.Scene.Cast.Topics.Allows(cluster.TopicName(f.World, tp.Topic)) {
			names = append(names, f.World.PartName(tp.Topic, tp.Partition))
		}
	}
	if names == nil {
		return nil
	}
	for _, tp := range f.DamagedPartitions() {
		name := f.World.PartName(tp.Topic, tp.Partition)
		if f.only != nil && tp != *f.only && f.in.Name == "" && !f.in.InSteps {
			texts = append(texts, stage.Text{Tone: stage.Bad, IsBold: true,
				Forms: []string{f.in.Say("cluster.also-damaged", "name", name), name},
				Line:  "view damage partition:" + name})
		}
	}
	return append(texts, say(stage.Muted, "+ "+strings.Join(names, ", "),
		f.in.Say("flow.more-partitions", "n", len(names))))
}

// brokerStates lists the brokers whose trouble no row tells, and after them, with the part
// "followers", the healthy ones that have no row of their own.
func (f *flow) brokerStates() (texts []stage.Text, isTrouble bool) {
	var healthy []stage.Text
	for _, id := range cluster.Brokers(f.World) {
		state, name := worstState(f.World, id), f.in.Say("stage.broker", "n", cluster.Number(id))
		hasRow := (&cast{seats: f.cast.seats}).seatOf(id) != nil
		leads := slices.ContainsFunc(f.partitions,
			func(s *partition) bool { return s.leader == id })
		words := state.Text(f.in, f.in.Theme.Words(theme.Body))
		pair := []stage.Text{{Forms: []string{name}, IsBold: true, Line: "select " + id.String(),
			IsSelected: f.pointsAt(id.String())}, {Forms: words.Forms, Ink: words.Words.Colour}}
		switch {
		case f.isWhole || !f.in.Cue.Scene.Cast.Brokers.Allows(id.String()):
		case hasRow && (state == node.Online || state == node.OutOfSync || state.Halted()):
		case hasRow && state == node.Slow && f.live == nil && len(f.partitions) == 1 && !leads:
		case state != node.Online:
			texts = append(texts, pair...)
		case f.shows(partFollowers):
			healthy = append(healthy, pair...)
		}
	}
	return append(texts, healthy...), texts != nil
}

// worstState is the worst that can be said of a broker and its replicas.
func worstState(w *world.World, id api.NodeID) node.State {
	state := node.Condition(w, id)
	for _, tp := range cluster.Partitions(w) {
		p := cluster.PartitionOf(w, tp.Topic, tp.Partition)
		if p == nil || !slices.Contains(p.Replicas, id) {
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

// gaugeTexts count the damaged records by kind. A whole cluster also has the brokers' metrics.
func (f *flow) gaugeTexts() (texts []stage.Text) {
	if !f.shows(partDetails) {
		return nil
	}
	gauges := f.Gauges(f.in.Say)
	if !f.isWhole {
		gauges = gauges[:len(damage.Kinds)]
	}
	gauges = slices.DeleteFunc(gauges, func(g Gauge) bool { return g.Value == 0 })
	if f.isWhole {
		gauges = f.withMinISR(gauges)
	}
	for _, g := range gauges {
		text := stage.Text{Forms: []string{g.Name + " " + g.Text}, Tone: stage.Muted,
			Tip: f.in.Say(g.help), IsBold: g.alarm && g.line != ""}
		if g.alarm {
			text.Tone = stage.Bad
		}
		if g.Text != number(g.Value) {
			text.Tip += " " + f.in.Say("damage.help.internal")
		}
		if f.live != nil { // a lesson has no list of incidents
			text.Line = g.line
		}
		if strings.HasPrefix(text.Line, "why ") {
			text.Tip += " " + f.in.Say("damage.help.list")
		}
		texts = append(texts, text)
	}
	if f.isWhole {
		texts = append(texts, stage.Text{Tone: stage.Muted, Anchor: draw.End,
			Forms: []string{f.in.Say("cluster.legend"), f.in.Say("cluster.legend-short"), ""}})
	}
	return texts
}
