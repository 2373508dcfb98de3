package replicas

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Screen draws the replicas of one partition, of one run or of two above each other.
type Screen struct{}

// scene is one moment of one partition.
type scene struct {
	ui.Kit
	in          *view.Input
	topic, part int32
	at          int // the cluster
	leader      api.NodeID
	lanes       []lane
	keys        []string // that some reader gets, the story's keys first
	forgot      int64    // a producer id whose epoch is shown for each replica, or -1
	disputed    map[string]bool
	isolated    bool         // read_committed and read_uncommitted consumers get different values
	copies      *view.Copies // of this cluster
	marked      bool         // some replica has had a record of a transaction
	*layout                  // nil for a moment that is only measured
	play        strip.Play
}

// besideLeast is the height in which two scenes can stand above each other.
const besideLeast = 300

// Draw implements view.Screen.
func (Screen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	const narrowMargin = 8
	margin := f.Margin()
	if area.W < wideLeast {
		margin = narrowMargin
	}
	switch area = area.Pad(margin, 0); {
	case in.InSteps && margin == narrowMargin: // a client's arrow runs in the left margin
		area.W += narrowMargin - wireLaneLeast
	case in.InSteps: // the wires have a lane, and use the margins for it
		area.X, area.W = area.X-narrowMargin, area.W+2*narrowMargin-wireLane
	}
	view.WithLegend(k, in, area, func(b draw.Box) { drawRuns(k, in, b) })
}

func drawRuns(k ui.Kit, in *view.Input, area draw.Box) {
	first, second := view.Halves(k, in, area, besideLeast)
	one := drawOne(k, in, view.Named(k, in, first))
	if second.Empty() {
		return
	}
	other := drawOne(k, in.Beside, view.Named(k, in.Beside, second))
	if one != nil && other != nil && second.Y > first.Y && in.Cue.Subject.HasAll() {
		one.parts(other, second.Y-8)
	}
}

// parts marks between two runs the first offset at which their leaders hold another record.
func (s *scene) parts(other *scene, y float32) {
	a, b := s.leading(), other.leading()
	if a == nil || b == nil {
		return
	}
	for _, c := range s.ax.Cols {
		if !c.Single() || strip.Same(a.Has.At(c.From), b.Has.At(c.From)) {
			continue
		}
		difference := logview.Marker{ID: "difference", Label: s.in.Say("replicas.parts")}
		half := difference.Width(s.T) / 2
		x := min(max(s.middle(c.From), s.Body.X+half), s.Body.Right()-half)
		difference.Badge(s.Kit, draw.P(x, y))
		return
	}
}

// elapsed is the share of the simulated time between two stops that has passed.
func elapsed(in *view.Input) float32 {
	start, end := in.Cue.Start, in.Cue.End
	if start == nil || end == nil || end.Now <= start.Now {
		return 1
	}
	return float32(max(in.Clock()-start.Now, 0)) / float32(end.Now-start.Now)
}

// leading is the lane of the leader, nil if there is none.
func (s *scene) leading() *lane {
	for i := range s.lanes {
		if s.lanes[i].state == leads {
			return &s.lanes[i]
		}
	}
	return nil
}

// drawOne draws one run; nil if it has no partition yet.
func drawOne(k ui.Kit, in *view.Input, area draw.Box) *scene {
	if in.Cue.Parts.Names(partDisks) {
		drawDisks(k, in, area)
		return nil
	}
	s := &scene{Kit: k, in: in}
	s.play = strip.Playing(in)
	if !s.resolve() {
		logview.Placeholder(k, area, in.Say("stage.empty"))
		return nil
	}
	s.layout = s.layoutIn(area)
	s.draw()
	return s
}

// resolve finds the partition and its replicas; false if there is none yet.
func (s *scene) resolve() bool { return s.resolveIn(s.in.Cue.Cluster(s.in.Select)) }

func (s *scene) resolveIn(at int) bool {
	s.topic, s.part = s.chosen()
	s.at = at
	if s.copies = s.in.Copies; cluster.Clusters(s.in.After) > 1 {
		type key struct {
			all     *view.Copies
			cluster int
		}
		s.copies = view.Memo(s.in.Cache, key{all: s.copies, cluster: at},
			func() *view.Copies { return s.in.Copies.In(at) })
	}
	p := cluster.PartitionIn(s.in.After, s.at, s.topic, s.part)
	if p == nil {
		return false
	}
	s.leader = p.Leader
	for r := range cluster.AssignedIn(s.in.After, s.at, s.topic, s.part) {
		s.lanes = append(s.lanes, s.laneOf(&r))
	}
	if s.in.Cue.Parts.ShowsIf(partTable, true) {
		s.compare()
	}
	s.marked = s.in.Cue.Parts.Shows(partMXRO) && s.transactional()
	if s.forgot = -1; s.in.Cue.Parts.Shows(partProducerEpochs) {
		s.forgot = s.forgetful()
	}
	return len(s.lanes) > 0
}

// chosen is the partition that is looked at: that of the selected record, else the first one.
func (s *scene) chosen() (topic, part int32) {
	q := &s.in.Select
	if q.Kind == view.SelectRecord || q.Kind == view.SelectSegment {
		return q.Topic, q.Part
	}
	cast := s.in.Cue.Scene.Cast.Topics
	topic, part, ok := s.in.Cue.Partition(s.in.After)
	if ok && cast.Allows(cluster.TopicName(s.in.After, topic)) {
		return topic, part
	}
	if topic, ok := cluster.TopicNamed(s.in.After, cmp.Or(cast...)); ok {
		return topic, 0
	}
	return cluster.FirstTopic(s.in.After), 0
}

// laneAt is the index of a broker's lane, or -1.
func (s *scene) laneAt(node api.NodeID) int {
	return slices.IndexFunc(s.lanes, func(l lane) bool { return l.Node == node })
}

// span is the offsets that some replica has, or has had a moment ago, or that a producer was told.
func (s *scene) span() (lo, hi int64) {
	lo = -1
	for i := range s.lanes {
		l := &s.lanes[i]
		hi = max(hi, l.Before.EndOffset, l.After.EndOffset)
		if start := l.After.LogStart; lo < 0 || start < lo {
			lo = start
		}
	}
	for i := range s.copies.Acks {
		a := &s.copies.Acks[i]
		if a.Step <= s.in.Step.N && a.Topic == s.topic && a.Part == s.part {
			hi = max(hi, a.Offset+1)
		}
	}
	for _, p := range s.lost() {
		hi = max(hi, p.offset+1)
	}
	return max(lo, hi-strip.RecordsMost, 0), hi
}

// draw fills the layout with this moment.
func (s *scene) draw() {
	s.in.Report(s.Shortage)
	s.isolated = s.anyIsolated
	if row := s.Row(rowNotice); row.H > 0 {
		weakened := cluster.Weakened(s.in.After, s.at)
		s.notice.Around(s.in, row.Shift(0, row.H), weakened).Draw(s.Kit, nil)
	}
	clients := view.ClientsIn(s.in, s.Layout, s.isOnCard)
	for _, row := range []struct {
		name string
		draw func(draw.Box)
	}{{partConfigs, s.drawConfigs}, {partAcks, s.drawAcks}, {rowRuler, s.drawRuler}} {
		if b := s.Row(row.name); b.H > 0 {
			row.draw(b)
		}
	}
	for i := range s.seats {
		s.drawBroker(&s.seats[i])
	}
	s.drawLimits()
	s.drawRound()
	s.drawLateAnnouncements()
	if s.in.InSteps {
		s.stepWires(clients)
	} else if s.in.Cue.Parts.Shows(partFetches) {
		s.wires()
	}
	s.cuts()
	clients.Draw(s.Kit, func(a *view.Action) (draw.Box, bool) {
		seat := s.seatOf(cmp.Or(a.Broker, s.leader))
		outdated := a.Kind == view.Wrote && a.Step <= s.in.Cue.From && seat != s.seatOf(s.leader)
		if seat == nil || outdated {
			return draw.Box{}, false
		}
		return seat.Box, a.Topic == s.topic && a.Part == s.part
	})
}
