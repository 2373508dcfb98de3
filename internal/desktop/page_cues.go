package desktop

import (
	"slices"

	"highwater/internal/desktop/prose"
	"highwater/internal/publish/article"
	"highwater/viz/draw"
)

// The paragraph that is being read is the last one that has come up to its figure's reading line,
// as in web/embed/reading.js. A frame finds it, and the next tick gives its cue to the figure.

// cuedParagraph is one that has a cue, with its links and terms.
type cuedParagraph struct {
	cue   *article.Cue
	links []*article.Link
}

// findCues returns those without a mistake in their figure's name, in the order of the text.
func findCues(blocks []article.Block) (list []cuedParagraph) {
	eachBlock(blocks, func(b *article.Block) {
		if b.Cue == nil || b.Cue.Figure < 0 {
			return
		}
		paragraph := cuedParagraph{cue: b.Cue}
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

// readingLine is the middle of the view, or a line under a picture that is pinned above the text.
func (p *page) readingLine(f *pageFigure) float32 {
	if cover := f.cover(); cover > 0 {
		return p.scroller.Box.Y + cover + underPicture
	}
	return p.scroller.Box.Mid().Y
}

// noteReading takes the block that is about to be drawn.
func (c pageColumn) noteReading(b *article.Block) {
	p := c.page
	if p.cueIndex(b.Cue) < 0 {
		if f := c.scene; f != nil && f.reached != nil && c.y <= p.readingLine(f) {
			f.isPassed = true
		}
		return
	}
	f := &p.figures[b.Cue.Figure]
	if f.pin.place == crowdedOut {
		return
	}
	if c.y <= p.readingLine(f) {
		f.reached, f.isPassed = b.Cue, false
	}
	p.leastEnd = max(p.leastEnd, c.y+c.px+p.scroller.Box.Bottom()-p.readingLine(f))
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
	i := slices.IndexFunc(p.cues, func(c cuedParagraph) bool { return slices.Contains(c.links, l) })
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

// linksBeingRead are those of the paragraph whose cue a figure has last been given.
func (p *page) linksBeingRead(figure int) []*article.Link {
	if figure < 0 || p.figures[figure].player == nil {
		return nil
	}
	if i := p.cueIndex(p.figures[figure].player.Cue()); i >= 0 {
		return p.cues[i].links
	}
	return nil
}

// markCue draws a bar at the left of a paragraph that has its figure. It began at a top.
func (c pageColumn) markCue(b *article.Block, top float32) {
	const width, apart, inset = 3, 10, 4
	if c.page.cueIndex(b.Cue) < 0 {
		return
	}
	if player := c.page.figures[b.Cue.Figure].player; player != nil && player.Cue() == b.Cue {
		bar := draw.B(c.x-apart, top, width, c.y-top).Pad(0, inset)
		c.kit.Rect(bar, draw.Fill(prose.Cued.Edge).Round(width/2.0))
	}
}
