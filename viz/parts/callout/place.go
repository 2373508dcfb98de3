package callout

import (
	"cmp"

	"highwater/text/sorting"
	"highwater/viz/draw"
)

const (
	// grid is the distance between the places that are tried, and reach the farthest one.
	grid, reach = 8, 150
	// cellSize is the height up to which a shape is content, and not a panel that holds some.
	cellSize = 34
	margin   = 2
)

// occupied is what a label must not cover.
type occupied struct {
	texts, shapes []draw.Box
	// rules are straight lines and the borders of panels. They are covered only if need be.
	rules []draw.Box
}

// occupiedIn lists what a frame has drawn on the stage. Messages in flight count only at rest,
// or a label would jump whenever one passes.
func occupiedIn(f *draw.Frame, stage draw.Box, atRest bool) (o occupied) {
	for i := range f.Ops {
		op := &f.Ops[i]
		b := op.Box()
		if op.Kind == draw.KindLine {
			b = b.Inset(-1)
		}
		b = b.Meet(f.Boxes[op.Clip])
		switch {
		case b.Meet(stage).Empty(), !atRest && op.Layer == draw.UI && op.Flags&draw.Fading != 0:
		case op.Flags&draw.MayCross != 0:
			if atRest && op.Kind == draw.KindText {
				o.texts = append(o.texts, b.Inset(-3*margin))
			}
		case op.Kind == draw.KindText:
			o.texts = append(o.texts, b.Inset(-margin))
		case op.Kind == draw.KindGlow:
		case op.Kind == draw.KindLine:
			o.rules = append(o.rules, b)
		case op.Layer >= draw.Boxes && (b.H <= cellSize || b.W <= 3*b.H && holdsOnlyText(f, b)):
			o.shapes = append(o.shapes, b)
		case op.Stroke > 0:
			o.rules = append(o.rules, draw.B(b.X, b.Y, b.W, 1), draw.B(b.X, b.Bottom(), b.W, 1),
				draw.B(b.X, b.Y, 1, b.H), draw.B(b.Right(), b.Y, 1, b.H))
		}
	}
	return o
}

// holdsOnlyText reports whether a shape is a cell or a card, with no other box inside it.
func holdsOnlyText(f *draw.Frame, b draw.Box) bool {
	for i := range f.Ops {
		op := &f.Ops[i]
		if op.Kind == draw.KindRect && op.W < b.W-8 && op.H > cellSize/2 && b.Holds(op.Box(), 0) {
			return false
		}
	}
	return true
}

// overlaps reports whether a box meets one of a list. That one moves to the front, because the next
// box that is tried mostly meets it too.
func overlaps(list []draw.Box, b draw.Box) bool {
	for i := range list {
		if o := &list[i]; o.X < b.X+b.W && b.X < o.X+o.W && o.Y < b.Y+b.H && b.Y < o.Y+o.H {
			if i > 0 {
				list[0], list[i] = list[i], list[0]
			}
			return true
		}
	}
	return false
}

func (o *occupied) covers(b draw.Box) bool { return overlaps(o.shapes, b) || overlaps(o.texts, b) }

// spot is a place for a label, and the line from it to its object.
type spot struct {
	box      draw.Box
	from, to draw.Pt
	// cost is the sum of what is wrong with it.
	cost float32
}

// What a place costs, as a detour in points: a line of the picture under the label, its own line
// across a shape or a text, and having no place.
const coversLine, crossesShape, crossesText, missing = 150, 100, 400, 2000

// offsets are the grid's points within reach, the nearest first.
var offsets = func() (list []draw.Pt) {
	for y := -reach / grid; y <= reach/grid; y++ {
		for x := -2 * reach / grid; x <= 2*reach/grid; x += 2 {
			list = append(list, draw.P(float32(x*grid), float32(y*grid)))
		}
	}
	// Labels are wide and low, so a step sideways takes them less far from their object.
	distance := func(p draw.Pt) float32 { return p.X*p.X/4 + p.Y*p.Y }
	sorting.Stable(list, func(a, b draw.Pt) int {
		return cmp.Compare(distance(a), distance(b))
	})
	return list
}()

// place finds the free spot of a size that is nearest to an object and at least gap away from it.
// It goes a little farther to leave lines and borders whole. A gap of 0 allows the object's inside.
func (o *occupied) place(object draw.Box, size draw.Pt, gap float32, stage draw.Box) (spot, bool) {
	const detour = 300 // places
	var nearest spot
	mid, foundAt := object.Mid(), -1
	var keptFree []draw.Box
	if gap > 0 {
		keptFree = []draw.Box{object.Inset(-gap)}
	}
	for i, d := range offsets {
		if foundAt >= 0 && i > foundAt+detour {
			break
		}
		s := spot{box: draw.B(mid.X+d.X-size.X/2, mid.Y+d.Y-size.Y/2, size.X, size.Y)}
		s.box.X = max(min(s.box.X, stage.Right()-size.X), stage.X)
		if !stage.Holds(s.box, 0) || overlaps(keptFree, s.box) || o.covers(s.box) {
			continue
		}
		onRule := overlaps(o.rules, s.box)
		s.from, s.to = shortestLine(s.box, object)
		if onRule && foundAt >= 0 ||
			o.crossing(s.from, s.to) > 0 {
			continue
		}
		if !onRule {
			return s, true
		}
		nearest, foundAt = s, i
		nearest.cost = coversLine
	}
	return nearest, foundAt >= 0
}

// anywhere finds the free spot of the whole stage whose distance from an object and whose cost are
// least together.
func (o *occupied) anywhere(object draw.Box, size draw.Pt, stage draw.Box) (best spot, found bool) {
	for y := stage.Y; y+size.Y <= stage.Bottom(); y += grid / 4 {
		for x := stage.X; x+size.X <= stage.Right(); x += 2 * grid {
			s := spot{box: draw.B(x, y, size.X, size.Y)}
			s.from, s.to = shortestLine(s.box, object)
			s.cost = abs(s.to.X-s.from.X) + abs(s.to.Y-s.from.Y)
			if s.cost < arrowSize || found && s.cost >= best.cost || o.covers(s.box) {
				continue
			}
			s.cost += o.crossing(s.from, s.to)
			if overlaps(o.rules, s.box) {
				s.cost += coversLine
			}
			if !found || s.cost < best.cost {
				best, found = s, true
			}
		}
	}
	return best, found
}

// shortestLine joins two boxes, at a right angle where they face each other.
func shortestLine(a, b draw.Box) (from, to draw.Pt) {
	ends := func(a0, a1, b0, b1 float32) (float32, float32) {
		switch {
		case a1 < b0:
			return a1, b0
		case b1 < a0:
			return a0, b1
		}
		shared := (max(a0, b0) + min(a1, b1)) / 2
		return shared, shared
	}
	from.X, to.X = ends(a.X, a.Right(), b.X, b.Right())
	from.Y, to.Y = ends(a.Y, a.Bottom(), b.Y, b.Bottom())
	return from, to
}

// crossing is the cost of a line that runs through a text or a cell, and otherwise 0.
func (o *occupied) crossing(from, to draw.Pt) float32 {
	const free = 4 * margin // a line may start and end on a shape
	switch length := max(abs(to.X-from.X), abs(to.Y-from.Y)); {
	case length > 2*margin && hits(o.texts, from, to, margin/length):
		return crossesText
	case length > 2*free+margin && hits(o.shapes, from, to, (free+margin)/length):
		return crossesShape
	}
	return 0
}

// hits reports whether a line meets one of the boxes, leaving out a share of it at each end.
func hits(list []draw.Box, from, to draw.Pt, ends float32) bool {
	for i := range list {
		b, enter, leave := &list[i], ends, 1-ends
		clip := func(start, end, low, high float32) {
			if start == end {
				if start < low || start > high {
					leave = -1
				}
				return
			}
			first, second := (low-start)/(end-start), (high-start)/(end-start)
			enter, leave = max(enter, min(first, second)), min(leave, max(first, second))
		}
		clip(from.Y, to.Y, b.Y, b.Bottom())
		if enter > leave {
			continue
		}
		clip(from.X, to.X, b.X, b.Right())
		if enter <= leave {
			list[0], list[i] = list[i], list[0]
			return true
		}
	}
	return false
}

func abs(x float32) float32 { return max(x, -x) }
