package app

import (
	"highwater/core/world"
	"highwater/viz/internal/player"
	"highwater/viz/view"
)

// screen is what a lesson is looked at with: it draws moments, and says of the things that it shows
// what they are and what happens to them.
type screen interface {
	view.Screen
	// moment adds to a moment what the picture needs besides its worlds.
	moment(in *view.Input, before, after *player.State)
	// facts describes what is selected, and tells whether there is such a thing.
	facts(s *Session, w *world.World, sel *view.Selection, out *Selected) bool
	// tables tell the picture in words, for those who do not see it.
	tables(s *Session, w *world.World) []Table
	// lanes are what lasts in a run, under the timeline: nil where the picture itself shows it.
	lanes(s *Session, r *player.Run) []view.TrackLane
	// jumps tells that without motion there are only states.
	jumps() bool
	// runsOn reports that the screen animates requests, so its menus use send instead of produce.
	runsOn() bool
}

// screens are all there are, by the names that lessons call them.
var screens = map[string]screen{
	"stage":     stageScreen{},
	"calendar":  calendarScreen{},
	"checklist": checklistScreen{},
	"index":     indexScreen{},
	"producer":  producerScreen{},
	"replicas":  replicasScreen{},
	"mirror":    mirrorScreen{},
	"start":     startScreen{},
	"settings":  settingsScreen{},
	"cluster":   clusterScreen{},
}

// screenOf is the screen of a run's lesson, whose name the grammar has checked.
func screenOf(r *player.Run) screen { return screens[r.Lesson.Screen] }

// still is the picture's input at the last complete step.
func (s *Session) still() *view.Input {
	n, _ := s.playhead.Step()
	return s.input(s.run(), s.run().Plan.Beat(n), 0, 0)
}

// free tells that the world is the reader's own: something may be done without a thing selected.
func (s *Session) free() bool {
	i := s.run().StopAt(s.playhead.Beat)
	return s.run().Forked || i >= 0 && s.run().Stops[i].Sandbox
}

// letGo takes the selection off a message that has been acted upon: it is soon gone.
func (s *Session) letGo() {
	if s.selection().Kind == view.SelectMessage {
		s.selectedName = ""
	}
}
