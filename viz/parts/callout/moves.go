package callout

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/invite"
	"highwater/viz/ui"
)

// Unplaced is what a picture lacks for its buttons. It is empty if all stand where they should.
type Unplaced struct {
	// Moves have no button yet.
	Moves invite.Moves
	// Feet would bring buttons into their actors.
	Feet fit.Feet
}

// DrawMoves adds the moves on objects that the screen has not drawn. The buttons of one object
// stand together, in its corner or at its side.
func DrawMoves(k ui.Kit, moves invite.Moves, room Room) Unplaced {
	left := Unplaced{Feet: fit.Feet{}}
	moves = moves.Where(func(m *invite.Move) bool {
		return m.Object != "" && !invite.IsSpare(*m) && !m.Drawn(k.Frame)
	})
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
				left.drawGrip(k, drags, room)
			}
		case !slices.Contains(done, m.Object):
			done = append(done, m.Object)
			left.drawButtons(k, moves.On(m.Object), object, room)
		}
	}
	return left
}

func rowOf(width float32) draw.Pt { return draw.P(width+1, invite.Height) }

// small is the size up to which an object is ringed, and its buttons stand beside it.
const small = 48

func isSmall(object draw.Box) bool { return max(object.W, object.H) <= small }

// drawGrip rings what can be dragged, and labels it while the move urges. The label looks like a
// button, so a press on it takes the grip one place back.
func (u *Unplaced) drawGrip(k ui.Kit, drags invite.Moves, room Room) {
	m := drags[0]
	source, found := invite.Find(k.Frame, m.From)
	if !found {
		return
	}
	source = ring(k, source)
	if !m.Urges {
		return
	}
	s := surroundingsOf(k.Frame, source, room)
	if s.host != nil { // the label has room under the grip, wherever in its row that is
		name, _, _ := strings.Cut(s.host.Names, " ")
		if foot := source.Bottom() + MoveLane + margin - s.host.Box.Bottom(); foot > 0 {
			u.Feet[name] = max(u.Feet[name], foot)
		}
	}
	at, found := s.beside(rowOf(m.Width(k.T)))
	if !found {
		u.Moves = append(u.Moves, m)
		return
	}
	tie(k, at, source)
	m.Paint(k, at)
	for _, drag := range slices.Backward(drags) {
		if place, found := invite.Find(k.Frame, drag.Object); found && place.Mid().X < source.X {
			drag.Target(k, at)
			break
		}
	}
}

// ring draws a halo around an object, and returns what that takes.
func ring(k ui.Kit, object draw.Box) draw.Box {
	const radius = 12
	if max(object.W, object.H) <= invite.Height {
		mid := object.Mid()
		object = draw.B(mid.X, mid.Y, 0, 0).Inset(-radius)
	}
	k.Group(draw.Group{ID: "halo", Role: draw.RoleNote, Box: object, IsMove: true}, func() {
		k.At(draw.Fx, func() { invite.Halo(k, object, radius) })
	})
	return object
}

func (u *Unplaced) drawButtons(k ui.Kit, moves invite.Moves, object draw.Box, room Room) {
	if isSmall(object) {
		object = ring(k, object)
	}
	if len(moves) == 1 && !moves[0].ButtonOnly {
		moves[0].Target(k, object)
	}
	s := surroundingsOf(k.Frame, object, room)
	row, column := rowOf(moves.Width(k.T)), moves.Column(k.T)
	at, found := s.inside(row, column)
	if !found {
		at, found = s.beside(row, column)
		// Brokers stand close together, so a button beside one might be its neighbour's.
		if foot := s.foot(row, column); foot > 0 && (!found || s.role == draw.RoleBroker) {
			u.Feet[moves[0].Object] = foot
		}
	}
	if !found { // a power switch can do without its label
		at, found = s.inside(rowOf(moves.BriefWidth(k.T)))
	}
	if !found {
		u.Moves = append(u.Moves, moves...)
		return
	}
	if s.role != 0 || max(object.W, object.H) <= 2*small { // others may end in words
		tie(k, moves.Places(k.T, at)[0], object)
	}
	moves.Draw(k, at)
}

// tie draws the line from buttons to their object, unless they are inside it.
func tie(k ui.Kit, buttons, object draw.Box) {
	from, to := shortestLine(buttons.Pad(invite.Height/2, 0), object) // their ends are round
	if from == to {
		return
	}
	const width = 2
	k.Group(draw.Group{ID: "tie", Role: draw.RoleNote, Box: buttons, IsMove: true}, func() {
		k.At(draw.Fx, func() { k.Line(draw.Edge(k.T.Ink, width).MayCross(), from, to) })
	})
}
