package desktop

import (
	"slices"
	"strconv"

	"highwater/ops/symptom"
	"highwater/viz/draw"
	"highwater/viz/form"
	"highwater/viz/theme"
)

// suggestions draws the causes and sections to choose from, and the way to all symptoms.
func (c *column) suggestions() {
	s := c.boxView().Suggestions
	if s.Title != "" {
		c.part(form.Part{Title: s.Title})
	}
	if s.Ranked == nil {
		c.groups("cause/", s.Groups)
	} else {
		c.ranked(s)
	}
	c.fold("page.box-none", &c.form.unfolded)
	if c.form.unfolded {
		c.paragraph(c.say("page.box-all"))
		c.groups("all/", s.All)
	}
	c.hint(c.say("page.box-covers"))
}

// ranked draws the first entries, and folds the others.
func (c *column) ranked(s *symptom.Suggestions) {
	sections := c.own.sections
	entries := slices.DeleteFunc(slices.Clone(s.Ranked),
		func(e symptom.Entry) bool { return e.Section > len(sections) })
	drawAll := func(entries []symptom.Entry) {
		for _, e := range entries {
			if e.Section > 0 {
				c.formCard("section/"+strconv.Itoa(e.Section), c.resultCard(sections[e.Section-1]))
			} else {
				c.formCard("cause/"+e.ID,
					card{title: e.Title, detail: e.Detail, open: c.placeOpener(e.ID)})
			}
		}
	}
	shown := min(len(entries), symptom.SuggestedMax)
	drawAll(entries[:shown])
	c.fold("page.box-more", &c.own.showsMore)
	if c.own.showsMore {
		drawAll(entries[shown:])
		c.groups("symptom/", s.Groups)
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
