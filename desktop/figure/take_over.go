package figure

import "highwater/viz/app"

// TakeOver goes on from the same figure in another language, once it is at that one's moment. It
// takes the reader's answers, the moves of a task, its try, and the place in the steps.
func (p *Player) TakeOver(earlier *Player) {
	for _, move := range earlier.TaskMoves {
		p.MoveInTask(move)
		p.run("end")
	}
	if p.Quiz != nil && earlier.Quiz != nil {
		p.Quiz.Adopt(earlier.Quiz)
	}
	p.panel = earlier.panel
	if p.panel.isOpen {
		p.run(app.TryOffersLine)
	}
	if earlier.ShowsSteps() || earlier.HasTry() {
		if err := p.Session.ContinueSteps(earlier.Session); err != nil {
			p.Refusal = err.Error()
		}
		p.update()
	}
}

// Adopt takes the state of the same question in another language.
func (q *Quiz) Adopt(earlier *Quiz) {
	if own := q.Question; len(own.Answers) == len(earlier.Answers) {
		*q = *earlier
		q.Question = own
	}
}
