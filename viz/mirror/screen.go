package mirror

import (
	"slices"

	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/strip"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Screen draws the logs of a partition in all clusters above each other.
type Screen struct{}

// scene is one moment of one partition.
type scene struct {
	ui.Kit
	in          *view.Input
	topic, part int32
	lanes       []lane
	// link is the copy that the picture is about: the one that goes on, else the last one. Nil if
	// nobody has ever copied.
	link *cluster.Mirror
	// relay is what MirrorMaker 2 makes of the partition, nil if there is none.
	relay *cluster.Relay
	ends  *ended
	play  strip.Play
	ax    strip.Axis
	room  *layout
}

// The height in which two scenes can stand above each other, on a wide stage and on a narrow one.
const besideLeast, besideLeastNarrow = 420, 270

// Draw implements view.Screen.
func (Screen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	view.WithLegend(k, in, area.Pad(f.Margin(), 0), func(b draw.Box) { drawRuns(k, in, b) })
}

func drawRuns(k ui.Kit, in *view.Input, area draw.Box) {
	least := float32(besideLeast)
	if area.W < wideLeast {
		least = besideLeastNarrow
	}
	first, second := view.Halves(k, in, area, least)
	if drawOne(k, in, view.Named(k, in, first)); !second.Empty() {
		drawOne(k, in.Beside, view.Named(k, in.Beside, second))
	}
}

func drawOne(k ui.Kit, in *view.Input, area draw.Box) {
	s := sceneOf(k, in)
	if s == nil {
		logview.Placeholder(k, area, in.Say("stage.empty"))
		return
	}
	k.Clipped(area.Pad(-10, 0), func() { s.draw(area) })
}

// sceneOf reads a moment; nil if there is no partition yet.
func sceneOf(k ui.Kit, in *view.Input) *scene {
	s := &scene{Kit: k, in: in, play: strip.Playing(in)}
	s.topic, s.part = s.chosen()
	made := false
	for i := range cluster.Clusters(in.After) {
		s.lanes = append(s.lanes, s.laneOf(i))
		made = made || s.lanes[i].made
	}
	if !made {
		return nil
	}
	s.link, s.relay = s.linkOf(), cluster.RelayOf(in.After, s.topic, s.part)
	s.ends = s.endOf()
	if s.link != nil && s.link.Copy != nil && !s.lanes[s.link.From].made {
		from := &s.lanes[s.link.From] // what the copy knows is all that is left of the topic
		from.was, from.epoch = s.link.Copy.Epoch, s.link.Copy.Epoch
	}
	return s
}

// chosen is the partition that is looked at: that of what is selected, else the first one that is
// copied, else the first one.
func (s *scene) chosen() (topic, part int32) {
	switch q := &s.in.Select; q.Kind {
	case view.SelectRecord, view.SelectSegment, view.SelectMirror:
		if t := cluster.Topic(s.in.After, q.Topic); t != nil && !t.Internal() {
			return q.Topic, q.Part
		}
	}
	if topic, part, ok := s.in.Cue.Partition(s.in.After); ok &&
		cluster.TopicIn(s.in.After, 0, topic) != nil {
		return topic, part
	}
	for n := range int32(cluster.Topics(s.in.After)) {
		for i := range cluster.Clusters(s.in.After) {
			if cluster.MirrorIn(s.in.After, i, n, 0) != nil {
				return n, 0
			}
		}
	}
	return cluster.FirstTopic(s.in.After), 0
}

// linkOf is the copy that goes on, or the one of which was last written.
func (s *scene) linkOf() *cluster.Mirror {
	var last *cluster.Mirror
	at := -1
	for i := range s.lanes {
		m := s.lanes[i].copy
		if m == nil {
			continue
		}
		if !m.Ended() {
			return m
		}
		if n := s.notes(m); len(n) > 0 && n[len(n)-1].Step > at || last == nil {
			last, at = m, 0
			if len(n) > 0 {
				at = n[len(n)-1].Step
			}
		}
	}
	return last
}

// finger is the least size of what can be pressed.
const finger = 24

// press is something that can be pressed, large enough for a finger however small it is drawn.
func (s *scene) press(h draw.Hit) {
	h.Box = h.Box.Pad(min((h.Box.W-finger)/2, 0), min((h.Box.H-finger)/2, 0))
	s.Hit(h)
}

// atStop is the scene at the end of the transition.
func (s *scene) atStop() *scene {
	if in := s.in.AtStop(); in != s.in {
		if end := sceneOf(s.Kit, in); end != nil && end.topic == s.topic {
			return end
		}
	}
	return s
}

// weakened lists the rules that are switched off. Failing without truncation is listed only once
// the mirror has found a divergence: until then it changes nothing and would reveal the outcome.
func (s *scene) weakened() (rules []string) {
	diverged := s.link != nil && slices.ContainsFunc(s.notes(s.link),
		func(n note) bool { return n.Why == why.MirrorDiverged })
	for i := range s.lanes {
		for _, rule := range cluster.Weakened(s.in.After, i) {
			if (rule != "cut-first" || diverged) && !slices.Contains(rules, rule) {
				rules = append(rules, rule)
			}
		}
	}
	return rules
}

// draw draws the stop's diagram, or else the logs and the clients around them.
func (s *scene) draw(area draw.Box) {
	if s.diagram(area) {
		return
	}
	end := s.atStop()
	s.room = s.layoutIn(end, area)
	s.ax = s.room.ax
	s.in.Report(s.room.shortage)
	clients := s.room.clients.Around(s.in, s.room.body, s.weakened())
	switch s.room.picture {
	case mirroredLogs:
		clients.Draw(s.Kit, s.mirrored())
	case relayedLogs:
		clients.Draw(s.Kit, s.relayed(end))
	case comparedLogs:
		clients.Draw(s.Kit, s.compared(end))
	}
}

// mirrored draws the logs on one axis, with the mirror's states and the leader epochs under them.
func (s *scene) mirrored() view.Target {
	y, parts := s.room, &s.in.Cue.Parts
	for i := range s.lanes {
		s.drawCluster(&s.lanes[i])
	}
	s.between()
	if s.link != nil && !y.states.Empty() &&
		(parts.Shows(partStates) || s.in.Select.Kind == view.SelectMirror) {
		logview.Note(s.Kit, partStates, y.states, func() { s.state(y.states.Pad(clusterEdge, 0)) })
	}
	if s.link != nil && !y.epochs.Empty() && parts.Shows(partEpochRuler) {
		logview.Note(s.Kit, partEpochRuler, y.epochs, func() { s.epochs(y.epochs) })
	}
	return func(a *view.Action) (draw.Box, bool) {
		return y.seats[a.Broker.Cluster()].box, a.Broker != 0 && a.Topic == s.topic &&
			a.Part == s.part
	}
}
