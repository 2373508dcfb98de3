package player

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/sim/trace"
)

// movesPart is the part of a picture without which a figure plays through.
const movesPart = "moves"

// Waits reports whether the figure may wait for its reader's decisions.
func (f *Figure) Waits() bool { return !slices.Contains(f.Hide, movesPart) }

// HideMoves makes the figure play through, unless its author has asked for the moves.
func (f *Figure) HideMoves() {
	if f.Waits() && !slices.Contains(f.Show, movesPart) {
		f.Hide = append(f.Hide, movesPart)
	}
}

// ChoiceIsSet reports whether a run already has a value that the figure would wait for: one that
// its moves choose or, if it has none, that of a control which is pressed.
func (f *Figure) ChoiceIsSet(r *Run) bool {
	isSet := func(name string) bool {
		return slices.ContainsFunc(r.Settings,
			func(s lesson.Setting) bool { return s.Name == name })
	}
	stops, hasMoves := f.Span(r).Stops, false
	for _, stop := range stops {
		for _, move := range f.MovesAt(r, stop) {
			if move.Commands != nil && isSet(r.Stops[stop].Scene.Control) {
				return true
			}
			hasMoves = true
		}
	}
	return !hasMoves && len(stops) > 0 && isSet(f.Control) &&
		r.FormOf(f.Controlled(r.Lesson), stops[0]) != subject.Handle
}

// MovesAt lists the moves that a figure offers at a stop, which may be -1. Its last stop has none,
// and one that would set a parameter needs that as the figure's control.
func (f *Figure) MovesAt(r *Run, stop int) []lesson.Move {
	declaresMoves := stop >= 0 && len(r.Stops[stop].Moves) > 0
	if !declaresMoves || !f.HasRange(r) || r.Forked || !f.Waits() {
		return nil
	}
	stops := f.Span(r).Stops
	if at := slices.Index(stops, stop); at < 0 || at == len(stops)-1 {
		return nil
	}
	control := r.Stops[stop].Scene.Control
	return slices.DeleteFunc(slices.Clone(r.Stops[stop].Moves), func(m lesson.Move) bool {
		if m.Optional && !slices.Contains(f.Show, movesPart) {
			return true
		}
		if m.Commands == nil || f.Control == control {
			return false
		}
		p := (&Figure{Control: control}).Controlled(r.Lesson)
		return m.Commands[0] != "set "+control+"="+r.ValueOf(control, p.Default)
	})
}

// ChoosesByMoves reports whether a figure's moves set its control, which then needs no buttons. A
// handle stays, because it has more values than any moves.
func (f *Figure) ChoosesByMoves(r *Run, p *lesson.Param) bool {
	sets := func(m lesson.Move) bool { return m.Commands != nil }
	return p.Range.Unit == "" && slices.ContainsFunc(f.Span(r).Stops, func(stop int) bool {
		return r.Stops[stop].Scene.Control == p.Name &&
			slices.ContainsFunc(f.MovesAt(r, stop), sets)
	})
}

// IsMachine reports whether the run is a live scenario that the reader operates through moves.
func (r *Run) IsMachine() bool { return r.Live() && len(r.Home().Stops[0].Moves) > 0 }

// FollowsLastMove reports whether a step comes after the start of the reader's last move. That is
// found by its commands, because a link does not say which of them were given together.
func (r *Run) FollowsLastMove(step int) bool {
	last, given := r.LastCommand()
	if !given || step > last.At {
		return true
	}
	entries := r.Timeline.Journal().Lines[r.OwnFrom:]
	for len(entries) > 0 && entries[len(entries)-1].RunOn {
		entries = entries[:len(entries)-1]
	}
	return slices.ContainsFunc(r.Home().Stops[0].Moves, func(m lesson.Move) bool {
		first := len(entries) - len(m.Commands)
		return first >= 0 && step > entries[first].At &&
			slices.EqualFunc(entries[first:], m.Commands, hasSameVerb)
	})
}

func hasSameVerb(entry trace.Entry, command string) bool {
	given, _, _ := strings.Cut(entry.Text, " ")
	declared, _, _ := strings.Cut(command, " ")
	return !entry.RunOn && given == declared
}

// ForgetEarlierUndos leaves one move to undo. Each would keep a history of its own, and a machine
// takes thousands.
func (p *Playhead) ForgetEarlierUndos() {
	if before := p.Run.Before; before != nil && before.Before != nil {
		last := *before
		last.Before = nil
		p.Run.Before = &last
	}
}

// changeTime is how long a machine's picture takes to follow its world, in beats.
const changeTime = 0.35

// LatestChange returns the step before the latest event or commands up to a moment, and the share
// of changeTime that has passed since. That is 1 if they lie further back.
func (r *Run) LatestChange(beat float32) (before int, share float32) {
	for n := r.Complete(beat); n > r.Steps[0]; n-- {
		share = (beat - r.Plan.Beat(n)) / changeTime
		switch isClock := r.Timeline.ClockSpan(n) > 0; {
		case share >= 1 || isClock && !r.IsTick(n):
			return 0, 1
		case !isClock:
			for n > r.Steps[0] && r.Timeline.ClockSpan(n) == 0 {
				n--
			}
			return n, share
		case len(r.Timeline.Step(n).Events) > 0:
			return n - 1, share
		}
	}
	return 0, 1
}
