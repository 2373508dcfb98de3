package view

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/interval"
	"highwater/viz/cluster"
)

// Diary is when things happened to the compacted logs of a run. A world says what is in a log now,
// but not since when, nor what was there before.
type Diary struct {
	Tombstones []Tombstone
	Passes     []Entry
	Writes     []Entry
	// Replacements are the first records that passes removed for newer ones.
	Replacements []Replacement

	deletions []interval.Deletion // one for each tombstone
}

// Moment is a step and its time in ms; step 0 has not come.
type Moment struct {
	Step int
	At   int64
}

// Known tells that a moment has come after a step.
func (m Moment) Known(step int) bool { return m.Step > 0 && m.Step <= step }

// Entry is something that happened to a replica.
type Entry struct {
	Moment
	Node        api.NodeID
	Topic, Part int32
}

// Replacement is the removal of the record at an offset, because the one at By has the same key.
type Replacement struct {
	Entry
	Offset, By int64
}

// Tombstone is a deletion on one replica: when it was written, when a pass saw it and set its
// delete horizon, and when a later pass removed it.
type Tombstone struct {
	Record
	Node                api.NodeID
	Topic, Part         int32
	Written, Seen, Gone Moment
	Horizon             int64
}

// NewDiary reads a run from its first step to its last.
func NewDiary(src Source, cache *Cache) *Diary {
	d := &Diary{}
	for n := 1; n <= src.Len(); n++ {
		st := src.Step(n)
		m := Moment{n, st.At.MS()}
		for i := range st.Events {
			e := &st.Events[i]
			switch e.Kind {
			case event.Appended, event.Fetched:
				d.wrote(src, m, e, cache)
			case event.CleanDone:
				d.Passes = append(d.Passes, Entry{m, e.Node, e.Topic, e.Part})
			case event.HorizonSet, event.RecordRemoved:
				d.passed(interval.Moment{At: st.At, Step: n}, e)
				if e.Why == why.RecordSuperseded && len(d.Replacements) < replacementsMax {
					d.Replacements = append(d.Replacements,
						Replacement{Entry: Entry{m, e.Node, e.Topic, e.Part},
							Offset: e.From, By: e.A})
				}
			}
		}
	}
	return d
}

// How many tombstones and replacements are remembered.
const diaryMax, replacementsMax = 64, 1024

func (d *Diary) wrote(src Source, m Moment, e *event.Event, cache *Cache) {
	x := Entry{m, e.Node, e.Topic, e.Part}
	if n := len(d.Writes); n == 0 || d.Writes[n-1] != x {
		d.Writes = append(d.Writes, x)
	}
	w := src.World(m.Step)
	if t := cluster.Topic(w, e.Topic); t == nil || t.Internal() || !t.Config.Compact ||
		len(d.Tombstones) >= diaryMax {
		return
	}
	cache.EachIn(cluster.Log(w, e.Node, e.Topic, e.Part), e.From, e.To+1, func(r *Record) {
		if r.Kind == KindTombstone {
			d.Tombstones = append(d.Tombstones, Tombstone{Record: *r, Node: e.Node,
				Topic: e.Topic, Part: e.Part, Written: m})
			d.deletions = append(d.deletions, interval.Deletion{Replica: e.Node,
				TP: api.TP{Topic: e.Topic, Partition: e.Part}, Offset: r.Offset})
		}
	})
}

// passed notes what a pass did to a tombstone.
func (d *Diary) passed(moment interval.Moment, e *event.Event) {
	for i := range d.deletions {
		life, tombstone := &d.deletions[i], &d.Tombstones[i]
		life.Note(moment, e)
		tombstone.Seen = Moment{Step: life.Pass.Step, At: life.Pass.At.MS()}
		tombstone.Gone = Moment{Step: life.Removed.Step, At: life.Removed.At.MS()}
		tombstone.Horizon = life.Horizon.At.MS()
	}
}

// Of is the diary with only the tombstones of one partition. It may be nil.
func (d *Diary) Of(topic, part int32) *Diary {
	if d == nil {
		return nil
	}
	own := *d
	own.Tombstones = slices.DeleteFunc(slices.Clone(d.Tombstones),
		func(t Tombstone) bool { return t.Topic != topic || t.Part != part })
	return &own
}

// Missed tells that a consumer which holds a record will not learn of its deletion any more: the
// tombstone was removed before it came. Ask the diary Of the record's partition.
func (d *Diary) Missed(r *Record, step int) bool {
	if d == nil || r.Kind != KindValue {
		return false
	}
	for i := range d.Tombstones {
		if g := &d.Tombstones[i]; g.Key == r.Key && g.Offset > r.Offset && g.Gone.Known(step) {
			return true
		}
	}
	return false
}
