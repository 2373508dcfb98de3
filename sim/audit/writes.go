package audit

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/log"
)

// Write is an append of a producer's batch.
type Write struct {
	Range
	Cluster int
	Batch   api.BatchID
	Message int64
	// Deposed is set if the controller had already elected another leader.
	Deposed bool
	Broker  api.NodeID
	Sender
	// Data is the batch. The log shares these bytes.
	Data []byte
	// Sends numbers the call behind each record.
	Sends []int64

	at       api.Time
	process  process
	previous *Write
	// firsts has the first call of each record's send, and they lie from lowest to highest. No
	// write of its stream so far has one above reach.
	firsts                 []rank
	lowest, highest, reach rank
	// harm is what a retry has done. related is the offset of its original or of its overtaker.
	harm    Kind
	related int64
}

// Sender is the producer of a request, and the configs that it was sent with.
type Sender struct {
	Producer    string
	Acks        int16
	MaxInFlight int32
	ProducerID  api.PIDEpoch
}

// retry is the error after which a batch was first sent again.
type retry struct {
	batch api.BatchID
	code  errcode.Code
}

// process is one life of a producer. Batch IDs start again in each.
type process struct {
	producer     api.NodeID
	firstMessage int64
	life         int32 // counted from 1
}

// stream is what a process has written to a partition. Clones share the immutable list.
type stream struct {
	process
	tp       api.TP
	latest   *Write
	maxBatch api.BatchID
	retries  []retry
	failed   []api.BatchID // the latest ones, of which a request may still arrive
}

// Retried notes that a producer is going to send a batch again.
func (a *Audit) Retried(producer api.NodeID, tp api.TP, batch api.BatchID, code errcode.Code) {
	a.changeRetries(producer, func(r *Retries) { r.Count++ })
	if s := a.stream(a.running(producer), tp); s.retryOf(batch) == nil {
		s.retries = remember(s.retries, retry{batch, code})
	}
}

func (s *stream) retryOf(batch api.BatchID) *retry {
	if i := slices.IndexFunc(s.retries, func(r retry) bool { return r.batch == batch }); i >= 0 {
		return &s.retries[i]
	}
	return nil
}

// Restarted notes that a new process of a producer sends the messages from nextMessage on.
func (a *Audit) Restarted(producer api.NodeID, nextMessage int64) {
	a.processes = append(a.processes, process{producer: producer, firstMessage: nextMessage,
		life: a.running(producer).life + 1})
}

// sender returns the process that sent a message. Requests can outlive it.
func (a *Audit) sender(producer api.NodeID, message int64) process {
	sender := process{producer: producer}
	for _, p := range a.processes {
		if p.producer == producer && p.firstMessage <= message {
			sender = p
		}
	}
	return sender
}

func (a *Audit) running(producer api.NodeID) process { return a.sender(producer, math.MaxInt64) }

func (a *Audit) stream(p process, tp api.TP) *stream {
	for i := range a.streams {
		if s := &a.streams[i]; s.process == p && s.tp == tp {
			return s
		}
	}
	a.streams = append(a.streams, stream{process: p, tp: tp})
	return &a.streams[len(a.streams)-1]
}

// Appended notes a write to a leader's log.
func (a *Audit) Appended(now api.Time, producer api.NodeID, w Write, logOf LogOf) {
	sender := a.sender(producer, w.Message)
	s := a.stream(sender, w.TP)
	w.at, w.process, w.previous, w.related = now, sender, s.latest, -1
	w.firsts = make([]rank, len(w.Sends))
	for i, send := range w.Sends {
		w.firsts[i] = a.firstOf(producer, rankOf(sender.life, send))
	}
	w.lowest, w.highest = slices.Min(w.firsts), slices.Max(w.firsts)
	w.reach = w.highest
	if s.latest != nil {
		w.reach = max(w.reach, s.latest.reach)
		if sender != a.running(producer) {
			w.MaxInFlight = s.latest.MaxInFlight
		}
	}
	a.judge(&w, logOf)
	s.latest, s.maxBatch = &w, max(s.maxBatch, w.Batch)
	a.reachedLog(&w)
	if slices.Contains(s.failed, w.Batch) {
		a.failedWrites = append(slices.Clip(a.failedWrites), &w)
	}
}

// keptIn reports whether a log has a write, or had it.
func (a *Audit) keptIn(w *Write, l *log.Log) bool {
	if w.From < l.LogStart && !a.wasServed(w) {
		return false
	}
	return w.keptTo(l) == w.To && !w.displacedIn(l)
}

// displacedIn reports whether a log has something else where an application's records begin. A
// stopped mirror writes its markers in an epoch of its own, whose number the source may have used.
func (r *Range) displacedIn(l *log.Log) bool {
	for b := range batchesIn(l, r.From, r.From+1) {
		return b.Control() || b.LeaderEpoch != r.Epoch
	}
	return false
}

// keptTo returns the offset from which a log lacks the range. Retention and compaction are no loss.
func (r *Range) keptTo(l *log.Log) int64 {
	epoch, end, _ := l.EndOffsetForEpoch(r.Epoch)
	// A replica that was rebuilt from a compacted log may never have seen the epoch.
	if epoch != r.Epoch && (!l.Config.Compact || end < r.To || r.hasBatchIn(l)) {
		end = r.From
	}
	return min(max(end, r.From, l.LogStart), r.To)
}

// hasBatchIn reports whether a log has a batch, of any epoch, at the range's offsets.
func (r *Range) hasBatchIn(l *log.Log) bool {
	for range batchesIn(l, r.From, r.To) {
		return true
	}
	return false
}
