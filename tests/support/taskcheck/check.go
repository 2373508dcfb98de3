package taskcheck

import (
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"highwater/viz/app"
)

const (
	movesLeast = 3
	labelMost  = 44 // characters: two lines of a button on a phone
)

// Solve completes the tasks at which a session without motion stands, pressing no button twice in
// a task. It reports a task that cannot be solved so, or that can be solved without thought. log
// gets what each first press brings, and the solution.
func Solve(s *app.Session, log func(format string, args ...any)) error {
	var faults []error
	for i, goal := range s.Status().Goals {
		t := task{session: s, index: i, buttons: s.Status().TaskActions, log: log}
		t.check()
		for _, fault := range t.faults {
			faults = append(faults, fmt.Errorf("task %s: %w", goal.ID, fault))
		}
		if !t.goal().Done {
			break
		}
	}
	return errors.Join(faults...)
}

type task struct {
	session *app.Session
	index   int
	buttons []app.Control
	log     func(format string, args ...any)
	faults  []error
}

func (t *task) goal() app.Goal { return t.session.Status().Goals[t.index] }

func (t *task) isOver() bool { return t.goal().Done || t.goal().UndoLine != "" }

func (t *task) require(holds bool, format string, args ...any) {
	if !holds {
		t.faults = append(t.faults, fmt.Errorf(format, args...))
	}
}

func (t *task) undo() {
	err := t.session.Do("undo")
	t.require(err == nil, "undo: %w", err)
}

func (t *task) check() {
	t.require(!t.goal().Done, "it is done before any move")
	t.require(len(t.buttons) >= movesLeast, "it has fewer than %d moves", movesLeast)
	explained := false
	for _, b := range t.buttons {
		t.require(utf8.RuneCountInString(b.Label) <= labelMost, "%q has more than %d characters",
			b.Label, labelMost)
		err := t.session.Do(b.Line)
		t.require(err == nil, "%s cannot be pressed first: %w", b.Line, err)
		if err != nil {
			continue
		}
		goal := t.goal()
		t.log("%s [%s] done=%v %s%s", b.Line, b.Label, goal.Done, goal.Feedback, goal.Result)
		explained = explained || goal.Feedback != ""
		t.undo()
	}
	t.require(explained, "no first move is explained as a wrong one")
	t.require(!t.fallsToOnePass(t.buttons), "pressing its buttons from left to right solves it")
	for presses := range len(t.buttons) {
		if t.search(nil, presses+1) {
			t.require(t.goal().Result != "", "it has no because text")
			return
		}
	}
	t.require(false, "no order of its buttons solves it")
}

func (t *task) fallsToOnePass(buttons []app.Control) bool {
	if t.isOver() || len(buttons) == 0 {
		return t.goal().Done
	}
	if t.session.Do(buttons[0].Line) == nil { // a reader passes over one that is refused
		defer t.undo()
	}
	return t.fallsToOnePass(buttons[1:])
}

// search leaves the task solved if at most so many presses can do that.
func (t *task) search(pressed []string, most int) bool {
	if t.goal().Done {
		t.log("solution: %q %s", pressed, t.goal().Result)
	}
	if t.isOver() || len(pressed) == most {
		return t.goal().Done
	}
	for _, b := range t.buttons {
		if slices.Contains(pressed, b.Line) || t.session.Do(b.Line) != nil {
			continue
		}
		if t.search(append(slices.Clip(pressed), b.Line), most) {
			return true
		}
		t.undo()
	}
	return false
}
