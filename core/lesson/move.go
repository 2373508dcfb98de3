package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"highwater/core/line"
	"highwater/core/trace"
)

// movesMax is how many buttons a task can have.
const movesMax = 6

// Move is a button of a task: something that a learner may think of doing, rightly or not.
type Move struct {
	ID    string
	Title Say
	// Commands act on the cluster, or are one set.
	Commands []string

	failure Say // with its facts not yet filled in
}

// Failure says why the move, with which a timeline ends, has not completed its task. The attempt is
// then over. It is empty for a move after which the learner goes on.
func (m *Move) Failure(tl *trace.Timeline) Say { return filledAt(m.failure, tl, tl.Len()) }

// checkMove validates a move block against the tasks above it.
func (l *Lesson) checkMove(b *Block, ln line.Line, tasks []string) error {
	switch {
	case l.declaresClock:
		return errors.New("a lesson with clock=running has incidents instead of moves")
	case len(tasks) == 0:
		return errors.New("a move must follow a task, or a sandbox stop with until=")
	}
	return cmp.Or(l.checkMoveCommands(ln), checkTaskNames(ln, tasks), l.checkShownIf(b, ln))
}

func (l *Lesson) checkMoveCommands(ln line.Line) error {
	if commands, _ := ln.Get("do"); len(commands.Vals) == 1 {
		if set, err := line.Parse(commands.Vals[0]); err == nil && set.Verb == "set" {
			var values []Setting
			for _, a := range set.Args {
				values = append(values, Setting{Name: a.Key, Value: a.Typed()})
			}
			_, err = l.Settings("", values)
			return err
		}
	}
	return checkCommands("a move", ln)
}

// move adds the move of a block to those of its tasks that this variant has.
func (r *runner) move(b *Block, ln line.Line) error {
	shownIf, err := stopConditions(ln)
	if err != nil || !r.now().all(shownIf) {
		return err
	}
	commands, _ := ln.Get("do")
	texts := b.say(r.now())
	title, titleErr := r.expand(texts.Say)
	_, factErr := r.expand(texts.Because) // its facts must exist at the stop
	failure, paramErr := r.withParams(texts.Because)
	move := Move{ID: ln.Value("name"), Title: title, Commands: commands.Vals, failure: failure}
	names := []string{r.latestTask}
	if listed, ok := ln.Get("task"); ok {
		names = listed.Vals
	}
	tasks := r.Stops[len(r.Stops)-1].Tasks
	for i := range tasks {
		if slices.Contains(names, tasks[i].ID) {
			err = cmp.Or(err, tasks[i].addMove(move))
		}
	}
	return cmp.Or(err, titleErr, factErr, paramErr)
}

func (t *Task) addMove(move Move) error {
	switch {
	case slices.ContainsFunc(t.Moves, func(m Move) bool { return m.ID == move.ID }):
		return fmt.Errorf("duplicate move %q in task %s", move.ID, t.ID)
	case len(t.Moves) == movesMax:
		return fmt.Errorf("too many moves: at most %d in a task", movesMax)
	}
	t.Moves = append(t.Moves, move)
	return nil
}
