package callout

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
)

// The distances of buttons, in points: from what is drawn, from the edges of the actor that holds
// them, and from an object that they stand beside.
const (
	buttonAir              = 4
	insetAcross, insetDown = 9, 6
	besideGap              = 8
)

// MoveLane is the height that buttons need above or under their object.
const MoveLane = besideGap + invite.Height + buttonAir

// Room is where buttons may stand.
type Room struct {
	Bounds draw.Box
	// Runs is set while the picture moves. What is in flight then passes under the buttons.
	Runs bool
}

// surroundings are what the buttons of one object must keep clear of.
type surroundings struct {
	object, bounds draw.Box
	// role is that of the object if it is an actor, and otherwise 0.
	role draw.Role
	// host is the actor that the object is in, if any.
	host  *draw.Group
	taken []draw.Box
	// lines are covered only if no place is free of them.
	lines []draw.Box
}

func surroundingsOf(f *draw.Frame, object draw.Box, room Room) *surroundings {
	s := &surroundings{object: object, bounds: room.Bounds}
	for i := range f.Groups {
		g := &f.Groups[i]
		switch isActor := g.Role == draw.RoleClient || g.Role == draw.RoleBroker; {
		case isActor && g.Box == object:
			s.role = g.Role
		case isActor && g.Box.Has(object.Mid()) && !object.Holds(g.Box, 0):
			s.host = g
		case isActor:
			s.taken = append(s.taken, g.Box)
		}
	}
	for i := range f.Ops {
		switch op := &f.Ops[i]; {
		case room.Runs && op.Layer == draw.UI && op.Flags&draw.Fading != 0:
		case f.Groups[op.Group].Role == draw.RoleRecord:
			s.taken = append(s.taken, f.Groups[op.Group].Box, op.Box())
		case op.Kind == draw.KindLine:
			s.lines = append(s.lines, op.Box().Inset(-1))
		case op.Kind != draw.KindGlow && !isGround(f, op, object):
			s.taken = append(s.taken, op.Box().Meet(f.Boxes[op.Clip]))
		}
	}
	return s
}

// isGround reports whether an op is the body of an object, or that of something around it. Only the
// lower half counts, because a site's body ends under its roof.
func isGround(f *draw.Frame, op *draw.Op, object draw.Box) bool {
	lower, _ := object.CutBottom(object.H/2, 0)
	return op.Kind != draw.KindText && f.Groups[op.Group].Role != draw.RoleLog &&
		op.Box().Holds(lower, 1)
}

// corners are the places inside an actor. The first is the one that a foot makes free.
func (s *surroundings) corners(size draw.Pt) []draw.Box {
	room := s.object.Pad(insetAcross, insetDown)
	if s.role == 0 || size.X > room.W {
		return nil
	}
	lower := draw.B(room.Right()-size.X, room.Bottom()-size.Y, size.X, size.Y)
	return []draw.Box{lower, lower.Shift(0, room.Y-lower.Y)}
}

// sides are the places next to the object: right of it, under it, above it, left of it, and above
// the words that may follow it.
func (s *surroundings) sides(size draw.Pt) []draw.Box {
	around, mid := s.object.Inset(-besideGap), centredIn(s.bounds, s.object.Mid(), size)
	at := func(x, y float32) draw.Box { return draw.B(x, y, size.X, size.Y) }
	return []draw.Box{at(around.Right(), mid.Y), at(mid.X, around.Bottom()),
		at(mid.X, around.Y-size.Y), at(around.X-size.X, mid.Y),
		at(around.Right(), s.object.Y-size.Y)}
}

// firstFree returns the first of some places that is within a room and covers nothing.
func (s *surroundings) firstFree(room draw.Box, places []draw.Box) (draw.Box, bool) {
	const rounding = 0.5
	places = slices.DeleteFunc(places, func(b draw.Box) bool {
		return !room.Holds(b, rounding) || overlaps(s.taken, b.Inset(rounding-buttonAir))
	})
	if len(places) == 0 {
		return draw.Box{}, false
	}
	isClear := func(b draw.Box) bool { return !overlaps(s.lines, b) }
	return places[max(slices.IndexFunc(places, isClear), 0)], true
}

// inside and beside return a free place for the first size that has one.
func (s *surroundings) inside(sizes ...draw.Pt) (b draw.Box, found bool) {
	for i := 0; i < len(sizes) && !found; i++ {
		b, found = s.firstFree(s.object.Inset(buttonAir), s.corners(sizes[i]))
	}
	if found { // the other end of its row may be clear of a line that crosses this one
		left := b.Shift(s.object.X+insetAcross-b.X, 0)
		return s.firstFree(s.object.Inset(buttonAir), []draw.Box{b, left})
	}
	return b, found
}

func (s *surroundings) beside(sizes ...draw.Pt) (b draw.Box, found bool) {
	for i := 0; i < len(sizes) && !found; i++ {
		b, found = s.firstFree(s.bounds, s.sides(sizes[i]))
	}
	return b, found
}

// foot is how much higher an actor must be for its lower corner to be free. It is 0 if the actor is
// too narrow for all the sizes.
func (s *surroundings) foot(sizes ...draw.Pt) float32 {
	for _, size := range sizes {
		if corners := s.corners(size); corners != nil {
			place, top := corners[0].Inset(-insetDown), s.object.Y
			for _, b := range s.taken {
				if b.Y < s.object.Bottom()-insetDown && !b.Meet(place).Empty() {
					top = max(top, min(b.Bottom(), s.object.Bottom()))
				}
			}
			return max(top-place.Y, 0)
		}
	}
	return 0
}

// centredIn is the box of a size that is inside a room, and as near as it can be around a point.
func centredIn(room draw.Box, mid, size draw.Pt) draw.Box {
	size.X = min(size.X, room.W)
	return draw.B(max(min(mid.X-size.X/2, room.Right()-size.X), room.X),
		max(min(mid.Y-size.Y/2, room.Bottom()-size.Y), room.Y), size.X, size.Y)
}
