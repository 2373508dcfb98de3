package app

import (
	"highwater/viz/app/notes"
	"highwater/viz/app/player"
	"highwater/viz/view"
)

// notes is the moment on display, as package notes may read it.
func (s *snapshot) notes() *notes.Moment {
	return &notes.Moment{Texts: s.texts, Lang: s.lang, Run: s.run(), World: s.playhead.World(),
		Parts: s.figure.Parts(s.run(), s.playhead.Beat), IsQuestionOpen: s.questionOpen()}
}

// callouts returns the note and the countdowns of the moment on display.
func (s *snapshot) callouts(in *view.Input) []view.Callout {
	if s.compared() != player.NoComparison || in.Odds != nil {
		return nil
	}
	inStrip := s.figure.Intervals(s.run(), s.run().StopAhead(s.playhead.Beat))
	return s.notes().Callouts(in, s.playhead.RestingStop(s.idle()), inStrip)
}
