package app

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/internal/player"
	"highwater/viz/replicas"
	"highwater/viz/view"
)

// replicasScreen shows the replicas of a partition beside each other (viz/replicas).
type replicasScreen struct {
	replicas.Screen
	usualScreen
}

// moment adds what the replicas have held so far.
func (replicasScreen) moment(in *view.Input, _, after *player.State) {
	in.Copies = after.Run.Copies()
}

// shownCluster is the cluster on the replicas screen, and cluster.All on any other.
func (s *snapshot) shownCluster() int {
	if _, ok := screenOf(s.run()).(replicasScreen); !ok {
		return cluster.All
	}
	cue := s.cue(s.run(), s.playhead.Beat)
	return cue.Cluster(s.selection())
}

// lanes are the lives of the brokers: when each led, when it was away, its passes, and what was
// lost there for good.
func (replicasScreen) lanes(s *snapshot, r *player.Run) []view.TrackLane {
	var out []view.TrackLane
	for b := range r.World(r.Timeline.Len()).AllBrokers() {
		if b.ID.Cluster() == s.shownCluster() {
			out = append(out, s.brokerLane(r, b.ID))
		}
	}
	return out
}

// brokerLane is the life of one broker.
func (s *snapshot) brokerLane(r *player.Run, id api.NodeID) view.TrackLane {
	l := view.TrackLane{Name: s.say("stage.broker", "n", cluster.Number(id))}
	var now view.Span
	d := s.describer()
	for n := 1; n <= r.Timeline.Len(); n++ {
		next := d.standing(r.World(n), id)
		if next.Label != now.Label {
			l.Spans = closed(l.Spans, now, r.Plan.Beat(n))
			now, now.From = next, r.Plan.Beat(n)
		}
		mark := view.Mark{At: r.Plan.Beat(n), Line: "seek " + itoa(n)}
		if happened(r.Timeline.Step(n), event.Truncated, id) {
			mark.Tone, mark.Tip = view.ToneGone, s.tell(r, n)
			l.Marks = append(l.Marks, mark)
		}
		if happened(r.Timeline.Step(n), event.CleanDone, id) {
			mark.Tone, mark.Tip = view.ToneState, s.say("track.pass")
			l.Marks = append(l.Marks, mark)
		}
	}
	l.Spans = closed(l.Spans, now, r.Plan.Total)
	for _, m := range r.Copies().In(id.Cluster()).Misses {
		if m.Node == id {
			l.Marks = append(l.Marks, view.Mark{At: r.Plan.Beat(m.Step), Tone: view.ToneGone,
				Line: "seek " + itoa(m.Step), Tip: s.say("replicas.last")})
		}
	}
	slices.SortStableFunc(l.Marks, func(a, b view.Mark) int { return cmp.Compare(a.At, b.At) })
	return l
}

// happened tells that a kind of event happened at a broker in a step.
func happened(st event.Step, k event.Kind, id api.NodeID) bool {
	return slices.ContainsFunc(st.Events, func(e event.Event) bool {
		return e.Kind == k && e.Node == id
	})
}

func closed(list []view.Span, now view.Span, at float32) []view.Span {
	if now.Label == "" {
		return list
	}
	now.To = at
	return append(list, now)
}

// standing is what a broker is to the first partition: its leader, away, or one among others, which
// has no label.
func (d describer) standing(w *world.World, id api.NodeID) view.Span {
	p := cluster.PartitionIn(w, id.Cluster(), cluster.FirstTopic(w), 0)
	switch {
	case !cluster.Up(w, id) && cluster.HasBroker(w, id):
		return view.Span{Tone: view.ToneGone, Label: d.say("track.down")}
	case cluster.Paused(w, id):
		return view.Span{Tone: view.ToneWait, Label: d.say("replicas.paused")}
	case p != nil && p.Leader == id:
		return view.Span{Tone: view.ToneLive, Label: d.say("stage.leader", "epoch", int(p.Epoch))}
	}
	return view.Span{}
}
