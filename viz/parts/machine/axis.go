package machine

import (
	"slices"

	"highwater/core/api"
)

const (
	// Of a long pause, the time bar has only the first pauseHead and the last pauseTail.
	pauseHead, pauseTail = 16 * api.Second, 4 * api.Second
	axisLeast            = 15 * api.Second
)

// Axis maps the clock to the time bar, on which idle time takes no room.
type Axis struct {
	gaps   []gap
	Length api.Span
}

// gap is a time that the bar leaves out.
type gap struct{ from, to api.Span }

// NewAxis has room around some events, and ends at end. With skipsWait, it also leaves out the wait
// for the first event.
func NewAxis(events []api.Span, end api.Span, skipsWait bool) (a Axis) {
	from := pauseHead
	if skipsWait {
		from = 0
	}
	for _, event := range slices.Sorted(slices.Values(events)) {
		if to := event - pauseTail; to > from {
			a.gaps = append(a.gaps, gap{from: from, to: to})
		}
		from = event + pauseHead
	}
	a.Length = max(a.Place(end), axisLeast)
	return a
}

// Place is how far along the bar a time lies.
func (a Axis) Place(at api.Span) api.Span {
	place := at
	for _, g := range a.gaps {
		place -= max(min(at, g.to)-g.from, 0)
	}
	return place
}

// Share is the place as a share of the bar's length.
func (a Axis) Share(at api.Span) float32 { return float32(a.Place(at)) / float32(a.Length) }

// Time is the inverse of Share.
func (a Axis) Time(share float64) api.Span {
	at := api.Span(share * float64(a.Length))
	for _, g := range a.gaps {
		if at >= g.from {
			at += g.to - g.from
		}
	}
	return at
}
