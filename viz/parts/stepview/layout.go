package stepview

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// Sizes, in points.
const (
	gap, margin, radius = 8, 14, 10
	// A gutter on each side of the picture holds a message that overhangs its wire.
	gutter = 8
	// A message without a wire has a row under the words.
	endsRow, endsWidth = 24, 440
	crossSize          = 15
	linkHeight         = 32

	wordsHeight, wordsBeside, wordsWidth = 200, 260, 780
	sideShare, sideLeast, sideMost       = 0.34, 300, 500
	widthMost, heightMost                = 1500, 780
	// From these sizes on, there is room for the diagram, and for the words under the picture.
	diagramFromWidth, diagramFromHeight, tallFrom = 980, 440, 660
	besideFrom                                    = 620
)

// plan holds the boxes of a view's parts. diagram is empty if there is no room for the diagram,
// which the reader then opens as a sheet.
type plan struct {
	picture, words, links, diagram, sheet draw.Box
	// px is the size of the words, if they fit.
	px float32
	// hasMenu says that the player offers the rarer actions.
	hasMenu bool
}

func arrange(area draw.Box) (p plan) {
	area = area.Pad(max(area.W-widthMost, 0)/2, max(area.H-heightMost, 0)/2)
	side, main := area.CutRight(min(max(float32(int(area.W*sideShare)), sideLeast), sideMost), 0)
	side.W -= margin
	p.px = theme.Lead
	switch {
	case area.W >= diagramFromWidth && area.H >= diagramFromHeight:
		p.diagram, p.px = side.Pad(0, margin), theme.Head
		if area.H >= tallFrom {
			p.words, main = main.CutBottom(wordsHeight, gap)
			p.words = centred(p.words.Pad(2*margin, 0), wordsWidth)
		} else {
			p.words, p.diagram = p.diagram.CutTop(wordsBeside, gap)
		}
		p.picture, p.sheet = main.Pad(0, gap), p.diagram
		if area.H < tallFrom {
			p.sheet = main.Inset(margin)
		}
	case area.W >= besideFrom && area.H < tallFrom:
		p.words = side.Pad(0, gap/2)
		p.picture, p.sheet = main.Pad(0, gap/2), main.Inset(gap)
		p.picture.W -= gap
	default:
		p.words, main = area.CutBottom(min(max(area.H/3, wordsHeight), wordsBeside), gap)
		p.words, p.sheet = p.words.Pad(margin, 0), main.Inset(gap)
		p.picture = main.Pad(0, gap/4)
	}
	p.links, p.words = p.words.CutBottom(linkHeight, 0)
	p.picture = p.picture.Pad(gutter, 0)
	return p
}

// closeUp moves the words up into the height that the picture leaves free, if they stand under the
// picture.
func (p *plan) closeUp(spare float32) {
	spare = max(spare-gap, 0)
	if p.words.Y >= p.picture.Bottom() {
		p.words.Y, p.words.H = p.words.Y-spare, p.words.H+spare
	}
}

// centred narrows a box to a width.
func centred(b draw.Box, width float32) draw.Box { return b.Pad(max(b.W-width, 0)/2, 0) }
