package audit

import (
	"bytes"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// Retries is what has become of a producer's repeated requests, over all its processes.
type Retries struct {
	// Count is how often a batch has gone back into the queue.
	Count int64
	// Recognised has the latest ones that a leader acknowledged without a write, oldest first.
	Recognised []Recognition
	// ResentAt is when its application last restarted and sent its outbox again, or 0.
	ResentAt api.Time

	producer api.NodeID
}

// Recognition is a retry that a leader knew by its sequence numbers.
type Recognition struct {
	Range
	At api.Time
}

// RetriesOf is to be read only.
func RetriesOf(a *Audit, producer api.NodeID) Retries {
	for _, r := range a.retries {
		if r.producer == producer {
			return r
		}
	}
	return Retries{producer: producer}
}

func (a *Audit) changeRetries(producer api.NodeID, change func(*Retries)) {
	changed := RetriesOf(a, producer)
	change(&changed)
	isOwn := func(r Retries) bool { return r.producer == producer }
	a.retries = append(slices.DeleteFunc(slices.Clone(a.retries), isOwn), changed)
}

// Recognised notes that a leader has not written a producer's batch again.
func Recognised(a *Audit, producer api.NodeID, seen Recognition) {
	a.changeRetries(producer, func(r *Retries) { r.Recognised = remember(r.Recognised, seen) })
}

// Resends notes that a producer's new process sends records of the old one, with their timestamps.
func Resends(a *Audit, now api.Time, producer api.NodeID) {
	a.changeRetries(producer, func(r *Retries) { r.ResentAt = now })
}

// LatestWrite returns where a batch of a producer's running process was last written, or -1, and
// when a leader last accepted it. It looks no further back than the batch's creation.
func LatestWrite(a *Audit, producer api.NodeID, batch api.BatchID,
	created api.Time) (offset int64, accepted api.Time) {
	running := a.running(producer)
	for _, s := range a.streams {
		for w := s.latest; s.process == running && w != nil && w.at >= created; w = w.previous {
			if w.Batch != batch {
				continue
			}
			accepted = w.at
			for _, seen := range RetriesOf(a, producer).Recognised {
				if seen.TP == w.TP && seen.From == w.From {
					accepted = max(accepted, seen.At)
				}
			}
			return w.From, accepted
		}
	}
	return -1, 0
}

// reportResent counts the records of a write that another process of its producer has written.
func (a *Audit) reportResent(w *Write, l *log.Log) (found bool) {
	if RetriesOf(a, w.process.producer).ResentAt == 0 {
		return false
	}
	for i, r := range decode(w.Data) {
		r.Offset = w.From + int64(i)
		repeat := Describe(&r, w.Epoch)
		if repeat.Related = a.originalOf(&r, w, l); repeat.Related < 0 {
			continue
		}
		found = true
		a.Duplicated++
		d := Damage{Kind: Duplicated, Cluster: w.Cluster, TP: w.TP, At: w.at, Count: 1,
			From: r.Offset, To: r.Offset + 1,
			Cause: Cause{Reason: resent, Client: w.Producer, Acks: w.Acks}}
		a.report(d, w.Epoch, func(int64) []Record { return []Record{repeat} })
	}
	return found
}

// originalOf is the offset at which another process has written a record of a write, or -1.
func (a *Audit) originalOf(r *record.Record, w *Write, l *log.Log) int64 {
	isSame := func(other record.Record) bool {
		return other.Timestamp == r.Timestamp && bytes.Equal(other.Key, r.Key) &&
			bytes.Equal(other.Value, r.Value)
	}
	for _, s := range a.streams {
		if s.producer != w.process.producer || s.process == w.process || s.tp != w.TP {
			continue
		}
		for old := s.latest; old != nil && old.at.MS() >= r.Timestamp; old = old.previous {
			if i := slices.IndexFunc(decode(old.Data), isSame); i >= 0 && a.keptIn(old, l) {
				return old.From + int64(i)
			}
		}
	}
	return -1
}
