package conversation

import (
	"slices"

	"highwater/core/broker"
	"highwater/core/eventview"
)

// lightDirty lights the segments that a pass compacts for the first time.
func (t *Turn) lightDirty(r *broker.Replica) {
	for i := 0; r != nil && i+1 < len(r.Log.Segments); i++ {
		base, end := r.Log.Segments[i].BaseOffset, r.Log.Segments[i+1].BaseOffset
		if t.Event.From < end && base < t.Event.To {
			t.light(Segment, t.From, base)
		}
	}
}

// nameMapped names the records to which a small offset map points. It names none beside a
// transaction, whose outcome decides whether its records count.
func (t *Turn) nameMapped(read Records) {
	const keysMax = 4
	var latest []Record
	for _, next := range read.Named {
		if next.ProducerID >= 0 {
			return
		}
		latest = slices.DeleteFunc(latest, func(old Record) bool { return old.Key == next.Key })
		latest = append(latest, next)
	}
	keys := eventview.MapBuilt(&t.Event).Keys
	if !read.IsWhole() || len(latest) > keysMax || int64(len(latest)) != keys {
		return
	}
	t.retell(Named, t.Test)
	t.Others = Records{Named: latest, Count: keys}
	t.lightRecords(t.From, t.Others)
}

// withoutSwap lets the only removal of a cleaner's pass take effect at once. Several are judged
// one by one, and vanish together when the segments are swapped.
func withoutSwap(turns []*Turn) []*Turn {
	if drop := first(turns, called(Drop)); drop != latest(turns, called(Drop)) {
		return turns
	} else if drop != nil {
		drop.traits &^= early
	}
	return slices.DeleteFunc(turns, called(Cleaned))
}
