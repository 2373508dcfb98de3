package desktop

import (
	"strconv"

	"highwater/viz/draw"
	"highwater/viz/form"
	"highwater/viz/theme"
)

// answerColumn draws an answer: its headline, its scene, and then what matters less.
func (c *column) answerColumn(s *sheet, withFields bool) {
	const widest, marginShare = 780, 0.03
	margin := float32(int(c.width * marginShare))
	width := min(c.width-2*margin, widest)
	if s.isSingle {
		c.x, c.width = c.x+float32(int(c.width-width)/2), width
		c.y += formGap
	} else {
		c.x, c.y, c.width = c.x+margin, c.y+margin, width
	}
	answer := s.answer
	c.placeButtons("way/", s.ways)
	c.headline(answer)
	if s.middle != nil {
		s.middle(c)
	}
	c.scene("scene", answer.Scene, true)
	c.hints(answer.Basis)
	if answer.Symptoms != nil {
		c.part(form.Part{Title: c.say("page.box-symptoms")})
		c.placeButtons("symptom/", answer.Symptoms)
		c.y += formGap
	}
	if s.isSingle {
		c.formButton("close", s.close)
		c.fold("page.box-settings", &c.form.settings)
		withFields = c.form.settings || c.form.problem != ""
	}
	if withFields {
		c.formColumn(s)
	}
	for i, part := range answer.Parts {
		c.part(part)
		c.references("part/"+strconv.Itoa(i), part)
		c.scene("scene/"+strconv.Itoa(i), part.Scene, false)
	}
	if s.under != nil {
		s.under(c)
	}
	if answer.Charts != nil {
		c.rule()
		c.hint(c.say("page.box-typical"))
	}
	for _, chart := range answer.Charts {
		c.chart(chart)
	}
	c.hints(answer.ChartNote)
	c.hints(answer.Remarks...)
	if answer.Details != nil {
		c.fold("page.topic-answers", &c.form.details)
	}
	if c.form.details {
		c.sections(answer.Details)
	}
	c.y += margin
}

func (c *column) headline(answer *form.Answer) {
	const smallest, largest, lettersInLine = 20, 30, 24
	t := c.kit.T
	c.hints(answer.Title)
	c.rich(answer.Headline, t.Words(min(max(c.width/lettersInLine, smallest), largest)).Bold())
	for _, warning := range answer.Warnings {
		c.rich(warning, t.Words(theme.Body).In(t.Gone.Edge))
	}
	if answer.Explanation != "" {
		c.rich(answer.Explanation, t.Words(theme.Lead))
	}
	c.hints(answer.Conditions)
}

// placeButtons lead to other places of the box's answer.
func (c *column) placeButtons(prefix string, places []form.Part) {
	var actions []action
	for _, place := range places {
		actions = append(actions, action{label: place.Title, run: c.placeOpener(place.ID)})
	}
	for i, b := range c.buttons(actions...) {
		c.stop(b, formStop{id: prefix + places[i].ID, press: actions[i].run})
	}
}

// hints leaves out the empty texts.
func (c *column) hints(texts ...string) {
	for _, text := range texts {
		if text != "" {
			c.hint(text)
		}
	}
}

func (c *column) rule() { c.kit.Rect(c.row(2*formGap+1).Pad(0, formGap), draw.Fill(c.kit.T.Line)) }

func (c *column) scene(id string, scene *form.Scene, main bool) {
	if scene != nil {
		c.formButton(id, action{label: scene.Label, on: main, run: c.sceneOpener(scene.Link)})
		c.hints(scene.Note)
	}
}

func (c *column) part(part form.Part) {
	t, title := c.kit.T, part.Title
	words := t.Words(theme.Lead).Bold()
	switch part.Tone {
	case form.Good:
		words = words.In(t.Live.Edge)
	case form.Bad:
		words = words.In(t.Gone.Edge)
	}
	if part.Value != "" {
		title += ": " + part.Value
	}
	c.rule()
	c.rich(title, words)
	for _, text := range part.Lines {
		c.paragraph(text)
	}
}

func (c *column) sections(sections []form.Section) {
	for _, section := range sections {
		c.heading(section.Title)
		for _, text := range section.Lines {
			c.paragraph(text)
		}
	}
}

func (c *column) chart(chart form.Chart) {
	const barHeight, shortest, markWidth, radius = 12, 6, 2, 3
	t := c.kit.T
	c.label(chart.Title, "", t.Words(theme.Body).Bold())
	scale := c.width - shortest
	for _, bar := range chart.Bars {
		c.label(bar.Label, bar.Value, t.Words(theme.Body))
		b := c.row(barHeight)
		c.kit.Rect(b, draw.Fill(t.Panel).Round(radius))
		c.kit.Rect(draw.B(b.X+bar.Least*scale, b.Y, (bar.Most-bar.Least)*scale+shortest, b.H),
			draw.Fill(t.Wood).Round(radius))
		if chart.Mark != "" {
			c.kit.Rect(draw.B(b.X+chart.MarkAt*scale, b.Y, markWidth, b.H), draw.Fill(t.Focus))
		}
	}
	words := t.Words(theme.Body).In(t.Focus)
	if chart.Mark != "" {
		indent := max(min(chart.MarkAt*scale, scale-words.Width(chart.Mark)), 0)
		_, b := c.row(theme.Leading(words.Px)).CutLeft(indent, 0)
		c.kit.TextIn(b, chart.Mark, words)
	}
	c.y += formGap
}
