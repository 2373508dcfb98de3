package screens

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	pictures "highwater/viz/screen/mirror"
	"highwater/viz/view"
)

// mirrorScreen shows a partition that one cluster copies from another (viz/screen/mirror).
type mirrorScreen struct {
	pictures.Screen
	usualScreen
}

// Complete adds what the logs have held so far, and what was written of copies.
func (mirrorScreen) Complete(in *view.Input, _, after *player.State) {
	in.Copies, in.Mirrors = after.Run.Copies(), after.Run.Mirrors()
}

func (mirrorScreen) Facts(d Moment, sel *view.Selection, out *Selected) bool {
	w := d.World
	if m := w.MakerOf(sel.Node); m != nil && sel.Kind == view.SelectClient {
		d.makerFacts(w, m, out)
		return true
	}
	return usualScreen{}.Facts(d, sel, out)
}

// makerFacts are where the groups of a MirrorMaker 2 stand, and where they would go on.
func (d Moment) makerFacts(w *world.World, m *world.MirrorMaker, out *Selected) {
	out.Kind, out.Title = "client", "MirrorMaker 2 · "+m.Name
	d.addState(out, m.Up)
	if exception := m.Worker.Failure(); exception != "" {
		addFact(out, d.say("sites.task-failed"), exception)
	}
	for _, t := range w.Translations(m) {
		to := fmt.Sprint(t.Downstream)
		if t.Again > 0 {
			to = d.say("mirror.again", "n", t.Downstream, "again", t.Again)
		}
		addFact(out, t.Group, fmt.Sprintf("%d → %s", t.Upstream, to))
	}
}

// MirrorFacts are what the leader of a copy knows of it.
func (d Moment) MirrorFacts(sel *view.Selection, out *Selected) {
	w := d.World
	m := cluster.MirrorIn(w, sel.Node.Cluster(), sel.Topic, sel.Part)
	out.Kind, out.Title = "mirror", m.Name+" · "+w.PartName(sel.Topic, sel.Part)
	p := m.Copy
	if p == nil {
		addFact(out, d.say("fact.state"), d.say("mirror.does-nobody"))
		return
	}
	addFact(out, d.say("fact.state"), p.State.String())
	addFact(out, d.say("fact.version"), fmt.Sprint(p.Version))
	addFact(out, d.say("fact.epochs"), fmt.Sprintf("%d / %d", max(p.Epoch, 0), p.Own))
	if p.Last != mirror.Nowhere {
		addFact(out, d.say("fact.copy-ends"), fmt.Sprintf("%d · %s", p.Last.Offset,
			d.say("mirror.epoch", "n", int(p.Last.Epoch))))
	}
	if l := cluster.Log(w, sel.Node, sel.Topic, sel.Part); l != nil && p.Copies() {
		addFact(out, d.say("fact.lag"), fmt.Sprint(max(p.HW-l.HW, 0)))
	}
}

// Lanes are the lives of the clusters, and under the first one those of the copies, in the order in
// which they began.
func (mirrorScreen) Lanes(d Moment, r *player.Run) []view.TrackLane {
	var clusters, copies []view.TrackLane
	for i := range cluster.Clusters(r.World(r.Timeline.Len())) {
		clusters = append(clusters, d.clusterLane(r, i))
		if l := d.copyLane(r, i); len(l.Spans) > 0 {
			copies = append(copies, l)
		}
	}
	sorting.Stable(copies, func(a, b view.TrackLane) int {
		return cmp.Compare(a.Spans[0].From, b.Spans[0].From)
	})
	return slices.Insert(clusters, min(1, len(clusters)), copies...)
}

// clusterLane marks when a cluster got records of its clients, and when it had no leader.
func (d Moment) clusterLane(r *player.Run, at int) view.TrackLane {
	l := view.TrackLane{Name: d.say("mirror.cluster", "n", cluster.Letter(at))}
	for n := 1; n <= r.Timeline.Len(); n++ {
		for _, e := range r.Timeline.Step(n).Events {
			mark := view.Mark{At: r.Plan.Beat(n)}
			if r.Timeline.Len() <= TranscriptReach { // it is too small to be the only way to a step
				mark.Line = "seek " + strconv.Itoa(n)
			}
			switch {
			case e.Node.Cluster() != at || e.Node.IsClient():
				continue
			case e.Kind == event.Appended && e.Peer.IsClient():
				mark.Tone = view.ToneLive
			case e.Kind == event.BrokerDown || e.Kind == event.Truncated:
				mark.Tone = view.ToneGone
			case e.Kind == event.LeaderChanged:
				mark.Tone = view.ToneState
			default:
				continue
			}
			mark.Tip = r.Sentence(d.Texts, d.Lang, n)
			l.Marks = append(l.Marks, mark)
			break
		}
	}
	return l
}

// copyLane is the life of the copy that a cluster makes, by its states.
func (d Moment) copyLane(r *player.Run, at int) view.TrackLane {
	l := view.TrackLane{}
	var now view.Span
	for _, n := range r.Mirrors().Notes {
		if n.Kind != event.MirrorState || n.Node.Cluster() != at {
			continue
		}
		if m := cluster.MirrorIn(r.World(n.Step), at, n.Topic, n.Part); m != nil {
			l.Name = m.Name
		}
		l.Spans = closed(l.Spans, now, r.Plan.Beat(n.Step))
		state := mirror.State(n.To)
		now = view.Span{From: r.Plan.Beat(n.Step), Tone: toneOf(state), Label: state.String()}
		if state == mirror.Stopped {
			now = view.Span{}
		}
	}
	l.Spans = closed(l.Spans, now, r.Plan.Total)
	return l
}

func toneOf(state mirror.State) view.Tone {
	switch state {
	case mirror.Mirroring:
		return view.ToneFlight
	case mirror.Failed:
		return view.ToneGone
	case mirror.Paused, mirror.Pausing:
		return view.ToneWait
	}
	return view.ToneState
}
