package desktop

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/desktop/prose"
	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// pageColumn draws the blocks of a page.
type pageColumn struct {
	*column
	page *page
	px   float32 // the size of the prose
	bold bool
	// inert draws links as plain words, for a text whose addresses lead out of the app.
	inert   bool
	inAside bool
	// stress, if set, is the colour of emphasis.
	stress draw.RGBA

	spread spread
	// scene is the figure beside the text that is being drawn, or nil.
	scene *pageFigure
	// moment is the cue whose text is being drawn there, and lastMoment the last. Both may be nil.
	moment, lastMoment *cuedParagraph
	// isFaint is set for text beside a scene that shows another moment.
	isFaint bool
}

// The sizes of a page, in ems of its prose.
const (
	proseLeading   = 1.58
	headingLeading = 1.2
	titleSize      = 2.2
	sectionSize    = 1.45
	subsectionSize = 1.15
	quietSize      = 0.85
	blockGap       = 0.8
	itemGap        = 0.35
	sectionGap     = 1.4
	itemIndent     = 1.6
	cardMargin     = 0.9
)

const cardRadius, cuedTermRadius = 14, 7

// blocks draws a list of them, and returns where each begins. A folded heading takes those up to
// the next heading.
func (c pageColumn) blocks(list []article.Block) (tops []float32) {
	var before *article.Block
	for len(tops) < len(list) {
		b := &list[len(tops)]
		switch {
		case before == nil, before.IsAside() && b.IsAside():
		case before.Kind == article.ListItem && b.Kind == article.ListItem:
			c.y += c.px * itemGap
		default:
			c.y += c.px * blockGap
		}
		if s, isPassage := c.passageFrom(b); isPassage {
			tops = append(tops, c.passage(s, before == nil)...)
			b = &list[len(tops)-1]
		} else if c.beginsMoment(list[len(tops):]) {
			tops = append(tops, c.holdMoment(list[len(tops):])...)
			b = &list[len(tops)-1]
		} else if b.Folded {
			tops = append(tops, c.y)
			tops = append(tops, c.foldedSection(b, untilHeading(list[len(tops):]))...)
		} else {
			tops = append(tops, c.y)
			c.block(b, before == nil)
		}
		before = b
	}
	return tops
}

func (c pageColumn) block(b *article.Block, first bool) {
	t := c.kit.T
	switch b.Kind {
	case article.Paragraph:
		c.paragraphWithCue(b)
	case article.RowOfLinks:
		c.rowOfLinks(b.Spans)
	case article.Heading:
		if !first {
			c.y += c.px * sectionGap
		}
		c.title(b)
	case article.Quote:
		c.bold = true
		c.onCard(t.Panel, func(inner pageColumn) { inner.blocks(b.Blocks) })
	case article.ListItem:
		c.item(b)
	case article.Verbatim:
		c.onCard(t.Panel, func(inner pageColumn) {
			code := func() []article.Span { return []article.Span{{Text: b.Text, Code: true}} }
			inner.drawText(inner.lay(b, max(c.px*quietSize, theme.Body), proseLeading, code), t.Ink)
		})
	case article.Table:
		c.proseTable(b)
	case article.Rule:
		c.kit.Rect(c.row(1), draw.Fill(t.Line))
	case article.FigureBlock:
		c.figure(b.Figure)
	case article.QuestionBlock:
		c.question(b.Question)
	case article.Ending:
		c.drawShop()
	}
}

func (c pageColumn) title(b *article.Block) {
	const narrowShare = 0.08 // of the column, for a title's size
	size := c.px * subsectionSize
	switch b.Level {
	case 1:
		size = min(c.px*titleSize, c.width*narrowShare)
	case 2:
		size = c.px * sectionSize
	}
	c.bold = true
	c.text(b.Spans, float32(int(size)), headingLeading, c.kit.T.Ink)
}

// indented returns a narrower column. Lists and quotes stop moving in when little room is left.
func (c pageColumn) indented(left, right float32) pageColumn {
	const leastWidth = 200
	inner := *c.column
	if inner.width-left-right >= leastWidth {
		inner.x, inner.width = c.x+left, c.width-left-right
	}
	c.column = &inner
	return c
}

func (c pageColumn) item(b *article.Block) {
	words := c.kit.T.Words(c.px).At(draw.End)
	indent := max(c.px*itemIndent, words.Width(b.Text+"  "))
	inner := c.indented(indent, 0)
	bullet := draw.B(c.x, c.y, indent-words.Width(" "), c.px*proseLeading)
	if c.visible(bullet) && inner.x > c.x {
		c.kit.TextIn(bullet, b.Text, words)
	}
	inner.blocks(b.Blocks)
	c.y = max(inner.y, bullet.Bottom())
}

// onCard draws content on a ground that is as high as the content turns out to be.
func (c pageColumn) onCard(ground draw.RGBA, content func(pageColumn)) draw.Box {
	margin := c.px * cardMargin
	return c.framed(draw.Fill(ground).Round(cardRadius), draw.P(margin, margin), content)
}

func (c pageColumn) framed(style draw.Style, margin draw.Pt, content func(pageColumn)) draw.Box {
	ground := len(c.kit.Ops)
	c.kit.Rect(draw.B(c.x, c.y, c.width, 1), style)
	inner := c.indented(margin.X, margin.X)
	inner.y += margin.Y
	content(inner)
	b := c.row(inner.y + margin.Y - c.y)
	c.kit.Ops[ground].H, c.kit.Ops[ground].R = b.H, style.R
	return b
}

// rowOfLinks sets them apart, each whole and with an arrow.
func (c pageColumn) rowOfLinks(spans []article.Span) {
	const gap = "\u00a0\u00a0\u00a0\u00a0\u00a0 "
	size := max(c.px*quietSize, theme.Small)
	c.drawText(c.lay(&spans[0], size, proseLeading, func() (row []article.Span) {
		for _, span := range spans {
			span.Text = strings.ReplaceAll(span.Text, " ", "\u00a0")
			if span.Link == nil {
				span.Text = "\u00a0→" + gap
			}
			row = append(row, span)
		}
		return append(row, article.Span{Text: "\u00a0→"})
	}), c.kit.T.Mute)
}

func (c pageColumn) text(spans []article.Span, px, leading float32, colour draw.RGBA) {
	if len(spans) > 0 {
		c.drawText(c.lay(&spans[0], px, leading, func() []article.Span { return spans }), colour)
	}
}

// marked draws a text with `code` and *emphasis*.
func (c pageColumn) marked(text string, px float32) {
	const leading = 1.4
	spans := func() []article.Span { return spansOf(text, nil) }
	c.drawText(c.lay(text, px, leading, spans), c.kit.T.Ink)
}

// lay keeps a layout until its style changes.
func (c pageColumn) lay(key any, px, leading float32,
	spans func() []article.Span) *prose.Text {
	style := prose.Style{Width: c.width, Px: px, Leading: float32(int(px * leading)), Bold: c.bold}
	if c.page.layouts[key].style != style {
		c.page.layouts[key] = laidText{style, prose.Lay(spans(), style)}
	}
	return c.page.layouts[key].Text
}

func (c pageColumn) drawText(text *prose.Text, colour draw.RGBA) {
	b := c.row(text.Height)
	corner, inView := draw.P(b.X, b.Y), c.visible(b)
	c.place(text, corner)
	for i := range text.Pieces {
		piece, lit := &text.Pieces[i], false
		if piece.Link != nil && c.inert {
			plain := *piece
			plain.Link, piece = nil, &plain
		} else if piece.Link != nil {
			lit = c.link(piece, piece.Ink(corner))
		}
		if inView && piece.Emphasis {
			piece.Draw(c.kit, corner, cmp.Or(c.stress, colour), lit)
		} else if inView {
			piece.Draw(c.kit, corner, colour, lit)
		}
	}
}

// link offers a piece of a link or a term, and reports whether it is lit.
func (c pageColumn) link(piece *prose.Piece, b draw.Box) (lit bool) {
	l, hand := piece.Link, &c.page.hand
	stop := pageStop{id: fmt.Sprintf("link/%p", l), box: b, label: piece.Text,
		press: func() { c.followInPage(c.page, l, b) }}
	if l.Term != "" {
		stop.tie = tie{figure: l.Figure, object: l.Object.Name}
		hand.ties = append(hand.ties, tiePlace{stop.tie, b.Meet(c.view)})
		if c.visible(b) && slices.Contains(c.page.linksBeingRead(l.Figure), l) {
			c.kit.Rect(b.Inset(-prose.Cued.Stroke/2), prose.Cued.Round(cuedTermRadius))
		}
		return c.offer(stop) || hand.lit() == stop.tie
	}
	hovered := c.offer(stop)
	if (hovered || hand.focus.id == stop.id) && c.visible(b) && c.dialog == nil {
		if term, isTerm := c.linkedTerm(l.Address); isTerm {
			hand.tip, hand.tipFor = "*"+term.Name+":* "+term.Definition, b
		}
	}
	return hovered
}

// problem draws the mistakes of an article, with their lines.
func (c pageColumn) problem(err error) {
	t := c.kit.T
	c.onCard(t.Gone.Fill, func(inner pageColumn) {
		inner.verbatim(shortProblems(err), t.Data(theme.Body).In(t.Gone.Edge))
	})
}
