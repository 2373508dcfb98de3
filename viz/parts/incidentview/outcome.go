package incidentview

import (
	"cmp"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/words/incident"
)

// outcome writes the card. Its totals and its lesser causes are folded.
func (p painter) outcome() {
	o := p.Outcome
	if o == nil {
		return
	}
	tint := p.tint(o.Tone)
	paragraphs := func(texts ...string) {
		for _, text := range texts {
			p.Paragraph(text, p.Body)
		}
	}
	p.Card(draw.Fill(p.T.Card.Mix(tint.Fill, 0.45)), tint.Edge, func() {
		p.Paragraph(o.Headline, p.T.Words(theme.Head).Bold())
		paragraphs(o.Causes[:o.AboveDamage]...)
		for i := range p.Damage {
			p.damage(&p.Damage[i])
		}
		paragraphs(o.Causes[o.AboveDamage:o.InView]...)
		if o.Totals != "" || o.InView < len(o.Causes) {
			p.Buttons(ui.Say{Name: p.in.Say("page.incident-details"), Line: detailsLine,
				On: p.unfolded})
		}
		if p.unfolded {
			paragraphs(o.Totals)
			paragraphs(o.Causes[o.InView:]...)
		}
	})
}

func (p painter) damage(d *incident.Damage) {
	if !d.Folded {
		p.Text(d.Text, p.Body.Bold())
	}
	p.Paragraph(d.Cause, p.Body)
	key := "page.incident-show-records"
	if len(d.Records) > 0 {
		key = "page.incident-hide-records"
	}
	p.Buttons(p.button(key, d.ListLine))
	for _, record := range d.Records {
		p.Control(p.Text(record.Text, p.Body), ui.Say{Line: record.Line, Name: record.Text})
		p.Y += column.Gap
	}
}

// again writes the repairs, and the other settings to run the incident with.
func (p painter) again() {
	if p.Again == nil || p.Paper {
		return
	}
	p.suggestions(cmp.Or(p.RepairsTitle, p.in.Say("page.incident-repair")), p.Repairs)
	p.suggestions(p.Again.Title, p.Again.Choices)
	p.Paragraph(p.Again.Note, p.Note())
	p.choices(p.Again.Buttons)
}

// suggestions writes those that are not folded, under a title.
func (p painter) suggestions(title string, list []incident.Choice) {
	for i, c := range list {
		if c.Folded {
			return
		}
		if i == 0 {
			p.Paragraph(title, p.Body.Bold())
		}
		if c.Stale {
			c.Tone = ""
		}
		p.option(c.Text(), c.Line, p.tint(c.Tone).Edge)
	}
}

func (p painter) tint(tone string) theme.Pair {
	switch subject.Tone(tone) {
	case subject.Good:
		return p.T.Live
	case subject.Warn:
		return p.T.Wait
	case subject.Bad:
		return p.T.Gone
	}
	return theme.Pair{Fill: p.T.Card, Edge: p.T.Line}
}

func (p painter) choices(list []incident.Choice) {
	var buttons []ui.Say
	for _, c := range list {
		buttons = append(buttons, ui.Say{Line: c.Line, Name: c.Label})
	}
	p.Buttons(buttons...)
}
