package scene

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// panel writes the words and buttons that go with the picture into one column.
type panel struct {
	*column.Column
	in   *view.Input
	lead draw.Words // of the caption, the question with its answers, and the goal
}

// The room around the column's text, in points.
const wordsMargin, wordsOver = 24, 12

// largeTypeFrom is the width of a column whose stage has room to magnify its picture.
const largeTypeFrom = 400

// newPanel starts to write at the top of a box. A lesson's column beside the stage has larger type.
func newPanel(k ui.Kit, in *view.Input, b draw.Box) panel {
	c := panel{Column: in.Panel.Column, in: in, lead: k.T.Words(theme.Lead)}
	if c.Column == nil {
		c.Column = new(column.Column)
	}
	margin := float32(wordsMargin)
	if in.W < figureWidth || running(in) || b.W < wordsLeast {
		margin = scroll.BarWidth
	}
	c.Kit, c.Body, c.Paper = k, k.T.Words(theme.Body), in.Chrome == view.Plate
	c.X, c.Y, c.Width = b.X+margin, b.Y, b.W-2*margin
	switch {
	case running(in):
		c.lead = c.Body
	case beside(in) && b.W >= largeTypeFrom:
		c.lead, c.Body = k.T.Words(theme.Title), k.T.Words(theme.Head)
	case beside(in) && b.W >= wordsLeast:
		c.lead, c.Body = k.T.Words(theme.Head), k.T.Words(theme.Lead)
	}
	return c
}

// words draws the column in a box that scrolls.
func words(k ui.Kit, in *view.Input, b draw.Box) {
	if in.Panel == nil {
		return
	}
	if band(k, b, b.Y); b.W < in.W {
		x := b.Right()
		if b.X > 0 {
			x = b.X
		}
		k.Line(draw.Edge(k.T.Line, 1), draw.P(x, b.Y), draw.P(x, b.Bottom()))
	}
	c, start := newPanel(k, in, b), lengthsOf(k.Frame)
	if c.Scroll.Draw(k, b, c.content); c.Scroll.Stale() { // the content has become shorter
		start.rewind(k.Frame)
		c.Scroll.Draw(k, b, c.content)
	}
	if c.Scroll.Overflows() && !c.Paper {
		k.At(draw.Boxes, func() {
			c.Scroll.DrawBar(k)
			bar, _ := b.CutRight(draw.TargetMin, 0)
			k.Hit(draw.Hit{Box: bar, Line: "scroll 0", Say: in.Say("ui.scroll"), Drag: draw.DragY})
		})
	}
}

// content writes all of the column from a height on, and returns where it ends.
func (c panel) content(top float32) float32 {
	c.Y = top + wordsOver
	switch {
	case c.in.Dialog != nil:
		c.dialog(c.in.Dialog)
	case onSandbox(c.in):
		c.sandboxWords()
	case c.Paper || covered(c.in):
		c.incident()
	default:
		c.told()
		c.offered()
		c.selection()
		if beside(c.in) {
			c.incident()
		}
	}
	return c.Y + wordsOver - column.Gap
}

func (c panel) incident() {
	if running(c.in) {
		rest := draw.B(c.X, c.Y, c.Width, c.Scroll.Box.Bottom()-c.Y)
		c.in.Panel.Incident.Draw(c.Kit, c.in, rest, view.FormFull)
	}
}

// wordsHeight is the height of a column under the stage. It keeps room for the longest caption and
// a row of buttons, and none for what is selected, so that the stage keeps its size.
func wordsHeight(k ui.Kit, in *view.Input) float32 {
	const buttonRow = 36
	if in.Panel == nil {
		return 0
	}
	c := newPanel(k, in, draw.B(0, 0, in.W, 0))
	height := c.Height(c.told)
	if !running(in) {
		longest := c.Height(func() {
			c.place()
			c.Paragraph(in.Panel.LongestCaption, c.lead)
		})
		height = max(longest+buttonRow, height+max(c.Height(c.offered), buttonRow))
		if in.Scene != nil { // what is longer scrolls
			height = longest + 2*buttonRow
		}
	}
	return height + 2*wordsOver - column.Gap
}

// told writes what the lesson says and asks at this moment.
func (c panel) told() {
	const usualWidth = 70 // of a running cluster's caption on one line, in ems
	p := c.in.Panel
	if hasBoard(c.in) {
		c.boardWords()
		return
	}
	c.place()
	c.Paragraph(p.Heading, c.lead.Bold())
	if !beside(c.in) {
		c.Paragraph(p.Outcome, c.lead.Bold())
	}
	if p.Verdict != "" {
		c.Card(draw.Fill(c.T.Card), c.T.Wood, func() { c.prose(p.Verdict, c.Body) })
	}
	for _, goal := range p.Goals {
		c.goal(goal)
	}
	if p.Question != nil {
		c.question(p.Question, c.lead)
		return
	}
	top := c.Y
	c.prose(c.caption(), c.lead)
	if running(c.in) { // it keeps changing, and must not move the rest
		lines := float32(int(usualWidth*c.lead.Px/c.Width) + 1)
		c.Y = max(c.Y, top+float32(lines*theme.Leading(c.lead.Px))+column.Gap)
	}
}

// caption leaves the outcome to its card, where that is in view.
func (c panel) caption() string {
	if p := c.in.Panel; p.News != "" && beside(c.in) {
		return p.News
	}
	return c.in.Panel.Caption
}

// place writes the stop's number and the simulated time.
func (c panel) place() {
	const gap = 4
	p := c.in.Panel
	c.Text(strings.TrimPrefix(p.StopOf+" · "+p.Clock, " · "), c.Note())
	c.Y += gap
}

// offered writes what can be asked, chosen and done.
func (c panel) offered() {
	p := c.in.Panel
	c.buttons(c.asks()...)
	for i := range p.Why {
		if p.Why[i].Open {
			c.why(&p.Why[i])
		}
	}
	for _, group := range p.Choices {
		c.section(group.Label, "", group.Options)
	}
	if p.Fork != "" {
		c.Card(c.T.State.Style(1, 0), draw.RGBA{}, func() {
			c.Paragraph(p.Fork, c.T.Words(theme.Body))
			c.buttons(p.ForkBack)
		})
	}
	c.prose(p.Takeaway, c.Body)
	c.buttons(p.Links...)
	c.section(p.QuestTitle, "", p.Quests)
}

// selection writes the facts of what is selected, and the invariants.
func (c panel) selection() {
	p := c.in.Panel
	var facts []string
	for _, f := range p.Facts {
		facts = append(facts, f.Name+" `"+strings.ReplaceAll(f.Value, "`", "")+"`")
	}
	c.section(p.FactsTitle, strings.Join(facts, " · "), nil)
	if len(p.Alerts) > 0 {
		c.Paragraph(c.in.Say("side.invariants"), c.Note().Bold())
	}
	for _, a := range p.Alerts {
		c.Paragraph(a.Text, c.Body.In(c.T.Gone.Edge))
	}
}

// asks are the cure and the questions "why?". They wait for the answer to the lesson's question.
func (c panel) asks() []view.Button {
	p := c.in.Panel
	if p.Question != nil && !p.Question.Answered {
		return nil
	}
	out := []view.Button{p.Cure}
	opened := slices.ContainsFunc(p.Why, func(w view.Why) bool { return w.Open })
	for i, w := range p.Why {
		if i == 0 || opened || !p.Reading { // opening the first offers the others
			out = append(out, view.Button{Label: w.Title, Line: w.Line, On: w.Open})
		}
	}
	return out
}

func (c panel) buttons(list ...view.Button) {
	var says []ui.Say
	for _, it := range list {
		says = append(says, sayOf(it))
	}
	c.Buttons(says...)
}

// section writes a text and buttons under a title, unless it has neither.
func (c panel) section(title, text string, list []view.Button) {
	if text != "" || len(list) > 0 {
		c.Paragraph(title, c.Note().Bold())
		c.Paragraph(text, c.T.Words(theme.Body))
		c.buttons(list...)
	}
}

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

// band draws the ground of a strip of the frame, and the rule at y that sets it off.
func band(k ui.Kit, b draw.Box, y float32) {
	k.Rect(b, draw.Fill(k.T.Panel))
	k.Line(draw.Edge(k.T.Line, 1), draw.P(b.X, y), draw.P(b.Right(), y))
}
