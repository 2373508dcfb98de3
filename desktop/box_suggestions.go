package desktop

import (
	"strconv"
	"strings"

	"highwater/ops/symptom"
	"highwater/viz/draw"
	"highwater/viz/form"
	"highwater/viz/theme"
)

// suggestions draws the causes to choose from, and the way to all symptoms.
func (c *column) suggestions() {
	s := c.boxView().Suggestions
	if s.Title != "" {
		c.part(form.Part{Title: s.Title})
	}
	c.groups("cause/", s.Groups)
	c.fold("page.box-none", &c.form.unfolded)
	if c.form.unfolded {
		c.paragraph(c.say("page.box-all"))
		c.groups("all/", s.All)
	}
	c.hint(c.say("page.box-covers"))
}

// groups stand side by side, as far as they fit.
func (c *column) groups(prefix string, groups []symptom.Group) {
	const narrowest, gap = 220, 12
	count := max(min(int((c.width+gap)/(narrowest+gap)), len(groups)), 1)
	cell := *c
	cell.width = (c.width+gap)/float32(count) - gap
	var top float32
	for i, group := range groups {
		if i%count == 0 {
			top = c.y
		}
		cell.x, cell.y = c.x+float32(i%count)*(cell.width+gap), top
		cell.rich(group.Title, c.kit.T.Words(theme.Lead).Bold())
		for _, choice := range group.Choices {
			cell.formCard(prefix+strconv.Itoa(i)+"/"+choice.ID,
				card{title: choice.Title, detail: strings.Join(choice.Lines, " "),
					open: c.placeOpener(choice.ID)})
		}
		c.y, c.target = max(c.y, cell.y+gap), cell.target
	}
}

// formCard draws a choice whose title can be too long for a button.
func (c *column) formCard(id string, entry card) {
	b := c.row(c.cardText(entry, draw.B(0, 0, c.width, 0), draw.Box{}))
	c.card("form/"+id, entry, b)
	c.stop(b, formStop{id: id, press: entry.open})
	c.y += formGap
}

// placeOpener shows another place of the answer from its top.
func (a *App) placeOpener(place string) func() {
	return func() {
		a.form.unfolded, a.form.answer.Offset = false, 0
		a.showAnswer(a.own.See(place))
	}
}
