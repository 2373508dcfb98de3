package desktop

import (
	"slices"

	"highwater/book/link"
	"highwater/publish/article"
	"highwater/viz/parts/scroll"
)

// pagePlace is where the reader is. It is a block and not an offset, so that the text stays in
// place when a figure above it arrives, or when the window changes its size.
type pagePlace struct {
	// block is the first one in view, and within how much of it lies above the view.
	block  int
	within float32
	// sought is set until the view has gone there.
	sought bool
	// nudge is how far something in the frame that is being drawn has asked to scroll.
	nudge float32
	// tops are where the blocks began in the last frame, measured from the top of the page.
	tops []float32
	// isBeside says that scenes stood beside the text then.
	isBeside bool
}

func (p *pagePlace) goTo(block int, within float32) {
	p.block, p.within, p.sought = block, within, true
}

// follow takes the tops of a new frame, which was drawn at an offset. It scrolls if the reader's
// block has moved, and otherwise notes where the reader has scrolled to.
func (p *pagePlace) follow(tops []float32, area *scroll.Area, offset float32) {
	before := p.tops
	p.tops = tops
	if len(tops) == 0 {
		return
	}
	p.block = min(p.block, len(tops)-1)
	switch {
	case p.sought:
		offset = tops[p.block] + p.within
	case offset > 0 && p.block < len(before):
		offset += tops[p.block] - before[p.block]
	}
	const half = 0.5 // By rounds down
	area.Offset, p.nudge = offset+p.nudge+half, 0
	area.By(0)
	after, _ := slices.BinarySearch(tops, area.Offset+1)
	p.block = max(after-1, 0)
	p.within, p.sought = area.Offset-tops[p.block], false
}

// keepPlaceIn takes the layout of a new frame. A cue takes other room in the other layout, so the
// reader then returns to the beginning of the paragraph that was being read.
func (p *page) keepPlaceIn(s spread) {
	hasChanged := s.fits() != p.place.isBeside
	p.place.isBeside = s.fits()
	if !hasChanged || p.place.sought || p.scroller.Offset == 0 || len(p.passages) == 0 {
		return
	}
	scene := p.blocks[p.blockInView()]
	p.place.goTo(p.place.block, 0)
	if scene.Kind != article.FigureBlock || p.figures[scene.Figure].player == nil {
		return
	}
	cue := p.figures[scene.Figure].player.Cue()
	isRead := func(b article.Block) bool { return cue != nil && b.Cue == cue }
	if block := slices.IndexFunc(p.blocks, isRead); block >= 0 {
		p.place.goTo(block, 0)
	}
}

// continueAnchor names the first section that has not been read.
const continueAnchor = "continue"

// goToAnchor scrolls to the block with an id, and reports whether there is one.
func (p *page) goToAnchor(id string) bool {
	heading := ""
	for i := range p.blocks {
		if p.blocks[i].Kind == article.Heading {
			heading = p.blocks[i].ID
		}
		found := false
		eachBlock(p.blocks[i:i+1], func(b *article.Block) {
			found = found || b.ID == id || slices.Contains(b.Aliases, id)
		})
		if !found {
			continue
		}
		p.place.goTo(i, 0)
		if i == 0 {
			p.place.goTo(0, -scrollEnd) // with what stands above the title
		}
		p.unfold(heading)
		return true
	}
	return false
}

// section is the index of the one that is being read, in the outline. It is -1 before the first.
func (p *page) section() int {
	const readingLine = 0.4 // of the view's height
	if p.place.sought {
		return p.sectionAt(p.place.block)
	}
	below, _ := slices.BinarySearch(p.place.tops, p.scroller.Offset+p.scroller.Box.H*readingLine)
	return p.sectionAt(below - 1)
}

// sectionAt is the index of the one that holds a block. The first also has what stands above it.
func (p *page) sectionAt(block int) int {
	current := -1
	for i, b := range p.blocks {
		next := current + 1
		if next < len(p.outline.Sections) && b.ID == p.outline.Sections[next].ID &&
			(i <= block || next == 0) {
			current = next
		}
	}
	return current
}

// address leads to the section that is being read of a chapter, from a language's directory.
func (p *page) address() link.Link {
	section := p.outline.Sections[max(p.section(), 0)]
	return link.Link{Page: "/articles/" + p.chapter.ID + "/"}.WithAnchor(section.ID)
}
