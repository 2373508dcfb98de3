package scene

import (
	"slices"

	"highwater/core/amount"
	"highwater/internal/model/forecast"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/timestrip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of the answers for a reader's topic, in points.
const (
	answerWidthLeast, answerWidthMost  = 240, 590
	answerHeightFull, answerHeightMost = 190, 250
	answerMargin                       = 14 // that of a strip
	answerValueRow, answerValueSize    = 32, 24
	answerNameRow                      = 20
	answerLine, answerPartGap          = 17, 6
	// In a lower box, the name and the guarantee share a line.
	answerHeightHeaded = answerNameRow + answerValueRow + 2*answerLine + answerPartGap
)

// answers draws those for a reader's topic: a column for each question, one list, or one row.
func answers(k ui.Kit, in *view.Input, area draw.Box) {
	var columns [][]forecast.Answer
	var all []forecast.Answer
	var rows float32
	for _, q := range in.Topic.Result.Questions {
		if all = append(all, q.Answers...); len(q.Answers) > 0 {
			columns, rows = append(columns, q.Answers), max(rows, float32(len(q.Answers)))
		}
	}
	if len(all) == 0 {
		k.Rich(area.Pad(answerMargin, area.H/4), in.Topic.Refusal.In(amount.Lang(in.Lang)),
			k.T.Words(theme.Head).At(draw.Middle), theme.Leading(theme.Head), draw.RGBA{})
		return
	}
	if int(area.W/answerWidthLeast) < len(columns) || int(area.H/answerHeightFull) >= len(all) {
		columns, rows = [][]forecast.Answer{all}, float32(len(all))
	} else if area.H < rows*answerHeightFull && int(area.W/answerWidthLeast) >= len(all) {
		columns, rows = slices.Collect(slices.Chunk(all, 1)), 1
	}
	width := min(area.W/float32(len(columns)), answerWidthMost)
	height := min(area.H/rows, answerHeightMost)
	used := draw.P(float32(width*float32(len(columns))), float32(height*rows))
	area = area.Pad((area.W-used.X)/2, (area.H-used.Y)/2)
	for _, column := range columns {
		var rest, b draw.Box
		rest, area = area.CutLeft(width, 0)
		for _, a := range column {
			b, rest = rest.CutTop(height, 0)
			answer(k, amount.Lang(in.Lang), a, b)
		}
	}
}

// answer draws the guarantee, its rule, and the typical ranges. As room runs out, the ranges lose
// their bars, and then the rule goes.
func answer(k ui.Kit, lang amount.Lang, a forecast.Answer, b draw.Box) {
	c := answerCard{Kit: k, rest: b.Pad(answerMargin, 0)}
	c.heading(a.Lane.In(lang), a.Value.In(lang))
	words := k.T.Words(theme.Body)
	rule := []string{a.Why.In(lang), a.Total.In(lang)}
	strip := timestrip.OfAnswer(a, lang)
	ranges := []string{a.NoTypical.In(lang)}
	hasBars := len(a.Typical) > 0
	for i, typical := range a.Typical {
		name, total := strip.Lanes[i].Name, typical.Total.In(lang)
		ranges = append(ranges, name, total)
		hasBars = hasBars && total == "" && words.Width(name) <= c.rest.W
	}
	if c.height(words, slices.Concat(rule, ranges)...)+answerPartGap <= c.rest.H {
		c.write(words.In(k.T.Mute), rule...)
		_, c.rest = c.rest.CutTop(answerPartGap, 0)
	}
	if hasBars && strip.Height(b.W)+answerPartGap <= c.rest.H {
		strip.Draw(k, c.rest.Pad(-answerMargin, 0))
	} else {
		c.write(words, ranges...)
	}
}

// answerCard fills the box of one answer from the top.
type answerCard struct {
	ui.Kit
	rest draw.Box
}

func (c *answerCard) heading(name, value string) {
	large := logview.Fitting(value, c.rest.W, c.T.Words(answerValueSize).Bold())
	if c.rest.H < answerHeightHeaded || large.Width(value) > c.rest.W {
		text, words := name+": "+value, c.T.Words(theme.Body).Bold()
		if c.height(words, text) <= c.rest.H {
			c.write(words, text)
		} else { // the guarantee is never left out
			c.TextIn(c.rest, text, logview.Fitting(text, c.rest.W, words))
			c.rest.H = 0
		}
		return
	}
	nameRow, rest := c.rest.CutTop(answerNameRow, 0)
	valueRow, rest := rest.CutTop(answerValueRow, 0)
	c.TextIn(nameRow, name, c.T.Words(theme.Lead))
	c.TextIn(valueRow, value, large)
	c.rest = rest
}

func (c *answerCard) height(words draw.Words, paragraphs ...string) (height float32) {
	for _, text := range paragraphs {
		if text != "" {
			height += draw.RichHeight(text, words, c.rest.W, answerLine)
		}
	}
	return height
}

// write adds paragraphs until one does not fit.
func (c *answerCard) write(words draw.Words, paragraphs ...string) {
	for _, text := range paragraphs {
		height := c.height(words, text)
		if height > c.rest.H {
			return
		}
		if text != "" {
			c.Rich(c.rest, text, words, answerLine, draw.RGBA{})
			_, c.rest = c.rest.CutTop(height, 0)
		}
	}
}
