package callout

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/parts/invite"
	"highwater/viz/ui"
)

// DrawMoves adds the moves that the screen has not drawn. The buttons of one object stand together,
// on it or next to it. The cost is 0 if all of them have found such a place.
func DrawMoves(k ui.Kit, moves invite.Moves, stage draw.Box) (cost float32) {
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
				drags := moves.Where(func(other *invite.Move) bool { return other.From == m.From })
				cost += drawGrip(k, drags, stage)
			}
		case !slices.Contains(done, m.Object):
			done = append(done, m.Object)
			cost += drawButtons(k, moves.On(m.Object), object, stage)
		}
	}
	return cost
}

// Covers reports whether a cost of DrawMoves means that a button has found no free place.
func Covers(cost float32) bool { return cost >= missing }

// small is the size up to which an object is ringed, and its buttons stand beside it.
const small = 48

func isSmall(object draw.Box) bool { return max(object.W, object.H) <= small }

// drawGrip rings what can be dragged, and labels it while the move urges. The label looks like a
// button, so a press on it takes the grip one place back.
func drawGrip(k ui.Kit, drags invite.Moves, stage draw.Box) (cost float32) {
	m := drags[0]
	source, found := invite.Find(k.Frame, m.From)
	if !found {
		return 0
	}
	if source = ring(k, source); !m.Urges {
		return 0
	}
	at := placeButtons(k.Frame, source, stage, draw.P(m.Width(k.T), invite.Height))
	if at.cost >= missing { // it would hide the grip
		return at.cost
	}
	tie(k, at)
	m.Paint(k, at.box)
	for _, drag := range slices.Backward(drags) {
		if place, found := invite.Find(k.Frame, drag.Object); found && place.Mid().X < source.X {
			drag.Target(k, at.box)
			break
		}
	}
	return at.cost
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

func drawButtons(k ui.Kit, moves invite.Moves, object, stage draw.Box) (cost float32) {
	if isSmall(object) {
		object = ring(k, object)
	}
	if len(moves) == 1 && !moves[0].ButtonOnly {
		moves[0].Target(k, object)
	}
	row := draw.P(moves.Width(k.T)+1, invite.Height)
	at := placeButtons(k.Frame, object, stage, row, moves.Column(k.T))
	if at.cost >= missing { // a power switch can do without its label
		at = placeButtons(k.Frame, object, stage, draw.P(moves.BriefWidth(k.T)+1, invite.Height))
	}
	tie(k, at)
	moves.Draw(k, at.box)
	return at.cost
}

// tie draws the line from buttons to their object, unless they touch it.
func tie(k ui.Kit, at spot) {
	if at.from == at.to {
		return
	}
	const width = 2
	k.Group(draw.Group{ID: "tie", Role: draw.RoleNote, Box: at.box}, func() {
		k.At(draw.Fx, func() { k.Line(draw.Edge(k.T.Ink, width).MayCross(), at.from, at.to) })
	})
}
