package desktop

import (
	"slices"

	"highwater/publish/article"
	"highwater/viz/draw"
)

// heldText is the part of a moment's text that stays beside its scene: the cue's paragraph, and as
// many of the blocks up to the next moment as fit. It holds for the view in which it was measured.
type heldText struct {
	view   draw.Box
	blocks int
	height float32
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

// beginsMoment reports whether the first of some blocks has exactly one of the scene beside them.
func (c pageColumn) beginsMoment(list []article.Block) bool {
	return c.scene != nil && c.moment == nil && len(c.momentsIn(list[:1])) == 1
}

// measureMoment draws its text without holding it, and asks for the frame to be drawn again.
func (c pageColumn) measureMoment(list []article.Block) (tops []float32) {
	text, end := &c.moment.text, 1
	for end < len(list) && isProse(&list[end]) && c.momentsIn(list[end:end+1]) == nil {
		end++
	}
	tops = c.blocks(list[:end])
	*text, c.dirty = heldText{view: c.view}, true
	for i, bottom := range append(slices.Clone(tops[1:]), c.y) {
		if height := float32(int(bottom - tops[0])); i == 0 || height <= c.view.H-c.pinnedTop(0) {
			text.blocks, text.height = i+1, height
		}
	}
	return tops
}

// travelOfText is how far the moment's text stays in view. It is then whole, and has the scene, for
// longer than PgDn scrolls. A paragraph that is higher than the view does not stay.
func (c pageColumn) travelOfText() float32 {
	const spare = 8
	height := c.moment.text.height
	if height > c.view.H {
		return 0
	}
	firstTop, lastBottom := min(c.view.H/2, c.view.H-height), c.pinnedTop(height)+height
	if c.moment != c.lastMoment { // the next text takes the scene in the middle of the view
		lastBottom = max(lastBottom, c.view.H/2)
	}
	return float32(int(c.view.H*pageShare + spare + lastBottom - firstTop - height))
}

// holdMoment draws the first of some blocks, which stay beside the scene until the next push them
// out. It returns where each would begin if it did not stay.
func (c pageColumn) holdMoment(list []article.Block) (tops []float32) {
	m, f := c.momentsIn(list[:1])[0], c.scene
	if c.y <= c.view.Mid().Y {
		f.reached = m.cue
	}
	c.moment, c.isFaint = m, f.player != nil && f.player.Cue() != m.cue
	if m.text.view != c.view {
		return c.measureMoment(list)
	}
	travel := c.travelOfText()
	shift := c.shiftTo(c.pinnedTop(m.text.height), c.y, travel)
	c.y += shift
	for _, top := range c.blocks(list[:m.text.blocks]) {
		tops = append(tops, top-shift)
	}
	c.y += travel - shift
	return tops
}
