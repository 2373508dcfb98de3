package desktop

import (
	"slices"

	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/ui"
)

func untilHeading(list []article.Block) []article.Block {
	for i, b := range list {
		if b.Kind == article.Heading {
			return list[:i]
		}
	}
	return list
}

// unfold opens the text under a heading. Its figure may still have to load.
func (p *page) unfold(id string) {
	p.unfolded[id] = true
	p.checked = p.checked && p.nextFigure() < 0
}

// hides reports whether an id is that of a closed aside.
func (p *page) hides(aside string) bool { return aside != "" && !p.unfolded[aside] }

// asideAt returns the id of the aside that holds a block, or "".
func (p *page) asideAt(block int) string {
	for _, b := range slices.Backward(p.blocks[:min(block+1, len(p.blocks))]) {
		if b.IsAside() {
			return b.ID
		} else if b.Kind == article.Heading {
			break
		}
	}
	return ""
}

const foldIcon, foldIndent, foldPadding = 11, 24, 11

// foldedSection draws a heading between two rules, with its text if it is open. It returns where
// each block of that begins.
func (c pageColumn) foldedSection(heading *article.Block, text []article.Block) (tops []float32) {
	const barWidth = 2
	line := draw.Fill(c.kit.T.Line)
	c.kit.Rect(draw.B(c.x, c.y, c.width, 1), line)
	c.foldedTitle(heading)
	tops = slices.Repeat([]float32{c.y}, len(text))
	if c.page.unfolded[heading.ID] {
		inner, bar := c.indented(foldIndent, 0), c.x+(foldIcon-barWidth)/2.0
		if c.width < largeProseWidth { // the figure needs the whole width
			inner, bar = c.indented(0, 0), c.x-pageMargin/2
		}
		inner.inAside = heading.IsAside()
		tops = inner.blocks(text)
		c.kit.Rect(draw.B(bar, c.y, barWidth, inner.y-c.y), line)
		c.y = inner.y + c.px*blockGap
	}
	c.kit.Rect(draw.B(c.x, c.y, c.width, 1), line)
	return tops
}

// foldedTitle shows and hides the text under it.
func (c pageColumn) foldedTitle(b *article.Block) {
	t, p := c.kit.T, c.page
	words, icon, colour := c.indented(foldIndent, 0), ui.Right, t.Flight.Edge
	words.bold = p.unfolded[b.ID]
	if words.bold {
		icon = ui.Down
	}
	words.y += foldPadding
	mark := draw.P(c.x+foldIcon/2.0, words.y+c.px*headingLeading/2)
	words.text(b.Spans, c.px, headingLeading, t.Ink)
	row := c.row(words.y + foldPadding - c.y)
	toggle := func() {
		switch {
		case p.unfolded[b.ID]:
			delete(p.unfolded, b.ID)
		case row.Y > c.view.Mid().Y: // it would open below the edge
			p.goToAnchor(b.ID)
		default:
			p.unfold(b.ID)
		}
	}
	label := article.PlainText(b.Spans)
	if c.offer(pageStop{id: "fold/" + b.ID, box: row, label: label, press: toggle}) {
		colour = t.Ink
	}
	c.kit.Icon(icon, mark, foldIcon, colour)
}
