package outage

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
)

// Source is a run: steps 1 to Len.
type Source interface {
	Len() int
	Step(n int) event.Step
}

// Bill is what a failover has cost after a step.
type Bill struct {
	Step int
	// Last is since when nobody can have written to the source: its last record, or a broker's end.
	Last api.Time
	// Mirror is what it costs to go on in the copy of a mirror, Maker in that of MirrorMaker 2.
	Mirror, Maker Cost
	// Again are the groups that have read something in both clusters.
	Again []Again
	// Final is set once the source has aligned its log with the other cluster. From then on, Lost
	// records exist nowhere and can no longer be recovered.
	Final bool
}

// Again counts the records that a group has read in a copy and had read at the source.
type Again struct {
	Group         string
	Mirror, Maker int64
}

// Cost is what it costs to go on in a copy.
type Cost struct {
	// Left says that the source was left for the copy: the mirror was stopped, or clients have gone
	// over to what MirrorMaker copies. Before that nothing is counted.
	Left bool
	// Open says that a client has written to it since, Silent how long nobody could write anywhere
	// until then, as a person reads it off a stop-watch.
	Open   bool
	Silent api.Span
	// Lost are records that the source took and the copy does not have; Late came after all,
	// behind newer ones.
	Lost, Late int64
	// Cut are records that the source has cut off to become a copy itself.
	Cut int64
}

// Missing counts the source's records that the destination lacked at failover, including any that
// the source accepted afterwards. Unlike Lost, it does not fall when they arrive late.
func (c *Cost) Missing() int64 { return c.Lost + c.Late }

// Read makes the bill of a run: an entry for each step that has changed it.
func Read(src Source) []Bill {
	t := teller{}
	var out []Bill
	for n := 1; n <= src.Len(); n++ {
		st := src.Step(n)
		was := t.Bill
		was.Again = slices.Clone(t.Again)
		for i := range st.Events {
			t.take(cmp.Or(st.Events[i].Time, st.At), &st.Events[i])
		}
		if !t.same(&was) {
			t.Step = n
			out = append(out, t.Bill)
			t.Again = slices.Clone(t.Again)
		}
	}
	return out
}

func (b *Bill) same(o *Bill) bool {
	return b.Last == o.Last && b.Mirror == o.Mirror && b.Maker == o.Maker &&
		b.Final == o.Final && slices.Equal(b.Again, o.Again)
}

// Twice counts the records that all groups have read again.
func (b *Bill) Twice() (mirror, maker int64) {
	for _, a := range b.Again {
		mirror, maker = mirror+a.Mirror, maker+a.Maker
	}
	return mirror, maker
}

// Of is what a group has read again; nothing if it is not there.
func (b *Bill) Of(group string) Again {
	for _, a := range b.Again {
		if a.Group == group {
			return a
		}
	}
	return Again{Group: group}
}

// reading is what a stop-watch shows: tenths matter in the first seconds.
func reading(s api.Span) api.Span {
	unit := api.Second
	if s < 10*api.Second {
		unit = 100 * api.Millisecond
	}
	return (s + unit/2) / unit * unit
}

// At is the bill after a step.
func At(list []Bill, step int) Bill {
	i, found := slices.BinarySearchFunc(list, step, func(b Bill, step int) int {
		return b.Step - step
	})
	if found {
		i++
	}
	if i == 0 {
		return Bill{}
	}
	return list[i-1]
}
