package stage

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/ui"
)

// drawSized draws a record that is as wide as its bytes, with the lines that fit.
func (c *Cell) drawSized(k ui.Kit, s Slot) {
	const spokenLeast = 30 // the width under which it has no words
	b, form := s.Box, &c.Forms[0]
	group := draw.Group{ID: form.ID, Role: draw.RoleRecord, Names: form.Names, Box: b}
	if c.Shape == Numbered {
		group.Say, group.Box = form.Say, b.Join(c.swollen(k, s))
	} else if b.W >= spokenLeast {
		group.Say = form.Say
	}
	k.Group(group, func() {
		if c.Shape == Numbered {
			c.drawNumber(k, s)
			return
		}
		k.At(draw.Boxes, func() { k.Rect(b, form.Tint.Style(1.2, min(6, b.W/4))) })
		writeStack(k, c.Lines, b.Pad(0, -1), s.Px)
	})
	nodeview.Ring(k, b.Inset(-2), form.Marks&logview.Selected != 0)
	if target := b.Meet(draw.B(0, 0, k.W, k.H)); !target.Empty() {
		for _, line := range c.Selects {
			k.Hit(draw.Hit{Box: target, Tip: c.Tip, Say: c.Tip, Line: line})
		}
	}
}

// swollen is a Numbered cell's box, or what that swells to if its number needs more width.
func (c *Cell) swollen(k ui.Kit, s Slot) draw.Box {
	const margins = 8
	if c.Notes == nil || c.HasNeighbours {
		return s.Box
	}
	lacking := k.T.Words(s.Px).Bold().Width(c.Notes[len(c.Notes)-1]) + margins - s.Box.W
	if lacking <= 0 {
		return s.Box
	}
	return s.Box.Pad(-lacking/2, (s.Box.H-s.Px-4)/2)
}

func (c *Cell) drawNumber(k ui.Kit, s Slot) {
	const narrowest = 7 // that has a number; shorter records may lie too close together
	b, fill := s.Box, draw.Fill(k.T.Flight.Edge)
	k.At(draw.Boxes, func() { k.Rect(b, fill.Round(min(6, b.W/4))) })
	if b.H < s.Px+4 || b.W < narrowest {
		return
	}
	if badge := c.swollen(k, s); badge != b {
		b = badge
		k.At(draw.Labels, func() { k.Rect(b, fill.Round(6)) })
	}
	logview.Whole(k, b.Pad(3, 0), k.T.Words(s.Px).Bold().In(k.T.Pale).At(draw.Middle), c.Notes...)
}
