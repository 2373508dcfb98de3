package desktop

import (
	"math"
	"slices"

	"highwater/internal/desktop/prose"
	"highwater/internal/publish/article"
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// Beside a scene, the cue that is being read is the last one whose text has come up to the middle
// of the view, as in web/embed/reading.js. A frame finds it, and the next tick gives it to the
// figure. Anywhere else a cue has a still, and leaves its figure alone.

// cuedParagraph is one that has a cue, with its links and terms.
type cuedParagraph struct {
	cue   *article.Cue
	links []*article.Link
	// sharesMoment is a copy of the cue's SharesStill, which opening its figure may change.
	sharesMoment bool
	// textHeight is that of its moment's text beside the scene, in the last frame.
	textHeight float32
	still      pageStill
}

// findCues returns those without a mistake in their figure's name, in the order of the text.
func findCues(blocks []article.Block) (list []cuedParagraph) {
	eachBlock(blocks, func(b *article.Block) {
		if b.Cue == nil || b.Cue.Figure < 0 {
			return
		}
		paragraph := cuedParagraph{cue: b.Cue, sharesMoment: b.Cue.SharesStill}
		for _, span := range b.Spans {
			if span.Link != nil && span.Link.Address == "" && span.Link.Figure == b.Cue.Figure {
				paragraph.links = append(paragraph.links, span.Link)
			}
		}
		list = append(list, paragraph)
	})
	return list
}

// cueIndex is -1 for nil.
func (p *page) cueIndex(cue *article.Cue) int {
	return slices.IndexFunc(p.cues, func(c cuedParagraph) bool { return c.cue == cue })
}

// noteSharedCues must not run while a figure is being opened.
func (p *page) noteSharedCues() {
	for i := range p.cues {
		p.cues[i].sharesMoment = p.cues[i].cue.SharesStill
	}
}

// paragraphLinking is the index of the cue whose paragraph has a link into its figure, or -1.
func (p *page) paragraphLinking(l *article.Link) int {
	return slices.IndexFunc(p.cues,
		func(c cuedParagraph) bool { return slices.Contains(c.links, l) })
}

// momentsIn returns the cues in some blocks that begin a moment of the scene beside them.
func (c pageColumn) momentsIn(blocks []article.Block) (list []*cuedParagraph) {
	p := c.page
	eachBlock(blocks, func(b *article.Block) {
		i := p.cueIndex(b.Cue)
		if i >= 0 && !p.cues[i].sharesMoment && &p.figures[b.Cue.Figure] == c.scene {
			list = append(list, &p.cues[i])
		}
	})
	return list
}

// isProse is false for a block whose height changes when the reader operates it.
func isProse(b *article.Block) bool {
	return b.Kind != article.QuestionBlock && b.Kind != article.Ending
}

// textOfMoment is nil unless the first of some blocks holds one moment of the scene beside them.
// Its text goes on up to the next moment.
func (c pageColumn) textOfMoment(list []article.Block) []article.Block {
	if c.scene == nil || c.moment != nil || len(c.momentsIn(list[:1])) != 1 {
		return nil
	}
	end := 1
	for end < len(list) && isProse(&list[end]) && c.momentsIn(list[end:end+1]) == nil {
		end++
	}
	return list[:end]
}

// travelOfText is how far a moment's text of some height stays in view. It is then whole, and has
// the scene, for longer than PgDn scrolls. A text that is higher than the view does not stay.
func (c pageColumn) travelOfText(height float32, isLast bool) float32 {
	const spare = 8
	if height > c.view.H {
		return 0
	}
	firstTop := min(c.view.H/2, c.view.H-height)
	lastBottom := c.pinnedTop(height) + height
	if !isLast { // the next text takes the scene in the middle of the view
		lastBottom = max(lastBottom, c.view.H/2)
	}
	return float32(int(c.view.H*pageShare + spare + lastBottom - firstTop - height))
}

// holdMoment draws its text, which stays beside the scene until the next one pushes it out. It
// returns where each block would begin if it did not stay.
func (c pageColumn) holdMoment(text []article.Block) (tops []float32) {
	m, f, place := c.momentsIn(text[:1])[0], c.scene, c.y
	if place <= c.view.Mid().Y {
		f.reached = m.cue
	}
	c.moment, c.isFaint = m, f.player != nil && f.player.Cue() != m.cue
	isLast := m == c.lastMoment
	shift := c.shiftTo(c.pinnedTop(m.textHeight), place, c.travelOfText(m.textHeight, isLast))
	c.y += shift
	for _, top := range c.blocks(text) {
		tops = append(tops, top-shift)
	}
	height := float32(math.Round(float64(c.y - shift - place)))
	c.remember(&m.textHeight, height)
	c.y = place + height + c.travelOfText(height, isLast)
	return tops
}

// paragraphWithCue draws any paragraph. Its cue has a still, or a bar while it has its figure.
func (c pageColumn) paragraphWithCue(b *article.Block) {
	const barWidth, barApart, barInset = 3, 10, 4
	p, ink := c.page, c.kit.T.Ink
	if c.isFaint {
		ink = c.kit.T.Mute
	}
	i := p.cueIndex(b.Cue)
	isBeside := i >= 0 && &p.figures[b.Cue.Figure] == c.scene
	hasStill := i >= 0 && !isBeside && !p.cues[i].sharesMoment && !c.isTalking()
	if hasStill {
		c.skipTo(c.afterQuestion(&p.figures[b.Cue.Figure]))
	}
	top := c.y
	c.text(b.Spans, c.px, proseLeading, ink)
	if hasStill {
		c.drawStill(i)
	} else if isBeside && !c.isFaint && c.scene.player != nil {
		bar := draw.B(c.x-barApart, top, barWidth, c.y-top).Pad(0, barInset)
		c.kit.Rect(bar, draw.Fill(prose.Cued.Edge).Round(barWidth/2.0))
	}
}

// afterQuestion is where a cue may begin: it gives the answer away, so it is a screen below.
func (c pageColumn) afterQuestion(f *pageFigure) float32 {
	if f.question.Empty() {
		return c.y
	}
	return f.question.Bottom() - draw.TargetMin + c.view.H // without the row of its button
}

// skipTo leaves room up to some place, with a sign that the text goes on.
func (c pageColumn) skipTo(y float32) {
	const signSize, signApart = 11, 24
	if y > c.y+2*signApart {
		c.kit.Icon(ui.Down, draw.P(c.x+signSize/2.0, c.y+signApart), signSize, c.kit.T.Mute)
	}
	c.y = max(c.y, y)
}

// awaitsCue reports whether a figure in view has yet to hear of the paragraph that is being read.
func (f *pageFigure) awaitsCue() bool {
	return f.player != nil && f.share > 0 && f.reached != f.player.Cue() && !f.press.holds
}

// press is the reader's latest one in a figure. It holds the cues off until the page has scrolled
// further than it takes to finish a paragraph.
type press struct {
	number int
	offset float32
	holds  bool
}

func (p *page) followPress(f *pageFigure) {
	const heldShare = 0.22 // of the view, as in web/embed/reading.js
	if number := f.player.Presses(); number != f.press.number {
		f.press = press{number: number, offset: p.scroller.Offset, holds: true}
	}
	scrolled := p.scroller.Offset - f.press.offset
	f.press.holds = f.press.holds && max(scrolled, -scrolled) < heldShare*p.scroller.Box.H
}

// followReading gives a figure its cue. It plays only for a reader who has gone on.
func (p *page) followReading(f *pageFigure) {
	f.player.Read(f.reached, p.cueIndex(f.reached) > p.cueIndex(f.player.Cue()))
}

// leadTo follows a link into a figure. One that stands in a paragraph with a cue means that
// paragraph's value of the control.
func (p *page) leadTo(l *article.Link, f *pageFigure) {
	i := p.paragraphLinking(l)
	if i < 0 || &p.figures[p.cues[i].cue.Figure] != f {
		f.follow(l)
		return
	}
	cue := *p.cues[i].cue
	if l.Stop != "" {
		cue.Stop, cue.From = l.Stop, ""
	}
	f.player.AskCue(&cue)
}

// linksBeingRead are those of the paragraphs whose moment a figure has last been given.
func (p *page) linksBeingRead(figure int) (links []*article.Link) {
	if figure < 0 || p.figures[figure].player == nil {
		return nil
	}
	first := p.cueIndex(p.figures[figure].player.Cue())
	for i := first; i >= 0 && i < len(p.cues) && (i == first || p.cues[i].sharesMoment); i++ {
		links = append(links, p.cues[i].links...)
	}
	return links
}
