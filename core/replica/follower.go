package replica

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/log"
)

// Ask is the follower's next fetch (AbstractFetcherThread.buildFetch).
func Ask(l *log.Log, tp api.TP, leaderEpoch int32) api.FetchPart {
	ask := api.FetchPart{TP: tp, LeaderEpoch: leaderEpoch, Offset: l.EndOffset,
		LastEpoch: log.UndefinedEpoch, LogStart: l.LogStart}
	if latest, ok := l.Epochs.Latest(); ok {
		ask.LastEpoch = latest.Epoch
	}
	return ask
}

// Applied is what an answer did to a follower's log.
type Applied struct {
	// Code is an error of the append, or what the leader answered instead of data.
	Code errcode.Code
	// Cut says that the log was truncated, as Truncation tells.
	Cut        bool
	Truncation log.Truncation
	// Appended says that First to Last were appended; the result has the rolls.
	Appended    bool
	First, Last int64
	Result      log.AppendResult
	// StartBefore is what the log start offset was.
	StartBefore int64
}

// Apply does with a leader's answer what a follower does
// (ReplicaFetcherThread.processPartitionData, AbstractFetcherThread.truncateOnFetchResponse). An
// answer that is an error changes nothing.
func Apply(l *log.Log, got *api.FetchedPart, leaderEpoch int32, now int64) Applied {
	a := Copy(l, got, leaderEpoch, now)
	if a.Code != errcode.None || got.Diverges {
		return a
	}
	l.SetHW(got.HW) // as far as it has records
	if got.LogStart > l.LogStart {
		l.RaiseLogStart(got.LogStart)
	}
	return a
}

// Copy does so with the records alone: what is committed here is not what is committed there.
func Copy(l *log.Log, got *api.FetchedPart, leaderEpoch int32, now int64) Applied {
	a := Applied{Code: got.Code, First: -1, Last: -1, StartBefore: l.LogStart}
	switch {
	case got.Code != errcode.None:
		return a
	case got.Diverges:
		a.cut(l, divergence(l, got.Epoch, got.EndOffset), now)
		return a
	}
	if len(got.Batches) > 0 {
		a.append(l, got, leaderEpoch, now)
	}
	return a
}

// append is Partition.appendRecordsToFollowerOrFutureReplica: when the leader's log start lies
// inside a batch, an empty follower begins with all of it.
func (a *Applied) append(l *log.Log, got *api.FetchedPart, leaderEpoch int32, now int64) {
	if first := got.Batches[0].BaseOffset; l.LogStart == l.EndOffset && first < l.EndOffset {
		a.Cut, a.Truncation = true, l.TruncateFully(first, now)
	}
	a.Result, a.Code = l.AppendFollower(got.Batches, leaderEpoch, now)
	if a.Code == errcode.None && a.Result.First >= 0 {
		a.Appended, a.First, a.Last = true, a.Result.First, a.Result.Last
	}
}

// divergence is where the follower's history parts from the leader's, whose largest epoch not above
// the follower's last one ended at an offset (AbstractFetcherThread.getOffsetTruncationState).
func divergence(l *log.Log, epoch int32, leaderEnd int64) int64 {
	target := min(leaderEnd, l.EndOffset)
	ownEpoch, ownEnd := l.Epochs.EndOffsetFor(epoch, l.EndOffset)
	switch {
	case ownEnd == log.UndefinedOffset:
		return target
	case ownEpoch != epoch:
		// The leader's epoch is unknown here: cut to the end of an older one and ask again.
		return min(ownEnd, l.EndOffset)
	default:
		return min(ownEnd, target)
	}
}

func (a *Applied) cut(l *log.Log, offset, now int64) {
	a.Truncation = l.TruncateTo(offset, now)
	a.Cut = a.Truncation.Cut
}

// LeaderEnds is the first half of what a follower does when its fetch was out of range: it cuts
// what the leader, which ends at an offset, does not have. When that is not the reason it has to
// ask where the leader begins (AbstractFetcherThread.fetchOffsetAndTruncate).
func LeaderEnds(l *log.Log, end, now int64) (a Applied, askStart bool) {
	a = Applied{First: -1, Last: -1, StartBefore: l.LogStart}
	if end >= l.EndOffset {
		return a, true
	}
	a.cut(l, end, now)
	return a, false
}

// LeaderBegins is the other half: a follower that ends below its leader's log start drops
// everything and begins there; else it asks again from its own end. The leader of a copy of another
// cluster's partition does not know an epoch that the follower once began as a leader itself and
// wrote nothing under, nor one whose records are all deleted: that goes too.
func LeaderBegins(l *log.Log, start, now int64) Applied {
	a := Applied{First: -1, Last: -1, StartBefore: l.LogStart}
	if start > l.EndOffset {
		a.Cut, a.Truncation = true, l.TruncateFully(start, now)
	} else {
		l.RaiseHW(start) // only what is committed is deleted
		l.RaiseLogStart(start)
		l.TruncateTo(l.EndOffset, now)
	}
	return a
}
