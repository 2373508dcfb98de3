package nodeview

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The usual sizes of an actor, in points.
const (
	Padding    = 10 // inside its edge
	NameHeight = 24 // the row of its name
	NameSize   = theme.Lead
)

// Target is what a click on a node selects.
type Target struct {
	Object   string // its name in a select command; empty if it has none
	Say, Tip string
}

// Mark makes a box the click target, if it is large enough to be pointed at.
func (t Target) Mark(k ui.Kit, b draw.Box) {
	if min(b.W, b.H) >= draw.TargetMin*2/3 {
		t.hit(k, ui.Target(b))
	}
}

func (t Target) hit(k ui.Kit, b draw.Box) {
	if t == (Target{}) {
		return
	}
	hit := draw.Hit{Box: b, Say: t.Say, Tip: t.Tip}
	if t.Object != "" {
		hit.Line = "select " + t.Object
	}
	k.Hit(hit)
}

// Ring outlines a box if it is selected.
func Ring(k ui.Kit, b draw.Box, selected bool) {
	if selected {
		k.At(draw.Fx, func() { k.Rect(b, draw.Edge(k.T.Focus, 2).Round(8).MayCross()) })
	}
}

// Text is one line in the box of a broker or a client, in several lengths. For example, a
// follower's state may have a whole phrase for a laptop, and one word for a phone.
//
// Its Forms all say the same thing, and the longest that fits is drawn.
type Text struct {
	Forms []string // longest first
	Words draw.Words
	// Shape stands before the text, if that still has room for its longest form.
	Shape Shape
}

// Write writes the first form that fits a box, and returns its width; 0 if none fits.
func (t Text) Write(k ui.Kit, b draw.Box) float32 {
	t.Words.Px = min(t.Words.Px, float32(int(b.H))-2)
	if t.Words.Px < max(t.Words.Least, theme.Tiny) {
		return 0
	}
	shape := t.Shape.Width(t.Words.Px)
	if shape == 0 || len(t.Forms) == 0 || shape+t.Words.Width(t.Forms[0]) > b.W {
		return logview.Whole(k, b, t.Words, t.Forms...)
	}
	if t.Words.Anchor == draw.Middle {
		b = b.Pad((b.W-shape-t.Words.Width(t.Forms[0]))/2-0.5, 0)
	}
	return shape + logview.Whole(k, t.Shape.Before(k, b, t.Words.Px), t.Words, t.Forms[0])
}
