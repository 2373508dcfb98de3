package picture

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

const (
	// The pointer sets off for a button, and then rests on it, this long before its press.
	setsOff, arrives = 1000 * api.Millisecond, 400 * api.Millisecond
	// A ring spreads from a press for some frames, and the pointer stays for some more.
	ringFrames, lingerFrames = 5, 10
	ringRadius, ringGrowth   = 12, 5
	ringWidth                = 3
)

// arrow is the outline of the pointer, from its tip.
var arrow = []draw.Pt{{}, {Y: 22}, {X: 5.5, Y: 17}, {X: 9.5, Y: 26}, {X: 13.5, Y: 24.2},
	{X: 9.6, Y: 15.5}, {X: 16.5, Y: 15.5}}

// pointer stands for the reader's hand in the frames of a machine.
type pointer struct {
	at        draw.Pt
	aims      bool // at a button, in the frame before
	pressedAt draw.Pt
	lingers   int // frames for which it stays after a press
}

// over moves the pointer by one frame, and returns a copy of the frame with it.
func (p *pointer) over(f *draw.Frame, m moment, t *theme.Theme) *draw.Frame {
	p.lingers = max(p.lingers-1, 0)
	if m.pressed && p.aims {
		p.pressedAt, p.lingers = p.at, lingerFrames
	}
	var button draw.Box
	button, p.aims = buttonAhead(f, m)
	if p.aims {
		frames := max(float32((m.left-arrives)/machineFrame)+1, 1)
		// Its tip is right of the middle, where the arrow covers little of the label.
		to := draw.P(button.X+button.W*0.8, button.Mid().Y)
		p.at = draw.P(p.at.X+(to.X-p.at.X)/frames, p.at.Y+(to.Y-p.at.Y)/frames)
	}
	if !p.aims && p.lingers == 0 {
		return f
	}
	out := *f
	out.Ops = slices.Clone(f.Ops)
	pen := draw.On(&out)
	pen.At(draw.Over, func() {
		if age := lingerFrames - p.lingers; age < ringFrames {
			pen.Circle(p.pressedAt, float32(ringRadius+age*ringGrowth),
				draw.Edge(t.Focus, ringWidth))
		}
		var outline []draw.Pt
		for _, corner := range arrow {
			outline = append(outline, draw.P(p.at.X+corner.X, p.at.Y+corner.Y))
		}
		pen.Poly(draw.Fill(t.Ink).Edged(t.Paper, 1.5), outline...)
	})
	return &out
}

// buttonAhead finds the button that is about to be pressed.
func buttonAhead(f *draw.Frame, m moment) (draw.Box, bool) {
	if m.next == nil || m.next.button == "" || m.left > setsOff {
		return draw.Box{}, false
	}
	for _, hit := range slices.Backward(f.Hits) {
		if hit.Line == m.next.button {
			return hit.Box, true
		}
	}
	return draw.Box{}, false
}
