package machine

import (
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/ui"
)

const ghostWidth = 24

// ghostOutline goes around its centre, over the head and back along the hem.
var ghostOutline = []draw.Pt{{X: -12, Y: 14}, {X: -12, Y: -2}, {X: -11.1, Y: -6.6},
	{X: -8.5, Y: -10.5}, {X: -4.6, Y: -13.1}, {X: 0, Y: -14}, {X: 4.6, Y: -13.1},
	{X: 8.5, Y: -10.5}, {X: 11.1, Y: -6.6}, {X: 12, Y: -2}, {X: 12, Y: 14}, {X: 8, Y: 10},
	{X: 4, Y: 14}, {X: 0, Y: 10}, {X: -4, Y: 14}, {X: -8, Y: 10}}

// DrawGhost puts it beside the button that it is about to press, once the frame has that.
func (l *Level) DrawGhost(k ui.Kit) {
	if button, isDrawn := invite.Find(k.Frame, l.Ghost); isDrawn && l.Ghost != "" {
		x := min(button.Right()+ghostWidth/4, k.Frame.W-ghostWidth/2-1)
		drawGhost(k, draw.P(x, button.Mid().Y))
	}
}

func drawGhost(k ui.Kit, centre draw.Pt) {
	const eyeOffset, eyeRise, eyeRadius, edge = 4.5, 3, 2, 1.5
	var outline []draw.Pt
	for _, p := range ghostOutline {
		outline = append(outline, draw.P(centre.X+p.X, centre.Y+p.Y))
	}
	box := draw.B(centre.X-ghostWidth/2, centre.Y-invite.Height/2, ghostWidth, invite.Height)
	note(k, "ghost", "", box, func() {
		k.At(draw.Over, func() {
			k.Poly(draw.Fill(k.T.Card).Edged(k.T.Ink, edge).MayCross(), outline...)
			for _, x := range []float32{centre.X - eyeOffset, centre.X + eyeOffset} {
				k.Circle(draw.P(x, centre.Y-eyeRise), eyeRadius, draw.Fill(k.T.Ink).MayCross())
			}
		})
	})
}
