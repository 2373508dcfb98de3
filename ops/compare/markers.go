package compare

import (
	"math"
	"slices"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// marker ends a transaction.
type marker struct {
	offset int64
	commit bool
}

// noMarker sorts after every marker.
var noMarker = marker{offset: math.MaxInt64}

// trace is one record of a key, and what both replicas show about its transaction.
type trace struct {
	offset int64
	// producer is none unless the record is transactional.
	producer int64
	epoch    int16
	// value is the beginning of the record's value, and size its length.
	value []byte
	size  int
	// shared says that the other replica holds the record too.
	shared bool
	// misindexed says that its replica's transaction index contradicts the marker.
	misindexed bool

	// own is the producer's next marker in the record's replica. first is the earliest one in
	// either replica.
	own, first marker
	// gap says that the transaction may have ended before first, at an offset that neither has.
	gap bool
	// ended says that it did: an emptied marker or a later producer epoch follows the record.
	ended bool
	// bumped says that first has the next producer epoch, as under transaction.version 2.
	bumped bool
}

func newTrace(offset, producer int64, epoch int16) trace {
	return trace{offset: offset, producer: producer, epoch: epoch, own: noMarker, first: noMarker}
}

// provenCommitted reports that the record was committed, whatever either replica has missed.
func (t *trace) provenCommitted() bool { return t.producer == none || !t.gap && t.first.commit }

func (t *trace) provenAborted() bool {
	return t.producer != none && !t.gap && t.first != noMarker && !t.first.commit
}

// lacksMarker reports that the record's replica missed its marker, probably of the given type.
func (t *trace) lacksMarker(commit bool) bool {
	return t.ended || t.first.offset < t.own.offset && t.first.commit == commit
}

// follow looks at a later batch of the record's producer. lastGap is the highest offset before the
// batch that neither replica has.
func (t *trace) follow(e *inspect.Entry, own bool, lastGap int64) {
	isMarker := e.Control() && e.Count > 0 && e.Marker.EndsTransaction()
	m := marker{e.BaseOffset, e.Marker.Type == record.ControlCommit}
	if isMarker && own {
		t.own = m
	}
	if t.first != noMarker {
		return
	}
	t.gap = t.gap || lastGap > t.offset
	lastEpoch := int(t.epoch)
	if e.Control() {
		lastEpoch++
	}
	switch {
	case e.Control() && e.Count == 0:
		t.gap, t.ended = true, true
	case t.gap && int(e.ProducerEpoch) > lastEpoch:
		t.ended = true
	}
	if isMarker {
		t.first, t.bumped = m, e.ProducerEpoch > t.epoch
	}
}

// followTransactions completes the traces of each replica from the batch headers of both. It
// returns the highest offset below each log end that neither replica has.
func (c *comparison) followTransactions(traces [2][]*trace) (lastGaps [2]int64) {
	if len(traces[0])+len(traces[1]) == 0 {
		return lastGaps
	}
	open := [2]map[int64][]*trace{{}, {}}
	for side, list := range traces {
		for _, t := range list {
			open[side][t.producer] = append(open[side][t.producer], t)
		}
	}
	next := c.report.From
	skipTo := func(offset int64) {
		for side, s := range c.sides {
			if end := min(offset, s.End); end > next {
				lastGaps[side] = end - 1
			}
		}
	}
	c.eachBatch(func(side int, e *inspect.Entry) {
		skipTo(e.BaseOffset)
		next = max(next, e.NextOffset())
		for owner := range open {
			if list := open[owner][e.ProducerID]; len(list) > 0 {
				open[owner][e.ProducerID] = slices.DeleteFunc(list, func(t *trace) bool {
					if e.BaseOffset > t.offset {
						t.follow(e, side == owner, max(lastGaps[0], lastGaps[1]))
					}
					return t.own != noMarker
				})
			}
		}
	})
	skipTo(math.MaxInt64)
	return lastGaps
}

// forked reports that the replicas followed different leaders: merged by offset, their leader
// epochs decrease somewhere. A higher offset is then no proof of a newer record.
func (c *comparison) forked() (forked bool) {
	latest := [2]struct {
		epoch int32
		next  int64
	}{}
	c.eachBatch(func(side int, e *inspect.Entry) {
		other := latest[1-side]
		if e.LeaderEpoch >= 0 {
			forked = forked || e.LeaderEpoch < other.epoch ||
				e.LeaderEpoch > other.epoch && e.BaseOffset < other.next
			latest[side].epoch, latest[side].next = e.LeaderEpoch, e.NextOffset()
		}
	})
	return forked
}

// eachBatch visits the batches of both replicas by base offset.
func (c *comparison) eachBatch(visit func(side int, e *inspect.Entry)) {
	a, b := c.sides[0], c.sides[1]
	a.rewind()
	b.rewind()
	for more := [2]bool{a.advance(), b.advance()}; more[0] || more[1]; {
		side := 0
		if !more[0] || more[1] && b.batch.BaseOffset < a.batch.BaseOffset {
			side = 1
		}
		visit(side, &c.sides[side].batch)
		more[side] = c.sides[side].advance()
	}
}
