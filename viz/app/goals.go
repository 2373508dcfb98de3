package app

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/viz/app/actions"
	"highwater/viz/view"
)

// Goal is one task of a lesson, with its state at the current moment.
type Goal struct {
	ID   string `json:"id"`
	Text string `json:"text"`
	Done bool   `json:"done"`
	// Result says what happened and why, once the task is done.
	Result string `json:"result"`
	// HintLine shows the next hint or, after the last, hides them; it is empty if there are none.
	// HintLabel is its button's text. Hint has the hints that show, one per line.
	HintLine  string `json:"hintLine"`
	HintLabel string `json:"hintLabel"`
	Hint      string `json:"hint"`
	// Feedback says why the attempts so far have not completed the first open task. If they have
	// made that impossible, UndoLine returns to the moment before the fatal command.
	Feedback string `json:"feedback"`
	UndoLine string `json:"undoLine"`
}

// taskStop returns the stop whose tasks the learner is working on, or nil.
func (s *snapshot) taskStop() *lesson.Stop {
	r, beat := s.comparison.Own(&s.playhead)
	if i := r.StopAt(beat); i >= 0 && len(r.Stops[i].Tasks) > 0 && s.shownTopic() == nil {
		return &r.Stops[i]
	}
	return nil
}

// goals lists the current tasks. A task is ticked once playback reaches the step that completed it.
func (s *snapshot) goals() []Goal {
	if s.machine != nil && s.machine.Dares() != nil {
		return s.gameGoals()
	}
	stop, p := s.taskStop(), &s.progress
	if stop == nil {
		return nil
	}
	r, beat := s.comparison.Own(&s.playhead) // a replay leaves the learner's progress as it is
	step := r.Complete(beat)
	p.Update(stop, r)
	var out []Goal
	for i, task := range stop.Tasks {
		doneAt, done := p.StepOf(i)
		isFirstOpen := !slices.ContainsFunc(out, func(g Goal) bool { return !g.Done })
		goal := Goal{ID: task.ID, Text: task.Text.In(string(s.lang)), Done: done && doneAt <= step}
		if !goal.Done && isFirstOpen && !s.replaying() {
			feedback, isFatal := p.Feedback(r.State(step), stop, &stop.Tasks[i])
			goal.Feedback = feedback.In(string(s.lang))
			if isFatal {
				verdict := "task.impossible"
				if r.Move != "" {
					verdict = "task.failed"
				}
				goal.Feedback = s.say(verdict) + " " + goal.Feedback
				goal.UndoLine = undoFatalLine
			}
		}
		if goal.Done && step > stop.Step {
			goal.Text = strings.TrimPrefix(goal.Text, s.say("task.opening")+" ")
		}
		if goal.Done {
			goal.Result = p.Result(&task, i).In(string(s.lang))
		} else {
			s.addHints(&goal, task.Hints)
		}
		out = append(out, goal)
	}
	return out
}

// hintKey is the argument of why that opens a task's hint.
func hintKey(task string, i int) string {
	if i == 0 {
		return "hint-" + task
	}
	return "hint" + itoa(i+1) + "-" + task
}

// toggleOpened performs why. Closing the first hint of a task closes the others too.
func (s *Session) toggleOpened(key string) {
	s.incident.of = incidentMoment{}
	opened := s.reader.opened
	opened[key] = !opened[key]
	if task, isHint := strings.CutPrefix(key, "hint-"); isHint {
		for i := 1; opened[hintKey(task, i)]; i++ {
			delete(opened, hintKey(task, i))
		}
	}
}

// addHints gives a goal the hints that are open, and the button for the next one.
func (s *snapshot) addHints(goal *Goal, hints []lesson.Say) {
	if len(hints) == 0 {
		return
	}
	goal.HintLine, goal.HintLabel = "why "+hintKey(goal.ID, 0), s.say("ui.hint")
	for i, hint := range hints {
		if key := hintKey(goal.ID, i); !s.reader.opened[key] {
			goal.HintLine = "why " + key
			if i > 0 {
				goal.HintLabel = s.say("ui.hint-next", "n", i+1, "of", len(hints))
			}
			return
		}
		goal.Hint = strings.TrimSpace(goal.Hint + "\n" + hint.In(string(s.lang)))
	}
	goal.HintLabel = s.say("ui.hint-hide")
}

// resultCaption is the result of the last task that the learner's latest command has completed,
// once that command has played.
func (s *snapshot) resultCaption() string {
	r := s.run()
	if !r.Forked || r.Live() || s.playhead.Told() != r.Timeline.Len() || s.taskStop() == nil {
		return ""
	}
	command, _ := r.LastCommand()
	for i, goal := range slices.Backward(s.goals()) {
		if goal.Done && s.progress.DoneAt[i] > command.At {
			return goal.Result
		}
	}
	return ""
}

// solved reports whether there are tasks and all of them are done.
func (s *snapshot) solved() bool {
	goals := s.goals()
	return len(goals) > 0 && !slices.ContainsFunc(goals, func(g Goal) bool { return !g.Done })
}

// textCommands lists the commands in the current stop's caption, its tasks and their open hints.
func (s *snapshot) textCommands() []string {
	texts := []string{s.task()}
	if i := s.playhead.StopNow(); i >= 0 {
		texts[0] = s.run().Stops[i].Say.In(string(s.lang))
	}
	for _, goal := range s.goals() {
		if !strings.HasSuffix(texts[0], goal.Text) {
			texts = append(texts, goal.Text)
		}
		texts = append(texts, goal.Hint)
	}
	return commandsIn(strings.Join(texts, " "))
}

// drawnGoals are the tasks for a frame that draws its own texts.
func (s *snapshot) drawnGoals() (out []view.Goal) {
	for _, goal := range s.offeredGoals() {
		if goal.Done {
			goal.Text = cmp.Or(goal.Result, "*"+s.say("page.task-done")+"* "+goal.Text)
		}
		out = append(out, view.Goal{Text: goal.Text, Done: goal.Done, Hints: goal.Hint,
			Feedback: goal.Feedback, UndoLine: goal.UndoLine,
			Hint: view.Button{Label: goal.HintLabel, Line: goal.HintLine}})
		if !goal.Done && !s.run().Live() {
			break // a lesson sets one task at a time
		}
	}
	return out
}

// commandButtons are the commands in the texts. At rest, one that cannot run is disabled.
func (s *snapshot) commandButtons() (out []view.Button) {
	for _, command := range s.textCommands() {
		b := view.Button{Label: command, Line: "do " + command}
		if s.idle() {
			b.Tip = s.menuItem(menuPage{}, actions.Action{Command: command}).Reason
			b.Off = b.Tip != ""
		}
		out = append(out, b)
	}
	return out
}
