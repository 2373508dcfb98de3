package scroll

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// BarWidth is the room that content should leave to the scroll bar, in points.
const BarWidth = 16

const (
	thumbWidth, thumbLeast = 6, 32
	revealMargin           = 12
)

// Area is the position of a scrolling area. Drawing records what later scrolling starts from.
type Area struct {
	// Offset is how much of the content lies above the view. Draw keeps it within the content.
	Offset float32
	// Box is where the area was drawn, and Height the height of its content.
	Box    draw.Box
	Height float32
	// Controls are those that the content has listed for the keyboard, in view or not.
	Controls []draw.Hit

	drawn float32 // the Offset of the last Draw
	grab  float32 // where the pointer holds the thumb
}

// Draw clips content to a box. The content starts at top, and returns where it ends.
func (a *Area) Draw(k ui.Kit, b draw.Box, content func(top float32) (bottom float32)) {
	a.Box, a.drawn, a.Controls = b, a.Offset, nil
	top := b.Y - a.Offset
	clip(k, b, func() { a.Height = content(top) - top })
	a.By(0)
}

// clip draws content that passes behind the upper and lower edges of a box.
func clip(k ui.Kit, b draw.Box, content func()) {
	first := len(k.Ops)
	k.Clipped(b, content)
	shown := k.Ops[:first]
	for _, op := range k.Ops[first:] {
		if box := op.Box(); box.Y < b.Bottom() && box.Bottom() > b.Y {
			shown = append(shown, fadedAtEdge(op, b))
		}
	}
	k.Ops = shown
}

// fadedAtEdge fades a line of text as it leaves the view.
func fadedAtEdge(op draw.Op, view draw.Box) draw.Op {
	box := op.Box()
	if op.Kind == draw.KindText && (box.Y < view.Y || box.Bottom() > view.Bottom()) {
		op.Fill = op.Fill.Fade(box.Meet(view).H / box.H)
		op.Flags |= draw.Fading
	}
	return op
}

// Stale reports whether the area has scrolled since it was drawn.
func (a *Area) Stale() bool { return a.Offset != a.drawn }

// Overflows reports whether some of the content is out of view.
func (a *Area) Overflows() bool { return a.Height > a.Box.H+1 }

// By scrolls down by a distance, as far as there is content.
func (a *Area) By(distance float32) {
	a.Offset = float32(int(max(0, min(a.Offset+distance, a.Height-a.Box.H))))
}

// Reveal scrolls as little as brings a box of the last drawing into view. Of a box that is higher
// than the view, it shows the top.
func (a *Area) Reveal(b draw.Box) {
	b = b.Shift(0, a.drawn-a.Offset).Pad(0, -revealMargin)
	a.By(min(max(b.Bottom()-a.Box.Bottom(), 0), b.Y-a.Box.Y))
}

// thumb returns the bar's handle, and the points of content for each point that it moves.
func (a *Area) thumb() (thumb draw.Box, ratio float32) {
	thumb, _ = a.Box.CutRight(BarWidth, 0)
	thumb.H = min(max(a.Box.H*a.Box.H/a.Height, thumbLeast), a.Box.H-1)
	ratio = (a.Height - a.Box.H) / (a.Box.H - thumb.H)
	return thumb.Shift(0, a.Offset/ratio), ratio
}

// DrawBar draws the scroll bar of an area that overflows, and returns its box.
func (a *Area) DrawBar(k ui.Kit) draw.Box {
	const inset = (BarWidth - thumbWidth) / 2
	track, _ := a.Box.CutRight(BarWidth, 0)
	thumb, _ := a.thumb()
	k.Rect(track.Pad(inset, 0), draw.Fill(k.T.Line.Fade(0.35)).Round(thumbWidth/2))
	k.Rect(thumb.Pad(inset, 0), draw.Fill(k.T.Wood.Fade(0.7)).Round(thumbWidth/2))
	return track
}

// Drag moves the bar's thumb with the pointer. pressed is set for the first position.
func (a *Area) Drag(at draw.Pt, pressed bool) {
	if !a.Overflows() {
		return
	}
	thumb, ratio := a.thumb()
	if pressed {
		a.grab = thumb.H / 2
		if at.Y >= thumb.Y && at.Y < thumb.Bottom() {
			a.grab = at.Y - thumb.Y
		}
	}
	a.By((at.Y - a.grab - thumb.Y) * ratio)
}
