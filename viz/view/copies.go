package view

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// Copies are what every replica has ever held, what producers were told, and what some replica will
// never learn, read off a run. A world says what is in a log now, but not whether a record that is
// missing there has been cleaned away or never came.
type Copies struct {
	// Held are the records that replicas got, in the order in which they got them.
	Held []Copy
	// Acks are the records whose writing was confirmed, in the order of the answers.
	Acks []Copy
	// Misses are the records whose last copy went while a replica that needs them was away.
	Misses []Copy
	// Attempts are the cleaners' rulings by an MTRO or an MXRO, in order, and the passes that
	// have found nothing to remove.
	Attempts []Attempt
	// Outline is set by a caller that knows the stops of the run.
	Outline Outline
}

// Copy is a record of a partition, a broker that it is about, and a step.
type Copy struct {
	Step        int
	Node        api.NodeID
	Topic, Part int32
	Record
}

// Attempt is a tombstone or a marker that a cleaner has removed below a limit, or has had to keep,
// or a pass that has not begun.
type Attempt struct {
	Step int
	// Event has its offset in From, and the limit in B.
	Event event.Event
}

// copiesMax bounds how many copies are remembered. Of a run with more nothing is told: half a
// memory would say of records that they never came.
const copiesMax = 1 << 12

// NewCopies reads a run from its first step to its last, and gives every key that some replica held
// its number in the overview, which knows those of one history only.
func NewCopies(src Source, over *Overview, cache *Cache) *Copies {
	c := &Copies{}
	for n := 1; n <= src.Len(); n++ {
		st := src.Step(n)
		isBurst := quiet(&st)
		var w *world.World
		for i := range st.Events {
			e := &st.Events[i]
			switch e.Why {
			case why.TombstoneAboveLimit, why.MarkerAboveLimit,
				why.TombstoneAgreed, why.MarkerAgreed,
				why.NothingToClean, why.BoundByHighWatermark:
				c.Attempts = append(c.Attempts, Attempt{Step: n, Event: *e})
			}
			switch e.Kind {
			case event.Appended, event.Fetched, event.RecordRemoved:
			default:
				continue
			}
			if w == nil {
				w = src.World(n)
			}
			if e.Kind == event.RecordRemoved {
				c.miss(n, e, w)
				continue
			}
			from := len(c.Held)
			c.hold(n, e, cluster.Log(w, e.Node, e.Topic, e.Part), cache)
			for _, held := range c.Held[from:] { // a burst lasts until all is answered
				tp := api.TP{Topic: e.Topic, Partition: e.Part}
				if e.Peer.IsClient() && isBurst && w.IsAcknowledged(e.Node, tp, held.Offset) {
					c.Acks = append(c.Acks, held)
				}
			}
			if len(c.Held) > copiesMax {
				return &Copies{}
			}
		}
	}
	for i := range over.Deliveries.Batches {
		if b := &over.Deliveries.Batches[i]; b.Fate == FateAcked {
			c.acked(b)
		}
	}
	sorting.Stable(c.Acks, func(a, b Copy) int { return a.Step - b.Step })
	for i := range c.Held {
		if r := &c.Held[i]; !r.NoKey && (r.Kind == KindValue || r.Kind == KindTombstone) {
			over.name(r.Key)
			over.meet(r.Key, r.Step)
		}
	}
	return c
}

// hold notes the records that an event brought to a replica. A batch that a cleaner has emptied
// brings none.
func (c *Copies) hold(n int, e *event.Event, l *log.Log, cache *Cache) {
	cache.EachIn(l, e.From, e.To+1, func(r *Record) {
		if r.Kind != KindEmpty {
			c.Held = append(c.Held, Copy{n, e.Node, e.Topic, e.Part, *r})
		}
	})
}

// acked notes the records of a batch that a producer was told is written, whatever became of them.
func (c *Copies) acked(b *Batch) {
	for i := range b.Records {
		r := &b.Records[i]
		kind := KindValue
		if r.Null {
			kind = KindTombstone
		}
		c.Acks = append(c.Acks, Copy{Step: b.Ended, Topic: b.Topic, Part: b.Part,
			Record: Record{Offset: b.Offset + int64(i), Key: r.Key, Value: r.Value, NoKey: r.NoKey,
				Kind: kind}})
	}
}

// miss notes the replicas that can no longer get the record which a pass has removed, and need it.
func (c *Copies) miss(n int, e *event.Event, w *world.World) {
	was := c.Last(e.Topic, e.Part, e.From, n)
	if was == nil {
		return
	}
	ending, ok := was.Ending()
	if !ok {
		return
	}
	var logs []*log.Log
	for r := range cluster.AssignedIn(w, e.Node.Cluster(), e.Topic, e.Part) {
		logs = append(logs, r.Log)
	}
	for r := range cluster.AssignedIn(w, e.Node.Cluster(), e.Topic, e.Part) {
		if ending.MissedBy(r.Log, logs) && c.MissOf(r.Node, e.Topic, e.Part, e.From, n) == nil {
			c.Misses = append(c.Misses, Copy{n, r.Node, e.Topic, e.Part, was.Record})
		}
	}
}

// Ending is a tombstone or a marker as the core judges it. ok is false for any other record.
func (r *Record) Ending() (e world.Ending, ok bool) {
	e = world.Ending{Offset: r.Offset, Key: r.Key, ProducerID: r.Pid,
		Marker: r.Kind == KindCommit || r.Kind == KindAbort, Commits: r.Kind == KindCommit}
	return e, e.Marker || r.Kind == KindTombstone && !r.NoKey
}

// In returns the copies of one cluster.
func (c *Copies) In(at int) *Copies {
	only := func(list []Copy) []Copy {
		elsewhere := func(x Copy) bool { return x.Node.Cluster() != at }
		return slices.DeleteFunc(slices.Clone(list), elsewhere)
	}
	return &Copies{Held: only(c.Held), Acks: only(c.Acks), Misses: only(c.Misses),
		Attempts: c.Attempts, Outline: c.Outline}
}

// Last is the record that was the last to come to an offset up to a step, nil if none did.
func (c *Copies) Last(topic, part int32, offset int64, step int) *Copy {
	return find(c.Held, step, func(h *Copy) bool {
		return h.Topic == topic && h.Part == part && h.Offset == offset
	})
}

// Had tells that a replica has held a record up to a step.
func (c *Copies) Had(node api.NodeID, topic, part int32, r *Record, step int) bool {
	return find(c.Held, step, func(h *Copy) bool {
		return h.Node == node && h.Topic == topic && h.Part == part && h.Record == *r
	}) != nil
}

// MissOf is what a replica will never learn of an offset, as far as it is clear after a step.
func (c *Copies) MissOf(node api.NodeID, topic, part int32, offset int64, step int) *Copy {
	return find(c.Misses, step, func(m *Copy) bool {
		return m.Node == node && m.Topic == topic && m.Part == part && m.Offset == offset
	})
}

func find(list []Copy, step int, fits func(*Copy) bool) *Copy {
	for i := len(list) - 1; i >= 0; i-- {
		if list[i].Step <= step && fits(&list[i]) {
			return &list[i]
		}
	}
	return nil
}
