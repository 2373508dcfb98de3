package prose

import (
	"strings"

	"highwater/explain/subject"
	"highwater/publish/article"
	"highwater/text/cast"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Ink is the box of the piece's words, or of its term, in a paragraph with a given corner.
func (p *Piece) Ink(corner draw.Pt) draw.Box {
	const height = 1.35 // in ems
	b := p.Box.Shift(corner.X, corner.Y).Pad(0, max(p.Box.H-p.px*height, 0)/2)
	b.W = p.measure(strings.TrimRight(p.Text, " "))
	return b
}

// Draw paints a piece in a colour. With lit, a link or a term stands out.
func (p *Piece) Draw(k ui.Kit, corner draw.Pt, colour draw.RGBA, lit bool) {
	const termRadius, underlineDrop = 6, 0.2
	ink := p.Ink(corner)
	words := draw.Words{Face: p.face, Px: p.px, Colour: colour, Strike: p.Struck,
		Flags: draw.Joined}
	size := p.px
	if p.face.IsMono() {
		size /= codeSize
	}
	baseline := draw.Baseline(p.Box.Shift(corner.X, corner.Y), p.face, size)
	if customer, isCustomer := cast.Colour(p.Text); p.Code && isCustomer && !isTerm(p.Span) {
		k.Rect(ink.Pad(-2, 0), draw.Fill(k.T.Key(customer).Fill).Round(termRadius).MayCross())
	}
	switch {
	case isTerm(p.Span):
		words.Colour = k.T.Ink
		style := draw.Fill(tintOf(k.T, p.Link))
		if lit {
			style = style.Edged(Lit.Edge, Lit.Stroke)
		}
		k.Rect(ink, style.Round(termRadius).MayCross())
		if margin := p.px * termMargin; p.before > margin {
			drawGlyph(k, p.Link.Kind(), draw.P(ink.X+margin, ink.Mid().Y), p.px)
		}
	case p.Link != nil:
		p.underline(k, ink, baseline+size*underlineDrop, lit)
	}
	text := strings.TrimLeft(p.Text, " ")
	indent := words.Width(p.Text[:len(p.Text)-len(text)])
	k.Text(ink.X+p.before+indent, baseline, strings.TrimRight(text, " "), words)
}

// underline is solid for a link that leaves the page, and otherwise dotted.
func (p *Piece) underline(k ui.Kit, ink draw.Box, y float32, lit bool) {
	const dot = 2
	style := draw.Edge(k.T.Mute, 1).MayCross()
	if lit {
		style.Edge = k.T.Ink
	}
	if p.Link.Address == "" || strings.Contains(p.Link.Address, "/glossary/") {
		style = style.Dashed(dot, dot)
	}
	y = float32(int(y)) + 0.5
	k.Line(style, draw.P(ink.X, y), draw.P(ink.Right(), y))
}

// Lit marks a term and its object while either is pointed at.
var Lit = draw.Fill(draw.Hex(0xf0a020).Fade(0.12)).Edged(draw.Hex(0xe8930c), 3).MayCross()

// Cued marks the terms of the paragraph that is being read, and their objects.
var Cued = draw.Edge(Lit.Edge, 1.5).MayCross()

func tintOf(t *theme.Theme, term *article.Link) draw.RGBA {
	const neutralShare = 0.2
	if term.Object.HasColour {
		return t.Key(term.Object.Colour).Fill
	}
	switch term.Kind() {
	case subject.AnyRequest, subject.AnyResponse, subject.NameMirror, subject.NameBookmark,
		subject.NameHW:
		return t.Flight.Fill
	case "limit", "progress", subject.NameSequence:
		return t.State.Fill
	}
	return t.Wood.Fade(neutralShare)
}
