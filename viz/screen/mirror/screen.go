package mirror

import (
	"cmp"
	"slices"

	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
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
	// lanes has the topic in each site, and logs all that are drawn.
	lanes   []lane
	logs    []*lane
	clients []client
	// link is the copy that the picture is about: the one that goes on, else the last one. Nil if
	// nobody has ever copied.
	link *cluster.Mirror
	// relays are the MirrorMakers that copy the partition.
	relays []cluster.Relay
	ends   *ended
	play   strip.Play
	ax     stage.Axis
	room   *layout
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
	const targetOverhang = 3 // the click target of a squeezed record is higher than its row
	k.Clipped(area.Pad(-10, -targetOverhang), func() { s.draw(area) })
}

// sceneOf reads a moment; nil if there is no partition yet.
func sceneOf(k ui.Kit, in *view.Input) *scene {
	s := &scene{Kit: k, in: in, play: strip.Playing(in)}
	s.topic, s.part = s.chosen()
	made := false
	for i := range cluster.Clusters(in.After) {
		s.lanes = append(s.lanes, s.laneOf(i, s.topic))
		made = made || s.lanes[i].made
	}
	if !made {
		return nil
	}
	s.link, s.relays = s.linkOf(), s.relaysOf()
	s.listLogs()
	s.clients = s.clientsAt(s.told(), in.Told())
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
		if t := cluster.Topic(s.in.After, q.Topic); t != nil && !t.Internal() &&
			(len(s.in.After.Makers) == 0 || cluster.IsRelayed(s.in.After, q.Topic)) {
			return q.Topic, q.Part
		}
	}
	if topic, ok := cluster.TopicNamed(s.in.After, cmp.Or(s.in.Cue.Scene.Cast.Topics...)); ok {
		return topic, 0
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

// linkOf is the copy that goes on, or else the one that ran last.
func (s *scene) linkOf() *cluster.Mirror {
	var last *cluster.Mirror
	for i := range s.lanes {
		m := s.lanes[i].copy
		if m == nil {
			continue
		}
		if !m.Ended() && (m.Copy != nil || m.Desired != mirror.Ended) {
			return m
		}
		isLatest := func(latest world.Mirroring) bool { return latest.Name == m.Name }
		if last == nil || slices.ContainsFunc(s.account().mirroring, isLatest) {
			last = m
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
	if s.isLive() || slices.Contains(s.in.Cue.Parts.Hidden, rowNotice) {
		return nil
	}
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

// isLive reports whether the clock runs by itself, so that only the present is known.
func (s *scene) isLive() bool { return s.in.Mirrors == nil }

// draw draws the stop's diagram, or else the sites.
func (s *scene) draw(area draw.Box) {
	drawn, wanted := s.diagram(area)
	if drawn {
		return
	}
	y := s.layoutIn(area)
	s.room, s.ax = y, y.ax
	if !wanted { // a figure grows to the height of its diagram, and not of this substitute
		s.in.Report(y.shortage)
	}
	s.in.Notice(s.weakened()).Draw(s.Kit,
		draw.B(y.notice.X, y.body.Y-y.notice.H, y.notice.W, y.notice.H))
	for site := range s.lanes {
		if s.drawSite(site); s.in.Steps != nil {
			s.declareWires(site)
		}
	}
	s.drawClients()
	if y.copiers != nil {
		s.drawCopiers()
	} else {
		s.drawLink()
	}
	s.drawEndLine()
	s.drawTies()
	s.drawTranslation()
	y.under.Draw(s, y.body.Shift(0, y.body.H))
}
