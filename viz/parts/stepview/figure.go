package stepview

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Figure is what a View needs only in a text or in an image. It is zero on a lesson's page.
type Figure struct {
	// Control has no values unless the steps were opened in a scene that has one.
	Control Control
	// Exchange is the summary that a block of steps shows in place of its start, or nil.
	Exchange *Exchange
	// ExchangeRows is the length of that summary, at every step of the block.
	ExchangeRows int
	// measuredFor is the conversation that was opened. The figure keeps room for its longest words.
	measuredFor *Script
	// IsImage is set if nothing can be pressed.
	IsImage bool
}

// Exchange is a conversation as one diagram. Its Rows have neither the start nor the Result.
type Exchange struct {
	Rows   []Row
	Result string
	// Caveats say where Kafka would do otherwise. They stand above the diagram.
	Caveats []string
}

// The sizes of a figure, in points.
const (
	// From figureWideFrom on, the control shares the row of the links. From figureBroadFrom on, the
	// words stand beside the picture, as a game's line does.
	figureWideFrom, figureBroadFrom = 640, 800
	broadWordsShare, controlShare   = 0.33, 0.58
	figurePictureLeast              = 160
	figureWordsLeast                = 80
	// Words that are not known yet get the height figureWordsUsual. Words that need more than
	// figureWordsMost get smaller type.
	figureWordsUsual, figureWordsMost = 176, 280
	figureDiagramLeast                = headRow + 4*rowHeight + gap
	// A whole exchange can make a narrow figure higher than a phone's screen. A single step then
	// uses only figureStepMost points at the bottom of the figure, where the buttons are.
	figureStepMost = 620
)

// DrawFigure is Draw for a figure in a text. Each part has the same place at every
// turn. It returns the height that the area lacks for what stands around the picture.
func (v *View) DrawFigure(k ui.Kit, area draw.Box, picture func(draw.Box)) (lacking float32) {
	if e := v.Figure.Exchange; e != nil {
		isAlone := v.Figure.IsImage && v.Sheet == List // so it can be of any height
		return e.draw(k, area.Inset(gap), area.W >= figureWideFrom && !isAlone)
	}
	p, control, least := v.arrangeFigure(k.T, area)
	if area.H < least {
		return least - area.H
	}
	if v.Sheet != Records {
		v.Figure.Control.draw(k, control)
	}
	v.drawIn(k, area, p, picture)
	return 0
}

// DrawImage is DrawFigure for an image that cannot grow. If the image is too low for a figure's
// layout, it gets the layout of Draw.
func (v *View) DrawImage(k ui.Kit, area draw.Box, picture func(draw.Box)) {
	p, _, least := v.arrangeFigure(k.T, area.Inset(gap))
	if area.H < least+2*gap {
		p = arrange(area)
	}
	v.drawIn(k, area, p, picture)
}

// arrangeFigure leaves the picture the width of its scene. The plan holds only in an area of at
// least the height that it returns.
func (v *View) arrangeFigure(t *theme.Theme, area draw.Box) (p plan, control draw.Box,
	least float32) {
	p.px, p.hasMenu, least = theme.Lead, true, figurePictureLeast
	cutRow := func(height float32) (row draw.Box) {
		row, area = area.CutBottom(height, 0)
		least += height
		return row.Pad(margin, 0)
	}
	if !v.Figure.IsImage {
		p.links = cutRow(linkHeight)
	}
	if len(v.Figure.Control.Values) > 0 && area.W < figureWideFrom {
		control, p.links = p.links, cutRow(linkHeight)
	} else if len(v.Figure.Control.Values) > 0 {
		control, p.links = p.links.CutRight(float32(int(area.W*controlShare)), gap)
	}
	switch {
	case area.W >= figureBroadFrom:
		p.words, area = area.CutRight(float32(int(area.W*broadWordsShare)), gap)
		p.words, p.px = p.words.Pad(gap, margin), theme.Head
		longest := min(v.Figure.measuredFor.height(t, p.px, p.words.W)+2*margin, 2*figureWordsMost)
		least += max(wordsBeside, longest) - figurePictureLeast
	case area.W >= figureWideFrom:
		p.words = cutRow(v.roomForWords(t, area.W-2*margin))
	default:
		p.words = cutRow(v.roomForWords(t, area.W-2*margin))
		spare := float32(v.Figure.ExchangeRows*rowHeight - figureStepMost)
		if spare >= figureDiagramLeast {
			least += spare + gap
			p.diagram, area = area.CutTop(spare, gap)
		}
	}
	area.H -= gap
	p.picture, p.sheet, p.diagram = area, area.Pad(gap, 1), p.diagram.Pad(1, 0)
	return p, control, least
}

func (v *View) roomForWords(t *theme.Theme, width float32) float32 {
	if v.Figure.measuredFor == nil {
		return figureWordsUsual
	}
	longest := v.Figure.measuredFor.height(t, theme.Lead, width)
	return min(max(longest, figureWordsLeast), figureWordsMost)
}

// draw draws the exchange with no row highlighted, and spreads the rows over the height that the
// steps need. With maySplit, a diagram that is too high continues in a second column. draw returns
// the height that the box lacks.
func (e *Exchange) draw(k ui.Kit, b draw.Box, maySplit bool) (lacking float32) {
	const rowsInOneColumn = 12
	columns := 1
	if maySplit && len(e.Rows) > rowsInOneColumn {
		columns = 2
	}
	for i, caveat := range e.Caveats {
		words, box := k.T.Words(theme.Body), b
		box.H = heightOf(caveat, words, b.W-2*gap) + 2*gap
		b.Y, b.H = b.Y+box.H+gap, b.H-box.H-gap
		ground(k, box)
		named(k, fmt.Sprint("caveat ", i+1), box,
			func() { paragraph(k, box.Inset(gap), caveat, words) })
	}
	words, perColumn := k.T.Words(theme.Lead).Bold(), (len(e.Rows)+columns-1)/columns
	resultHeight := heightOf(e.Result, words, b.W)
	lacking = float32(perColumn*rowHeight) + headRow + 2*gap + resultHeight - b.H
	if lacking > 0 {
		return lacking
	}
	line, b := b.CutBottom(resultHeight, gap)
	named(k, "result", line, func() { paragraph(k, line, e.Result, words) })
	width := (b.W+gap)/float32(columns) - gap
	for first := 0; first < len(e.Rows); first += perColumn {
		var column draw.Box
		column, b = b.CutLeft(width, gap)
		ground(k, column)
		groups := len(k.Groups)
		d := diagram{Kit: k, box: column.Inset(gap / 2), nodes: nodesOf(e.Rows)}
		head, body := d.box.CutTop(headRow, 0)
		d.spread = max(float32(int(body.H)/perColumn-rowHeight), 0)
		for _, n := range d.nodes {
			d.lifeline(n, head)
		}
		d.rows(body, e.Rows, first, min(first+perColumn, len(e.Rows))-1, -1)
		for i := groups; first > 0 && i < len(k.Groups); i++ {
			k.Groups[i].ID += " continued"
		}
	}
	return 0
}

// earlier returns the label of the row that stands for the earlier rows that do not fit into the
// diagram.
func (v *View) earlier() string {
	if v.Figure.IsImage {
		return "…"
	}
	return v.Say("steps.earlier")
}
