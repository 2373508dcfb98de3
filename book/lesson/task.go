package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"

	"highwater/core/event"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/amount"
)

// Task is a goal that the learner reaches by acting on the cluster after a sandbox stop.
type Task struct {
	ID   string
	Text Say
	// Hints open one by one.
	Hints []Say
	// Remedy is the ID of the remedy to try first, if the task names one.
	Remedy string
	// Moves are its buttons. A task without any is solved with the menus and the console.
	Moves []Move
	// Solution has the pauses and moves that meet a machine's dare, such as "2s" and "off b1".
	Solution []string

	conditions []taskCondition
	// anyTime is set for a dare, unless it holds from the start and so must wait for its turn.
	anyTime  bool
	feedback []feedback
	result   Say // with its facts not yet filled in
}

// Result says what happened and why, for a task that was completed at a step of a timeline. It is
// empty if the task has no such text, or the learner has removed what one of its facts is about.
func (t *Task) Result(tl *trace.Timeline, step int) Say { return filledAt(t.result, tl, step) }

func filledAt(result Say, tl *trace.Timeline, step int) Say {
	if result == (Say{}) {
		return Say{}
	}
	text, err := withFacts(tl.World(step), timelinePrefix{tl, step}, result)
	if err != nil {
		return Say{}
	}
	return text
}

func (b *Block) followsSandbox() bool {
	return slices.Contains([]string{"task", "move", "feedback", "remedy", "incident", "counter",
		"round", "promise"}, b.Verb)
}

// declared holds the names of the tasks, remedies and incidents so far.
type declared struct{ tasks, remedies, incidents []string }

// checkTasks validates the position, names and conditions of tasks, feedback and remedies.
func (l *Lesson) checkTasks(found *problems) {
	var names declared
	var stop string // the verb of the latest one
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if b.isStop() {
			stop = b.Verb
		}
		if b.Verb == "move" && stop == "say" {
			found.add(b.At, l.checkSceneMove(i))
			continue
		}
		err := l.checkTask(b, &names)
		if err == nil && b.followsSandbox() && stop != "sandbox" {
			article := "a"
			if b.Verb == "incident" {
				article = "an"
			}
			err = fmt.Errorf("%s %s must follow a sandbox stop", article, b.Verb)
		}
		found.add(b.At, err)
	}
}

// checkTask validates a block and adds the name that it declares, if any.
func (l *Lesson) checkTask(b *Block, names *declared) error {
	var ln line.Line
	if b.followsSandbox() || b.Verb == "sandbox" {
		text, err := l.fill(b.Text, nil)
		if err == nil {
			ln, err = line.Parse(text)
		}
		if err != nil {
			return err
		}
	}
	until, isTask := ln.Get("until")
	for _, c := range b.Says {
		if len(c.Hints) > 0 && !isTask && b.Verb != "round" {
			return errors.New("a hint belongs to a task, or to a sandbox stop with until=")
		}
	}
	switch {
	case b.Verb == "feedback":
		return checkFeedback(ln, names.tasks)
	case b.Verb == "move":
		return l.checkMove(b, ln, names.tasks)
	case b.Verb == "counter" && !l.declaresClock:
		return errors.New("a counter needs clock=running on the lesson line")
	case b.Verb == "remedy":
		return cmp.Or(declare(&names.remedies, "remedy", ln.Value("name")), l.checkRemedy(b, ln))
	case b.Verb == "incident":
		return cmp.Or(declare(&names.incidents, "incident", ln.Value("name")),
			l.checkIncident(b, ln))
	case !isTask:
		return nil
	}
	_, err := parseConditions(until.Vals)
	if name := ln.Value("remedy"); err == nil && name != "" &&
		!slices.Contains(names.remedies, name) {
		err = fmt.Errorf("remedy=: no remedy %.40q is declared above%s", name,
			hint(line.Nearest(name, names.remedies)))
	}
	return cmp.Or(err, l.checkShownIf(b, ln), declare(&names.tasks, "task", taskName(ln)))
}

func declare(names *[]string, kind, name string) error {
	if slices.Contains(*names, name) {
		return fmt.Errorf("duplicate %s %q", kind, name)
	}
	*names = append(*names, name)
	return nil
}

func taskName(ln line.Line) string { return ln.Value("name") + ln.Value("at") }

// task adds the task of a block, if it has one, to the latest stop.
func (r *runner) task(b *Block, ln line.Line) error {
	until, declared := ln.Get("until")
	if declared {
		r.latestTask = taskName(ln)
	}
	shownIf, err := stopConditions(ln)
	if err != nil || !declared || !r.now().all(shownIf) {
		return err
	}
	conditions, err := parseConditions(until.Vals)
	if err == nil {
		err = r.bind(conditions)
	}
	if err != nil {
		return err
	}
	texts, stop := b.say(r.now()), &r.Stops[len(r.Stops)-1]
	expand := func(text Say) Say {
		text, textErr := r.expand(text)
		err = cmp.Or(err, textErr)
		return text
	}
	task := Task{ID: taskName(ln), Text: expand(texts.Say),
		Remedy: ln.Value("remedy"), conditions: conditions}
	for _, hint := range texts.Hints {
		task.Hints = append(task.Hints, expand(hint))
	}
	expand(texts.Because) // its facts must exist at the stop
	var paramErr error
	task.result, paramErr = r.withParams(texts.Because)
	solution, _ := ln.Get("solution")
	task.Solution = solution.Vals
	task.anyTime = r.Lesson.IsMachine() &&
		!task.Holds(r.player.World(), r.player.Timeline(), stop.Step, stop.Step)
	stop.Tasks = append(stop.Tasks, task)
	return cmp.Or(err, paramErr, checkSolution(stop, task.Solution))
}

// bind resolves conditions against the current state.
func (r *runner) bind(conditions []taskCondition) error {
	return bindAll(conditions, r.player.World(), r.player.Timeline())
}

// expand fills in the parameters of a text, and its facts as they are now.
func (r *runner) expand(text Say) (Say, error) {
	return r.expandAt(r.player.World(), r.player.Timeline(), text)
}

func (r *Run) withParams(text Say) (Say, error) {
	ru, errRU := r.Lesson.fillText(amount.RU, text.RU, r.Set)
	en, errEN := r.Lesson.fillText(amount.EN, text.EN, r.Set)
	return Say{ru, en}, cmp.Or(errRU, errEN)
}

// Progress records which tasks of a stop a history has completed. The zero value is ready to use.
type Progress struct {
	// DoneAt has the step at which each completed task was first satisfied, earliest first.
	// That is the order of the tasks, except in a machine.
	DoneAt []int

	tasks   []int         // the index of the task for each of DoneAt
	checked int           // the last step that was examined
	hash    uint64        // of that step
	entries []trace.Entry // the commands before it
	since   int           // events after this step count for the current task
	walk    *trace.Walk   // stays at the last step examined, for the next tick of a running clock
	// settled is the progress at the end of the last command. It stays valid when the clock steps
	// after that are folded, as they are before every new command.
	settled *Progress
}

// Advance checks a stop's tasks at the stop and after each later command. It examines only the new
// steps of a timeline that extends the previous one.
func (p Progress) Advance(stop *Stop, tl *trace.Timeline) Progress {
	if len(stop.Tasks) == 0 || stop.Step > tl.Len() {
		return Progress{}
	}
	switch settled := p.settled; {
	case p.continuesIn(tl):
	case settled != nil && settled.continuesIn(tl):
		p = *settled
		p.settled, p.walk = settled, tl.Walk()
	default:
		p = Progress{checked: stop.Step - 1, since: stop.Step, walk: tl.Walk()}
	}
	p.DoneAt, p.entries = slices.Clip(p.DoneAt), tl.Journal().Lines
	p.walk.Timeline = tl
	entries := p.entries
	first := sort.Search(len(entries), func(i int) bool { return entries[i].At > p.checked })
	commandAt := max(lastCommandAt(entries[:first]), stop.Step)
	for i, entry := range append(slices.Clip(entries[first:]), trace.Entry{At: tl.Len()}) {
		if entry.At > p.checked && entry.At > 0 {
			if len(stop.Moves) > 0 { // a machine's dare is about the latest move
				p.since = commandAt
			}
			p.completeTasks(stop, entry.At, commandAt)
			p.checked, p.hash = entry.At, tl.Step(entry.At).Hash
			if before := entries[:first+i]; len(before) > 0 && !before[len(before)-1].IsClock() {
				p.settled = &Progress{DoneAt: p.DoneAt, tasks: p.tasks, checked: p.checked,
					hash: p.hash, entries: before, since: p.since}
			}
		}
		if !entry.RunOn {
			commandAt = max(entry.At, stop.Step)
		}
	}
	return p
}

// lastCommandAt is the step after which the last command among some entries was given, or 0.
func lastCommandAt(entries []trace.Entry) int {
	for _, entry := range slices.Backward(entries) {
		if !entry.RunOn {
			return entry.At
		}
	}
	return 0
}

// continuesIn reports whether a timeline extends the one examined last. Equal steps are not enough:
// a wait given during another wait changes only the journal.
func (p *Progress) continuesIn(tl *trace.Timeline) bool {
	entries, known := tl.Journal().Lines, len(p.entries)
	if p.checked <= 0 || p.checked > tl.Len() || tl.Step(p.checked).Hash != p.hash ||
		known > len(entries) {
		return false
	}
	appended := known > 0 && &p.entries[0] == &entries[0] // as a running clock does
	return (appended || slices.Equal(p.entries, entries[:known])) &&
		(known == len(entries) || entries[known].At >= p.checked)
}

// completeTasks notes the tasks that a step completes.
func (p *Progress) completeTasks(stop *Stop, step, commandAt int) {
	if len(p.DoneAt) == len(stop.Tasks) {
		return
	}
	w, hasTurn := p.walk.World(step), true
	for i := range stop.Tasks {
		switch task := &stop.Tasks[i]; {
		case slices.Contains(p.tasks, i):
		case (hasTurn || task.anyTime) && task.Holds(w, p.walk.Timeline, p.since, step):
			p.DoneAt = append(p.DoneAt, step)
			p.tasks = append(slices.Clip(p.tasks), i)
			p.since = commandAt
		default:
			hasTurn = false
		}
	}
}

// StepOf returns the step that completed the task with an index, if any has.
func (p Progress) StepOf(task int) (step int, done bool) {
	if i := slices.Index(p.tasks, task); i >= 0 {
		return p.DoneAt[i], true
	}
	return 0, false
}

// Holds reports whether the task's conditions hold in w, the world after a step of a timeline.
// Events count after the step since.
func (t *Task) Holds(w *world.World, tl *trace.Timeline, since, step int) bool {
	return allHold(t.conditions, w, timelinePrefix{tl, step}, since)
}

// timelinePrefix is the first steps of a timeline.
type timelinePrefix struct {
	*trace.Timeline
	steps int
}

// Len returns the number of steps in the prefix.
func (t timelinePrefix) Len() int { return t.steps }

// anyStep reports whether a step after since matches.
func (t timelinePrefix) anyStep(since int, match func(event.Step) bool) bool {
	for n := t.steps; n > since; n-- {
		if match(t.Step(n)) {
			return true
		}
	}
	return false
}
