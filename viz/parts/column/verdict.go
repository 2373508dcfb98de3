package column

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// Verdict is what a frame or an image says of the sandbox's picture, as a page does from
// app.Sandbox. Without a Headline nothing has been harmed, and Text is the latest news.
type Verdict struct {
	Headline, Text, News string
	Tone                 subject.Tone
}

// Write writes the words, and under them some buttons.
func (v *Verdict) Write(c *Column, buttons []ui.Say) {
	const tint = 0.45
	words := func() {
		c.Text(v.Headline, c.Body.Bold())
		c.Paragraph(v.Text, c.Body)
		c.Paragraph(v.News, c.Note())
		c.Buttons(buttons...)
	}
	if v.Headline == "" {
		words()
		return
	}
	ink := c.T.Wait
	if v.Tone == subject.Bad {
		ink = c.T.Gone
	}
	c.Card(draw.Fill(c.T.Card.Mix(ink.Fill, tint)), ink.Edge, words)
}
