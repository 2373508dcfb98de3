package desktop

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/form"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Sizes of a form, in points.
const (
	formGap                        = 8
	formShare, formLeast, formMost = 0.28, 270, 380
	// formBesideFrom is the width from which the fields stand beside the answer or the picture.
	formBesideFrom = 700
)

func formWidth(area draw.Box) float32 {
	return min(max(float32(int(area.W*formShare)), formLeast), formMost)
}

// drawSheet draws the fields and, beside them, the answer. A narrow window has them under its
// headline.
func (a *App) drawSheet(s *sheet, b draw.Box) {
	f, t := &a.form, a.kit.T
	f.stops = nil
	a.register(b, "sheet", "", control{})
	fields, answer := b, b
	stacked := s.answer != nil && (s.isSingle || b.W < formBesideFrom)
	if s.answer != nil && !stacked {
		fields, answer = b.CutLeft(formWidth(b), 0)
	}
	if !stacked {
		a.kit.Rect(fields, draw.Fill(t.Panel).Edged(t.Line, 1))
		a.scroll("fields", &f.fields, fields, func(c *column) { c.formColumn(s) })
	}
	if s.answer != nil {
		a.scroll("answer", &f.answer, answer, func(c *column) { c.answerColumn(s, stacked) })
	}
	if !slices.ContainsFunc(f.stops, func(stop formStop) bool { return stop.id == f.at.id }) {
		f.at = formStop{}
	}
}

func (c *column) formColumn(s *sheet) {
	f := &c.form
	c.y += formGap
	if !s.isSingle {
		c.formButton("close", s.close)
	}
	if s.above != nil {
		s.above(c)
	}
	if s.paste != nil {
		c.formButton("paste", action{label: c.say("page.topic-paste"), run: c.paste})
	}
	c.problem("")
	if f.note != "" {
		c.verbatim(f.note, c.kit.T.Words(theme.Body))
	}
	var folded []form.Field
	for _, item := range s.fields {
		if item.Advanced {
			folded = append(folded, item)
		} else {
			c.formField(s, item)
		}
	}
	c.y += formGap
	if folded != nil {
		c.fold("page.topic-advanced", &f.advanced)
	}
	for i := 0; f.advanced && i < len(folded); i++ {
		c.formField(s, folded[i])
	}
	if s.below != nil {
		s.below(c)
	}
	c.y += formGap
}

// problem draws why the value of a field was refused or, for "", a paste.
func (c *column) problem(name string) {
	if f, t := &c.form, c.kit.T; f.problem != "" && f.blamed == name {
		c.verbatim(f.problem, t.Words(theme.Body).In(t.Gone.Edge))
	}
}

// stop lets Tab reach a box.
func (c *column) stop(b draw.Box, stop formStop) {
	f := &c.form
	f.stops = append(f.stops, stop)
	if f.at.id != stop.id {
		return
	}
	if f.typing() && f.at.item.Value != stop.item.Value {
		f.focusOn(stop)
		c.dirty = true
	}
	f.at = stop
	if !f.typing() { // a text field shows its focus itself
		c.ring(b)
	}
	if f.reveal {
		c.target, f.reveal = b, false
	}
}

func (c *column) formButton(id string, act action) {
	b := c.row(buttonHeight+formGap).Pad(0, formGap/2)
	b.W = min(c.buttonWidth(act.label), b.W)
	c.button(b, "form/"+id, act)
	c.stop(b, formStop{id: id, press: act.run})
}

// fold draws the button that shows or hides a part.
func (c *column) fold(key string, open *bool) {
	c.formButton(key, action{label: c.say(key), on: *open, run: func() { *open = !*open }})
}

// label names a control, and has a remark at its right if there is room.
func (c *column) label(text, remark string, w draw.Words) {
	c.y += formGap
	mute := c.kit.T.Words(w.Px).In(c.kit.T.Mute).At(draw.End)
	c.verbatim(text, w)
	lines := wrap(text, w, c.width)
	if remark != "" {
		if w.Width(lines[len(lines)-1])+formGap+mute.Width(remark) <= c.width {
			c.y -= theme.Leading(w.Px)
		}
		c.verbatim(remark, mute)
	}
	c.y += formGap / 4
}

func (c *column) formField(s *sheet, item form.Field) {
	words := c.kit.T.Words(theme.Body)
	if s.answer != nil && s.answer.Decides == item.Name {
		words = words.Bold()
	}
	c.label(item.Label, item.SourceLabel, words)
	stop := (formStop{id: item.Name, item: &item})
	if item.Choices == nil {
		c.textField(stop)
	} else {
		var options []action
		for _, choice := range item.Choices {
			options = append(options, action{label: choice, on: choice == item.Value,
				run: func() { c.setField(item, choice) }})
		}
		c.dropDown(stop, item.Label, options)
		c.problem(item.Name)
	}
	if q := s.question; q != nil && q.Field == item.Name {
		c.verbatim(q.Text, words.Bold())
		for _, option := range q.Options {
			c.formButton(option.Line, action{label: option.Label,
				run: func() { c.setField(item, option.Label) }})
		}
	}
}

func (c *column) textField(stop formStop) {
	f, b, words := &c.form, c.row(fieldHeight), c.kit.T.Words(theme.Body)
	if f.at.id == stop.id {
		c.drawField(b, &f.input, stop.item.Hint, words)
	} else {
		c.drawFieldText(b, &field{text: []rune(stop.item.Value)}, stop.item.Hint, words)
		c.register(b, "form/"+stop.id, stop.item.Label,
			control{cursor: "text", click: func() { f.focusOn(stop) }})
	}
	c.problem(stop.item.Name)
	b.H = c.y - b.Y
	c.stop(b, stop)
}

// dropDown shows the option that is on, and opens a menu of them all.
func (c *column) dropDown(stop formStop, title string, options []action) {
	const itemHeight, menuMargins, arrowWidth, arrowSize = 28, 36, 28, 10
	b, t := c.row(fieldHeight), c.kit.T
	lowest := c.layout.window.H - float32(len(options)*itemHeight+menuMargins)
	at := draw.P(b.X, max(min(b.Bottom(), lowest), toolbarHeight))
	stop.press = func() { c.showMenu(title, at, options) }
	edge := t.Line
	if c.clickable(b, "form/"+stop.id, title, stop.press) {
		edge = t.Wood
	}
	c.kit.Rect(b, draw.Fill(t.Card).Edged(edge, 1).Round(formGap))
	arrow, text := b.CutRight(arrowWidth, 0)
	c.kit.Icon(ui.Down, arrow.Mid(), arrowSize, t.Mute)
	for _, option := range options {
		if option.on {
			c.kit.TextIn(text.Shift(fieldPadding, 0), option.label, t.Words(theme.Body))
		}
	}
	c.stop(b, stop)
}
