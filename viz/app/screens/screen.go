package screens

import (
	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/screen/wire"
	"highwater/viz/view"
)

// Screen is what a lesson is looked at with: it draws moments, and says of the things that it shows
// what they are and what happens to them.
type Screen interface {
	view.Screen
	// Complete adds to a moment what the picture needs besides its worlds.
	Complete(in *view.Input, before, after *player.State)
	// Facts describes what is selected, and tells whether there is such a thing.
	Facts(d Moment, sel *view.Selection, out *Selected) bool
	// Tables tell the picture in words, for those who do not see it.
	Tables(d Moment) []Table
	// Lanes are what lasts in a run, under the timeline: nil where the picture itself shows it.
	Lanes(d Moment, r *player.Run) []view.TrackLane
	// Jumps tells that without motion there are only states.
	Jumps() bool
	// RunsOn reports that the screen animates requests, so its menus use send instead of produce.
	RunsOn() bool
}

// Named is the screen that a lesson calls so.
func Named(name string) Screen {
	switch parts := lesson.ScreenParts(name); {
	case parts.Arrangement == subject.Flow:
		return Cluster{}
	case parts.Arrangement == subject.Sites:
		return mirrorScreen{}
	case parts.Arrangement == subject.Requests:
		return producerScreen{}
	case parts.HidesFollowers():
		return files{}
	}
	return Replicas{}
}

// Of is the screen of a run's lesson, whose name the grammar has checked.
func Of(r *player.Run) Screen { return Named(r.Lesson.Screen) }

// usualScreen is what a screen does unless it says otherwise.
type usualScreen struct{}

func (usualScreen) Complete(*view.Input, *player.State, *player.State) {}

func (usualScreen) Lanes(Moment, *player.Run) []view.TrackLane { return nil }

func (usualScreen) Jumps() bool { return true }

func (usualScreen) RunsOn() bool { return true }

func (usualScreen) Tables(d Moment) []Table {
	return d.replicaTables(d.World)
}

func (usualScreen) Facts(d Moment, sel *view.Selection, out *Selected) bool {
	w := d.World
	switch sel.Kind {
	case view.SelectBroker:
		d.brokerFacts(w, sel, out)
	case view.SelectMessage:
		d.messageFacts(w, sel, out)
		if m := cluster.MessageNamed(w, sel.ID); m != nil {
			addFacts(out, wire.MessageFacts(d.Input(), m))
		}
	case view.SelectClient:
		d.clientFacts(w, sel, out)
	case view.SelectLink:
		d.linkFacts(w, sel, out)
	case view.SelectBatch:
		title, facts := wire.BatchFacts(d.Input(), sel.Node, sel.ID)
		out.Kind, out.Title = "batch", title
		addFacts(out, facts)
	default:
		l := cluster.Log(w, sel.Node, sel.Topic, sel.Part)
		if l == nil {
			return false
		}
		if sel.Kind == view.SelectSegment {
			d.segmentFacts(l, sel, out)
		} else {
			d.recordFacts(l, sel, out)
		}
	}
	return true
}
