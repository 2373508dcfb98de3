package callout

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/parts/invite"
)

// The search for a place for buttons, in points.
const (
	// Buttons keep this much air around them, for their halo.
	buttonAir = 3
	// Up to nextTo away from their object, buttons are plainly its own. None is beyond farthest.
	nextTo, farthest = 16, 56
	// overhang is how far their middle may be to the side of their object.
	overhang   = 80
	stepAcross = 4
	stepDown   = 2
)

// What makes one free place worse than another, as a distance from the object in points.
const (
	beingOutside, beingStacked, beingByText, beingOnRule = 6, 5, 2, 24
	// perOffCentre is the share of the distance between the two middles that counts.
	perOffCentre = 0.03
)

// surroundings are what the buttons of one object must keep clear of.
type surroundings struct {
	occupied
	object draw.Box
	// strangers are the boxes of other actors, whose own the buttons would seem to be.
	strangers []draw.Box
}

func surroundingsOf(f *draw.Frame, object, stage draw.Box) surroundings {
	s := surroundings{occupied: occupiedIn(f, stage, true), object: object}
	for _, g := range f.Groups {
		isActor := g.Role == draw.RoleClient || g.Role == draw.RoleBroker
		if isActor && !g.Box.Holds(object, buttonAir) || g.Role == draw.RoleRecord {
			s.strangers = append(s.strangers, g.Box)
		}
	}
	if isSmall(object) {
		s.strangers = append(s.strangers, object.Inset(-buttonAir))
	}
	return s
}

// placeButtons finds the best free place for one of the sizes that an object's buttons can have:
// that of a row, then that of a column. If there is none, they cover the middle of the object.
func placeButtons(f *draw.Frame, object, stage draw.Box, sizes ...draw.Pt) spot {
	s, room := surroundingsOf(f, object, stage), stage.Pad(0, buttonAir)
	fits := slices.IndexFunc(sizes, func(size draw.Pt) bool { return size.X <= room.W })
	best := spot{box: centredIn(room, object.Mid(), sizes[max(fits, 0)]), cost: missing}
	least := float32(missing)
	for _, size := range sizes {
		area := object.Pad(-size.X-farthest, -size.Y-farthest).Meet(room)
		for y := area.Y; y+size.Y <= area.Bottom(); y += stepDown {
			var blocker draw.Box
			for x := area.X; x+size.X <= area.Right(); x += stepAcross {
				if !blocker.Empty() && x-buttonAir < blocker.Right() {
					continue
				}
				place := draw.B(x, y, size.X, size.Y)
				if s.isFartherThan(place, least) {
					continue
				}
				var isBlocked bool
				if blocker, isBlocked = s.blockerOf(place.Inset(-buttonAir)); isBlocked {
					continue
				}
				if at, badness := s.judge(place, least); badness < least {
					best, least = at, badness
				}
			}
		}
	}
	return best
}

func (s *surroundings) isFartherThan(b draw.Box, distance float32) bool {
	return s.object.X-b.Right() > distance || b.X-s.object.Right() > distance ||
		s.object.Y-b.Bottom() > distance || b.Y-s.object.Bottom() > distance
}

// blockerOf finds something that buttons in a box would cover.
func (s *surroundings) blockerOf(b draw.Box) (draw.Box, bool) {
	for _, list := range [...][]draw.Box{s.strangers, s.shapes, s.texts} {
		if overlaps(list, b) {
			return list[0], true // overlaps has moved it there
		}
	}
	return draw.Box{}, false
}

// judge says how bad a free place is. It stops as soon as that has reached a limit.
func (s *surroundings) judge(b draw.Box, limit float32) (at spot, badness float32) {
	at.box = b
	at.from, at.to = shortestLine(b.Pad(invite.Height/2, 0), s.object) // its ends are round
	from, to := shortestLine(b, s.object)
	gap := abs(to.X-from.X) + abs(to.Y-from.Y)
	offCentre := abs(b.Mid().X-s.object.Mid().X) + abs(b.Mid().Y-s.object.Mid().Y)
	badness = gap + float32(perOffCentre*offCentre)
	if !s.object.Holds(b, 0) {
		badness += beingOutside
	}
	if b.H > invite.Height {
		badness += beingStacked
	}
	if badness >= limit {
		return at, missing
	}
	if overlaps(s.rules, b.Inset(-buttonAir)) {
		badness += beingOnRule
	}
	if overlaps(s.texts, b.Pad(-nextTo, 0)) { // they would read as one line
		badness += beingByText
	}
	middle, nearest := shortestLine(draw.B(b.Mid().X, b.Y, 0, b.H), s.object)
	at.cost = max(gap-nextTo, 0) + max(abs(nearest.X-middle.X)-overhang, 0) + s.crossing(from, to)
	return at, badness + at.cost
}

// centredIn is the box of a size that is inside a room, and as near as it can be around a point.
func centredIn(room draw.Box, mid, size draw.Pt) draw.Box {
	size.X = min(size.X, room.W)
	return draw.B(max(min(mid.X-size.X/2, room.Right()-size.X), room.X),
		max(min(mid.Y-size.Y/2, room.Bottom()-size.Y), room.Y), size.X, size.Y)
}
