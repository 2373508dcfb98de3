package view

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/world"
	"highwater/viz/cluster"
)

// Reading is what a consumer got from a partition in a step, and what it knew before: one that goes
// on where its group was keeps its table, another one builds it anew.
type Reading struct {
	Step        int
	Client      api.NodeID
	Topic, Part int32
	From, To    int64 // offsets [From, To)
	Records     int64
	At          int64 // the time of the step, in ms
	had, got    []Record
}

// readingMax is how many records of a reading are told one by one.
const readingMax = 600

// NewReadings reads the consumers off a run.
func NewReadings(src Source, cache *Cache) []Reading {
	var out []Reading
	for n := 1; n <= src.Len(); n++ {
		st := src.Step(n)
		for i := range st.Events {
			if e := &st.Events[i]; e.Kind == event.ConsumerRead {
				out = append(out, readingOf(n, e, src.World(n), out, cache))
			}
		}
	}
	return out
}

func readingOf(n int, e *event.Event, w *world.World, before []Reading, cache *Cache) Reading {
	r := Reading{Step: n, Client: e.Node, Topic: e.Topic, Part: e.Part, From: e.From, To: e.To,
		Records: e.A, At: w.Now.MS()}
	l := cluster.Log(w, cluster.LeaderOf(w, e.Topic, e.Part), e.Topic, e.Part)
	if l == nil || e.A > readingMax {
		return r
	}
	for i := len(before) - 1; i >= 0; i-- {
		if b := &before[i]; b.Client == e.Node {
			if c := cluster.Consumer(w, e.Node); c != nil && c.Group != "" && b.Topic == e.Topic &&
				b.Part == e.Part {
				r.had = b.Table(b.To)
			}
			break
		}
	}
	cache.eachIn(l, e.From, e.To, func(x *Record) {
		if !x.NoKey && x.Kind <= KindTombstone && !Aborted(l, x) {
			r.got = append(r.got, *x)
		}
	})
	return r
}

// Keyed tells that there is a table: some record has a key.
func (r *Reading) Keyed() bool { return len(r.had)+len(r.got) > 0 }

// Table is the last record of each key that the consumer knows when it has read up to an offset, in
// the order in which it met the keys. A tombstone stays as a row, so that it is seen to have come.
func (r *Reading) Table(upTo int64) []Record {
	out := slices.Clone(r.had)
	for i := range r.got {
		g := &r.got[i]
		if g.Offset >= upTo {
			break
		}
		if at := slices.IndexFunc(out, func(o Record) bool { return o.Key == g.Key }); at >= 0 {
			out[at] = *g
		} else {
			out = append(out, *g)
		}
	}
	return out
}

// Aborted tells that a log's transaction index names the record's transaction.
func Aborted(l *log.Log, r *Record) bool {
	if !r.Txn {
		return false
	}
	for i := range l.Segments {
		for _, t := range l.Segments[i].TxnIndex {
			if t.ProducerID == r.Pid && r.Offset >= t.FirstOffset && r.Offset <= t.LastOffset {
				return true
			}
		}
	}
	return false
}
