package stepper

import (
	"iter"

	"highwater/core/api"
	"highwater/text/i18n"
	"highwater/viz/words/turns"
)

// A run is long if its clock runs for longClock or more, or if it is a history that reaches
// manyRecords records or exceeds manyCommands commands. A long run is read in pieces, one at each
// frame.
const longClock, manyRecords, manyCommands = 5 * api.Minute, 500, 100

// reading is a long conversation or table that is being read.
type reading struct {
	next func() (percent int, goesOn bool)
	stop func()
	// When the reading ends, either told or fates is set.
	told    *turns.Told
	fates   *turns.Fates
	percent int
	// leadsToEnd says that the reader waits for the last told turn.
	leadsToEnd bool
	place      string // that the reader waits for, or empty
}

// read reads the conversation of the range: at once if the run is short, or else in pieces.
func (s *Stepper) read() {
	r, texts, steps := s.Head.Run, s.texts, s.steps
	s.begin(func(read *reading, goOn func(int) bool) {
		read.told = turns.Tell(texts, i18n.EN, r, steps, goOn)
	})
}

func (s *Stepper) isLong() bool {
	r, clock, sent := s.Head.Run, api.Span(0), int64(0)
	first := s.steps.First
	// A branch counts from step 1, because its ending compares the tables of two whole histories.
	if s.steps.Branch != nil {
		first = 1
	}
	for step := first; step <= s.steps.Last; step++ {
		clock += r.Timeline.ClockSpan(step)
	}
	for _, p := range s.toldTurns[len(s.toldTurns)-1].After.Producers {
		sent += p.Sent
	}
	return clock >= longClock ||
		r.Lesson.History != nil && (sent >= manyRecords || len(r.Lesson.Blocks) > manyCommands)
}

// begin does all the work at once for a short run, and only its first piece for a long one.
func (s *Stepper) begin(work func(read *reading, goOn func(int) bool)) {
	read := &reading{}
	s.reading = read
	if !s.isLong() {
		work(read, nil)
		s.take()
		return
	}
	read.next, read.stop = iter.Pull(func(yield func(int) bool) { work(read, yield) })
	s.readOn()
}

// readOn reads one more piece.
func (s *Stepper) readOn() {
	const callsPerPiece = 4
	for i := 0; i < callsPerPiece && s.reading != nil; i++ {
		percent, goesOn := s.reading.next()
		s.reading.percent, s.toldTurns[0].lang = percent, ""
		if !goesOn {
			s.take()
		}
	}
}

// Finish waits for the rest of a reading.
func (s *Stepper) Finish() {
	for s.reading != nil {
		s.readOn()
	}
}

// GoToEnd jumps to the last told turn, as soon as that has been read.
func (s *Stepper) GoToEnd() {
	s.GoTo(s.Count())
	if s.reading != nil {
		s.reading.leadsToEnd = true
	}
}

// OpenWhenRead asks for a place to be opened when the current reading ends, and returns at once. An
// invalid place opens the start.
func (s *Stepper) OpenWhenRead(place string) { s.reading.place = place }

// Check returns an error if the followed record has turned out not to be in the history.
func (s *Stepper) Check(lang i18n.Lang) error {
	if s.told == nil {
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

// IsReading reports whether the told turns or the table are still to come.
func (s *Stepper) IsReading() bool { return s.reading != nil }

func (s *Stepper) take() {
	start, told, place := s.toldTurns[0], s.reading.told, s.reading.place
	if told == nil {
		s.steps.Fates, s.reading = s.reading.fates, nil
		return
	}
	start.Address.Step, start.state = min(told.First-1, told.Last), nil
	start.After, start.World = told.Start, told.Start
	for _, t := range told.Turns {
		s.toldTurns = append(s.toldTurns, &toldTurn{Turn: t})
	}
	if s.reading.leadsToEnd {
		s.GoTo(s.Count())
	}
	s.told, s.reading, s.steps.Fates = told, nil, told.Table
	s.nameFollowed()
	if !s.IsWritten() { // a branch's author names only the scene's records, and those that it adds
		s.written = s.appended()
	}
	if place != "" && s.Open(place) != nil {
		s.GoTo(0)
	}
}

// Lines prints the conversation.
func (s *Stepper) Lines(lang i18n.Lang) ([]string, error) {
	if s.isTable {
		s = s.Following("")
	}
	s.Finish()
	if err := s.Check(lang); err != nil {
		return nil, err
	}
	return s.told.Lines(), nil
}
