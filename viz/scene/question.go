package scene

import (
	"strconv"

	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// question writes a prediction with its answers and, once it is answered, the reason.
func (c panel) question(q *view.Question, w draw.Words) {
	c.prose(q.Text, w)
	for i := range q.Answers {
		c.answer(q, i)
	}
	c.Y += column.Gap - answerGap
	if q.Answered {
		c.prose(q.Because, c.Body)
	}
}

// The room around an answer's text, in points. Its number and its mark stand in the indent.
const answerIndent, answerPad, answerGap = 32, 5, 5

// answer writes one, with the number of its key. After the answer the right one has a tick, and a
// wrong one that was chosen a cross.
func (c panel) answer(q *view.Question, i int) {
	t, a, w := c.T, q.Answers[i], c.lead
	style, mark, ink := draw.Fill(t.Card).Edged(t.Wood, 1), ui.NoIcon, t.Mute
	switch {
	case q.Answered && i < len(q.Right) && q.Right[i]:
		style, mark, ink, w = t.Live.Style(1.4, 0), ui.Check, t.Live.Edge, w.In(t.Live.Edge)
	case q.Answered && a.On:
		mark, ink = ui.Cross, t.Gone.Edge
	case q.Answered:
		style, w = draw.Edge(t.Line, 1), w.In(t.Mute)
	}
	number := draw.B(c.X, c.Y+answerPad, answerIndent, theme.Leading(w.Px))
	row := c.Inset(answerIndent, column.Gap, func() {
		c.Y += answerPad
		c.Text(a.Label, w)
		c.Y += answerPad
	})
	c.At(draw.Boxes, func() {
		c.Rect(row, style.Round(column.Gap))
		c.Icon(mark, number.Mid(), 12, ink)
	})
	if mark == ui.NoIcon {
		write(c.Kit, number, strconv.Itoa(i+1), w.Bold().In(ink).At(draw.Middle))
	}
	c.Control(row, sayOf(a))
	c.Y += answerGap
}
