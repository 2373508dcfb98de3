package article

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/viz/app"
)

// A figure can show an outcome to a reader who never presses it: under a paragraph's cue, by
// playing through, or in its still.

// choiceOf is the command that gives the control a value, which is written as NAME=VALUE.
func choiceOf(pair string) string { return "set " + pair }

// checkOutcomes checks a figure's cues, and its keys plays, still and moments. The session is at
// the figure's link, and is left there.
func (d *Document) checkOutcomes(f *Figure, s *app.Session) error {
	waitsForReader := f.question != nil || f.task != nil || f.machine
	if o, given := f.options["plays"]; given && waitsForReader {
		f.problems.add(o.line, "plays cannot be used with a question, a task or a machine, "+
			"which wait for their reader")
	}
	if o, given := f.options["still"]; given {
		if err := choose(s, choiceOf(o.value)); err != nil {
			f.problems.add(o.line, "still: the figure %v", err)
			delete(f.options, "still") // one mistake gives one message
		}
		if err := f.open(s); err != nil {
			return err
		}
	}
	for _, c := range d.cues {
		if c.Figure < 0 || d.Figures[c.Figure] != f {
			continue
		}
		if err := d.leadCue(c, f, s); err != nil {
			return err
		}
	}
	return d.checkOwnMoments(f, s)
}

// choose sets the control to one of its listed values, since only those are recorded. An empty
// choice leaves it alone. The error goes on after "the figure".
func choose(s *app.Session, choice string) error {
	control := s.FigureReport().Control
	switch {
	case choice == "":
		return nil
	case control == nil:
		return errors.New("has no control")
	}
	var pairs []string
	for _, position := range control.Positions {
		if position.Line == choice {
			return s.Do(choice)
		}
		pairs = append(pairs, strings.TrimPrefix(position.Line, choiceOf("")))
	}
	return fmt.Errorf("has no value %.40q; it has %s", strings.TrimPrefix(choice, choiceOf("")),
		listed(pairs))
}

// choiceOfMove returns the command with which a move of the range sets the control, or nothing for
// a move that only plays on. The error goes on after "the figure".
func (f *Figure) choiceOfMove(s *app.Session, name string) (string, error) {
	var names []string
	for _, stop := range s.History().Stops {
		if !slices.Contains(f.stops, stop.ID) {
			continue
		}
		isNamed := func(m lesson.Move) bool { return m.ID == name }
		if i := slices.IndexFunc(stop.Moves, isNamed); i >= 0 {
			return strings.Join(stop.Moves[i].Commands, ""), nil
		}
		for _, m := range stop.Moves {
			names = append(names, m.ID)
		}
	}
	return "", fmt.Errorf("has no move %.40q; it has %s", name, listed(names))
}

// showStill takes a session from the figure's link to the value that its key still names.
func (f *Figure) showStill(s *app.Session) error {
	if f.value("still") == "" {
		return nil
	}
	return errors.Join(s.Do(choiceOf(f.value("still"))), s.Do("seek stop="+f.Still))
}
