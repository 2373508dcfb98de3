package vector

import (
	"slices"
	"sort"
	"strconv"

	"highwater/viz/draw"
)

// Encoder writes the changes between consecutive frames. Its zero value starts from an empty
// picture.
type Encoder struct {
	// WithNames adds the shapes of AppendNames.
	WithNames bool

	shown, spare []Shape
	places       map[Shape]int

	out     []byte
	pending int // shapes that are kept (above 0) or removed (below 0), and not yet written
}

// NoChanges is what Append adds for a frame that equals the previous one.
const NoChanges = "[]"

// Append adds the changes from the previous frame to this one.
func (e *Encoder) Append(out []byte, f *draw.Frame) []byte {
	was, now := e.shown, AppendFrame(e.spare[:0], f)
	if e.WithNames {
		now = AppendNames(now, f)
	}
	e.shown, e.spare = now, was
	e.out, e.pending = append(out, '['), 0
	for len(was) > 0 && len(now) > 0 && was[0] == now[0] {
		e.pass(1)
		was, now = was[1:], now[1:]
	}
	for len(was) > 0 && len(now) > 0 && was[len(was)-1] == now[len(now)-1] {
		was, now = was[:len(was)-1], now[:len(now)-1]
	}
	var from match
	for _, m := range e.unchanged(was, now) {
		e.replace(was[from.was:m.was], now[from.now:m.now])
		e.pass(1)
		from = match{m.was + 1, m.now + 1}
	}
	e.replace(was[from.was:], now[from.now:])
	if e.pending < 0 {
		e.flush()
	}
	return append(e.out, ']')
}

// match is the places of one shape in two frames.
type match struct{ was, now int }

// unchanged returns the longest series of shapes that both frames have in the same order.
func (e *Encoder) unchanged(was, now []Shape) (series []match) {
	if e.places == nil {
		e.places = map[Shape]int{}
	}
	clear(e.places)
	for i := range was {
		e.places[was[i]] = i
	}
	type link struct {
		match
		previous *link
	}
	var ends []*link // of the best series of each length
	for j := range now {
		i, found := e.places[now[j]]
		if !found {
			continue
		}
		next := &link{match: match{i, j}}
		n := sort.Search(len(ends), func(n int) bool { return ends[n].was >= i })
		if n > 0 {
			next.previous = ends[n-1]
		}
		if n == len(ends) {
			ends = append(ends, next)
		} else {
			ends[n] = next
		}
	}
	if len(ends) == 0 {
		return nil
	}
	for l := ends[len(ends)-1]; l != nil; l = l.previous {
		series = append(series, l.match)
	}
	slices.Reverse(series)
	return series
}

// replace turns one run of shapes into another, and reuses elements of the same kind.
func (e *Encoder) replace(was, now []Shape) {
	for len(was)+len(now) > 0 {
		switch paired := len(was) > 0 && len(now) > 0; {
		case paired && was[0] == now[0]:
			e.pass(1)
			was, now = was[1:], now[1:]
		case paired && was[0].Kind == now[0].Kind:
			e.edit(&was[0], &now[0])
			was, now = was[1:], now[1:]
		case len(was) > len(now):
			e.pass(-1)
			was = was[1:]
		default:
			e.edit(&Shape{}, &now[0])
			now = now[1:]
		}
	}
}

// pass keeps (1) or removes (-1) a shape.
func (e *Encoder) pass(step int) {
	if e.pending*step < 0 {
		e.flush()
	}
	e.pending += step
}

func (e *Encoder) flush() {
	if e.pending != 0 {
		e.out = strconv.AppendInt(separate(e.out), int64(e.pending), 10)
		e.pending = 0
	}
}

func (e *Encoder) edit(was, now *Shape) {
	e.flush()
	e.out = appendEdit(separate(e.out), was, now)
}
