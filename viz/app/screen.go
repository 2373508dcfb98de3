package app

import (
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/disk"
	"highwater/viz/internal/player"
	"highwater/viz/view"
	"highwater/viz/wire"
)

// screen is what a lesson is looked at with: it draws moments, and says of the things that it shows
// what they are and what happens to them.
type screen interface {
	view.Screen
	// moment adds to a moment what the picture needs besides its worlds.
	moment(in *view.Input, before, after *player.State)
	// facts describes what is selected, and tells whether there is such a thing.
	facts(s *snapshot, w *world.World, sel *view.Selection, out *Selected) bool
	// tables tell the picture in words, for those who do not see it.
	tables(s *snapshot, w *world.World) []Table
	// lanes are what lasts in a run, under the timeline: nil where the picture itself shows it.
	lanes(s *snapshot, r *player.Run) []view.TrackLane
	// jumps tells that without motion there are only states.
	jumps() bool
	// runsOn reports that the screen animates requests, so its menus use send instead of produce.
	runsOn() bool
}

// screens are all there are, by the names that lessons call them.
var screens = map[string]screen{
	"stage":     stageScreen{Screen: disk.Files{}},     // in bytes
	"calendar":  stageScreen{Screen: disk.Calendar{}},  // along time
	"checklist": stageScreen{Screen: disk.Checklist{}}, // with what keeps the cleaner away
	"index":     stageScreen{Screen: disk.Index{}},     // with the indexes of one file
	"producer":  producerScreen{},
	"replicas":  replicasScreen{},
	"mirror":    mirrorScreen{},
	"start":     stageScreen{Screen: disk.Start{}}, // with what a broker reads when it starts
	"settings":  settingsScreen{stageScreen{Screen: disk.Settings{}}},
	"cluster":   clusterScreen{},
}

// screenOf is the screen of a run's lesson, whose name the grammar has checked.
func screenOf(r *player.Run) screen { return screens[r.Lesson.Screen] }

// still is the picture's input at the last complete step.
func (s *snapshot) still() *view.Input {
	n, _ := s.playhead.Step()
	return s.input(s.run(), s.run().Plan.Beat(n), shot{})
}

// free tells that the world is the reader's own: something may be done without a thing selected.
func (s *Session) free() bool {
	i := s.run().StopAt(s.playhead.Beat)
	return s.run().Forked || i >= 0 && s.run().Stops[i].Sandbox
}

// usualScreen is what a screen does unless it says otherwise.
type usualScreen struct{}

func (usualScreen) moment(*view.Input, *player.State, *player.State) {}

func (usualScreen) lanes(*snapshot, *player.Run) []view.TrackLane { return nil }

func (usualScreen) jumps() bool { return true }

func (usualScreen) runsOn() bool { return true }

func (usualScreen) tables(s *snapshot, w *world.World) []Table {
	return s.describer().replicaTables(w)
}

func (usualScreen) facts(s *snapshot, w *world.World, sel *view.Selection, out *Selected) bool {
	switch sel.Kind {
	case view.SelectBroker:
		s.describer().brokerFacts(w, sel, out)
	case view.SelectMessage:
		s.describer().messageFacts(w, sel, out)
		if m := cluster.MessageNamed(w, sel.ID); m != nil {
			out.addFacts(wire.MessageFacts(s.still(), m))
		}
	case view.SelectClient:
		s.describer().clientFacts(w, sel, out)
	case view.SelectLink:
		s.describer().linkFacts(w, sel, out)
	case view.SelectBatch:
		title, facts := wire.BatchFacts(s.still(), sel.Node, sel.ID)
		out.Kind, out.Title = "batch", title
		out.addFacts(facts)
	default:
		l := cluster.Log(w, sel.Node, sel.Topic, sel.Part)
		if l == nil {
			return false
		}
		if sel.Kind == view.SelectSegment {
			s.describer().segmentFacts(l, sel, out)
		} else {
			s.describer().recordFacts(l, sel, out)
		}
	}
	return true
}
