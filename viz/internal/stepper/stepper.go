package stepper

import (
	"slices"

	"highwater/core/event"
	"highwater/internal/model/conversation"
	"highwater/viz/i18n"
	"highwater/viz/internal/player"
	"highwater/viz/internal/stepview"
	"highwater/viz/internal/words/turns"
)

// Stepper goes through the conversation around one moment of a run. The playhead stays at that
// moment, so its link and Place together name a turn. Press 0 is the world before the first turn.
type Stepper struct {
	// FromText says that a link has opened it, so that its end leads back to the text.
	FromText bool
	// Parent is the conversation in which the reader has asked "What if", or nil.
	Parent *Stepper
	// Head is the playhead at which it was opened.
	Head player.Playhead

	texts   *i18n.Texts
	steps   turns.Range
	presses []*press
	written []conversation.Record // in the first window
	at      int
	asked   int // the press that the reader has left by "Why?", or 0
	sheet   stepview.Sheet
	// progress is the share of the way from the previous press that has been shown.
	progress float32
}

// press is a turn, with what has been worked out for it.
type press struct {
	*conversation.Turn
	told *turns.Told // nil at the start
	// isInner marks a turn of an opened fold, and isOpen one whose folded turns stand before it.
	isInner, isOpen bool

	state *player.State
	words turns.Words
	lang  i18n.Lang // of words
}

// New opens the conversation around a playhead, at its start.
func New(texts *i18n.Texts, head player.Playhead, figure *player.Figure) *Stepper {
	steps := turns.RangeAt(head.Run, figure, head.Beat)
	before := min(steps.First-1, steps.Last)
	start := &conversation.Turn{Address: conversation.Address{Step: before},
		After: head.Run.World(before), Event: event.Event{Topic: -1}}
	steps.Read = before
	s := &Stepper{Head: head, texts: texts, steps: steps, presses: []*press{{Turn: start}}}
	s.GoTo(0)
	s.written = s.appended()
	return s
}

func (s *Stepper) current() *press { return s.presses[s.at] }

func (s *Stepper) isAtEnd() bool { return s.at == len(s.presses)-1 }

// has reads windows until there is a press with an index, and reports whether there is one.
func (s *Stepper) has(index int) bool {
	for index >= len(s.presses) && s.steps.Read < s.steps.Last {
		told := turns.Tell(s.texts, i18n.EN, s.Head.Run, s.steps)
		for i := range told.Turns {
			s.presses = append(s.presses, &press{Turn: &told.Turns[i], told: told})
		}
		s.steps.Read = max(told.Last, s.steps.Read+1)
	}
	return index < len(s.presses)
}

// GoTo jumps to a press, or to the nearest that has been read. The list stays open.
func (s *Stepper) GoTo(index int) {
	s.at, s.progress = min(max(index, 0), len(s.presses)-1), 1
	if s.has(s.at + 1); s.at >= s.asked {
		s.asked = 0
	}
	if s.sheet != stepview.List {
		s.sheet = stepview.NoSheet
	}
}

// Next goes on by one press, in view of the reader unless it jumps.
func (s *Stepper) Next(jumps bool) {
	if s.isAtEnd() {
		return
	}
	if s.GoTo(s.at + 1); !jumps {
		s.progress = 0
	}
}

// Previous returns a copy that rests one press earlier. Before a "What if" that is the Parent.
func (s *Stepper) Previous() *Stepper {
	if s.at == 0 && s.Parent != nil {
		return s.Parent
	}
	earlier := *s
	earlier.GoTo(s.at - 1)
	return &earlier
}

// Progress is below 1 while the picture is on its way from the previous press.
func (s *Stepper) Progress() float32 { return s.progress }

// Advance lets time pass, and reports whether the picture has moved.
func (s *Stepper) Advance(seconds float32) bool {
	const duration = 0.9
	moves := s.progress < 1
	s.progress = min(s.progress+seconds/duration, 1)
	return moves
}

// Toggle opens or closes a sheet, if the turn has anything for it.
func (s *Stepper) Toggle(sheet stepview.Sheet) {
	t := s.current()
	if sheet == s.sheet || sheet == stepview.Fields && t.Message == nil ||
		sheet == stepview.Faults && len(t.Faults) == 0 {
		sheet = stepview.NoSheet
	}
	s.sheet, s.progress = sheet, 1
}

func (p *press) hasFold() bool { return len(p.Folded) > 0 && !p.isOpen }

// Unfold gives each of the turn's folded ones a press, and goes to the first.
func (s *Stepper) Unfold() {
	p := s.current()
	if !p.hasFold() {
		return
	}
	var opened []*press
	for i := range p.Folded {
		opened = append(opened, &press{Turn: &p.Folded[i], told: p.told, isInner: true})
	}
	if p.isOpen = true; p.Kind != conversation.Fold {
		opened = append(opened, p)
	}
	if s.asked > 0 {
		s.asked += len(opened) - 1
	}
	s.presses = slices.Concat(s.presses[:s.at], opened, s.presses[s.at+1:])
	s.GoTo(s.at)
}

// cause is the index of the earlier press that explains this one, or 0.
func (s *Stepper) cause() int {
	at := s.current().Cause
	return max(slices.IndexFunc(s.presses[:s.at],
		func(p *press) bool { return p.Address.Compare(at) >= 0 }), 0)
}

// Why goes to the press that explains this one, if there is one.
func (s *Stepper) Why() {
	if cause := s.cause(); cause > 0 {
		s.asked = max(s.asked, s.at)
		s.GoTo(cause)
	}
}

// aftermath outlasts a broker's session and a request's timeout, so that a fault has its effect.
const aftermath = "wait 35s"

// WhatIf returns the commands that try a fault, counted from 1, and the step after which they do.
// If the turn is part of a command, that is given again. It returns none if there is no such fault.
func (s *Stepper) WhatIf(n int) (step int, commands []string) {
	faults := s.current().Faults
	if n < 1 || n > len(faults) {
		return 0, nil
	}
	fault, tl := faults[n-1], s.Head.Run.Timeline
	commands = []string{fault.Command}
	for _, entry := range tl.Journal().Lines {
		if entry.At == fault.Step && !entry.RunOn {
			commands = append(commands, tl.Step(fault.Step+1).Cause.Line)
		}
	}
	if commands = append(commands, aftermath); fault.Repair != "" {
		commands = append(commands, fault.Repair, aftermath)
	}
	return fault.Step, commands
}
