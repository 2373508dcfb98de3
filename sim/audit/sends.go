package audit

import (
	"cmp"
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// rank orders the calls of one producer, over all its processes.
type rank int64

const callsPerLife = 1 << 40

func rankOf(life int32, send int64) rank { return rank(life)*callsPerLife + rank(send) }

// resend is a call with which an application has repeated an earlier one. The records of both are
// copies of one send, which the first call names.
type resend struct {
	producer    api.NodeID
	call, first rank
}

func (r resend) compare(other resend) int {
	return cmp.Or(cmp.Compare(r.producer, other.producer), cmp.Compare(r.call, other.call))
}

// Resent notes that a call of a producer's running process repeats an earlier call.
func (a *Audit) Resent(earlier Call, send int64) {
	next := resend{producer: earlier.Producer, call: rankOf(a.running(earlier.Producer).life, send),
		first: a.firstOf(earlier.Producer, rankOf(earlier.Life, earlier.Send))}
	i, _ := slices.BinarySearchFunc(a.resends, next, resend.compare)
	a.resends = slices.Insert(a.resends, i, next)
}

func (a *Audit) firstOf(producer api.NodeID, call rank) rank {
	wanted := resend{producer: producer, call: call}
	if i, isResent := slices.BinarySearchFunc(a.resends, wanted, resend.compare); isResent {
		return a.resends[i].first
	}
	return call
}

// FirstCall is the call that another repeats, or else that call itself.
func (x *Index) FirstCall(c Call) Call {
	first := x.audit.firstOf(c.Producer, rankOf(c.Life, c.Send))
	c.Life, c.Send = int32(first/callsPerLife), int64(first%callsPerLife)
	return c
}

// stored is one record of a write.
type stored struct {
	*Write
	offset int64
}

func (s stored) call() rank  { return rankOf(s.process.life, s.Sends[s.offset-s.From]) }
func (s stored) first() rank { return s.firsts[s.offset-s.From] }

// storedBeside lists a producer's records in a write's topic, the latest of each stream first. They
// are those of the writes that a test accepts, and that may have the write's sends or later ones.
func (a *Audit) storedBeside(w *Write, accepts func(*Write) bool) (list []stored) {
	for _, s := range a.streams {
		if s.producer != w.process.producer || s.tp.Topic != w.Topic {
			continue
		}
		for old := s.latest; old != nil && old.reach >= w.lowest; old = old.previous {
			if old.highest < w.lowest || !accepts(old) {
				continue
			}
			for offset := old.To - 1; offset >= old.From; offset-- {
				list = append(list, stored{Write: old, offset: offset})
			}
		}
	}
	return list
}

// LogOf returns the log that stands for a write's partition, or nil.
type LogOf = func(*Write) *log.Log

// judge counts the harm that a new write does. A record is a duplicate if its topic has another
// copy of its send, outside an aborted transaction. Otherwise it is out of order if its partition
// has a later send.
func (a *Audit) judge(w *Write, logOf LogOf) {
	others := a.storedBeside(w, func(old *Write) bool {
		l := logOf(old)
		return l != nil && a.sameLog(w.Topic, old.Cluster, w.Cluster) && a.keptIn(old, l) &&
			!abortedIn(l).at(old.From)
	})
	isShuffled := !slices.IsSorted(w.firsts) // an outbox has put an old record behind a new one
	for offset := w.From; offset < w.To && (others != nil || isShuffled); offset++ {
		own := stored{Write: w, offset: offset}
		if i := slices.IndexFunc(others, own.isCopyOf); i >= 0 {
			a.reportWrite(Duplicated, own, others[i])
		} else if ahead := own.overtakerAmong(others); ahead.Write != nil {
			a.reportWrite(Reordered, own, ahead)
		}
		if isShuffled {
			others = append(others, own)
		}
	}
}

func (s stored) isCopyOf(other stored) bool { return s.first() == other.first() }

// overtakerAmong finds the first later send in a record's partition.
func (s stored) overtakerAmong(others []stored) (ahead stored) {
	for _, other := range others {
		isFirst := ahead.Write == nil || other.offset < ahead.offset
		if other.TP == s.TP && isFirst && other.first() > s.first() {
			ahead = other
		}
	}
	return ahead
}

// reportWrite remembers a record that repeats an earlier one, or that an earlier one overtook.
func (a *Audit) reportWrite(kind Kind, own, earlier stored) {
	again := a.stream(own.process, own.TP).retryOf(own.Batch)
	cause := Cause{Reason: resent, Client: own.Producer, Acks: own.Acks}
	switch {
	case kind == Reordered && earlier.process.life > own.process.life:
		cause.Reason, again = lateProcess, nil
	case earlier.process != own.process:
		again = nil
	case earlier.call() < own.call():
		cause.Reason, again = outbox, nil
	default:
		cause = own.retryCause(kind, earlier.Write, again)
		own.harm = kind
	}
	if own.related < 0 {
		own.related = earlier.offset
	}
	a.report(Damage{Kind: kind, Cluster: own.Cluster, TP: own.TP, Cause: cause, At: own.at,
		Count: 1, From: own.offset, To: own.offset + 1}, own.Epoch, func(int64) []Record {
		records := own.records(own.offset, 1)
		if earlier.TP == own.TP {
			records[0].Related = earlier.offset
		} else {
			records[0].other = &position{Place: Place{Cluster: earlier.Cluster, TP: earlier.TP},
				Offset: earlier.offset}
		}
		if again != nil {
			records[0].Error = again.code
		}
		return records
	})
}

// retryCause says why a leader has taken a write although it had an earlier one of its process.
func (w *Write) retryCause(kind Kind, earlier *Write, again *retry) Cause {
	cause := Cause{Reason: Retried, Client: w.Producer, Acks: w.Acks}
	switch {
	case w.ProducerID != earlier.ProducerID:
		cause.Reason = newProducerEpoch
	case w.ProducerID.PID != record.NoProducerID:
		cause.Reason = noProducerState
	case kind == Reordered && (again == nil || w.MaxInFlight == 1):
		cause.Reason = lateRequest
	case kind == Reordered:
		cause.Config = "max.in.flight.requests.per.connection"
		cause.Value = strconv.Itoa(int(w.MaxInFlight))
	}
	return cause
}

// splitMissing takes the part of a range that a log lacks. It visits the records of which a test
// accepts no other copy, and returns those copies of the rest.
func (a *Audit) splitMissing(r *writtenRange, from int64, isKept func(*Write) bool,
	visit func(w *Write, gone Range)) (copies []stored) {
	for _, w := range a.writesIn(r.TP, from, r.To) {
		if w.Epoch != r.Epoch || w.Cluster != r.origin {
			continue
		}
		others := a.storedBeside(w, func(old *Write) bool {
			return old.lowest <= w.highest && a.sameLog(w.Topic, old.Cluster, r.cluster) &&
				isKept(old)
		})
		var gone offsetSet
		for offset := max(w.From, from); offset < min(w.To, r.To); offset++ {
			if i := slices.IndexFunc(others, stored{Write: w, offset: offset}.isCopyOf); i >= 0 {
				copies = append(copies, others[i])
			} else {
				gone.add(offset, offset+1)
			}
		}
		for _, x := range gone {
			visit(w, Range{TP: r.TP, From: x.from, To: x.to, Epoch: r.Epoch})
		}
	}
	return copies
}
