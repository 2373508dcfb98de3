package desktop

import (
	"slices"

	"highwater/publish/article"
	"highwater/viz/draw"
)

// passage is a heading with the text under it, which has exactly one figure, and that a scene. A
// wide page keeps the scene beside the text, as web/css/passage.css does. The numbers are indices
// of the page's blocks, in this order. A folded heading stays outside.
type passage struct {
	first, scene int
	// lastTold ends the text of the last cue, and is scene in a passage without cues.
	lastTold int
	// end is the first block after the passage.
	end int
}

func (s passage) hasCues() bool { return s.lastTold > s.scene }

// findPassages returns them in order. In an author's article, only a section with a cue is one.
func (p *page) findPassages() (list []passage) {
	for i, heading := range p.blocks {
		if heading.Kind != article.Heading {
			continue
		}
		s, figures := passage{first: i, end: i + 1 + len(untilHeading(p.blocks[i+1:]))}, 0
		if heading.Folded {
			s.first++
		}
		for j := s.first; j < s.end; j++ {
			goesOn := s.hasCues() && s.lastTold == j-1 && isProse(&p.blocks[j])
			if p.blocks[j].Kind == article.FigureBlock {
				s.scene, s.lastTold = j, j
				figures++
			} else if goesOn || figures > 0 && hasCue(p.blocks[j:j+1], p.blocks[s.scene].Figure) {
				s.lastTold = j
			}
		}
		isScene := figures == 1 && p.doc.Figures[p.blocks[s.scene].Figure].Scene() != ""
		if isScene && (p.chapter != nil || s.hasCues()) {
			list = append(list, s)
		}
	}
	return list
}

func hasCue(blocks []article.Block, figure int) (found bool) {
	eachBlock(blocks, func(b *article.Block) {
		found = found || b.Cue != nil && b.Cue.Figure == figure
	})
	return found
}

// blockInView is the reader's block, or the scene whose cues are being read.
func (p *page) blockInView() int {
	for _, s := range p.passages {
		if s.scene < p.place.block && p.place.block <= s.lastTold {
			return s.scene
		}
	}
	return p.place.block
}

// passageFrom returns the one that begins with a block, if its scene has room beside the text and
// the column is not already in it.
func (c pageColumn) passageFrom(b *article.Block) (s passage, found bool) {
	p := c.page
	i := slices.IndexFunc(p.passages, func(s passage) bool { return &p.blocks[s.first] == b })
	if i < 0 || c.scene != nil || !c.spread.fits() {
		return s, false
	}
	return p.passages[i], true
}

// spread is the layout of a page whose passages have their text at the left, and their scenes at
// the right. It is zero where that does not fit.
type spread struct{ left, textWidth, sceneWidth float32 }

// The sizes of a spread, in points.
const (
	spreadFrom, spreadFromHeight = 1100, 516
	spreadMost, spreadMargin     = 1292, 24
	spreadGutter, sceneLeast     = 40, 640
	// ampleText is the narrowest text that has the large size of prose. The contents yield to it.
	ampleText = 430
)

// spreadIn returns the page's layout in an area.
func (p *page) spreadIn(area draw.Box) spread {
	const sceneShare = 0.56
	if len(p.passages) == 0 || area.W < spreadFrom || area.H < spreadFromHeight {
		return spread{}
	}
	width := min(area.W-2*spreadMargin, spreadMost)
	scene := float32(int(min(max(area.W*sceneShare, sceneLeast), wideFigure)))
	return spread{left: area.X + float32(int(area.W-width)/2), sceneWidth: scene,
		textWidth: width - spreadGutter - scene}
}

func (s spread) fits() bool { return s != spread{} }

func (s spread) width() float32 { return s.textWidth + spreadGutter + s.sceneWidth }

// The least room before the first cue, which lets the reader have the first go, in heights of the
// view: from the end of the invitation and its question, and from its last paragraph's top.
const underInvitation, fromInvitation = 0.4, 0.8

// passage draws the text, with the scene's question, at the left of the scene. It returns where
// each of its blocks begins.
func (c pageColumn) passage(s passage, isFirst bool) (tops []float32) {
	start, blocks := c.y, c.page.blocks
	if !isFirst {
		c.y += c.px * sectionGap
	}
	f, top := &c.page.figures[blocks[s.scene].Figure], c.y
	c.scene, f.pin.isBeside = f, true
	text := c.indented(0, c.x+c.width-c.spread.left-c.spread.textWidth)
	text.isFaint = f.player != nil && f.player.Cue() != nil
	tops = text.blocks(blocks[s.first:s.scene])
	text.isFaint = false
	// A link to the scene leads to the words that invite the reader to it.
	invitation := slices.Max(append(tops, top))
	tops = append(tops, invitation)

	stage := c.indented(0, 0)
	stage.x = c.spread.left + c.spread.textWidth + spreadGutter
	stage.width = c.spread.sceneWidth
	stage.figureAsking(blocks[s.scene].Figure, text)

	c.y = top + f.height
	if s.hasCues() {
		text.skipTo(max(text.y+c.view.H*underInvitation, invitation+c.view.H*fromInvitation,
			c.afterQuestion(f)))
		told := blocks[s.scene+1 : s.lastTold+1]
		if moments := c.momentsIn(told); moments != nil {
			text.lastMoment = moments[len(moments)-1]
		}
		tops = append(tops, text.blocks(told)...)
		c.y = text.y + f.pin.top + f.height // the picture leaves once that text has gone
	}
	if rest := blocks[s.lastTold+1 : s.end]; len(rest) > 0 {
		text.y += c.px * blockGap
		tops = append(tops, text.blocks(rest)...)
	}
	c.y = max(c.y, text.y)
	if travel := c.y - top - f.height; max(travel-f.pin.travel, f.pin.travel-travel) > 1 {
		f.pin.travel, c.dirty = travel, true
	}
	tops[0] = start
	return tops
}

// pin is how the scene of a passage stays beside its text.
type pin struct {
	isBeside bool
	// top is where it stays, from the top of the view.
	top float32
	// travel is how far it may move down the page with the reader, and shift how far it has.
	travel, shift float32
	// isAsked is set while the place of its question, at its left, is not below the view.
	isAsked bool
}

// pinnedTop is where something of some height stays, from the top of the view. Of a scene that is
// too high, the controls stay in view.
func (c pageColumn) pinnedTop(height float32) float32 {
	const least, usualHeight = 16, 620
	return min(max(least, float32(int(c.view.H-usualHeight)/2)), c.view.H-height)
}

// shiftTo is how far something must move down from its place in the page, to stay at a top.
func (c pageColumn) shiftTo(top, place, travel float32) float32 {
	return float32(int(max(0, min(c.view.Y+top-place, travel))))
}

// pinPicture moves a picture to where it stays. The rows under it go with it, and take some height.
func (v *figureView) pinPicture(f *pageFigure, under float32) {
	if p := &f.pin; p.isBeside {
		p.top = v.pinnedTop(v.picture.H + under)
		p.shift = v.shiftTo(p.top, v.picture.Y, p.travel)
		v.picture = v.picture.Shift(0, p.shift)
		v.y += p.shift
	}
}

// revealFigure leaves the text where it is, if the figure is pinned in view.
func (p *page) revealFigure(f *pageFigure) {
	if f.pin.shift == 0 || !p.scroller.Box.Holds(f.box, 1) {
		p.scroller.Reveal(f.box)
	}
}

// revealControl shows a control of a figure, with as much of the picture as fits.
func (p *page) revealControl(stop pageStop) {
	f := p.figureOf(stop.id)
	p.revealFigure(f)
	if staysInView := f.pin.isBeside && f.box.Has(stop.box.Mid()); !staysInView {
		p.scroller.Reveal(stop.box)
	}
}
