package tasks

import (
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/viz/app/player"
)

// consequenceTime is how long a command may take to make a task impossible.
const consequenceTime = api.Minute

// feedback caches what a lesson says about the first open task after one step.
type feedback struct {
	run   *player.Run
	step  int
	task  *lesson.Task
	text  lesson.Say
	fatal bool
}

// Feedback says why the attempts up to a step have not completed an open task, and whether they
// have made that impossible.
func (p *Progress) Feedback(now *player.State, stop *lesson.Stop,
	task *lesson.Task) (text lesson.Say, isFatal bool) {
	p.feedback.update(now, stop, task)
	return p.feedback.text, p.feedback.fatal
}

// update looks for the feedback after a step. There is none before the learner has acted.
func (f *feedback) update(now *player.State, stop *lesson.Stop, task *lesson.Task) {
	r, step := now.Run, now.Step
	if f.run == r && f.step == step && f.task == task {
		return
	}
	*f = feedback{run: r, step: step, task: task}
	if r.Move != "" && step < r.Timeline.Len() {
		return // a move is judged when it has played
	}
	f.text = moveFailure(r, task)
	f.fatal = f.text != lesson.Say{}
	if !f.fatal && r.Forked && step > max(r.ForkStep, stop.Step) {
		f.text, f.fatal = task.Feedback(now.World, r.Timeline, stop.Step, step)
	}
}

// moveFailure says why the move that has made a run has ended the attempt at a task, if it has.
func moveFailure(r *player.Run, task *lesson.Task) lesson.Say {
	for _, move := range task.Moves {
		if r.Task == task.ID && r.Move == move.ID {
			return move.Failure(r.Timeline)
		}
	}
	return lesson.Say{}
}

// IsDoomed reports whether a task is impossible after a step, or soon will be without any command.
func IsDoomed(task *lesson.Task, tl *trace.Timeline, start, step int) bool {
	p := trace.NewPlayer(tl, step)
	_, now := task.Feedback(p.World(), tl, start, step)
	if now || p.RunClock(consequenceTime) != nil { // at the clock's limit nothing more happens
		return now
	}
	_, soon := task.Feedback(p.World(), p.Timeline(), start, p.Len())
	return soon
}
