package app

import (
	"highwater/viz/bare"
	"highwater/viz/draw"
)

// output is what the session has last answered. Frames alternate, so that a renderer can tell a new
// one by its address.
type output struct {
	frames [2]draw.Frame
	front  int
	size   draw.Pt
	built  bool // the front frame is up to date
	// handle and moves are where a bare figure can be operated, and handleShare where it stands.
	handle      *bare.Handle
	handleShare float32
	moves       []bare.Move
	board       bare.Board
	stage       staging
	// controlsFrom is that of the last frame's view.Room.
	controlsFrom float32

	status Status
	fresh  bool // status is up to date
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
	case s.showsSteps():
		s.output.stage.buildTurn(next, &s.snapshot, size)
		s.noteStepLinks(next)
	case s.showsMachine() || s.flowStage() != nil:
		s.noteMoves(s.output.stage.buildMachine(next, &s.snapshot, size), next)
		s.noteBoard(next)
	case restages && !s.display.reduced():
		s.output.stage.restage(next, &s.snapshot, from, to, size)
		s.output.moves = nil
	default:
		in := s.build(next, shot{size: size})
		s.noteHandle(in, next)
		s.noteMoves(in, next)
	}
	s.output.front = 1 - s.output.front
	if isBare {
		s.output.frame().Title, s.output.frame().Say = s.title(), s.caption()
	}
	if s.output.size.X == 0 || isBare && s.output.size.X != w {
		s.output.fresh = false // what the sentence names, and the figure's height, can be told now
		s.version++
	}
	s.output.built, s.output.size = true, size
	return s.output.frame()
}

// ReplaceCaption makes frames draw a text in place of the lesson's captions and questions. An empty
// text leaves them out. A bare figure draws it under the picture.
func (s *Session) ReplaceCaption(text string) {
	s.figure.Caption = &text
	s.changed()
}
