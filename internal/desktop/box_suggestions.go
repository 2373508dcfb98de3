package desktop

import (
	"strconv"

	"highwater/internal/ops/symptom"
	"highwater/internal/ui/form"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// suggestions draws the causes to choose from, the way to all symptoms, and the book's sections.
func (c *column) suggestions() {
	s := c.boxView().Suggestions
	if s.Title != "" {
		c.part(form.Part{Title: s.Title})
	}
	c.groups("cause/", s.Groups)
	c.hint(c.say("page.box-covers"))
	c.fold("page.box-none", &c.form.unfolded)
	if c.form.unfolded {
		c.paragraph(c.say("page.box-all"))
		c.groups("all/", s.All)
	}
	if c.boxView().Query == "" || len(c.catalog.results) == 0 {
		return
	}
	const sectionsMax = 3
	c.part(form.Part{Title: c.say("page.box-sections")})
	for i, p := range c.catalog.results[:min(len(c.catalog.results), sectionsMax)] {
		c.formCard("section/"+strconv.Itoa(i), c.resultCard(p))
	}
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
				card{title: choice.Title, open: c.placeOpener(choice.ID)})
		}
		if more := group.More; more != nil {
			cell.formButton("more/"+more.ID, action{label: more.Title, run: c.placeOpener(more.ID)})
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
