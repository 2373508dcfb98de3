package stepview

import (
	"cmp"
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a message on its wire, in points.
const (
	envelopeWidth, envelopeHeight = 20, 15
	pillHeight, pillPadding       = 22, 7
	signWidth, signHeight         = 12, 9
)

// token is a message with its place in one frame.
type token struct {
	Message
	// way leads from its sender to its receiver, and share is how much of that it has made.
	way   []draw.Pt
	share float32
	// box is where the message is drawn: near its point on the way, and within bounds. A message
	// without a label is a bare envelope.
	box, bounds draw.Box
	label       string
	// ends is the row in which it travels between two names, if the picture has no wire for it.
	ends draw.Box
	// isScreens says that the screen, and not this package, draws the message at rest.
	isScreens bool
}

func tokenType(t *theme.Theme) draw.Words { return t.Words(theme.Body).Bold() }

func tokenSize(t *theme.Theme, label string) draw.Pt {
	if label == "" {
		return draw.P(envelopeWidth, envelopeHeight)
	}
	return draw.P(tokenType(t).Width(label)+1+signWidth+gap/2+2*pillPadding, pillHeight)
}

// boxAt returns a box of a size whose middle is as near to a point as the bounds allow.
func (t *token) boxAt(middle, size draw.Pt) draw.Box {
	x := min(max(middle.X-size.X/2, t.bounds.X+1), t.bounds.Right()-size.X-1)
	return draw.B(x, max(middle.Y-size.Y/2, t.bounds.Y+1), size.X, size.Y)
}

func (t *token) tint(look *theme.Theme) theme.Pair {
	if t.Stage == Lost || t.IsError {
		return look.Gone
	}
	return cmp.Or(t.Tint, look.Flight)
}

// drawTrail draws the part of the way that the message has covered, and the rest in a pale colour.
func (t *token) drawTrail(k ui.Kit) {
	const pale = 0.3
	r := Row{Shape: Request, Rejects: t.IsError || t.Stage == Lost}
	if t.IsResponse {
		r.Shape = Response
	}
	named(k, fmt.Sprint("wire ", t.ID), t.bounds, func() {
		k.At(draw.Fx, func() {
			if t.share < 1 {
				r.arrow(k, r.ink(k.T).Fade(pale), t.way...)
				r.line(k, r.ink(k.T), draw.PathUpTo(t.way, t.share)...)
			} else {
				r.arrow(k, r.ink(k.T), t.way...)
			}
		})
	})
}

func (t *token) draw(k ui.Kit) {
	const corner, stroke = 2, 1.5
	tint, sign := t.tint(k.T), t.box
	named(k, fmt.Sprint("message ", t.ID), t.box, func() {
		if t.label != "" {
			k.Rect(t.box, tint.Style(stroke, pillHeight/2))
			var words draw.Box
			sign, words = t.box.Pad(pillPadding, 0).CutLeft(signWidth, gap/2)
			sign = sign.Pad(0, (sign.H-signHeight)/2)
			k.TextIn(words, t.label, tokenType(k.T))
		}
		if t.Stage == Lost {
			k.Icon(ui.Cross, sign.Mid(), min(sign.W, crossSize), tint.Edge)
			return
		}
		k.Rect(sign, tint.Style(1, corner))
		k.Line(draw.Edge(tint.Edge, 1), draw.P(sign.X+1, sign.Y+1), sign.Mid(),
			draw.P(sign.Right()-1, sign.Y+1))
	})
}

// drawTokens draws the messages at rest. A press on the turn's own message opens its fields.
func (v *View) drawTokens(k ui.Kit) {
	named := map[draw.Box]bool{{}: true}
	for i := range v.tokens {
		t := &v.tokens[i]
		if t.isScreens {
			continue
		}
		if !named[t.ends] {
			named[t.ends] = true
			t.drawEnds(k)
		}
		t.drawTrail(k)
		t.draw(k)
		if t.ID == v.row().Message {
			press(k, ui.Target(t.box), v.fieldsLink())
		}
	}
}
