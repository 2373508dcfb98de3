package figure

import (
	"slices"

	"highwater/publish/article"
)

// Quiz is a question with the answers whose verdicts are shown.
type Quiz struct {
	*article.Question
	Shown []bool
	// Chosen is the answer that waits until the picture has shown what happens, or -1.
	Chosen int

	// InView is set by the page while the question's place is on screen. Only then does it hold.
	InView bool

	reached  bool // the figure has come to its stop
	wasShown bool // before the steps were opened
	begun    bool // the figure has been told to play on
}

// NewQuiz returns a question that nobody has answered.
func NewQuiz(question *article.Question) *Quiz {
	return &Quiz{Question: question, Shown: make([]bool, len(question.Answers)), Chosen: -1}
}

// Toggle shows or hides the verdict of an answer.
func (q *Quiz) Toggle(answer int) { q.Shown[answer] = !q.Shown[answer] }

// ShowRight shows the verdict of the right answer, and reports whether that was hidden.
func (q *Quiz) ShowRight() bool {
	right := q.right()
	wasHidden := !q.Shown[right]
	q.Shown[right] = true
	return wasHidden
}

func (q *Quiz) right() int {
	return slices.IndexFunc(q.Answers, func(a article.Answer) bool { return a.Right })
}

func (q *Quiz) judge() {
	if q.Chosen >= 0 {
		q.Shown[q.Chosen], q.Chosen = true, -1
	}
}

// Answer takes a prediction, and plays on. A later answer only gets its verdict.
func (p *Player) Answer(answer int) {
	if p.Quiz.begun {
		p.Quiz.Toggle(answer)
		return
	}
	p.PlayOn(false)
	p.Quiz.Chosen = answer
	p.followQuestion()
}

// PlayOn shows what the question is about, and leaves every move to the reader. It is about the
// figure's own value, so one that the reader has set with the control goes. A figure that has ended
// stays there, unless it is to play again: "Show me" does that, and makes the question's move too.
func (p *Player) PlayOn(again bool) {
	p.closeSteps()
	p.act()
	p.Quiz.begun = true
	play, h := untilMove, p.Handle()
	if h != nil && h.Awaited {
		play = "play"
	}
	switch {
	case h != nil && p.hasOtherValue():
		p.dropOwnValue()
		p.playWith(p.usualChoice, p.Hold, play)
	case again && p.isMoveAtQuestion() && (p.hasEnded() || p.waitsAtHold()):
		p.run("seek stop="+p.Hold, "play", play)
	case !p.hasEnded():
		p.run(play)
	case again:
		p.run("seek stop="+p.Hold, play)
	}
}

func (p *Player) waitsAtHold() bool { return p.Report.Stop == p.Hold && p.waits() }

func (p *Player) isMoveAtQuestion() bool {
	at := p.stopIndex(p.Hold)
	return at >= 0 && p.Report.Stops[at].Waits
}

// hasEnded reports whether the figure rests at its last stop.
func (p *Player) hasEnded() bool { return !p.Report.Playing && p.Position() == p.lastPosition() }

// ShowsQuestion is false for one that follows a decision, until the figure has come to its stop.
func (p *Player) ShowsQuestion() bool {
	if p.IsCovered() {
		return p.Quiz != nil && p.Quiz.wasShown
	}
	first := p.firstDecision()
	return p.Quiz != nil && (p.Quiz.reached || first < 0 || first >= p.stopIndex(p.Hold))
}

// followQuestion judges an answer once the picture has shown it.
func (p *Player) followQuestion() {
	if p.isWatched() && p.Position() >= float32(p.stopIndex(p.Hold)) {
		p.Quiz.reached = true
	}
	p.Quiz.wasShown = p.ShowsQuestion()
	if p.hasEnded() || p.Report.Stop == p.Quiz.JudgedAt {
		p.Quiz.judge()
	}
}

// holdForAnswer stops at a question that is in view before the next stop has been reached.
func (p *Player) holdForAnswer() {
	held := p.stopIndex(p.hold)
	if held < 0 || p.IsCovered() {
		return
	}
	switch beat := p.session.FigureReport().Beat; {
	case beat+reached >= p.Report.Stops[held+1].Beat:
		p.hold = ""
	case beat >= p.Report.Stops[held].Beat && p.Quiz.InView:
		p.seek(float32(held))
	}
}

// TaskIsOver reports whether the reader must start again before another move.
func (p *Player) TaskIsOver() bool {
	goal := p.Report.Goal
	return goal != nil && !p.Report.Playing && (goal.Done || goal.UndoLine != "")
}

// MoveInTask makes one of the task's moves.
func (p *Player) MoveInTask(id string) {
	p.closeSteps()
	p.act()
	if !p.TaskIsOver() && p.run("move "+id) {
		p.TaskMoves = append(p.TaskMoves, id)
	}
}

// StartTaskAgain takes all moves back.
func (p *Player) StartTaskAgain() {
	p.closeSteps()
	p.act()
	p.run(slices.Repeat([]string{"undo"}, len(p.TaskMoves))...)
	p.TaskMoves = nil
}
