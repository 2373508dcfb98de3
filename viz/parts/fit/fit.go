package fit

import (
	"cmp"
	"math"
	"slices"

	"highwater/viz/draw"
)

// Essential is the priority of a part that is never dropped.
const Essential = math.MaxInt32

// largeShare is how much a large part may grow.
const largeShare = 1.5

// Part is one row or column of a screen, whose state while drawing is an S.
type Part[S any] struct {
	// Name is that of show= and large=, where the part has one. The cells of logs are "records".
	Name string
	// Size is the usual size, and 0 leaves the part out. Least is the smallest in which it is
	// whole; 0 if it cannot shrink.
	Size, Least float32
	// Count is how many times the screen has it; 0 stands for once.
	Count int
	// Priority decides what is dropped: the lowest first.
	Priority int
	// Named is set if the stops ask for the part in some other way than by show=.
	Named bool
	// Draw is nil for a gap.
	Draw func(S, draw.Box)
}

// Table is the parts of a screen, in the order in which they stand.
type Table[S any] []Part[S]

// Demands are the parts that a scene's stops show, and those that it makes large.
type Demands struct {
	Named, Large []string
	Feet         *Feet
}

// Shortage is what a room was too small for.
type Shortage struct {
	// Lacking is how much more room every part needs for its usual size.
	Lacking float32
	// Dropped are the named parts that are left out, and the essential ones that are not whole.
	Dropped []string
}

// Plan is a table whose parts have their final sizes.
type Plan[S any] struct {
	Table[S]
	Shortage
}

// Total is the size of all parts together.
func (t Table[S]) Total() (sum float32) {
	for _, p := range t {
		sum += p.times(p.Size)
	}
	return sum
}

// Size is that of the first part with a name; 0 if it is not drawn.
func (t Table[S]) Size(name string) float32 {
	for i := range t {
		if t[i].Name == name {
			return t[i].Size
		}
	}
	return 0
}

// Row is the box in which Draw draws a part.
func (t Table[S]) Row(name string, area draw.Box) draw.Box {
	for i := range t {
		if t[i].Name == name {
			return draw.B(area.X, area.Y, area.W, t[i].Size)
		}
		area.Y += t[i].Size
	}
	return draw.Box{}
}

// Draw draws each part once, in rows from the top of an area.
func (t Table[S]) Draw(state S, area draw.Box) {
	for _, p := range t {
		if p.Size > 0 && p.Draw != nil {
			p.Draw(state, draw.B(area.X, area.Y, area.W, p.Size))
		}
		area.Y += p.Size
	}
}

// Fit sizes the parts for a room. It leaves unused what they do not need.
func (t Table[S]) Fit(room float32, demands Demands) Plan[S] {
	plan := Plan[S]{Table: slices.Clone(t)}
	for i := range plan.Table {
		p := &plan.Table[i]
		p.Least = min(cmp.Or(p.Least, p.Size), p.Size)
		p.Named = p.Named || slices.Contains(demands.Named, p.Name)
	}
	plan.enlarge(demands.Large, room)
	plan.drop(room)
	plan.shrink(room)
	return plan
}

func (p *Part[S]) times(size float32) float32 { return float32(size * float32(max(p.Count, 1))) }

func (t Table[S]) least() (sum float32) {
	for _, p := range t {
		sum += p.times(p.Least)
	}
	return sum
}

// enlarge gives the spare room to the large parts, and notes what is lacking.
func (plan *Plan[S]) enlarge(large []string, room float32) {
	wanted := plan.Total()
	for i := range plan.Table {
		if p := &plan.Table[i]; slices.Contains(large, p.Name) {
			more := float32(p.Size * (largeShare - 1))
			wanted += p.times(more)
			p.Size += min(more, max(room-plan.Total(), 0)/p.times(1))
		}
	}
	plan.Lacking = max(wanted-room, 0)
}

func (plan *Plan[S]) drop(room float32) {
	for plan.least() > room {
		var next *Part[S]
		for i := range plan.Table {
			p := &plan.Table[i]
			if p.Size > 0 && p.Priority != Essential && (next == nil || p.goesBefore(next)) {
				next = p
			}
		}
		if next == nil {
			return
		}
		if next.Named {
			plan.Dropped = append(plan.Dropped, next.Name)
		}
		next.Size, next.Least = 0, 0
	}
}

func (p *Part[S]) goesBefore(other *Part[S]) bool {
	if p.Named != other.Named {
		return other.Named
	}
	return p.Priority < other.Priority
}

// shrink takes the same share of what each part can spare.
func (plan *Plan[S]) shrink(room float32) {
	room = max(room, 0)
	total, least := plan.Total(), plan.least()
	if total <= room {
		return
	}
	for i := range plan.Table {
		p := &plan.Table[i]
		if least <= room {
			p.Size = draw.Lerp(p.Least, p.Size, (room-least)/(total-least))
			continue
		}
		if p.Size > 0 && p.Name != "" {
			plan.Dropped = append(plan.Dropped, p.Name)
		}
		p.Size = p.Least * room / least
	}
}
