package view

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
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
		events := src.Step(n).Events
		for i := range events {
			if read, isRead := ReadOf(&events[i]); isRead && !read.Polled {
				out = append(out, readingOf(read, n, src.World(n), out, cache))
			}
		}
	}
	return out
}

func readingOf(read Read, step int, w *world.World, before []Reading,
	cache *Cache) Reading {
	r := Reading{Step: step, Client: read.Consumer, Topic: read.TP.Topic,
		Part: read.TP.Partition, From: read.From, To: read.To, Records: read.Records,
		At: w.Now.MS()}
	l := cluster.Log(w, cluster.LeaderOf(w, r.Topic, r.Part), r.Topic, r.Part)
	if l == nil || r.Records > readingMax {
		return r
	}
	for i := len(before) - 1; i >= 0; i-- {
		if b := &before[i]; b.Client == r.Client {
			if c := cluster.Consumer(w, r.Client); c != nil && c.Group != "" &&
				b.Topic == r.Topic && b.Part == r.Part {
				r.had = b.Table(b.To)
			}
			break
		}
	}
	cache.EachIn(l, r.From, r.To, func(x *Record) {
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
