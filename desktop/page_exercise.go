package desktop

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/desktop/figure"
	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

type quiz = figure.Quiz

// exerciseSize is that of the words of questions and tasks.
func (c pageColumn) exerciseSize() float32 {
	const share, least = 0.9, 15 // of the prose; in points
	return max(float32(int(c.px*share)), least)
}

// exerciseText draws a paragraph of a question or a task, with a gap under it.
func (c pageColumn) exerciseText(text string, bold bool) {
	c.bold = bold
	c.marked(text, c.exerciseSize())
	c.y += exerciseGap
}

const exerciseGap = 8

// quizOf returns the state of a question that stands in a block of its own.
func (p *page) quizOf(question *article.Question) *quiz {
	if p.quizzes[question] == nil {
		p.quizzes[question] = figure.NewQuiz(question)
	}
	return p.quizzes[question]
}

// adoptAnswers takes those of the same page in another language.
func (p *page) adoptAnswers(old *page) {
	own, earlier := p.questions(), old.questions()
	for i := range min(len(own), len(earlier)) {
		p.quizOf(own[i]).Adopt(old.quizOf(earlier[i]))
	}
}

func (p *page) questions() (list []*article.Question) {
	eachBlock(p.blocks, func(b *article.Block) {
		if b.Question != nil {
			list = append(list, b.Question)
		}
	})
	return list
}

func (c pageColumn) question(question *article.Question) {
	q := c.page.quizOf(question)
	c.onCard(c.kit.T.Panel, func(card pageColumn) {
		card.answers(fmt.Sprintf("question/%p/", q), q, q.Toggle)
	})
}

// exercise draws the question or the task under a figure, if it has one.
func (v figureView) exercise() {
	if !v.ShowsQuestion() && v.Task == nil {
		return
	}
	v.y += controlsGap
	v.page.figures[v.index].question = v.onCard(v.kit.T.Panel, func(card pageColumn) {
		v.pageColumn = card
		if v.Task != nil {
			v.task()
		} else {
			v.prediction()
		}
	})
}

func (v figureView) prediction() {
	t := v.kit.T
	v.verbatim(strings.ToUpper(v.say("exercise.predict")), t.Words(theme.Small).Bold().In(t.Mute))
	v.answers(v.id("answer/"), v.Quiz, func(answer int) {
		v.Answer(answer)
		v.reveal()
	})
	if v.isTalking() { // PgDn shows it
		return
	}
	v.quietButton(v.id("show"), v.say("exercise.show"), func() {
		v.PlayOn(true)
		v.reveal()
	})
}

// reveal scrolls the picture into view.
func (v figureView) reveal() {
	if !v.isTalking() {
		v.page.revealFigure(&v.page.figures[v.index])
	}
}

// answers draws a question with its answers, and under those that have been tried their verdicts.
func (c pageColumn) answers(id string, q *quiz, choose func(answer int)) {
	t := c.kit.T
	c.exerciseText(q.Text, true)
	for i, answer := range q.Answers {
		o := option{text: answer.Text, chosen: q.Chosen == i}
		if c.isTalking() {
			o.key = fmt.Sprint(i + 1)
		}
		if q.Shown[i] {
			o.edge, o.reply = t.Gone.Edge, "*"+c.say("exercise.wrong")+"* "+answer.Reply
		}
		if q.Shown[i] && answer.Right {
			o.edge, o.reply = t.Live.Edge, "*"+c.say("exercise.right")+"* "+answer.Reply
		}
		stop := pageStop{id: fmt.Sprint(id, i), label: answer.Text, press: func() { choose(i) }}
		c.option(stop, o)
	}
}

// option is an answer, or a move of a task.
type option struct {
	text, reply string
	key         string // that gives it
	chosen      bool
	edge        draw.RGBA // of its verdict
}

func (c pageColumn) option(stop pageStop, o option) {
	const gap, radius, sideMargin, topMargin = 6, 12, 14, 8
	t := c.kit.T
	style := draw.Fill(t.Card).Edged(t.Line, 1)
	if o.chosen || o.edge.A > 0 || c.pointer.hovered == idPrefix+"page/"+stop.id {
		style = style.Edged(cmp.Or(o.edge, t.Ink), 2)
	}
	stop.box = c.framed(style.Round(radius), draw.P(sideMargin, topMargin), func(inner pageColumn) {
		if o.key != "" {
			inner.keyBadge(o.key)
		}
		inner.exerciseText(o.text, false)
		if o.reply != "" {
			inner.exerciseText(o.reply, false)
		}
		inner.y -= exerciseGap
	})
	c.offer(stop)
	c.y += gap
}

// keyBadge draws a key at the left of a column, and takes its room from that.
func (c pageColumn) keyBadge(key string) {
	const gap, radius, textShare = 12, 6, 0.8
	t, size := c.kit.T, c.exerciseSize()
	b := draw.B(c.x, c.y, theme.Leading(size), theme.Leading(size))
	c.kit.Rect(b, draw.Fill(t.Wood).Round(radius))
	c.kit.TextIn(b, key, t.Words(size*textShare).Bold().In(t.Pale).At(draw.Middle))
	c.x += b.W + gap
	c.width -= b.W + gap
}

// quietButton stands at the right end of a card's last row.
func (c pageColumn) quietButton(id, label string, press func()) {
	const margin = 6
	words := c.kit.T.Words(controlsText).At(draw.Middle)
	b, _ := c.row(draw.TargetMin).CutRight(min(words.Width(label)+2*margin, c.width), 0)
	line := c.kit.T.Mute
	if c.offer(pageStop{id: id, label: label, box: b, press: press}) {
		line = c.kit.T.Ink
	}
	c.kit.TextIn(b, label, words)
	c.kit.Rect(draw.B(b.X+margin, b.Bottom()-2, b.W-2*margin, 1), draw.Fill(line))
	c.y -= margin
}

func (v figureView) task() {
	t, goal := v.kit.T, v.Report.Goal
	v.exerciseText(v.Goal, true)
	for _, move := range v.Task.Moves {
		o := option{text: move.Title.In(v.Lang), chosen: slices.Contains(v.TaskMoves, move.ID)}
		if o.chosen && v.TaskIsOver() {
			o.edge = map[bool]draw.RGBA{true: t.Live.Edge, false: t.Gone.Edge}[goal.Done]
		}
		v.option(pageStop{id: v.id("task/" + move.ID), label: o.text, press: func() {
			v.MoveInTask(move.ID)
			v.reveal()
		}}, o)
	}
	switch {
	case v.Refusal != "":
		v.exerciseText(v.Refusal, false)
	case goal == nil || v.Report.Playing:
	case goal.Done:
		v.exerciseText("*"+v.say("embed.solved")+"* "+goal.Result, false)
	case goal.Feedback != "":
		v.exerciseText(goal.Feedback, false)
	}
	if len(v.TaskMoves) > 0 {
		v.quietButton(v.id("again"), v.say("page.try-again"), v.StartTaskAgain)
	}
}
