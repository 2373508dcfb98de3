package desktop

import (
	"slices"

	"highwater/desktop/prose"
	"highwater/publish/article"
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
	text         heldText
	still        pageStill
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
	hasChanged := func(c cuedParagraph) bool { return c.sharesMoment != c.cue.SharesStill }
	if !slices.ContainsFunc(p.cues, hasChanged) {
		return
	}
	for i, c := range p.cues {
		p.cues[i].sharesMoment, p.cues[i].text = c.cue.SharesStill, heldText{}
	}
}

// paragraphLinking is the index of the cue whose paragraph has a link into its figure, or -1.
func (p *page) paragraphLinking(l *article.Link) int {
	return slices.IndexFunc(p.cues,
		func(c cuedParagraph) bool { return slices.Contains(c.links, l) })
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
	} else if isBeside && c.moment != nil && !c.isFaint && c.scene.player != nil {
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
