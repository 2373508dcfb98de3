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
func (a *Audit) RetriesOf(producer api.NodeID) Retries {
	for _, r := range a.retries {
		if r.producer == producer {
			return r
		}
	}
	return Retries{producer: producer}
}

func (a *Audit) changeRetries(producer api.NodeID, change func(*Retries)) {
	changed := a.RetriesOf(producer)
	change(&changed)
	isOwn := func(r Retries) bool { return r.producer == producer }
	a.retries = append(slices.DeleteFunc(slices.Clone(a.retries), isOwn), changed)
}

// Recognised notes that a leader has not written a producer's batch again.
func (a *Audit) Recognised(producer api.NodeID, seen Recognition) {
	a.changeRetries(producer, func(r *Retries) { r.Recognised = remember(r.Recognised, seen) })
}

// Resends notes that a producer's new process sends records of the old one, with their timestamps.
func (a *Audit) Resends(now api.Time, producer api.NodeID) {
	a.changeRetries(producer, func(r *Retries) { r.ResentAt = now })
}

// LatestWrite returns where a batch of a producer's running process was last written, or -1, and
// when a leader last accepted it. It looks no further back than the batch's creation.
func (a *Audit) LatestWrite(producer api.NodeID, batch api.BatchID,
	created api.Time) (offset int64, accepted api.Time) {
	running := a.running(producer)
	for _, s := range a.streams {
		for w := s.latest; s.process == running && w != nil && w.at >= created; w = w.previous {
			if w.Batch != batch {
				continue
			}
			accepted = w.at
			for _, seen := range a.RetriesOf(producer).Recognised {
				if seen.TP == w.TP && seen.From == w.From {
					accepted = max(accepted, seen.At)
				}
			}
			return w.From, accepted
		}
	}
	return -1, 0
}

// reportResent counts the records of a write that another process of its producer has written or
// overtaken. If there are none, it returns false. overtaker is that of the same process, or nil.
func (a *Audit) reportResent(w, overtaker *Write, l *log.Log) bool {
	if a.RetriesOf(w.process.producer).ResentAt == 0 {
		return false
	}
	records := decode(w.Data)
	if !slices.ContainsFunc(records, func(r record.Record) bool {
		_, related := a.harmOfResend(&r, w, l)
		return related >= 0
	}) {
		return false
	}
	for i, r := range records {
		r.Offset = w.From + int64(i)
		harmed := Describe(&r, w.Epoch)
		d := Damage{Cluster: w.Cluster, TP: w.TP, At: w.at, Count: 1, From: r.Offset,
			To: r.Offset + 1, Cause: Cause{Reason: resent, Client: w.Producer, Acks: w.Acks}}
		d.Kind, harmed.Related = a.harmOfResend(&r, w, l)
		switch {
		case d.Kind == Duplicated:
			a.Duplicated++
		case d.Kind == Reordered:
			a.Reordered++
		case overtaker != nil:
			d.Kind, harmed.Related = Reordered, overtaker.From
			a.Reordered++
		default:
			continue
		}
		if d.Kind == Reordered {
			w.related = harmed.Related
		}
		a.report(d, w.Epoch, func(int64) []Record { return []Record{harmed} })
	}
	return true
}

// harmOfResend finds the offset at which another process has written a record of a write, or else
// a newer record. It is -1 if there is neither.
func (a *Audit) harmOfResend(r *record.Record, w *Write, l *log.Log) (kind Kind, related int64) {
	related = -1
	for _, s := range a.streams {
		if s.producer != w.process.producer || s.process == w.process || s.tp != w.TP {
			continue
		}
		for old := s.latest; old != nil && old.at.MS() >= r.Timestamp; old = old.previous {
			for i, other := range decode(old.Data) {
				switch {
				case other.Timestamp < r.Timestamp || !a.keptIn(old, l):
				case other.Timestamp > r.Timestamp:
					kind, related = Reordered, old.From+int64(i)
				case bytes.Equal(other.Key, r.Key) && bytes.Equal(other.Value, r.Value):
					return Duplicated, old.From + int64(i)
				}
			}
		}
	}
	return kind, related
}
