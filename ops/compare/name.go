package compare

import (
	"highwater/core/log"
	"highwater/ops/inspect"
)

// subject is a key that is told, with the newest record that is read and the newest one that is
// hidden in each replica.
type subject struct {
	newest
	name         []byte
	read, hidden [2]trace
}

// naming reads the replicas once more for the few keys that are told.
type naming struct {
	c    *comparison
	list []subject
	at   map[uint64]int
}

func (n *naming) busy() bool { return true }

func (n *naming) both(x, y *item) {
	for side, record := range [2]*item{x, y} {
		if t := n.take(side, record); t != nil {
			t.shared = x.key == y.key && x.value == y.value
		}
	}
}

func (n *naming) one(side int, x *item) { n.take(side, x) }

// take starts a trace if the record is the one that is read for a key, or a hidden one.
func (n *naming) take(side int, x *item) *trace {
	i, ok := n.at[x.key]
	if !ok || x.control {
		return nil
	}
	t := &n.list[i].hidden[side]
	newest := n.list[i].newest.at[side]
	switch {
	case newest != none && newest>>1 == x.offset:
		t = &n.list[i].read[side]
	case x.state == committed:
		return nil
	}
	*t = newTrace(x.offset, none, x.epoch)
	t.misindexed = x.misindexed
	if x.transactional {
		t.producer = x.producer
	}
	if t == &n.list[i].read[side] {
		key, reading := n.c.sides[side].recordAt(x.offset)
		n.list[i].name, t.value, t.size = key, reading.Value, reading.Size
	}
	return t
}

// transactional returns the traces of transactional records, by replica.
func (n *naming) transactional() (traces [2][]*trace) {
	for i := range n.list {
		for side := range traces {
			for _, t := range []*trace{&n.list[i].read[side], &n.list[i].hidden[side]} {
				if t.producer != none {
					traces[side] = append(traces[side], t)
				}
			}
		}
	}
	return traces
}

// name tells the differences between the tables one by one.
func (c *comparison) name(keys []newest) {
	n := naming{c: c, at: map[uint64]int{}, list: make([]subject, len(keys))}
	for i, key := range keys {
		nothing := [2]trace{{offset: none, producer: none}, {offset: none, producer: none}}
		n.at[key.key] = i
		n.list[i] = subject{newest: key, read: nothing, hidden: nothing}
	}
	c.walk(&n)
	c.followTransactions(n.transactional())
	longer := c.longer()
	aborted := map[marker]bool{}
	verdicts := make([]verdict, len(keys))
	for i := range n.list {
		s := &n.list[i]
		read := &s.read[s.newer()]
		verdicts[i] = s.judge(c.opt.Uncompacted, began(longer[s.newer()], read.offset))
		if verdicts[i].kind == AbortedBecomesCommitted {
			aborted[read.own] = true
		}
	}
	for i, v := range verdicts {
		s := &n.list[i]
		// What one transaction has written shares its fate.
		t := &s.read[v.replica]
		if v.kind == DeletedComesBack && v.replica == s.newer() && t.gap && aborted[t.own] {
			v.kind = AbortedBecomesCommitted
		}
		c.found(s.divergence(v))
	}
}

// divergence tells a key with what both give for it.
func (s *subject) divergence(v verdict) Divergence {
	k, replica := v.kind, v.replica
	d := Divergence{Kind: k, Replica: replica, Key: s.name, Producer: none,
		ambiguous: v.ambiguous, otherwise: v.otherwise}
	for i := range d.Readings {
		t := &s.read[i]
		d.Readings[i] = Reading{Offset: none}
		if t.offset != none {
			d.Readings[i] = Reading{Offset: t.offset, Value: t.value, Size: t.size}
		}
	}
	d.Offset = max(d.Readings[0].Offset, d.Readings[1].Offset)
	if t := &s.read[replica]; t.offset != none {
		d.Offset = t.offset
	}
	if t := &s.read[replica]; k == AbortedBecomesCommitted {
		d.Producer = t.producer
	}
	if t := &s.hidden[replica]; k == CommittedBecomesAborted && t.offset != none {
		d.Offset, d.Producer = t.offset, t.producer
	}
	if t := &s.read[1-replica]; k == CommittedBecomesAborted && t.shared && replica != s.newer() {
		d.Offset, d.Producer = t.offset, t.producer
	}
	d.WrongIndex = k == AbortedBecomesCommitted && s.read[replica].misindexed ||
		k == CommittedBecomesAborted && s.hidden[replica].misindexed
	return d
}

// longer finds the aborted transactions that begin earlier in one replica than in the other, by
// their transaction indexes: there a marker between the two beginnings is missing. What was aborted
// by mistake may have been cleaned away since.
func (c *comparison) longer() (found [2][]log.AbortedTxn) {
	first := [2]map[int64]int64{{}, {}}
	for i := range first {
		inspect.Aborted(c.files[i], func(t log.AbortedTxn) {
			first[i][t.LastOffset] = t.FirstOffset
		})
	}
	for i := range found {
		inspect.Aborted(c.files[i], func(t log.AbortedTxn) {
			if at, ok := first[1-i][t.LastOffset]; ok && t.FirstOffset < at {
				found[i] = append(found[i], t)
			}
		})
	}
	return found
}

// began tells that one of the transactions began behind an offset.
func began(list []log.AbortedTxn, offset int64) bool {
	for i := range list {
		if list[i].FirstOffset > offset {
			return true
		}
	}
	return false
}
