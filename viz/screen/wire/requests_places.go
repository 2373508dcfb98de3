package wire

import (
	"cmp"
	"slices"

	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
)

// A log has no time axis: each record stands next to the one before it, whenever it has come. So
// what is written has a column in the plot and a place in its log, and a way leads from one to the
// other.

// entry is something that takes a place in a log: a stored run, or a request that writes.
type entry struct {
	column
	place *column
	// awaited is the step in which a request will be written, or 0 if that has begun.
	awaited int
}

// packLogs gives each entry its place. The columns have the order of the log, but a request that
// is still under way comes after all that is written.
func (p *plot) packLogs() {
	for _, id := range p.parts {
		entries := p.entriesOf(id)
		sorting.Stable(entries, func(a, b entry) int {
			return cmp.Or(cmp.Compare(a.awaited, b.awaited), cmp.Compare(a.from, b.from))
		})
		var free float32
		for _, e := range entries {
			*e.place = column{from: free, width: e.width}
			p.logExtent, free = max(p.logExtent, e.place.end()), e.place.end()+p.gap
		}
	}
}

func (p *plot) entriesOf(id partID) (list []entry) {
	for i := range p.stored {
		if s := &p.stored[i]; s.part == id {
			list = append(list, entry{column: s.column, place: &s.place})
		}
	}
	for _, t := range p.trips {
		if t.part != id || !t.writes() {
			continue
		}
		e := entry{column: t.arrives, place: &t.place}
		if p.reached(t.Handled) == 0 {
			e.awaited = t.Handled.Step
		}
		list = append(list, e)
	}
	return list
}

// placeBox is where a place in a log crosses a row of its leader.
func (d *diagram) placeBox(place column, row draw.Box) draw.Box {
	return draw.B(d.logOrigin+place.from, row.Y, place.width, row.H)
}

// sideways is how far a written batch goes to the right, from its arrival to its place.
func (d *diagram) sideways(t *trip) float32 {
	return d.logOrigin + t.place.from - (d.origin + t.arrives.from + d.slope)
}

// slides reports whether a written batch turns inside its leader. It goes straight to a place that
// lies under its column, unless another request may be stopped on that way.
func (d *diagram) slides(t *trip) bool {
	if !t.writes() || max(d.sideways(t), -d.sideways(t)) <= 1 {
		return false
	}
	fromSender := d.logOrigin + t.place.from - (d.origin + t.from)
	return d.passes || t.arrives != t.column || fromSender < -1 || fromSender > d.cell/2
}

// isPlacedBehind reports whether a written batch has its place left of its arrival. Time runs to
// the right, so a way that led there would seem to go back in time.
func (d *diagram) isPlacedBehind(t *trip) bool { return d.slides(t) && d.sideways(t) < 0 }

// isOverAnother reports whether a request that writes nothing arrives above the record of another
// batch, or of a later attempt.
func (p *plot) isOverAnother(t *trip) bool {
	return !t.writes() && slices.ContainsFunc(p.trips, func(o *trip) bool {
		isOwnCopy := o.key == t.key && o.index < t.index
		isOtherWrite := o.writes() && o.part == t.part && !isOwnCopy
		return isOtherWrite && p.reached(o.Sent) > 0 && o.place.from < t.arrives.end()+p.slope &&
			t.arrives.from+p.slope < o.place.end()
	})
}

// passesRefusal reports whether some batch goes to its place under a request that was stopped.
func (p *plot) passesRefusal() bool {
	return slices.ContainsFunc(p.trips, func(stopped *trip) bool {
		return !stopped.writes() && !stopped.replaced && p.reached(stopped.Handled) > 0 &&
			slices.ContainsFunc(p.trips, func(t *trip) bool {
				return t.writes() && t.part == stopped.part &&
					t.arrives.from > stopped.arrives.from &&
					t.place.from < stopped.arrives.end()+p.slope
			})
	})
}

// landing is where a written batch comes to its place: at its slot in the memory, at its mark,
// or at the log.
func (d *diagram) landing(t *trip) draw.Pt {
	const aside = 0.3 // of its width, towards where it comes from
	const above = 3   // so that a flat arrow's head stays whole
	b := d.leader(t.part)
	place := d.placeBox(t.place, b.log)
	if d.passesMemory(t) {
		place.Y = b.memory.Y
	} else if d.ordinalOf(t.key) > 0 {
		place.Y = b.cells.Y - markRise - logview.MarkerHeight/2
	}
	reach := when(d.slides(t), place.W*aside)
	return draw.P(place.Mid().X-min(max(d.sideways(t), -reach), reach),
		place.Y-when(d.slides(t), above))
}

// passesMemory reports whether the picture shows a leader's check of a request's number.
func (d *diagram) passesMemory(t *trip) bool {
	return d.showsMemory(t.part) && d.sequenceOf(t) != ""
}
