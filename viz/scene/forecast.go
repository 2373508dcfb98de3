package scene

import (
	"strings"

	"highwater/text/amount"
	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/form"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of the answer for a reader's topic, in points.
const (
	answerWidthMost, answerMargin = 720, 14
	answerPartGap                 = 10
	// The headline is large in a picture of at least this size.
	answerRoomyWidth, answerRoomyHeight = 560, 300
	answerHeadlineSize                  = 26
)

// answers draws the answer for a reader's topic, as far as it fits: the headline, the other
// guarantees, and then the typical ranges.
func answers(k ui.Kit, in *view.Input, area draw.Box) {
	a := in.Topic.Answer(amount.Lang(in.Lang))
	c := answerColumn{Kit: k,
		rest: area.Pad(max(answerMargin, (area.W-answerWidthMost)/2), answerPartGap)}
	var size float32 = theme.Head
	if area.W >= answerRoomyWidth && area.H >= answerRoomyHeight {
		size = answerHeadlineSize
	}
	c.write(size, k.T.Ink, "*"+markup.Plain(a.Headline)+"*")
	c.write(theme.Body, k.T.Gone.Edge, strings.Join(a.Warnings, " "))
	c.write(theme.Lead, k.T.Ink, a.Explanation)
	for _, p := range a.Parts {
		c.write(theme.Body, k.T.Ink, "*"+p.Title+": "+p.Value+".* "+strings.Join(p.Lines, " "))
	}
	for _, chart := range a.Charts {
		c.write(theme.Body, k.T.Mute, chartWords(chart))
	}
	c.write(theme.Body, k.T.Mute, a.Basis)
}

func chartWords(chart form.Chart) string {
	text := chart.Title + "."
	for _, bar := range chart.Bars {
		text += " " + bar.Label + ": " + bar.Value + " (" + bar.Note + ")."
	}
	return text
}

// answerColumn fills a box from the top, until a paragraph does not fit.
type answerColumn struct {
	ui.Kit
	rest draw.Box
}

func (c *answerColumn) write(size float32, ink draw.RGBA, text string) {
	if text == "" {
		return
	}
	words, leading := c.T.Words(size).In(ink), theme.Leading(size)
	height := draw.RichHeight(text, words, c.rest.W, leading)
	if height > c.rest.H {
		c.rest.H = 0
		return
	}
	c.Rich(c.rest, text, words, leading, draw.RGBA{})
	_, c.rest = c.rest.CutTop(height, answerPartGap)
}
