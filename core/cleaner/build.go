package cleaner

import (
	"crypto/md5"
	"errors"
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
)

// errFull ends the walk over a batch when the offset map takes no further record.
var errFull = errors.New("the offset map is full")

// buildMap reads the dirty part into the offset map (Cleaner.buildOffsetMap). It stops at once
// when the map is full, even in the middle of a batch.
func (p *pass) buildMap() {
	from, to := p.plan.Choice.FirstDirty, p.plan.Choice.FirstUncleanable
	segments := p.l.Segments
	first := floor(segments, from)
	txns := newTxnTracker()
	txns.add(p.abortedFrom(&segments[first], from, to))
	for i := first; i < len(segments) && segments[i].BaseOffset < to; i++ {
		next := to
		if i+1 < len(segments) {
			next = min(next, segments[i+1].BaseOffset)
		}
		p.scanner.mapBatches(&segments[i], segments[i].IndexedBatch(from), txns)
		if !p.plan.Full {
			p.tail(&segments[i])
		}
		if p.plan.Full || p.dead() {
			break
		}
		// Offsets between the last batch and the next segment hold nothing (KAFKA-8764).
		p.m.UpdateLatest(next - 1)
	}
	p.plan.LatestOffset = p.m.Latest()
	p.plan.EndOffset = p.m.Latest() + 1
	p.plan.MapBytes = p.m.Bytes()
	p.plan.Stats.Keys = p.m.Size()
}

// abortedFrom lists the aborted transactions of the dirty part. Kafka lists those too whose ABORT
// lies before the batch with which reading begins: nothing ends them then, and the next batches
// of their producers count as aborted.
func (p *pass) abortedFrom(s *log.Segment, from, to int64) []log.AbortedTxn {
	txns := collectAborted(p.l, from, to)
	at := s.IndexedBatch(from)
	if !p.settings.Mended || at == s.BatchCount() {
		return txns
	}
	begin := s.Batch(at).BaseOffset
	return slices.DeleteFunc(txns, func(t log.AbortedTxn) bool { return t.LastOffset < begin })
}

func (p *pass) mapBatches(s *log.Segment, first int, txns *txnTracker) {
	for i := first; i < s.BatchCount(); i++ {
		b := s.Batch(i)
		if !p.mapBatch(s, b, txns, func() error { return p.walk(b, p.onKey) }) {
			return
		}
	}
}

// walk decodes the records of a batch within the topic's max.decompressed.message.bytes.
func (p *pass) walk(b *record.Batch, f func(*record.Record) error) error {
	if err := p.scratch.Walk(b, f); err != nil {
		return err
	}
	return p.l.Config.CheckRecordSize(&p.scratch)
}

// mapBatch calls put if the records of a batch belong in the map. It reports whether to continue.
func (p *pass) mapBatch(s *log.Segment, b *record.Batch, txns *txnTracker, put func() error) bool {
	var err error
	if b.Control() {
		_, err = txns.onControl(b)
	} else if !txns.onData(&b.Header).discard {
		err = put()
	}
	switch {
	case err == errFull:
		p.plan.Full = true
	case err != nil:
		p.die(s, b, err)
	case b.LastOffset() >= p.plan.Choice.FirstDirty:
		p.m.UpdateLatest(b.LastOffset())
	}
	return err == nil
}

// mapKey returns a record's entry for the map. Its offset is -1 if the record has no place there.
func (p *pass) mapKey(r *record.Record) hashed {
	if r.Key == nil || r.Offset < p.plan.Choice.FirstDirty {
		return hashed{offset: -1}
	}
	return hashed{p.hash(r.Key), r.Offset}
}

func (p *pass) hash(key []byte) [hashSize]byte {
	if p.host != nil {
		return p.host.Hash(key)
	}
	return md5.Sum(key)
}

// mapRecord puts one record into the map. The limit is asked before the put, so that a full map
// does not even take a record of a key that it has.
func (p *pass) mapRecord(k hashed) error {
	if k.offset >= 0 {
		if p.m.Full() {
			return errFull
		}
		p.m.put(k)
	}
	p.plan.Stats.MapRecords++
	return nil
}

// die ends the pass at a batch that cannot be read.
func (p *pass) die(s *log.Segment, b *record.Batch, err error) {
	p.plan.Death = &Death{
		Why: why.CleanedUnreadable, Segment: s.BaseOffset, Offset: b.BaseOffset,
		Text: err.Error(), Own: record.IsOverLimit(err),
	}
}

// tail ends the pass at bytes after the last complete batch: Kafka's cleaner grows its buffer for
// them in vain (Cleaner.growBuffersOrFail).
func (p *pass) tail(s *log.Segment) {
	if s.TailSize() == 0 || p.dead() {
		return
	}
	p.plan.Death = &Death{
		Why: why.CleanedUnreadable, Segment: s.BaseOffset, Offset: nextOffset(s),
		A:    int64(s.TailSize()),
		Text: fmt.Sprintf("%d bytes at the end are no batch", s.TailSize()),
	}
}

func (p *pass) dead() bool { return p.plan.Death != nil }
