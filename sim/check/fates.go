package check

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/world"
)

// Names of the invariants that need to know how transactions ended.
const (
	// AbortedStays: no in-sync replica gives readers of committed records one of a transaction that
	// was aborted.
	AbortedStays = "aborted-stays-aborted"
	// CommittedStays: no in-sync replica withholds a record of a transaction that was committed.
	CommittedStays = "committed-stays-committed"
)

// Fates remember how the transactions of each partition ended under the leader that wrote their
// markers. Compaction removes markers, so that no log can be asked later. They are a fold over the
// steps of a run, for whoever looks for divergences: a replica that missed a marker takes the next
// one of the same producer for it.
type Fates struct{ parts []fates }

type fates struct {
	place
	// upTo is how far the log of the leader has been read.
	upTo int64
	list []fate
}

// fate is what became of a batch.
type fate struct {
	producer, base int64
	end            record.ControlType
	ended          bool
}

// Clone returns fates that go on by themselves.
func (f *Fates) Clone() Fates {
	c := Fates{parts: slices.Clone(f.parts)}
	for i := range c.parts {
		c.parts[i].list = slices.Clone(c.parts[i].list)
	}
	return c
}

// Mix hands the fates to a key.
func (f *Fates) Mix(k *key.Key) {
	for i := range f.parts {
		p := &f.parts[i]
		k.Two(int64(p.cluster)<<56|int64(p.tp.Topic)<<32|int64(p.tp.Partition), p.upTo)
		k.Int(int64(len(p.list)))
		for _, x := range p.list {
			k.Two(x.producer, x.base<<16|int64(x.end)<<1|key.Flag(x.ended))
		}
	}
}

// Step takes in what leaders have written since the step before. It does not wait for the high
// watermark: in a step that lasts for days a cleaner could be quicker.
func (f *Fates) Step(w *world.World) {
	for i := range w.Clusters {
		in := &w.Clusters[i]
		for t, topic := range in.Image().Topics {
			for n := range topic.Parts {
				l := in.LeaderReplica(int32(t), int32(n))
				if topic.Internal() || l == nil || l.Role != broker.Leader {
					continue
				}
				f.part(place{i, l.TP()}).read(l.Log)
			}
		}
	}
}

func (f *Fates) part(at place) *fates {
	for i := range f.parts {
		if f.parts[i].place == at {
			return &f.parts[i]
		}
	}
	f.parts = append(f.parts, fates{place: at})
	return &f.parts[len(f.parts)-1]
}

func (f *fates) read(l *log.Log) {
	if l.EndOffset < f.upTo { // a new leader that never had the rest
		f.upTo = l.EndOffset
		f.list = slices.DeleteFunc(f.list, func(x fate) bool { return x.base >= f.upTo })
	}
	for i := range l.Segments {
		s := &l.Segments[i]
		if l.NextBase(i) <= f.upTo {
			continue
		}
		for j := s.Find(f.upTo); j < len(s.Batches); j++ {
			if b := &s.Batches[j]; b.BaseOffset >= f.upTo {
				f.take(b)
			}
		}
	}
	f.upTo = l.EndOffset
}

// take notes a batch of a transaction, or the end of all that are open of its producer.
func (f *fates) take(b *record.Batch) {
	switch {
	case !b.Attributes.Transactional():
	case !b.Attributes.Control():
		f.list = append(f.list, fate{producer: b.ProducerID, base: b.BaseOffset})
	default:
		c, err := record.ParseControl(*b)
		for i := range f.list {
			x := &f.list[i]
			if err == nil && c.EndsTransaction() && !x.ended && x.producer == b.ProducerID {
				x.ended, x.end = true, c.Type
			}
		}
	}
}

// Broken compares what the in-sync replicas make of each batch with what became of it, and forgets
// those that no disk holds any more.
func (f *Fates) Broken(w *world.World) []event.Violation {
	var r report
	for i := range f.parts {
		p := &f.parts[i]
		p.list = slices.DeleteFunc(p.list, func(x fate) bool {
			return x.ended && !r.judge(&w.Clusters[p.cluster], p.tp, x)
		})
	}
	return r.broken
}

// judge looks for a batch on every replica and tells whether one holds it.
func (r *report) judge(in *world.Cluster, tp api.TP, x fate) (held bool) {
	isr := in.Partition(tp.Topic, tp.Partition).ISR
	for _, b := range in.Brokers {
		rep := b.Replica(tp.Topic, tp.Partition)
		if rep == nil {
			continue
		}
		at := batchAt(rep.Log, x.base)
		if at == nil || at.BaseOffset != x.base || at.ProducerID != x.producer ||
			at.Count == 0 {
			continue
		}
		held = true
		if !b.Up || !slices.Contains(isr, b.ID) || x.base >= rep.Log.LastStableOffset() {
			continue
		}
		name := CommittedStays
		if x.end == record.ControlAbort {
			name = AbortedStays
		}
		if withheld(rep.Log, at) != (x.end == record.ControlAbort) {
			r.about(tp, b.ID)
			r.add(name, x.base, rep.Log.LastStableOffset())
		}
	}
	return held
}

// withheld tells whether a log calls a batch aborted.
func withheld(l *log.Log, b *record.Batch) bool {
	if !b.Attributes.Transactional() {
		return false
	}
	for i := range l.Segments {
		for _, t := range l.Segments[i].TxnIndex {
			if t.ProducerID == b.ProducerID && t.FirstOffset <= b.BaseOffset &&
				b.BaseOffset <= t.LastOffset {
				return true
			}
		}
	}
	return false
}
