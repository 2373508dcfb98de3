package inspect

import (
	"encoding/binary"
	"math"
	"slices"

	"highwater/core/record"
	rules "highwater/core/recovery"
)

// readAt returns n bytes of a file, or fewer at its end. Read errors are reported by the pass over
// the whole file.
func readAt(f *File, position int64, n int) []byte {
	p := make([]byte, min(int64(n), f.Size-position))
	n, _ = f.Data.ReadAt(p, position)
	return p[:n]
}

// newEndScan starts the search for a segment's end. The index may be nil.
func newEndScan(index *File, base int64) rules.EndScan {
	entries := 0
	if index != nil {
		entries = int(min(index.Size, math.MaxInt32) / indexEntrySize)
	}
	return rules.NewEndScan(base, entries, func(i int) (offset, position int64) {
		var p [indexEntrySize]byte
		copy(p[:], readAt(index, int64(i)*indexEntrySize, indexEntrySize))
		return base + int64(int32(binary.BigEndian.Uint32(p[:]))),
			int64(int32(binary.BigEndian.Uint32(p[4:])))
	})
}

// findEnd records where a broker that trusts the index takes the segment to end.
func (s *Segment) findEnd(scan rules.EndScan, log *File) {
	s.trustedNext, s.sizeError = scan.Finish(log.Size, func(position int64) []byte {
		return readAt(log, position, record.HeaderSize)
	})
	if s.sizeError != nil {
		s.sizeError.Text += " in file " + s.File + "."
	}
}

// recoveredOnOpen reports whether the segment is recovered even after a clean shutdown.
func (s *Segment) recoveredOnOpen() bool { return !s.HasIndex || s.corruptTxnIndex }

// corruptTxnIndex reports whether a transaction index, which may be nil, fails the startup check.
func corruptTxnIndex(index *File, base int64) bool {
	for in := newEntries(index, txnEntrySize); in.advance(); {
		if rules.CorruptTxnEntry(base, int64(binary.BigEndian.Uint64(in.cur[18:]))) {
			return true
		}
	}
	return false
}

// replay follows transactions as a broker does when it rebuilds producer state. That fails on a
// plain batch inside an open transaction, which is what a lost marker can leave behind.
func (w *walker) replay(s *Segment, e *Entry) {
	if w.replayOpen == nil {
		w.replayOpen = map[int64]bool{}
	}
	switch {
	case !e.HasProducerID(), s.recovery.done && s.recoveredOnOpen():
	case e.badMarker != nil:
		s.replayFails, s.replayFailsAt = e.badMarker.Plain(), e.BaseOffset
	case e.Control():
		delete(w.replayOpen, e.ProducerID)
	case e.Transactional():
		if len(w.replayOpen) < producersMax {
			w.replayOpen[e.ProducerID] = true
		}
	case w.replayOpen[e.ProducerID] && !w.opt.Config.Rules.PlainInTxn:
		s.replayFails = "InvalidTxnStateException: Expected transactional write from producer"
		s.replayFailsAt = e.BaseOffset
		if !s.recovery.done {
			s.recovery.done, s.recovery.fails = true, s.replayFails
		}
	}
}

// replayFailure is what a clean start fails with when it replays the log from the newest usable
// producer snapshot. Recovering a segment deletes the snapshots after it.
func (d *directory) replayFailure(segments []Segment, end int64) string {
	from, newest := end, end
	i := slices.IndexFunc(segments, func(s Segment) bool { return s.recoveredOnOpen() })
	if i >= 0 {
		from, newest = 0, min(end, segments[i].Base)
	} else if len(d.report.Snapshots) > 0 {
		from = 0
	}
	for _, s := range d.report.Snapshots {
		replaced := func(x swap) bool { return s.Offset >= x.from && s.Offset < x.to }
		if !s.Bad && s.Offset <= newest && !slices.ContainsFunc(d.swaps, replaced) {
			from = s.Offset
		}
	}
	for i := range segments {
		s := &segments[i]
		if s.replayFails != "" && s.replayFailsAt >= from && s.replayFailsAt < end {
			return s.replayFails
		}
	}
	return ""
}
