package audit

import (
	"slices"

	"highwater/core/api"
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
	At      api.Time
	Cluster int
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

// Resends notes that a producer's next process is going to send records of the old one.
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
