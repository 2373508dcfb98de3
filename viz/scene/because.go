package scene

import (
	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// why writes a card: a question, its answer, the rule's source and the chain of what it rests on.
func (c panel) why(w *view.Why) {
	c.Card(draw.Fill(c.T.Card).Edged(c.T.Line, 1), c.T.Wood, func() {
		c.Text(w.Title, c.Body.Bold())
		c.Paragraph(w.Text, c.Body)
		c.Paragraph(w.Source, c.Note())
		if len(w.Chain) > 0 {
			c.Paragraph(w.More, c.Note().Bold())
			c.chain(w.Chain)
		}
	})
}

// chain writes its links under each other, joined by a line: a ring is an earlier event, a square a
// setting or a command, behind which there is nothing.
func (c panel) chain(links []view.Rung) {
	const indent, radius = 20, 3.5
	var previous draw.Pt
	for i, link := range links {
		w, style := c.T.Words(theme.Body), draw.Fill(c.T.Card).Edged(c.T.Wood, 1.4).Round(radius)
		if link.End {
			w, style = c.Note(), draw.Fill(c.T.Wood)
		}
		at := draw.P(c.X+radius, c.Y+theme.Leading(w.Px)/2)
		c.At(draw.Boxes, func() {
			if i > 0 {
				c.Line(draw.Edge(c.T.Wood, 1), draw.P(at.X, previous.Y+radius), at)
			}
			c.Rect(draw.B(at.X-radius, at.Y-radius, 2*radius, 2*radius), style)
		})
		row := c.Inset(indent, 0, func() { c.Text(link.Text, w) })
		c.Control(row, ui.Say{Line: link.Line, Name: link.Text})
		c.Y += column.Gap
		previous = at
	}
}
