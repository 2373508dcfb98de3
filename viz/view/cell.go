package view

import (
	"fmt"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Fitting is the largest size up to that of w in which a text fits.
func Fitting(text string, room float32, w draw.Words) draw.Words {
	for w.Px > theme.Tiny && w.Width(text) > room {
		w.Px--
	}
	w.Px = max(w.Px, theme.Tiny)
	return w
}

// Rounding is the radius of a cell's corners: in a narrow one they would run into its words.
func Rounding(b draw.Box) float32 { return theme.Clamp(b.W/20-1.2)*6 + 2 }

// Label writes key and value of a record into its cell as large as both fit, without what all have
// in common if they must. px is the size of the words around it.
func Label(k ui.Kit, r *Record, prefix [2]string, b draw.Box, ink draw.RGBA, px float32) {
	room := b.W - 2 - 3*theme.Clamp((b.W-30)/10)
	key := r.Key
	if r.NoKey {
		key = ""
	}
	half := min(b.H/2, 26)
	kw := k.T.Words(min(px+2, half-1)).Bold().In(ink).At(draw.Middle)
	vw := k.T.Words(min(px+1, half-1)).At(draw.Middle)
	kw, vw = Fitting(key, room, kw), Fitting(r.Value, room, vw)
	key, _ = FitText(kw, key, prefix[0], room)
	if key != r.Key && key != "" && strings.HasSuffix(r.Key, key) && kw.Width("…"+key) <= room {
		key = "…" + key // a bare number would look like an offset
	}
	value, _ := FitText(vw, r.Value, prefix[1], room)
	top, bottom := b, b
	null := r.Kind == KindTombstone
	if key != "" && (value != "" || null) {
		if half < theme.Tiny+1 { // one line: the key tells more
			value, null = "", false
		} else {
			top = draw.B(b.X, b.Mid().Y-half+1, b.W, half).Pad(0, -1) // room for descenders
			bottom = draw.B(b.X, b.Mid().Y-1, b.W, half).Pad(0, -1)
		}
	}
	k.At(draw.Labels, func() {
		k.TextIn(top, key, kw)
		if null {
			Null(k, bottom.Mid(), min(vw.Px/2.4, b.W/4))
		} else {
			k.TextIn(bottom, value, vw)
		}
	})
}

// Sign is the word and the tint of a record that Kafka writes for itself.
func Sign(t *theme.Theme, r *Record) (string, theme.Pair) {
	switch r.Kind {
	case KindAbort:
		return "ABORT", t.Gone
	case KindReset:
		return "RESET", t.State
	}
	return "COMMIT", t.Live
}

// Diamond is the sign of a record that Kafka writes for itself: a letter, and a word under it where
// there is room.
func Diamond(k ui.Kit, letter, word string, b draw.Box, style draw.Style, ink draw.RGBA) {
	m := b.Mid()
	w := Fitting(word, b.W, k.T.Words(theme.Small).Bold().In(ink)).At(draw.Middle)
	under := float32(0)
	if b.H >= 60 && w.Width(word) <= b.W {
		under = 16
	}
	m.Y -= under / 2
	half := min(b.W/2, (b.H-under)/2)
	k.Diamond(m, half, style)
	k.At(draw.Labels, func() {
		k.TextIn(draw.B(m.X-half, m.Y-half, 2*half, 2*half), letter, w.Size(min(half, 20)+2))
		if under > 0 {
			k.TextIn(draw.B(b.X, b.Bottom()-under, b.W, under), word, w)
		}
	})
}

// Pennant draws a watermark where there is room between what stands at its left and the edge, and
// returns where it ends. The last one of a log flies to the right, the others over what they close,
// if there is anything.
func Pennant(k ui.Kit, name string, offset int64, ink draw.RGBA, x, from float32, b draw.Box,
	px float32, last bool) float32 {
	if b.H < 16 {
		return x
	}
	w := k.T.Words(min(px, b.H-7)).Bold().In(k.T.Pale)
	number := fmt.Sprint(offset)
	for _, label := range []string{name + " " + number, "LEO " + number, name} {
		if !strings.Contains(label, name) && !strings.HasSuffix(name, "LEO") {
			continue
		}
		for px := w.Px; px >= theme.Tiny; px-- {
			w := w.Size(px)
			width, height := draw.PennantSize(label, w)
			side := draw.Right
			switch {
			case last && x+width <= b.Right():
			case x-width >= from:
				side = draw.Left
			case x+width <= b.Right():
			default:
				continue
			}
			k.At(draw.Fx, func() {
				k.Pennant(draw.P(x, b.Bottom()), min(b.H, height+3), side, label, draw.Fill(ink), w)
			})
			if side == draw.Right {
				return x + width
			}
			return x + 2
		}
	}
	return x
}
