package app

import (
	"highwater/book/lesson"
	"highwater/text/i18n"
	"highwater/viz/app/game"
	"highwater/viz/app/player"
	"highwater/viz/app/stepper"
	"highwater/viz/app/tasks"
	"highwater/viz/parts/column"
	"highwater/viz/view"
	"highwater/viz/words/glossary"
)

// snapshot is all that a frame is drawn from: a moment of a run, and how the reader looks at it.
//
// One frame needs many moments: a scene is laid out for all its stops, a figure is measured for
// every value of its control, and a transition blends two pictures. Each of them is a copy, from
// at or restingAt, so the session stays where the reader is, and nothing has to be put back.
//
// Its methods draw, measure and describe, and write only to caches. Commands are methods of
// Session, which a snapshot cannot reach.
type snapshot struct {
	preferences
	opened
	// version grows whenever the session's status changes.
	version int
	// playhead has the run and the moment, which opening a lesson replaces, and the reader's speed.
	playhead player.Playhead

	// All copies share the rest, and it outlives a lesson.
	library *player.Library
	figure  *player.Figure // Reset clears the part that belongs to a lesson
	column  *column.Column
	terms   map[i18n.Lang]glossary.Glossary
	layouts *layouts
	sandbox *sandboxState
}

// preferences is what belongs to the reader or to the front end, such as the language and the
// theme. Opening a lesson resets none of it, though texts follow the names of the run on screen.
type preferences struct {
	chrome  Chrome
	texts   *i18n.Texts
	lang    i18n.Lang
	display display
	pointer pointer
	journey journey
	// guessing hides what other settings would do. It outlasts a lesson, or else an edit of the
	// sandbox's lines would give the answer away.
	guessing       bool
	sliderDeferred bool
}

// opened is all that belongs to the open lesson, such as the selected broker or a replay with
// another setting. openVersion replaces it whole, so none of it can reach the next lesson. What
// Undo must restore belongs on player.Run instead.
type opened struct {
	comparison   player.Comparison
	view         view.View
	closeUp      closeUp
	selectedName string // as commands write it
	hovered      hovered
	menu         menuState
	stepping     figureSteps
	trying       trying
	reader       reader
	progress     tasks.Progress
	quests       quests
	unplayed     unplayed
	alert        string // what was wrong with a link, or with the result of a search

	// All copies of a snapshot share these.
	machine  game.Machine     // nil unless the run is one
	steps    *stepper.Stepper // nil outside "Step by step"
	incident *incidentState
}

// newOpened is the state of a lesson that nobody has touched. Its searches are numbered after an
// earlier one, whose result may still arrive.
func newOpened(l *lesson.Lesson, lastSearch int) opened {
	return opened{view: view.View{Zoom: 1}, reader: newReader(l), incident: &incidentState{},
		quests: quests{trail: Trail{ID: lastSearch}}}
}

// layouts keeps what many frames share. Each entry is under a key that names what it depends on.
type layouts struct {
	scenes map[sceneKey]*view.Scene
	fits   map[fitKey]player.Fit
	slider sliderTicks
}

// at returns a copy for another moment, which moves or rests as this one does.
func (s *snapshot) at(r *player.Run, beat float32) *snapshot {
	other := *s
	other.playhead.Run, other.playhead.Beat = r, beat
	return &other
}

// restingAt returns a copy that has stopped at a moment. Only then is a stop's note drawn.
func (s *snapshot) restingAt(r *player.Run, beat float32) *snapshot {
	other := s.at(r, beat)
	other.playhead.Rest(beat)
	return other
}

// run is the history on screen.
func (s *snapshot) run() *player.Run { return s.playhead.Run }

func (s *snapshot) idle() bool {
	if s.steps != nil {
		return !s.steps.IsMoving() && !s.steps.IsReading()
	}
	return s.held() || !s.playhead.Moving()
}

func (s *snapshot) say(key string, args ...any) string { return s.texts.Say(s.lang, key, args...) }
