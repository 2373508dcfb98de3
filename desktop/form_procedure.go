package desktop

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/form"
	"highwater/viz/theme"
)

// references draws what a part's lines name, and what they rest on. One procedure is open
// at a time.
func (c *column) references(id string, part form.Part) {
	for _, p := range part.Procedures {
		key := id + "/" + p.Name
		open, next := c.form.procedure == key, key
		if open {
			next = ""
		}
		c.formButton(key, action{label: p.Title, on: open, run: func() { c.form.procedure = next }})
		if open {
			c.procedure(key, p)
		}
	}
	for i, link := range part.Links {
		c.paragraph(link.Label + ":")
		c.copyable(fmt.Sprint(id, "/link/", i), link.URL)
	}
	c.hints(part.Basis)
}

func (c *column) procedure(id string, p form.Procedure) {
	c.hint(p.Basis)
	c.paragraph(p.When)
	for _, stage := range p.Stages {
		c.rich(stage.Title, c.kit.T.Words(theme.Body).Bold())
		for i, step := range stage.Steps {
			if stage.Numbered() {
				step.Text = fmt.Sprint(i+1, ". ", step.Text)
			}
			c.paragraph(step.Text)
			for j, command := range step.Commands {
				c.copyable(fmt.Sprintf("%s/%s/%d/%d", id, stage.Kind, i, j), command)
				c.y += formGap
			}
		}
	}
	c.scene(id+"/scene", p.Scene, false)
}

// copyable draws a command or an address that a click copies.
func (c *column) copyable(id, text string) {
	const radius = 6
	t := c.kit.T
	c.cells(0, []string{text}, t.Data(theme.Small), func(_ int, b draw.Box) {
		edge := t.Line
		if c.clickable(b, id, text, func() { c.Copy(text) }) {
			edge = t.Wood
		}
		c.kit.Rect(b, draw.Fill(t.Card).Edged(edge, 1).Round(radius))
	})
}
