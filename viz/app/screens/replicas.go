package screens

import (
	"cmp"
	"slices"
	"strconv"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/screen/disks"
	"highwater/viz/stage/layers"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Replicas shows the replicas of a partition beside each other (viz/stage), or their disks.
type Replicas struct{ usualScreen }

// Draw implements view.Screen.
func (Replicas) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	layers.DrawRuns(k, in, area, f, func(in *view.Input, area draw.Box) *layers.Shown {
		if in.Cue.Parts.Names(disks.Part) {
			disks.Draw(k, in, area)
			return nil
		}
		return layers.DrawRun(k, in, area)
	})
}

// Complete adds what the replicas have held so far.
func (Replicas) Complete(in *view.Input, before, after *player.State) {
	hasFiles := func(stop lesson.Stop) bool { // then every stop of its scene has them
		parts := subject.Parts{Shown: stop.Picture.Show}
		return stop.Scene.Name == in.Cue.Scene.Name && parts.NeedsFiles()
	}
	if in.Cue.Parts.NeedsFiles() || slices.ContainsFunc(after.Run.Stops, hasFiles) {
		files{}.Complete(in, before, after)
	}
	in.Copies = after.Run.Copies()
}

// Lanes are the lives of the brokers: when each led, when it was away, its passes, and what was
// lost there for good.
func (Replicas) Lanes(d Moment, r *player.Run) []view.TrackLane {
	var out []view.TrackLane
	for b := range r.World(r.Timeline.Len()).AllBrokers() {
		if b.ID.Cluster() == d.Cluster {
			out = append(out, d.brokerLane(r, b.ID))
		}
	}
	return out
}

// brokerLane is the life of one broker.
func (d Moment) brokerLane(r *player.Run, id api.NodeID) view.TrackLane {
	l := view.TrackLane{Name: d.say("stage.broker", "n", cluster.Number(id))}
	var now view.Span
	for n := 1; n <= r.Timeline.Len(); n++ {
		next := d.standing(r.World(n), id)
		if next.Label != now.Label {
			l.Spans = closed(l.Spans, now, r.Plan.Beat(n))
			now, now.From = next, r.Plan.Beat(n)
		}
		mark := view.Mark{At: r.Plan.Beat(n), Line: "seek " + strconv.Itoa(n)}
		if happened(r.Timeline.Step(n), event.Truncated, id) {
			mark.Tone, mark.Tip = view.ToneGone, r.Sentence(d.Texts, d.Lang, n)
			l.Marks = append(l.Marks, mark)
		}
		if happened(r.Timeline.Step(n), event.CleanDone, id) {
			mark.Tone, mark.Tip = view.ToneState, d.say("track.pass")
			l.Marks = append(l.Marks, mark)
		}
	}
	l.Spans = closed(l.Spans, now, r.Plan.Total)
	for _, m := range r.Copies().In(id.Cluster()).Misses {
		if m.Node == id {
			l.Marks = append(l.Marks, view.Mark{At: r.Plan.Beat(m.Step), Tone: view.ToneGone,
				Line: "seek " + strconv.Itoa(m.Step), Tip: d.say("replicas.last")})
		}
	}
	sorting.Stable(l.Marks, func(a, b view.Mark) int { return cmp.Compare(a.At, b.At) })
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
func (d Moment) standing(w *world.World, id api.NodeID) view.Span {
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
