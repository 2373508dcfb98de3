package stepper

import (
	"highwater/explain/conversation"
	"highwater/viz/parts/stepview"
)

// motion is the animation that brings the picture to the present told turn. The reader is at that
// turn as soon as the animation begins, so a further Next or Back counts from there.
type motion struct {
	// progress is the share of the way that has been shown, and 1 at rest.
	progress float32
	// isReversed says that the reader has gone back, so the motion of the next told turn plays
	// backwards.
	isReversed bool
	pace       stepview.Pace
}

// Next goes on by one told turn. The change is animated unless jumps is set.
func (s *Stepper) Next(jumps bool) {
	if !s.isAtEnd() {
		s.move(1, jumps)
	}
}

// Back is Next in the other direction. It returns the Parent from the start of a "What if".
func (s *Stepper) Back(jumps bool) *Stepper {
	if s.at == 0 && s.Parent != nil && !s.IsReading() {
		return s.Parent
	} else if s.at > 0 {
		s.move(-1, jumps)
	}
	return s
}

func (s *Stepper) move(by int, jumps bool) {
	next := motion{isReversed: by < 0}
	// A motion that changes direction turns round at the point that it has reached.
	if s.isReversed != next.isReversed {
		next.progress = 1 - s.progress
	}
	s.GoTo(s.at + by)
	if !jumps && !s.ShowsList() {
		s.motion = next
		s.pace = s.paceOf(s.laterEnd())
	}
}

func (s *Stepper) laterEnd() int {
	if s.isReversed {
		return s.at + 1
	}
	return s.at
}

// paceOf returns how long each phase of the motion to a told turn lasts.
func (s *Stepper) paceOf(index int) (pace stepview.Pace) {
	const brief, usual, long = 0.3, 0.5, 0.7 // seconds
	p := s.toldTurns[index]
	pace[stepview.Effect] = usual
	if p.accepts() {
		pace[stepview.Effect] = long
	}
	for _, j := range s.journeys() {
		switch {
		case j.arrival == p.Turn:
			pace[stepview.Passage], pace[stepview.Effect] = long, brief
		case j.arrives == index:
			pace[stepview.Approach] = usual
		case j.departs == index:
			pace[stepview.Departure] = usual
		}
	}
	if pace[stepview.Passage] == 0 {
		return pace
	}
	if !p.Message.Response || p.hasFold() {
		pace[stepview.Prelude] = brief
	}
	if !p.Message.Response && p.After == p.Prior && p.Name != conversation.Lost {
		pace[stepview.Effect] = 0
	}
	return pace
}

// Way describes the motion under way, from the earlier told turn to the later in either direction.
type Way struct {
	// Middle is the moment just before the later told turn's message arrives. It may be the same as
	// From or To.
	From, Middle, To *Stepper
	Pace             stepview.Pace
	IsReversed       bool
}

// Way describes the current motion by copies of the stepper that are at rest.
func (s *Stepper) Way() Way {
	w := Way{From: s.RestingAt(s.laterEnd() - 1), To: s.RestingAt(s.laterEnd()), Pace: s.pace,
		IsReversed: s.isReversed}
	switch {
	case w.Pace[stepview.Prelude] == 0:
		w.Middle = w.From
	case w.Pace[stepview.Effect] == 0:
		w.Middle = w.To
	default:
		w.Middle = s.RestingAt(s.laterEnd())
		w.Middle.isBeforeArrival = true
	}
	return w
}

// IsMoving reports whether the picture is on its Way.
func (s *Stepper) IsMoving() bool { return s.progress < 1 }

// Share is how far from the earlier end of its Way the picture is.
func (s *Stepper) Share() float32 {
	if s.isReversed {
		return 1 - s.progress
	}
	return s.progress
}

// Position returns the picture's beat on the scale of Stops. It is fractional during a motion.
func (s *Stepper) Position() float32 { return float32(s.laterEnd()-1) + s.Share() }

// Settle ends the motion.
func (s *Stepper) Settle() { s.progress = 1 }

// Advance lets time pass, and reports whether the picture has moved.
func (s *Stepper) Advance(seconds float32) bool {
	moves := s.IsMoving() || s.IsReading()
	s.readOn()
	if s.IsMoving() {
		s.progress = min(s.progress+seconds/s.pace.Seconds(), 1)
	}
	return moves
}
