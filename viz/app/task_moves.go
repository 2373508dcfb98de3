package app

import (
	"slices"

	"highwater/book/lesson"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/text/markup"
	"highwater/viz/app/player"
	"highwater/viz/view"
)

// inTask reports whether the learner works on a lesson's task with only its own actions on screen.
func (s *snapshot) inTask() bool {
	return s.taskStop() != nil && !s.experimenting() && !s.figure.IsBare()
}

// openTask is the first task that is not done, or nil.
func (s *Session) openTask() *lesson.Task {
	if i := slices.IndexFunc(s.goals(), func(g Goal) bool { return !g.Done }); i >= 0 {
		return &s.taskStop().Tasks[i]
	}
	return nil
}

// headline is the largest line of a lesson's task: the open goal, or else the last result.
func (s *Session) headline() string {
	goals := s.goals()
	if len(goals) == 0 || s.run().Live() || s.menu.problem != "" {
		return ""
	}
	if task := s.openTask(); task != nil {
		return task.Text.In(string(s.lang))
	}
	return goals[len(goals)-1].Result
}

// hasMoves reports whether the tasks of a stop can do without the menus.
func hasMoves(stop *lesson.Stop) bool {
	lacksMoves := func(t lesson.Task) bool { return len(t.Moves) == 0 }
	return len(stop.Tasks) > 0 && !slices.ContainsFunc(stop.Tasks, lacksMoves)
}

// offeredMoves returns the task whose buttons are on screen, and whether they can be pressed. Those
// of the last task stay when it is done, so that the stage keeps its size.
func (s *snapshot) offeredMoves() (task *lesson.Task, enabled bool) {
	for i, goal := range s.goals() {
		task = &s.taskStop().Tasks[i]
		if !goal.Done {
			return task, goal.UndoLine == ""
		}
	}
	return task, false
}

// taskControls are the buttons of a task, for the keyboard and for screen readers.
func (s *snapshot) taskControls() (list []Control) {
	if !s.inTask() {
		return append(s.drillControls(), s.siteControls()...)
	}
	task, enabled := s.offeredMoves()
	for i, move := range task.Moves {
		label := plain(move.Title.In(string(s.lang)))
		list = append(list, Control{ID: "task-action-" + itoa(i+1), Label: label, Short: label,
			Line: "do move " + move.ID, Off: !enabled,
			On: s.run().Task == task.ID && s.run().Move == move.ID})
	}
	return list
}

// taskActions are the same buttons for the picture.
func (s *snapshot) taskActions() (list []view.TaskAction) {
	for _, c := range s.taskControls() {
		action := view.TaskAction{Label: c.Label, Name: c.Label, Line: c.Line, Chosen: c.On}
		if c.Off {
			action.Line = ""
		}
		list = append(list, action)
	}
	return list
}

// makeMove presses a button of the open task. A press during motion first finishes that.
func (s *Session) makeMove(id string) error {
	pressedIn, _ := s.offeredMoves()
	s.playhead.Settle()
	task, enabled := s.offeredMoves()
	if !enabled || task != pressedIn { // what was playing may have decided the task
		return s.refuse("error.no-move")
	}
	var ids []string
	for _, move := range task.Moves {
		if move.ID == id {
			return s.playMove(task, move)
		}
		ids = append(ids, move.ID)
	}
	return player.NotAmong(id, ids)
}

// playMove gives a move's commands as a lesson file does, all or none, and as one Undo.
func (s *Session) playMove(task *lesson.Task, move lesson.Move) error {
	var err error
	if last := move.Commands[len(move.Commands)-1]; setsParameter(last) {
		err = s.perform(last, last)
	} else {
		_, err = s.branch(last, func(p *trace.Player) error { return giveAll(p, move.Commands) })
	}
	if err == nil {
		s.run().Task, s.run().Move = task.ID, move.ID
	}
	return err
}

// markLinkedMove notes that a link's history ends with a move, given as TASK/MOVE, so that it is
// judged and taken back as one. It reports whether the lesson has that move.
func (s *Session) markLinkedMove(name string) bool {
	r := s.run()
	for at, stop := range r.Home().Stops {
		for _, task := range stop.Tasks {
			i := slices.IndexFunc(task.Moves,
				func(m lesson.Move) bool { return task.ID+"/"+m.ID == name })
			if i < 0 {
				continue
			}
			if r.Forked { // Undo returns to the task's start
				r.Before, r.BeforeBeat = r.Home(), r.Home().StopBeat(at)
			} else { // the library shares this run
				own := *r
				r, s.playhead.Run = &own, &own
			}
			r.Task, r.Move = task.ID, task.Moves[i].ID
			return true
		}
	}
	return false
}

func giveAll(p *trace.Player, commands []string) error {
	for _, text := range commands {
		command, err := line.Parse(text)
		if err == nil {
			err = p.Give(command, text, trace.StepsMax)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// moveCaption names the move that plays, or has just played.
func (s *snapshot) moveCaption() string {
	for _, c := range s.taskControls() {
		if c.On {
			return s.say("task.chosen", "move", markup.Escape(c.Label))
		}
	}
	return ""
}
