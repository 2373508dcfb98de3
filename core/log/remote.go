package log

import (
	"slices"

	"highwater/core/why"
)

// RemoteSegment is a closed segment in the object store, with what lies beside it there: all that a
// broker needs to go on behind it (RemoteLogSegmentMetadata, LogSegmentData).
type RemoteSegment struct {
	Segment
	// Next is the offset at which the following segment began.
	Next int64
	// Epochs is the leader epoch checkpoint up to there.
	Epochs []EpochEntry
	// Leaving says that the store was told to delete it, and has refused (DELETE_SEGMENT_STARTED).
	Leaving bool
	// Unlisted says that brokers have lost sight of it: they look for copies by epoch and first
	// offset, and another one has taken its place there.
	Unlisted bool
}

// Span are the offsets From up to To that a leader epoch wrote.
type Span struct {
	Epoch    int32
	From, To int64
}

// LocalStart is the first offset that this broker has on its own disk (localLogStartOffset).
func (l *Log) LocalStart() int64 { return max(l.LogStart, l.Segments[0].BaseOffset) }

// LatestTiered is the last offset that the object store has, -1 if there is none
// (ListOffsetsRequest.LATEST_TIERED_TIMESTAMP).
func (l *Log) LatestTiered() int64 {
	if !l.Config.Tiered() {
		return -1
	}
	return l.HighestRemote
}

// PendingUpload is the first offset that the object store does not have, -1 if nobody can read it
// yet (ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP).
func (l *Log) PendingUpload() int64 {
	first := max(l.HighestRemote+1, l.LogStart)
	if !l.Config.Tiered() || first >= l.HW {
		return -1
	}
	return first
}

// OnlyRemote tells that an offset can be read, but from the object store alone.
func (l *Log) OnlyRemote(offset int64) bool {
	return len(l.Remote) > 0 && l.LogStart <= offset && offset < l.LocalStart()
}

// ToRemote is segment i as it is copied.
func (l *Log) ToRemote(i int) RemoteSegment {
	r := RemoteSegment{Segment: l.Segments[i], Next: l.NextBase(i)}
	r.clip()
	epochs := EpochCache{Entries: slices.Clip(l.Epochs.Entries)}
	epochs.TruncateFromEnd(r.Next)
	r.Epochs = epochs.Entries
	return r
}

// SeeRemote takes in how far the log has been copied. A broker never forgets what it has seen, not
// even when the copies are gone (UnifiedLog.updateHighestOffsetInRemoteStorage).
func (l *Log) SeeRemote() { l.HighestRemote = max(l.HighestRemote, l.CopiedUpTo()) }

// CopiedUpTo is the last offset that the object store has now, -1 if there is none. Copies of
// another history, which a leader wrote that was not followed, do not count
// (RemoteLogManager.findHighestRemoteOffset).
func (l *Log) CopiedUpTo() int64 {
	for i := len(l.Epochs.Entries) - 1; i >= 0; i-- {
		epoch := l.Epochs.Entries[i].Epoch
		last := int64(-1)
		for j := range l.Remote {
			last = max(last, l.Remote[j].LastOf(epoch))
		}
		if last >= 0 {
			_, end := l.Epochs.EndOffsetFor(epoch, l.EndOffset)
			return min(last, end-1)
		}
	}
	return -1
}

// Written are the leader epochs that wrote the segment.
func (r *RemoteSegment) Written() []Span {
	var out []Span
	for i, e := range r.Epochs {
		end := r.Next
		if i+1 < len(r.Epochs) {
			end = r.Epochs[i+1].StartOffset
		}
		if from := max(e.StartOffset, r.BaseOffset); from < end {
			out = append(out, Span{Epoch: e.Epoch, From: from, To: end})
		}
	}
	return out
}

// LastOf is the last offset in the segment that a leader epoch wrote, -1 if it wrote none.
func (r *RemoteSegment) LastOf(epoch int32) int64 {
	for _, s := range r.Written() {
		if s.Epoch == epoch {
			return s.To - 1
		}
	}
	return -1
}

// Has tells whether a leader epoch wrote something of the segment.
func (r *RemoteSegment) Has(epoch int32) bool { return r.LastOf(epoch) >= 0 }

// In tells whether a log has the same history: each leader epoch wrote there what it wrote here, as
// far back as the log remembers (RemoteLogManager.isRemoteSegmentWithinLeaderEpochs).
func (r *RemoteSegment) In(l *Log) bool {
	for _, s := range r.Written() {
		i, known := slices.BinarySearchFunc(l.Epochs.Entries, s.Epoch,
			func(e EpochEntry, epoch int32) int { return int(e.Epoch - epoch) })
		if !known {
			if i > 0 {
				return false
			}
			continue
		}
		_, end := l.Epochs.EndOffsetFor(s.Epoch, l.EndOffset)
		if s.To > end || i > 0 && s.From < l.Epochs.Entries[i].StartOffset {
			return false
		}
	}
	return !r.Before(l)
}

// Before tells that leaders wrote the segment of whom a log remembers none any more.
func (r *RemoteSegment) Before(l *Log) bool {
	w := r.Written()
	return len(w) > 0 && len(l.Epochs.Entries) > 0 &&
		w[len(w)-1].Epoch < l.Epochs.Entries[0].Epoch
}

// remoteAt finds the copy that holds an offset, -1 if there is none. The newest counts: it is of
// the history that the leader of that time had.
func (l *Log) remoteAt(offset int64) int {
	for i := len(l.Remote) - 1; i >= 0; i-- {
		if r := &l.Remote[i]; r.BaseOffset <= offset && offset < r.Next {
			return i
		}
	}
	return -1
}

// Holding is the segment in which an offset lies, that of the object store where this broker has
// none; nil if there is neither.
func (l *Log) Holding(offset int64) *Segment {
	if i := l.SegmentIndex(offset); i >= 0 {
		return &l.Segments[i]
	}
	if i := l.remoteAt(offset); i >= 0 {
		return &l.Remote[i].Segment
	}
	return nil
}

// fetchRemote reads what only the object store has any more (RemoteLogManager.read).
func (l *Log) fetchRemote(r *FetchResult, from int64, iso Isolation, maxBytes int) {
	for i := l.remoteAt(from); i >= 0 && i < len(l.Remote); i++ {
		s := &l.Remote[i].Segment
		first := s.Find(from)
		if first == len(s.Batches) {
			continue // its last records were compacted away before the topic was tiered
		}
		r.Remote = true
		r.take(s, first, l.limit(iso), maxBytes)
		if iso == ReadCommitted {
			r.Aborted = l.abortedRemote(i, from, r.Next(from))
		}
		return
	}
	r.refuse(why.OffsetBelowStart, l.LocalStart(), from)
}

// abortedRemote collects the aborted transactions that overlap what was read of a copy, which may
// end in a later one or in a local segment (RemoteLogManager.collectAbortedTransactions).
func (l *Log) abortedRemote(i int, from, upper int64) []AbortedTxn {
	var found []AbortedTxn
	for ; i < len(l.Remote); i++ {
		for _, t := range l.Remote[i].TxnIndex {
			if t.LastOffset >= from && t.FirstOffset < upper {
				found = append(found, t)
			}
			if t.LastStableOffset >= upper {
				return found
			}
		}
	}
	for _, t := range l.CollectAborted(0, from, upper) {
		if !slices.Contains(found, t) { // a segment may lie here and there
			found = append(found, t)
		}
	}
	return found
}

// BeginBehind drops the log and begins behind the copy that holds the offset before a leader's own
// first one, with the epochs that lie beside it; false if there is no such copy
// (TierStateMachine.buildRemoteLogAuxState). The producers lie there too, but their snapshot is
// fetched under the name of an empty one that the log has just written, and deleted in its place
// (ProducerStateManager.truncateFullyAndReloadSnapshots).
func (l *Log) BeginBehind(leaderStart, now int64) (Truncation, bool) {
	i := l.remoteAt(leaderStart - 1)
	if i < 0 {
		return Truncation{}, false
	}
	r, start := &l.Remote[i], l.LogStart
	t := l.TruncateFully(r.Next, now)
	l.LogStart = min(start, r.Next)
	l.Epochs = EpochCache{Entries: slices.Clip(r.Epochs), Written: true}
	l.Producers.SnapEnd, l.Producers.MapEnd = 0, 0
	t.Err = l.rebuildProducers(l.LogStart, r.Next, now, false)
	return t, true
}
