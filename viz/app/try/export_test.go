package try

import (
	"slices"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/viz/bare"
)

// Scene is the one that was tried.
func (t *Try) Scene() *Scene { return t.scene }

// Outcome is what its author says of it.
func (s *Scene) Outcome() subject.Outcome {
	stop := lesson.Climax(s.Run.Stops, s.declared().Name)
	if !slices.Contains(s.stops, stop) {
		return subject.Outcome{}
	}
	return s.Run.OutcomeAt(s.Run.StopBeat(stop), s.Lang)
}

// Declared is its try=.
func (s *Scene) Declared() []string { return s.declared().Tries }

// AsTold is its card beside a try that changes nothing.
func (s *Scene) AsTold() bare.TryCard {
	s.Answer()
	return s.card("", phrases(s.told, s.told), s.told)
}
