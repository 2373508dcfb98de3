package stepper

import (
	"iter"

	"highwater/core/api"
	"highwater/viz/i18n"
	"highwater/viz/internal/words/turns"
)

// longClock is the length of a running clock from which it is read a piece at each frame.
const longClock = 5 * api.Minute

// reading is a long conversation that is being read. Meanwhile its stepper has only the start.
type reading struct {
	next    func() (percent int, goesOn bool)
	stop    func()
	told    *turns.Told // set at the end
	percent int
	// leadsToEnd says that the reader waits for the last press.
	leadsToEnd bool
}

// read tells the range at once, or begins to.
func (s *Stepper) read() {
	r, texts, steps := s.Head.Run, s.texts, s.steps
	clock := api.Span(0)
	for step := steps.First; step <= steps.Last; step++ {
		clock += r.Timeline.ClockSpan(step)
	}
	if clock < longClock {
		s.take(turns.Tell(texts, i18n.EN, r, steps, nil))
		return
	}
	long := &reading{}
	long.next, long.stop = iter.Pull(func(yield func(int) bool) {
		long.told = turns.Tell(texts, i18n.EN, r, steps, yield)
	})
	s.reading = long
	s.readOn()
}

// readOn reads one more piece.
func (s *Stepper) readOn() {
	const callsPerPiece = 4
	for i := 0; i < callsPerPiece && s.reading != nil; i++ {
		percent, goesOn := s.reading.next()
		if s.reading.percent, s.presses[0].lang = percent, ""; !goesOn {
			s.take(s.reading.told)
		}
	}
}

func (s *Stepper) readAll() {
	for s.reading != nil {
		s.readOn()
	}
}

// GoToEnd jumps to the last press, as soon as that has been read.
func (s *Stepper) GoToEnd() {
	if s.GoTo(s.Count()); s.reading != nil {
		s.reading.leadsToEnd = true
	}
}

// Check returns an error if the followed record has turned out not to be in the history.
func (s *Stepper) Check(lang i18n.Lang) error {
	if s.reading != nil {
		return nil
	}
	s.told.Lang = lang
	return s.told.Check(s.steps.Follow)
}

// Close gives up a reading that is under way. The stepper may be nil, and must not be used again.
func (s *Stepper) Close() {
	if s != nil && s.reading != nil {
		s.reading.stop()
	}
}

// IsReading reports whether the presses are still to come.
func (s *Stepper) IsReading() bool { return s.reading != nil }

func (s *Stepper) take(told *turns.Told) {
	start := s.presses[0]
	start.Address.Step, start.state = min(told.First-1, told.Last), nil
	start.After, start.World = told.Start, told.Start
	for _, t := range told.Turns {
		s.presses = append(s.presses, &press{Turn: t})
	}
	if s.reading != nil && s.reading.leadsToEnd {
		s.GoTo(s.Count())
	}
	s.told, s.reading = told, nil
	s.written = s.appended()
}

// Lines prints the conversation.
func (s *Stepper) Lines(lang i18n.Lang) ([]string, error) {
	s.readAll()
	if err := s.Check(lang); err != nil {
		return nil, err
	}
	return s.told.Lines(), nil
}
