package view

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// Source is a run: trace.Timeline is one.
type Source interface {
	Len() int
	Step(n int) event.Step
	World(n int) *world.World
}

// Overview knows the keys of a run in the order of their first appearance, and which offsets hold
// records that a reader wants to tell apart. It depends on the run only, never on a moment, so a
// key keeps its colour and a column its width from the first step to the last.
type Overview struct {
	Keys       map[string]int // order of first appearance
	series     []string       // the first names that keys share before their numbers
	tints      map[string]int // of the first keys that are not customers
	counts     map[string]int // how often it was written
	firstStep  map[string]int // when it was first sent or written
	single     map[int]int    // by step: values whose key is written once
	ends       []deletedFile
	Prefix     map[int32][2]string // common beginnings of keys and values, by topic
	outages    []downtime
	weights    map[[2]int32]weight
	Deliveries *Deliveries // what was sent, and what became of it
	// SharedColours lets keys share a colour, as they do in a run whose keys are not known ahead.
	SharedColours bool
	// Renamed are the keys that an author has named, which keep colours of their own.
	Renamed []string
}

// weight is the size of batches that were written to a partition.
type weight struct{ bytes, batches int64 }

// MeanBatch is how many bytes the batches of a partition have on average, over the whole run.
func (c *Overview) MeanBatch(topic, part int32) int64 {
	w := c.weights[[2]int32{topic, part}]
	return w.bytes / max(w.batches, 1)
}

// deletedFile is a segment that now waits as .deleted.
type deletedFile struct {
	node        api.NodeID
	topic, part int32
	base        int64
	reason      why.Why
}

// tinted is how many keys have a colour of their own.
const tinted = subject.Grey + 1

// plainMin is how many records of one kind in a row are drawn as a run.
const plainMin = 6

// stepsMax bounds how many worlds are looked at: a run of thousands of steps is sampled.
const stepsMax = 600

// NewOverview reads a run from its first step to its last.
func NewOverview(src Source, cache *Cache) *Overview {
	c := &Overview{Keys: map[string]int{}, counts: map[string]int{}, Prefix: map[int32][2]string{},
		weights: map[[2]int32]weight{}, firstStep: map[string]int{}}
	var seen []seenRecord
	stride := 1 + src.Len()/stepsMax
	next := map[[2]int32]int64{}
	for n := 1; n <= src.Len(); n++ {
		st := src.Step(n)
		appends, leaves := c.scan(&st)
		if !appends && !leaves || n%stride != 0 && n != src.Len() && !leaves {
			continue
		}
		w := src.World(n)
		if appends || stride > 1 {
			seen = c.read(w, n, next, seen, cache)
		}
		if leaves {
			c.remember(src.World(n-1), st)
		}
	}
	c.Deliveries = newDeliveries(src, cache)
	for i := range c.Deliveries.Sends { // before logs, so that both sides of a comparison agree
		if r := &c.Deliveries.Sends[i]; !r.Record.NoKey && r.Call.Batch > 0 {
			c.name(r.Record.Key)
			c.meet(r.Record.Key, r.Step)
		}
	}
	c.classify(seen)
	return c
}

// seenRecord is a record as it was first seen.
type seenRecord struct {
	topic, part int32
	off         int64
	step        int
	key, val    string
	special     bool // not a plain value
	internal    bool // of an internal topic, whose keys must not use up the colours
}

// scan notes the batches and outages of a step, and reports whether a log grows or loses a file.
func (c *Overview) scan(st *event.Step) (appends, leaves bool) {
	for i := range st.Events {
		switch e := &st.Events[i]; e.Kind {
		case event.Appended:
			id := [2]int32{e.Topic, e.Part}
			w := c.weights[id]
			c.weights[id] = weight{w.bytes + e.A, w.batches + 1}
			appends = true
		case event.Fetched:
			appends = true
		case event.SegmentRemoved, event.GroupSwapped, event.RemoteRemoved:
			leaves = true
		case event.BrokerDown, event.BrokerPaused:
			c.outages = append(c.outages, downtime{step: st.N, node: e.Node, at: st.At,
				isStall: e.Kind == event.BrokerPaused})
		}
	}
	return appends, leaves
}

// read takes in the records that every partition has got since the last look.
func (c *Overview) read(w *world.World, step int, next map[[2]int32]int64, seen []seenRecord,
	cache *Cache) []seenRecord {
	for rep := range cluster.Replicas(w) {
		id := [2]int32{rep.Topic, rep.Part}
		end := rep.Log.EndOffset
		if end <= next[id] || len(seen) > decodeMax {
			continue
		}
		internal := cluster.Topic(w, rep.Topic).Internal()
		cache.EachIn(rep.Log, next[id], end, func(r *Record) {
			seen = c.note(seen, step, id, r)
			seen[len(seen)-1].internal = internal
		})
		next[id] = end
	}
	return seen
}

func (c *Overview) note(seen []seenRecord, step int, id [2]int32, r *Record) []seenRecord {
	if !r.NoKey && (r.Kind == KindValue || r.Kind == KindTombstone) {
		c.counts[r.Key]++
		c.meet(r.Key, step)
	}
	return append(seen, seenRecord{topic: id[0], part: id[1], off: r.Offset, step: step, key: r.Key,
		val: r.Value, special: r.Kind != KindValue || r.Txn})
}

// classify numbers the keys in the order of their first appearance, except those of plain records:
// values of a burst whose key is written once, or that have none.
func (c *Overview) classify(seen []seenRecord) {
	c.bursts(seen)
	for i := range seen {
		if r := &seen[i]; r.key != "" && !r.internal && !c.plain(r) {
			c.name(r.key)
		}
	}
	sorting.Stable(seen, func(a, b seenRecord) int {
		return cmp.Or(cmp.Compare(a.topic, b.topic), cmp.Compare(a.part, b.part),
			cmp.Compare(a.off, b.off))
	})
	for i := 0; i < len(seen); {
		j := i
		for j < len(seen) && seen[j].topic == seen[i].topic && seen[j].part == seen[i].part {
			j++
		}
		c.learnPrefix(seen[i:j])
		i = j
	}
}

// seriesMax is how many series of numbered keys get colours of their own.
const seriesMax = 3

// name gives a key its number, once.
func (c *Overview) name(key string) {
	if _, ok := c.Keys[key]; !ok {
		c.Keys[key] = len(c.Keys)
		series := subject.Series(key)
		if series != key && len(c.series) < seriesMax && !slices.Contains(c.series, series) {
			c.series = append(c.series, series)
		}
		c.assignTint(key)
	}
}

// bursts counts how many values with a key of their own each step brought.
func (c *Overview) bursts(seen []seenRecord) {
	c.single = map[int]int{}
	for i := range seen {
		if r := &seen[i]; !r.special && (r.key == "" || c.counts[r.key] == 1) {
			c.single[r.step]++
		}
	}
}

func (c *Overview) plain(r *seenRecord) bool {
	if r.special {
		return false
	}
	return r.key == "" || c.counts[r.key] == 1 && c.single[r.step] >= plainMin
}

// learnPrefix finds what all telling keys and values of a topic begin with, up to the last
// separator or digit boundary: narrow cells leave it out.
func (c *Overview) learnPrefix(recs []seenRecord) {
	var keys, vals []string
	for i := range recs {
		if r := &recs[i]; !c.plain(r) && r.key != "" {
			keys = append(keys, r.key)
			if r.val != "" {
				vals = append(vals, r.val)
			}
		}
	}
	c.Prefix[recs[0].topic] = [2]string{commonPrefix(keys), commonPrefix(vals)}
}

func commonPrefix(list []string) string {
	if len(list) < 2 {
		return ""
	}
	p := list[0]
	for _, s := range list[1:] {
		n := 0
		for n < len(p) && n < len(s) && p[n] == s[n] {
			n++
		}
		p = p[:n]
	}
	for n := len(p); n > 0; n-- { // not within a number or a rune
		if b := p[n-1]; (b < '0' || b > '9') && b < 0x80 {
			return p[:n]
		}
	}
	return ""
}

// remember notes the segments that a step takes away.
func (c *Overview) remember(before *world.World, st event.Step) {
	for _, e := range st.Events {
		if e.Kind == event.RemoteRemoved {
			c.ends = append(c.ends, deletedFile{topic: e.Topic, part: e.Part, base: e.From,
				reason: e.Why})
		}
		if e.Kind != event.SegmentRemoved && e.Kind != event.GroupSwapped {
			continue
		}
		l := cluster.Log(before, e.Node, e.Topic, e.Part)
		if l == nil {
			continue
		}
		for i := range l.Segments {
			s := &l.Segments[i]
			last := e.To
			if e.Kind == event.SegmentRemoved {
				last = e.From
			}
			if s.BaseOffset >= e.From && s.BaseOffset <= last {
				c.ends = append(c.ends, deletedFile{node: e.Node, topic: e.Topic, part: e.Part,
					base: s.BaseOffset, reason: e.Why})
			}
		}
	}
}

// DeletedBelowStart reports whether a segment before an offset goes because the log's start was
// moved past it, and not by that log's retention.
func (c *Overview) DeletedBelowStart(node api.NodeID, tp api.TP, before int64) bool {
	return slices.ContainsFunc(c.ends, func(f deletedFile) bool {
		return f.node == node && f.topic == tp.Topic && f.part == tp.Partition && f.base < before &&
			f.reason == why.BelowLogStart
	})
}

// ExpiredInStore reports whether retention removes a segment before an offset from remote storage.
func (c *Overview) ExpiredInStore(tp api.TP, before int64) bool {
	return slices.ContainsFunc(c.ends, func(f deletedFile) bool {
		return f.topic == tp.Topic && f.part == tp.Partition && f.base < before &&
			(f.reason == why.TotalRetentionMs || f.reason == why.TotalRetentionBytes)
	})
}

// Tint is the place of a key in the cycle of colours, -1 if it shares the neutral one.
func (c *Overview) Tint(key string) int {
	if asked := subject.Colour(key); c.SharedColours || asked < subject.FirstShared {
		return asked
	}
	if tint, ok := c.tints[key]; ok {
		return tint
	}
	return c.lentTint(key)
}
