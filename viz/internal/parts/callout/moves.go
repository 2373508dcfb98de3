package callout

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/parts/invite"
	"highwater/viz/ui"
)

// DrawMoves adds the moves that the screen has not drawn. The buttons of one object stand together,
// in the nearest free place. If there is none, they cover the middle of the object.
func DrawMoves(k ui.Kit, moves invite.Moves, stage draw.Box) {
	moves = moves.Where(func(m *invite.Move) bool { return m.Object != "" && !m.Drawn(k.Frame) })
	var done []string
	for _, m := range moves {
		object, found := invite.Find(k.Frame, m.Object)
		switch {
		case !found:
		case m.From != "":
			m.Target(k, object)
			if !slices.Contains(done, m.From) {
				done = append(done, m.From)
				drawGrip(k, m, stage)
			}
		case !slices.Contains(done, m.Object):
			done = append(done, m.Object)
			drawButtons(k, moves.On(m.Object), object, stage)
		}
	}
}

// small is the size up to which an object is ringed, and its buttons stand beside it.
const small = 48

// drawGrip rings what can be dragged, and labels it while the move urges.
func drawGrip(k ui.Kit, m invite.Move, stage draw.Box) {
	source, found := invite.Find(k.Frame, m.From)
	if !found {
		return
	}
	if source = ring(k, source); m.Urges {
		m.Urges, m.Chosen = false, true // dark, and not something to press
		m.Paint(k, freePlace(k, source, draw.P(m.Width(k.T), invite.Height), stage))
	}
}

// ring draws a halo around an object, and returns what that takes.
func ring(k ui.Kit, object draw.Box) draw.Box {
	const radius = 12
	if max(object.W, object.H) <= invite.Height {
		mid := object.Mid()
		object = draw.B(mid.X, mid.Y, 0, 0).Inset(-radius)
	}
	k.Group(draw.Group{ID: "halo", Role: draw.RoleNote, Box: object}, func() {
		k.At(draw.Fx, func() { invite.Halo(k, object, radius) })
	})
	return object
}

func drawButtons(k ui.Kit, moves invite.Moves, object, stage draw.Box) {
	const stackedGap = 4
	size := draw.P(moves.Width(k.T), invite.Height)
	if size.X > stage.W {
		size = draw.P(moves.Widest(k.T), float32(len(moves)*(invite.Height+stackedGap)))
	}
	if min(object.W, object.H) <= small {
		object = ring(k, object)
	}
	if len(moves) == 1 {
		moves[0].Target(k, object)
	}
	moves.Draw(k, freePlace(k, object, size, stage))
}

func freePlace(k ui.Kit, object draw.Box, size draw.Pt, stage draw.Box) draw.Box {
	const air = 4
	taken, gap := occupiedIn(k.Frame, stage, true), float32(0)
	if min(object.W, object.H) <= small {
		gap = 1
	}
	if at, found := taken.place(object, draw.P(size.X+2*air, size.Y+air), gap, stage); found {
		return at.box.Pad(air, air/2)
	}
	mid := object.Mid()
	return draw.B(max(min(mid.X-size.X/2, stage.Right()-size.X), stage.X),
		max(min(mid.Y-size.Y/2, stage.Bottom()-size.Y), stage.Y), size.X, size.Y)
}
