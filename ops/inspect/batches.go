package inspect

import (
	"fmt"
	"math"
	"sort"

	"highwater/core/record"
)

// count adds a batch to the numbers of its segment.
func (w *walker) count(s *Segment, e *Entry) {
	s.Batches++
	s.Records += e.Records
	s.LargestRecord = max(s.LargestRecord, e.largest)
	if c := e.Codec(); c.Known() {
		x := &s.Codecs[c]
		x.Batches++
		x.Records += e.Records
		x.Stored += e.Stored
		x.Decoded += e.Decoded
	}
	if e.MaxTimestamp >= 0 {
		s.MinTimestamp = min(s.MinTimestamp, e.MaxTimestamp)
		s.MaxTimestamp = max(s.MaxTimestamp, e.MaxTimestamp)
	}
	if s.Batches == 1 {
		s.FirstTimestamp = e.MaxTimestamp
	}
	if e.Count > 0 && !e.Control() {
		w.heard = e.NextOffset()
	}
	if ms, ok := e.DeleteHorizon(); ok {
		s.LastHorizon = max(s.LastHorizon, ms)
	}
	for _, x := range []struct {
		is bool
		n  *int64
	}{
		{e.Control(), &s.Control}, {e.Transactional(), &s.Transactional}, {e.Count == 0, &s.Empty},
		{e.Attributes.HasDeleteHorizon(), &s.Horizons}, {e.Legacy(), &s.Legacy},
		{e.Unread != "", &s.Unread},
	} {
		if x.is {
			*x.n++
		}
	}
	if !e.Legacy() && (e.Attributes.HasDeleteHorizon() || e.Count != e.LastOffsetDelta+1) {
		w.compacted = true
	}
}

// odd reports what a reader accepts but should not be there.
func (w *walker) odd(s *Segment, e *Entry) {
	tell := func(l Level, key, what, kafka string) {
		w.found.add(Finding{
			Level: l, Key: key, File: s.File, Position: e.Position, First: e.BaseOffset,
			Last: e.LastOffset(), What: what, Kafka: kafka,
		})
	}
	switch {
	case e.Legacy():
		tell(Warning, "log-old-format", fmt.Sprintf("a message in legacy format v%d, %d bytes",
			e.Magic, e.Size()), "Brokers can read it, and compaction converts it to format "+
			"v2 (KIP-724).")
	case e.Magic > record.Magic:
		tell(Error, "log-magic", fmt.Sprintf("invalid magic %d: the latest message format "+
			"is v2", e.Magic),
			"The CRC does not cover this byte. Recovery treats the batch as v2; followers "+
				"and consumers get CorruptRecordException: Invalid magic.")
	}
	if e.Odd != "" {
		tell(Error, "log-record-offsets", e.Odd, "Brokers do not validate stored record "+
			"offsets; consumers and the cleaner use them as they are.")
	}
	if !e.Legacy() && int64(e.Count) > int64(e.LastOffsetDelta)+1 {
		tell(Warning, "log-count", fmt.Sprintf("%d records for the offsets %d..%d", e.Count,
			e.BaseOffset, e.LastOffset()), "A leader would reject this batch from a producer.")
	}
	if e.Unread != "" && !e.Legacy() {
		tell(Note, "log-unread", e.Unread, "Its records were not checked.")
	}
	if u := e.Attributes.Unknown(); u != 0 && !e.Legacy() {
		tell(Note, "log-attributes", fmt.Sprintf("unknown attribute bits %#04x", uint16(u)),
			"Brokers ignore these bits and drop them when they rewrite the batch.")
	}
}

// offsets checks the place of the batch in the log. It returns false if the batch has none.
func (w *walker) offsets(s *Segment, p *parts, e *Entry) bool {
	tell := func(key, what, kafka string) {
		w.found.add(Finding{
			Level: Error, Key: key, File: s.File, Position: e.Position, First: e.BaseOffset,
			Last: e.LastOffset(), What: what, Kafka: kafka,
		})
	}
	last := e.LastOffset()
	if last < e.BaseOffset || p.named &&
		(e.BaseOffset < p.base || last-p.base > math.MaxInt32) {
		tell("log-range", fmt.Sprintf("offsets %d..%d are out of range for a segment with "+
			"base offset %d",
			e.BaseOffset, last, p.base),
			"After a crash, the log fails to load if the last offset is below the base "+
				"offset or more than 2147483647 above it.")
		w.broken = true
		return false
	}
	if p.nextBase != NoOffset && last >= p.nextBase {
		tell("log-overlap", fmt.Sprintf("offsets %d..%d overlap the next segment, whose "+
			"base offset is %d", e.BaseOffset, last, p.nextBase),
			"Consumers may skip some offsets or read them twice.")
		w.broken = true
		return false
	}
	if s.First == NoOffset {
		s.First = e.BaseOffset
	}
	s.Last = max(s.Last, last)
	switch {
	case w.expected == NoOffset:
		if w.first != nil && !w.broken && e.BaseOffset > w.first.base {
			w.gap(w.first.base, e.BaseOffset-1, s.File, e)
			w.leadingGapEnd = e.BaseOffset
		}
	case e.BaseOffset < w.expected:
		if e.BaseOffset != w.again { // the first of a run
			tell("log-order", fmt.Sprintf("the batch starts at offset %d, but earlier "+
				"batches already reach offset %d", e.BaseOffset, w.expected-1),
				"The CRC does not cover the base offset. Recovery notices only if it "+
					"indexes this batch; it then empties the segment and deletes all later "+
					"ones. Back up the directory before a restart.")
		}
		w.broken = true
		s.next, w.again = last+1, last+1
		return true
	case e.BaseOffset > w.expected && !w.broken:
		w.gap(w.expected, e.BaseOffset-1, s.File, e)
	}
	w.broken = false
	w.expected, s.next = last+1, last+1
	return true
}

// mismatchesTold is how many wrong leader epochs are told one by one.
const mismatchesTold = 20

// epoch compares the batch's leader epoch with leader-epoch-checkpoint.
func (w *walker) epoch(s *Segment, e *Entry) {
	// A legacy message that the cleaner has converted has epoch -1.
	if e.Legacy() || e.LeaderEpoch == -1 || len(w.epochs) == 0 {
		return
	}
	if e.BaseOffset < w.epochs[0].StartOffset {
		w.beforeEpochs++
	}
	if e.LastOffset() < w.epochs[0].StartOffset {
		return
	}
	above := sort.Search(len(w.epochs), func(i int) bool {
		return w.epochs[i].StartOffset > e.BaseOffset
	})
	want := w.epochs[max(above-1, 0)] // DeleteRecords may leave the first entry inside a batch
	if want.Epoch == e.LeaderEpoch || w.mismatches >= mismatchesTold {
		return
	}
	w.mismatches++
	w.found.add(Finding{
		Level: Warning, Key: "epoch-mismatch", File: s.File, Position: e.Position + 12,
		First: e.BaseOffset, Last: e.LastOffset(),
		What: fmt.Sprintf("the batch has leader epoch %d, but %s has epoch %d starting at "+
			"offset %d",
			e.LeaderEpoch, epochsName, want.Epoch, want.StartOffset),
		Kafka: "The CRC does not cover the leader epoch. A follower may truncate its log at " +
			"the wrong offset.",
	})
}

// producer follows producers and transactions, and compares the transaction index.
func (w *walker) producer(s *Segment, p *parts, e *Entry) {
	if !e.HasProducerID() {
		return
	}
	if !e.Control() {
		w.producers.data(e)
		return
	}
	if !e.Marker.EndsTransaction() {
		return
	}
	x, known := w.producers.marker(e)
	if e.Marker.Type == record.ControlAbort {
		// Compaction may have removed the batches that an entry names.
		removedBelow := w.leadingGapEnd
		if w.inner.holes.Places > 0 || !w.producers.complete {
			removedBelow = math.MaxInt64
		}
		if x.seen && x.first < w.searchEnd {
			if w.shadowed.last == 0 || x.first < w.shadowed.first {
				w.shadowed.first = x.first
			}
			w.shadowed.last = e.BaseOffset
		}
		p.txns.abort(e, x, known, removedBelow)
		w.searchEnd = max(w.searchEnd, p.txns.highestStable)
	}
}
