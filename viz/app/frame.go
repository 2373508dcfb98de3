package app

import (
	"slices"

	"highwater/internal/ui/bare"
	"highwater/viz/draw"
	"highwater/viz/internal/player"
	"highwater/viz/view"
)

// output is what the session has last answered. Frames alternate, so that a renderer can tell a new
// one by its address.
type output struct {
	frames [2]draw.Frame
	front  int
	size   draw.Pt
	built  bool // the front frame is up to date
	// handle and moves are where a bare figure can be operated, and handleShare where it stands.
	handle      *Handle
	handleShare float32
	moves       []bare.Move
	board       bare.Board
	stage       staging
	scenes      map[sceneKey]*view.Scene

	status  Status
	fresh   bool // status is up to date
	version int
}

func (o *output) frame() *draw.Frame { return &o.frames[o.front] }

// Frame is the picture for a viewport of w by h points; the same pointer until it changes.
func (s *Session) Frame(w, h float32) *draw.Frame {
	size := draw.P(w, h)
	if s.output.built && s.output.size == size && !s.Column().Stale() {
		return s.output.frame()
	}
	if s.chrome == Full {
		s.rewindColumn()
	}
	next, isBare := &s.output.frames[1-s.output.front], s.figure.IsBare()
	switch from, to, restages := s.run().Restaging(s.playhead.Beat); {
	case s.showsMachine():
		s.noteMoves(s.buildMachine(next, size), next)
		s.output.noteBoard(next)
	case restages && !s.display.reduced():
		s.restage(next, from, to, size)
		s.output.moves = nil
	default:
		in := s.build(next, s.playhead.Beat, size)
		s.noteHandle(in, next)
		s.noteMoves(in, next)
	}
	s.output.front = 1 - s.output.front
	if isBare {
		s.output.frame().Title, s.output.frame().Say = s.title(), s.caption()
	}
	if s.output.size.X == 0 || isBare && s.output.size.X != w {
		s.output.fresh = false // what the sentence names, and the figure's height, can be told now
		s.output.version++
	}
	s.output.built, s.output.size = true, size
	return s.output.frame()
}

// frameInput is the current moment with everything that is drawn around it.
func (s *Session) frameInput(w, h float32) *view.Input {
	in := s.input(s.run(), s.playhead.Beat, w, h)
	if in.Bare {
		in.Panel = &view.Panel{}
		if s.display.presenting {
			in.Panel.Slide = s.title()
		}
	} else {
		in.Panel, in.Track, in.Odds = s.panelOf(), s.track(), s.odds()
	}
	if s.figure.Caption != nil {
		in.Panel.Caption, in.Panel.LongestCaption = *s.figure.Caption, *s.figure.Caption
		in.Panel.Heading, in.Panel.Question, in.Panel.Why = "", nil, nil
	}
	if in.Chrome == Full {
		in.Dialog, in.Menu = s.dialog(), s.drawnMenu()
	}
	in.NoHeader = s.display.noHeader
	in.Hover, in.Tip, in.Lit = s.pointer.at, s.pointer.tip, s.lit()
	if arrow := s.aimedArrow(in); arrow != "" {
		in.Lit = []string{arrow}
	}
	in.Strip = s.strip(in)
	in.Topic = s.shownTopic()
	if in.Topic == nil && !s.showsSites() && !in.Machine.MarksRecords() {
		in.Callouts = s.callouts(in)
	}
	if other, beat := s.comparison.Moment(&s.playhead); other != nil {
		in.Beside = s.input(other, beat, w, h)
		in.Name, in.Beside.Name = s.sideNames()
		in.Cue.Owner, in.Beside.Cue.Owner = "", "" // their outcomes stand side by side
		in.Outcomes, in.Beside.Outcomes = nil, nil
	}
	if in.Machine == nil && !s.output.stage.leaving {
		in.Moves = s.sceneMoves(in)
	}
	s.addScene(in)
	return in
}

// ReplaceCaption makes frames draw a text in place of the lesson's captions and questions. An empty
// text leaves them out. A bare figure draws it under the picture.
func (s *Session) ReplaceCaption(text string) {
	s.figure.Caption = &text
	s.changed()
}

// input is a run's moment as the scene needs it.
func (s *Session) input(r *player.Run, beat, w, h float32) *view.Input {
	n, phase := r.Plan.At(beat)
	drawnBy := screens[r.ScreenAt(r.StopAhead(beat))]
	if phase < 1 && s.display.reduced() && drawnBy.jumps() {
		n, phase = n-1+int(phase+0.5), 1 // without motion there are only states
	}
	in := &view.Input{W: w, H: h, Theme: s.display.colours(), Texts: s.texts, Lang: s.lang,
		Chrome: s.chrome, Figure: s.figure.Layout == "figure", Cache: r.Records(),
		Phase: phase, Reduced: s.display.reduced(), Screen: drawnBy, View: s.view,
		Select: s.selection()}
	in.Texts = s.texts.WithBrokers(r.ShownBrokers())
	if in.Bare = s.figure.IsBare(); in.Bare {
		in.Chrome, in.Theme = Plate, in.Theme.OnPage(s.figure.Page)
		in.Premise = s.premise(r, beat)
	}
	after := r.State(n)
	before := after
	if n > 0 {
		in.Step, in.Beat = r.Timeline.Step(n), r.Plan.Beats[n-1]
		if phase < 1 {
			before = r.State(n - 1)
		}
	}
	in.Before, in.After = before.World, after.World
	if _, isCluster := drawnBy.(clusterScreen); isCluster {
		s.clusterInput(in, before, after, beat)
	} else {
		in.Overview = r.Overview()
		drawnBy.moment(in, before, after)
		in.Cue = s.cue(r, beat)
	}
	s.addOutcomes(in, r, beat)
	return in
}

func (s *Session) addOutcomes(in *view.Input, r *player.Run, beat float32) {
	outcomes := r.OutcomesAt(beat, s.lang)
	if in.Phase < 1 && in.Current() == in.After &&
		!slices.Equal(r.OutcomesAt(in.Beat.End(), s.lang), outcomes) {
		return // the old one is no longer true, and the new one is not yet
	}
	in.Outcome = r.OutcomeAt(beat, s.lang)
	if !slices.Contains(in.Cue.Parts.Hidden, "outcome") {
		in.Outcomes = outcomes
	}
	if slices.Contains(in.Cue.Scene.Large, "outcome") {
		in.Outcomes = slices.Clone(in.Outcomes)
		for i := range in.Outcomes {
			in.Outcomes[i].Large = true
		}
	}
}

// track is the timeline: its lanes are made once for a run and language.
func (s *Session) track() *view.Track {
	r := s.run()
	tr := &view.Track{Total: s.playhead.TrackLength(), Now: s.playhead.Beat, Lanes: s.lanes(),
		Chosen: s.eventBeats()}
	now := r.StopAt(s.playhead.Beat)
	for i, stop := range s.stopList() {
		if stop.Aside {
			continue
		}
		tr.Stops = append(tr.Stops, view.TrackStop{At: r.StopBeat(i), Now: i == now,
			Passed: stop.Passed, Name: stop.Title, Line: stop.Line})
	}
	return tr
}

// lanes are what lasts in the run.
func (s *Session) lanes() []view.TrackLane { return s.lanesOf(s.run()) }

func (s *Session) lanesOf(r *player.Run) []view.TrackLane {
	return r.Lanes(player.LanesKey{Lang: s.lang, Cluster: s.shownCluster()},
		func() []view.TrackLane { return screenOf(r).lanes(s, r) })
}

// tell says what happened in a step.
func (s *Session) tell(r *player.Run, n int) string {
	if n <= 0 {
		return s.say("ui.before-stops")
	}
	return r.Sentence(s.texts, s.lang, n)
}

// cue is the figure's cue, which is a question only until it is answered.
func (s *Session) cue(r *player.Run, beat float32) view.Cue {
	c := s.figure.Cue(r, beat)
	c.Question = s.questionOpenAt(r, beat)
	return c
}
