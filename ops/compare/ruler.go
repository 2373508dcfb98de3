package compare

import "highwater/ops/inspect"

// Ruler divides the offsets that both replicas can have into stretches, each with what lies in it.
type Ruler struct {
	// From is where it begins, Step how many offsets a stretch has.
	From, Step int64
	Stretches  []Stretch
}

// Stretch is what the replicas hold of some offsets.
type Stretch struct {
	// Held counts the records and markers of each replica, Only those that the other does not have.
	Held, Only [2]int64
}

// stretches is how many a ruler has at most.
const stretches = 512

// newRuler lies over the offsets from one up to another.
func newRuler(from, end int64) Ruler {
	last := max(end-from, 1) - 1
	r := Ruler{From: from, Step: last/stretches + 1}
	r.Stretches = make([]Stretch, last/r.Step+1)
	return r
}

// fine tells that each offset has a stretch of its own, so that every record is looked at.
func (r *Ruler) fine() bool { return r.Step == 1 }

// at is the stretch of an offset.
func (r *Ruler) at(offset int64) *Stretch {
	i := max(offset-r.From, 0) / r.Step
	return &r.Stretches[min(i, int64(len(r.Stretches)-1))]
}

// only enters a record that one replica has.
func (r *Ruler) only(side int, offset int64) {
	s := r.at(offset)
	s.Held[side]++
	s.Only[side]++
}

// both enters a record that both have.
func (r *Ruler) both(offset int64) {
	s := r.at(offset)
	s.Held[0]++
	s.Held[1]++
}

// spread enters the records of a batch that both have as if they lay evenly between its offsets.
func (r *Ruler) spread(e *inspect.Entry) {
	first, last := max(e.BaseOffset, r.From), e.LastOffset()
	offsets, records := last-first+1, int64(e.Count)
	if e.Legacy() {
		records = max(records, 1)
	}
	for at := first; at >= first && at <= last; {
		next := min(r.From+((at-r.From)/r.Step+1)*r.Step, last+1)
		n := records*(next-first)/offsets - records*(at-first)/offsets
		s := r.at(at)
		s.Held[0], s.Held[1] = s.Held[0]+n, s.Held[1]+n
		at = next
	}
}
