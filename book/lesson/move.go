package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/sim/line"
	"highwater/sim/trace"
)

// movesMax is how many buttons a task can have.
const movesMax = 6

// Move is something that a learner may think of doing, rightly or not: a button of a task, a press
// at which a scene waits, or an action of a machine. For example, "move off on=b1 do=(kill b1)"
// puts a button on broker 1.
//
// It has no effect but its Commands, which play as if the learner had typed them.
type Move struct {
	ID    string
	Title Say
	// Commands act on the cluster, or are one set. A scene's move may have none.
	Commands []string
	// On is the object that invites the move, and From one that is dragged there, if any.
	On, From string
	// Key gives it the colour of that key, and Icon stands for it where room is short.
	Key, Icon string
	// Setting names the row of a machine in which it is one of the values.
	Setting string
	// Optional says that a bare figure offers it only if its author asks for the moves.
	Optional bool

	given, chosen []taskCondition
	// changesValues says that its command sets a parameter to another value than the run has.
	changesValues bool

	failure Say // with its facts not yet filled in
}

// Failure says why the move, with which a timeline ends, has not completed its task. The attempt is
// then over. It is empty for a move after which the learner goes on.
func (m *Move) Failure(tl *trace.Timeline) Say { return filledAt(m.failure, tl, tl.Len()) }

// checkMove validates a move block against the tasks above it.
func (l *Lesson) checkMove(b *Block, ln line.Line, tasks []string) error {
	switch {
	case l.declaresClock:
		return cmp.Or(l.checkMachineMove(ln), l.checkShownIf(b, ln))
	case len(tasks) == 0:
		return errors.New("a move must follow a task, a say stop, or a sandbox stop with until=")
	}
	commands, _ := ln.Get("do")
	return cmp.Or(onlyArguments(ln, "a task's move", "do", "task"),
		l.checkMoveCommands(commands.Vals), checkTaskNames(ln, tasks), l.checkShownIf(b, ln))
}

// onlyArguments refuses an argument that belongs to another kind of move.
func onlyArguments(ln line.Line, kind string, allowed ...string) error {
	verb, _ := line.Find(ln.Verb)
	for _, spec := range verb.Args {
		_, given := ln.Get(spec.Name)
		if given && !spec.Place && spec.Name != "if" && !slices.Contains(allowed, spec.Name) {
			return fmt.Errorf("%s takes no %s=; expected %s=", kind, spec.Name,
				strings.Join(allowed, "=, "))
		}
	}
	return nil
}

// checkSceneMove validates the move of a block that follows a say stop.
func (l *Lesson) checkSceneMove(block int) error {
	b := &l.Blocks[block]
	text, err := l.fill(b.Text, nil)
	ln, parseErr := line.Parse(text)
	if err != nil || parseErr != nil { // take has reported it
		return nil
	}
	// A move without an object is one of waiting, to which nothing can be dragged.
	if on, given := ln.Get("on"); len(on.Vals) != 1 && (given || ln.Value("from") != "") {
		return errors.New("a move after say needs the one object that invites it, as in on=b1")
	}
	if commands, given := ln.Get("do"); given {
		control := l.controlAbove(block)
		set, err := line.Parse(commands.Text())
		setsOne := len(commands.Vals) == 1 && err == nil && set.Verb == "set" && len(set.Args) == 1
		if !setsOne || control == nil || set.Args[0].Key != control.Name {
			return errors.New("a move after say can only set its scene's control=, " +
				"as in do=(set broker=3)")
		}
		if value := set.Args[0].Typed(); !slices.Contains(control.Values, value) {
			return fmt.Errorf("do=: %.40q is not among the values= of param %s", value,
				control.Name)
		}
	}
	return cmp.Or(
		onlyArguments(ln, "a move after say", "on", "from", "do", "key", "icon", "optional"),
		l.checkShownIf(b, ln))
}

// controlAbove is the control of the last scene mark before a block, or nil.
func (l *Lesson) controlAbove(block int) *Param {
	for _, b := range slices.Backward(l.Blocks[:block]) {
		if b.Verb == "scene" {
			mark, _ := line.Parse(b.Text) // checkScenes reports a mistake
			return l.param(mark.Value("control"))
		}
	}
	return nil
}

// valuesSetBy returns the values of a move's commands, if those are one set.
func valuesSetBy(commands []string) (values []Setting, isSet bool) {
	if len(commands) != 1 {
		return nil, false
	}
	set, err := line.Parse(commands[0])
	if err != nil || set.Verb != "set" {
		return nil, false
	}
	for _, a := range set.Args {
		values = append(values, Setting{Name: a.Key, Value: a.Typed()})
	}
	return values, true
}

func (l *Lesson) checkMoveCommands(commands []string) error {
	if values, isSet := valuesSetBy(commands); isSet {
		_, err := l.Settings("", values)
		return err
	}
	return checkCommands("a move", commands)
}

// move adds the move of a block to its stop, or to those of its tasks that this variant has.
func (r *runner) move(b *Block, ln line.Line) error {
	shownIf, err := stopConditions(ln)
	if err != nil || !r.stopShown || !r.now().all(shownIf) {
		return err
	}
	commands, _ := ln.Get("do")
	texts := b.say(r.now())
	title, titleErr := r.expand(b.withKeysMentioned(texts.Say))
	_, factErr := r.expand(texts.Because) // its facts must exist at the stop
	failure, paramErr := r.withParams(texts.Because)
	move := Move{ID: ln.Value("name"), Title: title, Commands: commands.Vals, failure: failure}
	_, move.Optional = ln.Get("optional")
	stop := &r.Stops[len(r.Stops)-1]
	if !stop.Sandbox || r.Lesson.declaresClock {
		return cmp.Or(r.addObjectMoves(stop, move, b, ln), titleErr, factErr, paramErr)
	}
	names := []string{r.latestTask}
	if listed, ok := ln.Get("task"); ok {
		names = listed.Vals
	}
	tasks := stop.Tasks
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
