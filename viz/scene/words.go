package scene

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// column writes the parts of the panel from its top down and stops where there is no more room.
type column struct {
	ui.Kit
	in   *view.Input
	x, w float32
	y    float32
	end  float32
}

func (c *column) room() float32 { return c.end - c.y }

// write sets one line on the layer of labels.
func write(k ui.Kit, b draw.Box, text string, w draw.Words) {
	k.At(draw.Labels, func() { k.TextIn(b, text, w) })
}

// paragraph sets a wrapped text on the layer of labels, with the usual leading of its size.
func paragraph(k ui.Kit, b draw.Box, text string, w draw.Words) {
	k.At(draw.Labels, func() { k.Rich(b, text, w, theme.Leading(w.Px), draw.RGBA{}) })
}

// textHeight is the height of a paragraph in a width.
func textHeight(text string, w draw.Words, width float32) float32 {
	return draw.RichHeight(text, w, width, theme.Leading(w.Px))
}

// words draws what stands under the stage: on the left what is said or asked, on the right the
// answers and what can be done.
func words(k ui.Kit, in *view.Input, b draw.Box, f view.Form) {
	band(k, b, b.Y)
	if in.Panel == nil {
		return
	}
	said, done := columns(k, in, b, f)
	said.said()
	if f == view.FormUnder {
		done.y = said.y
	}
	done.done()
}

// band draws the ground of a strip of the frame, and the rule at y that sets it off.
func band(k ui.Kit, b draw.Box, y float32) {
	k.Rect(b, draw.Fill(k.T.Panel))
	k.Line(draw.Edge(k.T.Line, 1), draw.P(b.X, y), draw.P(b.Right(), y))
}

// Room around the words.
const (
	wordsOver  = 12
	wordsUnder = 8
)

// columns are the two columns of the words; in the narrow form both are one.
func columns(k ui.Kit, in *view.Input, b draw.Box, f view.Form) (said, done *column) {
	said = &column{Kit: k, in: in, x: b.X + 24, w: b.W - 48, y: b.Y + wordsOver,
		end: b.Bottom() - wordsUnder}
	other := *said
	if f != view.FormUnder {
		if said.w = min((b.W-48)*0.55, 780); running(in) {
			said.w = (b.W - 48) * 0.64
		}
		other.x, other.w = said.x+said.w+48, b.W-48-said.w-48
	}
	return said, &other
}

// wordsHeight is how much the words need: of what can be done only what was asked for counts, so
// that the stage keeps its size while things are selected.
func wordsHeight(k ui.Kit, in *view.Input, width float32, f view.Form) float32 {
	if in.Panel == nil {
		return 0
	}
	said, done := columns(k, in, draw.B(0, 0, width, in.H), f)
	_, _, h := said.sentence()
	h += stopRow + 10
	below := max(said.chipsHeight(said.asks(), said.w), 28)
	if running(in) {
		below = 0 // the incident's events have their own "Why?"
	}
	if text := in.Panel.Takeaway; text != "" {
		below = max(below, textHeight(text, k.T.Words(theme.Body), said.w))
	}
	h += below + 10 + said.goalsHeight(in.Panel.Goals)
	other := float32(0)
	if q := in.Panel.Question; q != nil {
		other += done.repliesHeight(q)
	}
	for i := range in.Panel.Why {
		if w := &in.Panel.Why[i]; w.Open {
			other += done.measure(w, done.w-30).total + 14
		}
	}
	other += done.offersHeight()
	if f == view.FormUnder {
		return h + other + wordsOver + wordsUnder
	}
	return max(h, other) + wordsOver + wordsUnder
}

// offersHeight is the room for the choices and the ways on. The note about the reader's own
// scenario takes the room of the latter.
func (c *column) offersHeight() float32 {
	p := c.in.Panel
	height := c.choicesHeight(p.Choices)
	if p.Fork != "" {
		_, card := c.forkBoxes(p)
		return height + card.H + choiceGap
	}
	if p.Next.Line != "" {
		height += chipHeight + 12
	}
	if len(p.Quests) == 1 { // a longer list only uses the room that is left
		height += sectionHead + c.chipsHeight(p.Quests, c.w)
	}
	return height
}

const (
	stopRow     = 20
	chipHeight  = 28
	sectionHead = 26
)

// said writes where we are, the sentence, and what can be asked about it.
func (c *column) said() {
	p := c.in.Panel
	c.At(draw.Labels, func() {
		row, small := draw.B(c.x, c.y-2, c.w, stopRow), c.T.Words(theme.Small).In(c.T.Mute)
		if p.Heading != "" {
			_, row = row.CutLeft(c.TextIn(row, p.Heading, c.T.Words(theme.Lead).Bold()), 12)
		}
		c.TextIn(row, strings.TrimPrefix(p.StopOf+" · "+p.Clock, " · "), small)
	})
	c.y += stopRow
	w, lead, h := c.sentence()
	c.prose(draw.B(c.x, c.y, c.w, h), c.lead(), w, lead)
	c.y += h + 10
	c.goals(c.fittingGoals(c.room()))
	if chips := c.asks(); len(chips) > 0 && c.chipsHeight(chips, c.w) <= c.room() {
		c.y += c.chips(chips, draw.B(c.x, c.y, c.w, 28)) + 10
	}
	if p.Takeaway != "" {
		c.para(p.Takeaway)
	}
}

// lead is the caption, or the question that takes its place.
func (c *column) lead() string {
	if q := c.in.Panel.Question; q != nil {
		return q.Text
	}
	return c.in.Panel.Caption
}

// sentence is the largest size at which the caption takes three lines, and its height there.
func (c *column) sentence() (w draw.Words, lead, h float32) {
	for _, px := range [...]float32{theme.Title, theme.Head, theme.Lead} {
		w, lead = c.T.Words(px), theme.Leading(px)
		h = max(draw.RichHeight(c.lead(), w, c.w, lead), c.reserved(w, lead))
		if h <= 3*lead+1 && !running(c.in) { // a caption that keeps changing keeps one size
			break
		}
	}
	// Tasks use the reserved room first.
	h = max(draw.RichHeight(c.lead(), w, c.w, lead), h-c.goalsHeight(c.in.Panel.Goals))
	return w, lead, h
}

// reserved is the room that the caption always gets, so that the stage keeps its size.
func (c *column) reserved(w draw.Words, lead float32) float32 {
	if !running(c.in) {
		return draw.RichHeight(c.in.Panel.LongestCaption, w, c.w, lead)
	}
	const usualWidth = 80 // of a running cluster's caption on one line, in ems
	return float32(int(usualWidth*w.Px/max(c.w, 1))+1) * lead
}

// asks are the questions "why?" that a reader may ask, once he has answered the lesson's own.
func (c *column) asks() []view.Button {
	p := c.in.Panel
	if p.Question != nil && !p.Question.Answered {
		return nil
	}
	var out []view.Button
	for _, w := range p.Why {
		out = append(out, view.Button{Label: w.Title, Line: w.Line, On: w.Open})
	}
	if p.Reading && !slices.ContainsFunc(p.Why, func(w view.Why) bool { return w.Open }) {
		out = out[:min(len(out), 1)] // opening it offers the others
	}
	if p.Cure.Line != "" {
		out = slices.Insert(out, 0, p.Cure)
	}
	return append(out, p.Links...)
}

// done writes what is asked and answered, what the reader did, and what he may do.
func (c *column) done() {
	p := c.in.Panel
	c.alerts(p.Alerts)
	c.replies()
	for i := range p.Why {
		if p.Why[i].Open {
			c.why(&p.Why[i])
		}
	}
	if p.Fork != "" {
		c.fork(p)
	}
	c.thing()
	c.choices(p.Choices)
	if p.Next.Line != "" {
		c.row([]view.Button{p.Next})
	}
	if len(p.Quests) > 0 {
		c.section(p.QuestTitle, c.chipsHeight(p.Quests, c.w),
			func(b draw.Box) { c.chips(p.Quests, b) })
	}
}

// para writes a paragraph, if there is room for it, and moves down by its height.
func (c *column) para(s string) {
	w := c.T.Words(theme.Body)
	if h := textHeight(s, w, c.w); h <= c.room() {
		c.prose(draw.B(c.x, c.y, c.w, h), s, w, theme.Leading(w.Px))
		c.y += h + 10
	}
}

// forkBoxes places the note about the reader's own scenario: its text, and the card around it.
func (c *column) forkBoxes(p *view.Panel) (text, card draw.Box) {
	width := c.w - 28 - c.ChipWidth(p.ForkBack.Label)
	height := textHeight(p.Fork, c.T.Words(theme.Small), width)
	card = draw.B(c.x, c.y, c.w, max(height, chipHeight)+12)
	return draw.B(c.x+12, card.Mid().Y-height/2, width, height), card
}

// fork says that this is the learner's own future, and leads back.
func (c *column) fork(p *view.Panel) {
	text, card := c.forkBoxes(p)
	if card.H > c.room() {
		return
	}
	c.At(draw.Boxes, func() { c.Rect(card, c.T.State.Style(1, 10)) })
	paragraph(c.Kit, text, p.Fork, c.T.Words(theme.Small))
	c.chips([]view.Button{p.ForkBack},
		draw.B(text.Right()+8, card.Mid().Y-chipHeight/2, c.w, chipHeight))
	c.y = card.Bottom() + choiceGap
}

// chips sets buttons in rows and returns their height.
func (c *column) chips(list []view.Button, b draw.Box) float32 {
	places, height := c.placed(list, b.W)
	c.At(draw.UI, func() {
		for i, it := range list {
			c.Chip(places[i].Shift(b.X, b.Y), it.Label, sayOf(it))
		}
	})
	return height
}

// chipsHeight is the height that chips would take.
func (c *column) chipsHeight(list []view.Button, width float32) float32 {
	_, height := c.placed(list, width)
	return height
}

// placed says where chips stand in rows of a width, and how high the rows are.
func (c *column) placed(list []view.Button, width float32) (out []draw.Box, height float32) {
	x, y := float32(0), float32(0)
	for _, it := range list {
		w := min(c.ChipWidth(it.Label), width)
		if x > 0 && x+w > width {
			x, y = 0, y+chipHeight+choiceGap
		}
		out = append(out, draw.B(x, y, w, chipHeight))
		x += w + choiceGap
		height = y + chipHeight
	}
	return out, height
}

// thing writes what is selected, its facts in two lines at most, and what can be done to it.
func (c *column) thing() {
	p := c.in.Panel
	w, lead := c.T.Words(theme.Body), theme.Leading(theme.Body)
	var facts []string
	for _, f := range p.Facts {
		facts = append(facts, f.Name+" `"+strings.ReplaceAll(f.Value, "`", "")+"`")
	}
	for n := len(facts); n > 0; n-- {
		text := strings.Join(facts[:n], " · ")
		if h := draw.RichHeight(text, w, c.w, lead); h <= 2*lead+1 {
			c.section(p.FactsTitle, h, func(b draw.Box) { c.Rich(b, text, w, lead, draw.RGBA{}) })
			break
		}
	}
	c.row(p.Verbs)
}

// row sets as many buttons as there is room for.
func (c *column) row(list []view.Button) {
	for len(list) > 0 && c.chipsHeight(list, c.w) > c.room() {
		list = list[:len(list)-1]
	}
	if len(list) > 0 {
		c.y += c.chips(list, draw.B(c.x, c.y, c.w, 28)) + 12
	}
}

// section writes a heading and what stands under it, if both fit.
func (c *column) section(title string, h float32, do func(b draw.Box)) {
	if h+sectionHead > c.room() {
		return
	}
	write(c.Kit, draw.B(c.x, c.y, c.w, 18), title, c.labelFont())
	do(draw.B(c.x, c.y+24, c.w, h))
	c.y += 24 + h + 18
}

// alerts lists invariants, the broken ones first.
func (c *column) alerts(list []view.Alert) {
	const row = 24
	n := min(len(list), int((c.room()-26)/row))
	if n <= 0 {
		return
	}
	c.section(c.in.Say("side.invariants"), float32(n)*row, func(b draw.Box) {
		for i, a := range list[:n] {
			r := draw.B(b.X, b.Y+float32(i)*row, b.W, row)
			ink, icon, w := c.T.Live.Edge, ui.Check, c.T.Words(theme.Small)
			if !a.OK {
				ink, icon, w = c.T.Gone.Edge, ui.Cross, w.In(c.T.Gone.Edge)
			}
			m := draw.P(r.X+7, r.Mid().Y)
			c.Circle(m, 6.5, draw.Edge(ink, 1.5))
			c.Icon(icon, m, 7, ink)
			write(c.Kit, draw.B(r.X+22, r.Y, r.W-22, row), a.Text, w)
		}
	})
}
