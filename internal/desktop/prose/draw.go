package prose

import (
	"strings"

	"highwater/internal/base/cast"
	"highwater/internal/base/subject"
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
	if customer, isCustomer := cast.Colour(p.Text); p.Code && isCustomer {
		words.Colour = k.T.Key(customer).Edge
	}
	switch {
	case isTerm(p.Span):
		words.Colour = k.T.Ink
		style := draw.Fill(tintOf(k.T, p.Link.Object))
		if lit {
			style = style.Edged(k.T.Focus, LitWidth)
		}
		k.Rect(ink, style.Round(termRadius).MayCross())
		if margin := p.px * termMargin; p.before > margin {
			drawGlyph(k, subject.KindOf(p.Link.Object), draw.P(ink.X+margin, ink.Mid().Y), p.px)
		}
	case p.Link != nil:
		line := draw.Fill(k.T.Mute.Fade(0.7))
		if lit {
			line = draw.Fill(k.T.Ink)
		}
		k.Rect(draw.B(ink.X, baseline+size*underlineDrop, ink.W, 1), line.MayCross())
	}
	text := strings.TrimLeft(p.Text, " ")
	indent := words.Width(p.Text[:len(p.Text)-len(text)])
	k.Text(ink.X+p.before+indent, baseline, strings.TrimRight(text, " "), words)
}

// LitWidth is that of the ring around a term and its object, while either is pointed at.
const LitWidth = 2.5

func tintOf(t *theme.Theme, object string) draw.RGBA {
	const neutralShare = 0.2
	key, isKey := strings.CutPrefix(object, subject.KeyPrefix)
	if customer, isCustomer := cast.Colour(key); isKey && isCustomer {
		return t.Key(customer).Fill
	}
	switch subject.KindOf(object) {
	case subject.AnyRequest, subject.AnyResponse, subject.NameMirror, subject.NameBookmark:
		return t.Flight.Fill
	case "limit", "progress", subject.NameSequence:
		return t.State.Fill
	}
	return t.Wood.Fade(neutralShare)
}
