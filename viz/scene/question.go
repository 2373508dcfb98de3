package scene

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// question draws the card of a prediction.
func (c *column) question() {
	q := c.in.Panel.Question
	if q == nil || c.questionHeight(q) > c.room() {
		return
	}
	words, inner := c.T.Words(theme.Body), c.w-28
	h, answers := textHeight(q.Text, words.Bold(), inner), c.answersHeight(q, inner)
	b := draw.B(c.x, c.y, c.w, c.questionHeight(q))
	c.At(draw.Back, func() { c.Rect(b, draw.Fill(c.T.Card).Edged(c.T.Line, 1).Round(10)) })
	paragraph(c.Kit, draw.B(b.X+14, b.Y+12, inner, h), q.Text, words.Bold())
	y := b.Y + 12 + h + 10
	c.answers(q, draw.B(b.X+14, y, inner, answers))
	if q.Answered {
		because := textHeight(q.Because, words, inner)
		paragraph(c.Kit, draw.B(b.X+14, y+answers+8, inner, because), q.Because, words)
	}
	c.y = b.Bottom() + 18
}

func (c *column) questionHeight(q *view.Question) float32 {
	words, inner := c.T.Words(theme.Body), c.w-28
	h := textHeight(q.Text, words.Bold(), inner) + 34 + c.answersHeight(q, inner)
	if q.Answered {
		h += textHeight(q.Because, words, inner) + 8
	}
	return h
}

// replies draws the answers to a question that stands in the caption's place, and then the reason.
func (c *column) replies() {
	q := c.in.Panel.Question
	if q == nil || c.answersHeight(q, c.w) > c.room() {
		return
	}
	box := draw.B(c.x, c.y, c.w, c.answersHeight(q, c.w))
	c.answers(q, box)
	if c.y = box.Bottom() + 10; q.Answered {
		c.para(q.Because)
	}
}

func (c *column) repliesHeight(q *view.Question) float32 {
	height := c.answersHeight(q, c.w) + 10
	if q.Answered {
		height += textHeight(q.Because, c.T.Words(theme.Body), c.w) + 10
	}
	return height
}

const answerRow = 34

func (c *column) answersHeight(q *view.Question, width float32) float32 {
	h := float32(-4)
	for _, a := range q.Answers {
		h += c.answerHeight(a.Label, width) + 4
	}
	return h
}

// answerInset is the width that an answer's padding and its tick take.
const answerInset = 50

func (c *column) answerHeight(label string, width float32) float32 {
	lead := theme.Leading(theme.Small)
	return answerRow - 4 - lead +
		draw.RichHeight(label, c.T.Words(theme.Small).Bold(), width-answerInset, lead)
}

// answers draws one row an answer. After the answer the right one has a tick, the chosen wrong one
// a cross.
func (c *column) answers(q *view.Question, b draw.Box) {
	t, y, lead := c.T, b.Y, theme.Leading(theme.Small)
	for i, a := range q.Answers {
		row := draw.B(b.X, y, b.W, c.answerHeight(a.Label, b.W))
		y = row.Bottom() + 4
		st, w := draw.Edge(t.Wood, 1), t.Words(theme.Small)
		right := q.Answered && i < len(q.Right) && q.Right[i]
		switch {
		case right:
			st, w = t.Live.Style(1.4, 0), w.In(t.Live.Edge).Bold()
		case q.Answered && a.On:
			st = draw.Fill(t.Panel).Edged(t.Wood, 1.4)
		case q.Answered:
			st, w = draw.Edge(t.Line, 1), w.In(t.Mute)
		}
		c.At(draw.Boxes, func() { c.Rect(row, st.Round(15)) })
		in := row.Pad(14, (answerRow-4-lead)/2)
		in.W = b.W - answerInset
		paragraph(c.Kit, in, a.Label, w)
		c.At(draw.UI, func() {
			if mark := draw.P(row.Right()-18, row.Mid().Y); right {
				c.Icon(ui.Check, mark, 12, t.Live.Edge)
			} else if q.Answered && a.On {
				c.Icon(ui.Cross, mark, 10, t.Gone.Edge)
			}
			c.Hit(draw.Hit{Box: row, Line: a.Line, Say: a.Label, Tip: a.Tip, Off: a.Off})
		})
	}
}
