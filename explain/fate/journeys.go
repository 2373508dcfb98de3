package fate

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Journey is how a record has gone from its producer to a leader. MirrorMaker's copies are no part
// of it.
type Journey struct {
	// Requests counts the requests that have carried it, and Appends those that a leader wrote.
	Requests, Appends int
	// Retry is why it was last sent again.
	Retry Retry
	// WasRecognised says that a leader has answered a retry with the offset of an earlier write.
	WasRecognised bool
	// Repeats says that its producer's previous call for its key had the same value.
	Repeats bool
	// IsFromOutbox says that its application's outbox has repeated an earlier call with this one.
	IsFromOutbox bool
}

// Retry is why a producer has put a record back in its queue. It is zero if it has not.
type Retry struct {
	After errcode.Code
	// IsSplit says that it has cut the record's batch into smaller ones.
	IsSplit bool
}

// retries is the part of a journey that the records of one run must share. It is zero without a
// retry.
func (j Journey) retries() Journey {
	if j.Requests < 2 {
		return Journey{}
	}
	j.Repeats, j.IsFromOutbox = false, false
	return j
}

// A timestamp that differs from the time of its call by less than skewLeast counts as that time.
const skewLeast = api.Second

// sender is a key as one producer sends it.
type sender struct {
	producer api.NodeID
	topicKey
}

func (l *Ledger) noteSend(h *trace.Happening, w *world.World, d *trace.Decision) {
	row := l.row(l.walk.Sent(w, d), w.ClusterOf(d.Event.Node))
	row.Step, row.At, row.Answer.Told = h.Step, h.At, Waiting
	if first := l.walk.FirstCall(row.ID); first != row.ID {
		row.Journey.IsFromOutbox, row.first = true, l.table.byID[first]
	}
	// In milliseconds, because a timestamp may lie beyond the range of a Time.
	skew := row.Timestamp - h.At.MS()
	if row.Timestamp >= 0 && max(skew, -skew) >= skewLeast.MS() {
		row.SkewMS = skew
	}
	if row.LacksKey || row.Tombstone {
		delete(l.latest, sender{producer: row.ID.Producer, topicKey: keyOf(row)})
		return
	}
	by := sender{producer: row.ID.Producer, topicKey: keyOf(row)}
	row.Journey.Repeats = l.latest[by] != nil && l.latest[by].Value == row.Value
	l.latest[by] = row
}

// noteRetries notes why a producer has put records back in its queue. It must be called before
// noteRequest, because the requests of the same happening may already be those retries.
func (l *Ledger) noteRetries(w *world.World, events []event.Event) {
	for i := range events {
		e := &events[i]
		isSplit := e.Kind == event.ClientSplit
		if !isSplit && e.Kind != event.ClientRetry || !e.Node.IsClient() {
			continue
		}
		failed := eventview.ClientBatch(e).ID
		for _, b := range w.Producer(w.Name(e.Node)).Client.Batches {
			if isSplit && int64(b.Parent) != failed || !isSplit && int64(b.ID) != failed {
				continue
			}
			for _, r := range b.Records {
				if row := l.table.byID[l.walk.InProducer(w, e.Node, int64(r.Send))]; row != nil {
					row.requeued = Retry{After: e.Code, IsSplit: isSplit}
				}
			}
		}
	}
}

// noteRequest counts a client's request in the journey of each record that it carries, and notes
// the offsets that a TxnOffsetCommit stages.
func (l *Ledger) noteRequest(w *world.World, m *network.Message) {
	if m.Answer || !m.From.IsClient() || m.Request == nil {
		return
	}
	if commit, ok := m.Request.Body.(*api.TxnOffsetCommitRequest); ok {
		l.noteStaged(w, m.From, commit)
	}
	for i := range m.Request.Parts {
		for _, id := range l.walk.InRequest(w, m, &m.Request.Parts[i]) {
			if row := l.table.byID[id]; row != nil && id.Producer == m.From {
				row.Partition.Topic = m.Request.Parts[i].TP.Topic // it may have been created again
				row.Journey.Requests++
				row.request, row.Journey.Retry = m.ID, row.requeued
			}
		}
	}
}

// noteWrite notes that a leader has appended a producer's batch, or has recognised it as a
// duplicate.
func (l *Ledger) noteWrite(r *replica, e *event.Event) {
	for _, w := range r.between(e.From, e.To+1) {
		switch {
		case w.row.ID.Producer != e.Peer:
		case e.Kind == event.Duplicate:
			w.row.Journey.WasRecognised = true
		default:
			w.row.Journey.Appends++
		}
	}
}
