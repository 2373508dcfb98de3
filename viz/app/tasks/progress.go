package tasks

import (
	"highwater/book/lesson"
	"highwater/viz/app/player"
)

// Progress is which tasks of a stop a run has completed, and at which steps. For example, the task
// "lose a record" is done at the step of the election, even if the reader then goes on. It only
// caches what follows from the run that Update saw last, so the zero value gives the same answers.
type Progress struct {
	lesson.Progress
	first *lesson.Task // identifies the stop and the parameter values
	steps int
	run   *player.Run

	feedback feedback
	results  map[int]result // by task
	journals map[int]string // for links, by the step that completed a task
}

// result is a task's result, with the hash of the step that completed the task.
type result struct {
	hash uint64
	text lesson.Say
}

// Update examines the new steps of a run. A task's condition may hold only for a moment, so the
// step that completed it is kept from being folded into later ones.
func (p *Progress) Update(stop *lesson.Stop, r *player.Run) {
	if p.first != &stop.Tasks[0] {
		*p = Progress{first: &stop.Tasks[0], results: map[int]result{}}
	}
	if p.run == r && p.steps == r.Timeline.Len() {
		return
	}
	if p.run != r {
		p.journals = nil
	}
	p.Progress, p.run, p.steps = p.Advance(stop, r.Timeline), r, r.Timeline.Len()
	for _, step := range p.DoneAt {
		r.KeepBoundary(step)
	}
}

// Result returns the result of task i, which is done. Filling in its facts replays the history.
func (p *Progress) Result(task *lesson.Task, i int) lesson.Say {
	step, _ := p.StepOf(i)
	if hash := p.run.Timeline.Step(step).Hash; p.results[i].hash != hash {
		p.results[i] = result{hash, task.Result(p.run.Timeline, step)}
	}
	return p.results[i].text
}
