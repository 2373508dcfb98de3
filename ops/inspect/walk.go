package inspect

import (
	"fmt"
	"math"

	"highwater/core/log"
	"highwater/core/record"
	rules "highwater/core/recovery"
)

// walker reads the segments of a directory in order.
type walker struct {
	opt       Options
	found     findings
	producers tracker
	epochs    []log.EpochEntry
	// expected is the offset that the next batch begins with if nothing is missing, -1 at the
	// start and after damage.
	expected int64
	// again is what follows a run of offsets that were there before, -1 without one.
	again int64
	// broken says that damage hides what lies between the last batch and the next.
	broken    bool
	compacted bool
	// inner are the gaps between two batches, and uncleaned those above the cleaner's checkpoint.
	gaps, inner, uncleaned gaps
	// first is the first segment, if the whole directory is read.
	first *parts
	// leadingGapEnd is the offset of the first batch if a gap precedes it, else 0.
	leadingGapEnd int64
	// searchEnd is the highest last stable offset in the transaction indexes so far, and shadowed
	// spans the transactions that began below it and were aborted later.
	searchEnd int64
	shadowed  struct{ first, last int64 }
	// heard is the offset after the last batch with records for consumers.
	heard int64
	// mismatches bounds how often a wrong leader epoch is told.
	mismatches int
	// loadFails is an exception that ends every load of the directory.
	loadFails string
	// beforeEpochs counts batches below the first entry of leader-epoch-checkpoint.
	beforeEpochs int64
	// replayOpen holds the producers with an open transaction in what a restart would keep.
	replayOpen map[int64]bool
}

// parts are the files of one segment; all but the log may be missing.
type parts struct {
	base                  int64
	named                 bool
	log, index, time, txn *File
	nextBase              int64
	indexes               *indexCheck
	times                 *timeCheck
	txns                  *txnCheck
	damaged               bool
	end                   rules.EndScan
}

// segment walks over one .log and compares its indexes.
func (w *walker) segment(p *parts) Segment {
	s := Segment{
		File: p.log.Name, Base: p.base, Size: p.log.Size, First: NoOffset, Last: NoOffset,
		MinTimestamp: math.MaxInt64, MaxTimestamp: record.NoTimestamp, Result: "end",
		HasIndex: p.index != nil, HasTimeIndex: p.time != nil, HasTxnIdx: p.txn != nil,
		FirstTimestamp: record.NoTimestamp, Modified: p.log.Modified,
		next: p.base, recovery: newRecovery(p.base, w.opt.Config.IndexIntervalBytes),
	}
	s.corruptTxnIndex = corruptTxnIndex(p.txn, p.base)
	stale := p.leftovers(w.epochs)
	p.indexes = newIndexCheck(p.index, p.base, &w.found, stale)
	p.times = newTimeCheck(p.time, p.base, &w.found, stale)
	p.txns = newTxnCheck(p.txn, p.base, &w.found)
	p.end = newEndScan(p.index, p.base)
	p.log = readable(p.log)
	in := newScanner(p.log, true)
	e, ok, stop := in.next()
	for ok {
		w.entry(&s, p, &e)
		e, ok, stop = in.next()
	}
	w.end(&s, p, in.pos, stop)
	s.findEnd(p.end, p.log)
	whole := !p.damaged && in.pos == s.Size
	p.indexes.finish(in.pos, s.Size, whole)
	p.times.finish(whole)
	if whole && p.nextBase != NoOffset {
		p.times.short("rolled")
	} else if whole && w.closedCleanly(p, s.next) {
		p.times.short("cleanly closed")
	}
	s.Indexed = p.times.lastTimestamp
	p.txns.finish(whole)
	for _, c := range []*check{&p.indexes.check, &p.times.check, &p.txns.check} {
		c.fault()
	}
	s.IndexEntries, s.TimeEntries, s.TxnEntries = p.indexes.count, p.times.count, p.txns.count
	s.loadFails, s.torn = p.txns.fails, stop.tail > 0
	if p.named {
		w.missingIndexes(&s)
	}
	if s.Size > math.MaxInt32 {
		s.loadFails = fmt.Sprintf("KafkaException: The size of segment %s (%d) is larger than the "+
			"maximum allowed segment size of %d", s.File, s.Size, math.MaxInt32)
		w.found.file(Error, "log-too-large", s.File, NoOffset, fmt.Sprintf("%d bytes "+
			"exceeds the maximum segment size of %d; the excess was not read", s.Size,
			math.MaxInt32),
			"The broker fails to load the log.")
	}
	return s
}

// entry takes one batch.
func (w *walker) entry(s *Segment, p *parts, e *Entry) {
	if w.opt.Watch != nil {
		w.opt.Watch(s.File, e)
	}
	s.newest[s.Walked%newestKept] = e.Position
	s.Walked++
	s.lastNext = e.NextOffset()
	p.end.Add(e.Position, &e.Header)
	crcBad := e.Err != nil && e.Err.Kind == record.CorruptRecord
	markerBad := e.Err != nil && !crcBad && e.Control()
	s.recovery.batch(e, crcBad, markerBad, s.File)
	w.replay(s, e)
	if e.Err != nil {
		w.damage(s, p, e, crcBad)
	} else if p.damaged {
		s.Beyond++
	} else {
		s.Good++
	}
	p.indexes.batch(e, !crcBad)
	placed := !crcBad && w.offsets(s, p, e)
	p.times.batch(e, placed)
	if crcBad {
		w.producers.complete = false
		w.broken = true
		return
	}
	w.count(s, e)
	w.odd(s, e)
	if placed {
		w.epoch(s, e)
	}
	if e.Err == nil {
		w.producer(s, p, e)
	}
}

// damage reports a batch that cannot be read.
func (w *walker) damage(s *Segment, p *parts, e *Entry, crcBad bool) {
	if !p.damaged {
		p.damaged = true
		s.Stop, s.Result = e.Position, e.Err.Plain()
	}
	f := Finding{
		Level: Error, Key: "log-records", File: s.File, Position: e.Err.Position,
		First: e.BaseOffset, Last: e.LastOffset(), What: e.Err.Plain(),
		Kafka: "The CRC is valid, so recovery and replication accept the batch. Consumers " +
			"fail on it, and the cleaner marks the partition uncleanable.",
	}
	if e.Err.Decoded >= 0 {
		f.What += fmt.Sprintf(" (byte %d of the decompressed records)", e.Err.Decoded)
	}
	if crcBad {
		f.Key = "log-crc"
		f.Kafka = "Consumers and followers fail when they reach this batch. Crash recovery " +
			"truncates the segment here and deletes all later segments, so back up the " +
			"directory before a restart."
		if e.Magic < record.Magic {
			f.What += fmt.Sprintf(" (magic %d: parsed as a legacy message)", e.Magic)
		}
	}
	w.found.add(f)
}

// end takes what stopped the walk.
func (w *walker) end(s *Segment, p *parts, at int64, stop end) {
	if !p.damaged {
		s.Stop = at
	}
	f := Finding{Level: Error, File: s.File, Position: at, First: NoOffset, Last: NoOffset}
	switch {
	case w.found.vanished(s.File, stop.io):
		p.damaged, w.broken, w.producers.complete = true, true, false
	case stop.io != nil:
		f.Key, f.What = "file-unreadable", "the file cannot be read: "+stop.io.Error()
		f.Kafka = "The broker takes the whole log directory offline."
		s.recovery.stop(f.What)
		w.stopped(s, p, f, f.What)
	case stop.err != nil:
		w.sizeError(s, p, at, stop)
	case s.Size > p.log.Size:
		s.Result = fmt.Sprintf("only %d bytes are read", p.log.Size)
		p.damaged, w.broken = true, true
	case stop.tail > 0:
		f.Key = "log-tail"
		f.What = fmt.Sprintf("%d bytes are left, too few for a header", stop.tail)
		if stop.seen {
			f.What = fmt.Sprintf("incomplete batch: its header declares %d bytes, but only "+
				"%d remain",
				stop.header.Size(), stop.tail)
			f.First = stop.header.BaseOffset
		}
		f.Kafka = "The segment is closed, so this is damage, and no write in progress. Fetches " +
			"cannot read these bytes. Crash recovery truncates them and deletes all later " +
			"segments, so back up the directory before a restart."
		if p.nextBase == NoOffset {
			f.Level = Warning
			f.Kafka = "Fetches ignore the incomplete batch, and crash recovery truncates " +
				"it. This also happens when a file is read or copied during a write."
		}
		s.recovery.stop(fmt.Sprintf("ignored tail of %d bytes", stop.tail))
		w.stopped(s, p, f, fmt.Sprintf("ignored tail of %d bytes", stop.tail))
	}
}

// stopped notes why the walk ended, unless an earlier damage did that.
func (w *walker) stopped(s *Segment, p *parts, f Finding, result string) {
	if !p.damaged {
		s.Result = result
	}
	p.damaged, w.broken = true, true
	w.found.add(f)
}

// sizeError is a length that stops every reader. Zero bytes to the end are what preallocation
// leaves.
func (w *walker) sizeError(s *Segment, p *parts, at int64, stop end) {
	text := *stop.err
	if text.Position == at+8 && stop.header.BatchLength < record.MinRecordSize {
		text.Text += " in file " + s.File + "."
	}
	f := Finding{
		Level: Error, Key: "log-size", File: s.File, Position: stop.err.Position,
		First: stop.header.BaseOffset, Last: NoOffset, What: text.Plain(),
		Kafka: "Fetches cannot get past this point. Crash recovery truncates here and " +
			"deletes all later segments. After a clean shutdown, the log fails to load if " +
			"this is its last segment. Back up the directory before a restart.",
	}
	if lastNonZero(p.log, at) < 0 {
		f.Level, f.Key, f.Position, f.First = Warning, "log-zero-tail", at, NoOffset
		f.What = fmt.Sprintf("%d trailing zero bytes, typical of preallocate=true; reading "+
			"them fails with %s", stop.tail, text.Plain())
		f.Kafka = "Crash recovery truncates them. After a clean shutdown, the log fails to load."
		if p.nextBase != NoOffset { // LogSegment.onBecomeInactiveSegment trims a segment
			f.Level = Error
			f.What = fmt.Sprintf("%d trailing zero bytes in a closed segment; reading them "+
				"fails with %s", stop.tail, text.Plain())
			f.Kafka = "Fetches cannot get past this point. Crash recovery truncates here and " +
				"deletes all later segments, so back up the directory before a restart."
		}
	}
	s.recovery.stop(text.Plain())
	w.stopped(s, p, f, text.Plain())
}

// missingIndexes tells which index files are not there.
func (w *walker) missingIndexes(s *Segment) {
	if s.Size == 0 {
		return
	}
	if !s.HasIndex {
		w.found.file(Warning, "index-missing", s.File, NoOffset,
			"its offset index is missing",
			"At startup the broker recovers the segment, even after a clean shutdown: it "+
				"validates all batches and rebuilds the indexes.")
	}
	if !s.HasTimeIndex {
		effect := "The broker rebuilds it with the offset index."
		if s.HasIndex {
			effect = "The broker creates an empty one. Until recovery rebuilds it, timestamp " +
				"lookups may skip this segment, and retention uses the file's modification time."
		}
		w.found.file(Warning, "time-index-missing", s.File, NoOffset, "its time index is missing",
			effect)
	}
}
