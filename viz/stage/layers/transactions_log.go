package layers

import (
	"slices"

	"highwater/viz/parts/strip"
	"highwater/viz/view"
)

// txn is a transaction as a log tells it: its records, and the marker that ended it.
type txn struct {
	pid     int64
	records []*view.Record
	end     *view.Record // nil while it is open
}

// txnsOf are the transactions of a log, in the order of their first records.
func txnsOf(c strip.Content) []txn {
	var out []txn
	open := map[int64]int{} // by producer, where in out
	for _, r := range c {
		i, known := open[r.Pid]
		switch {
		case !r.Txn || r.Kind == view.KindEmpty:
		case r.Kind == view.KindCommit || r.Kind == view.KindAbort:
			if known {
				out[i].end = r
				delete(open, r.Pid)
			}
		case known:
			out[i].records = append(out[i].records, r)
		default:
			open[r.Pid] = len(out)
			out = append(out, txn{pid: r.Pid, records: []*view.Record{r}})
		}
	}
	return out
}

// A single replica has a row of bars for each of its first producers.
const producersMost = 3

// producers are the producer ids whose transactions are drawn: those of a single replica, which has
// no other to be compared with.
func (s *partition) producers() (pids []int64) {
	if len(s.lanes) > 1 || !s.in.Cue.Parts.Shows(partTransactions) {
		return nil
	}
	for _, x := range txnsOf(s.lanes[0].Has) {
		if !slices.Contains(pids, x.pid) && s.hasSubject(&x) {
			pids = append(pids, x.pid)
		}
	}
	return pids[:min(len(pids), producersMost)]
}

// remembered is the epoch that a replica knows of a producer id, and whether its own log has a
// batch of a later one: then a marker with the old epoch came after it, or the later one is only in
// a batch that the cleaner has emptied (ProducerStateManager reads no epoch from those).
func (l *lane) remembered(pid int64) (epoch int16, less, known bool) {
	p, known := l.Now.Producers.Producer(pid)
	for i := range l.Now.Segments {
		for j := range l.Now.Segments[i].Batches {
			b := &l.Now.Segments[i].Batches[j]
			less = less || known && b.ProducerID == pid && b.ProducerEpoch > p.Epoch
		}
	}
	return p.Epoch, less, known
}

// forgetful is the producer id of which some replica remembers less than its log has. Failing
// that, it is the first transactional one of a replicated partition, or -1.
func (s *partition) forgetful() int64 {
	for i := range s.lanes {
		for _, p := range s.lanes[i].Now.Producers.Entries {
			if _, less, _ := s.lanes[i].remembered(p.ID); less {
				return p.ID
			}
		}
	}
	for i := range s.copies.Held {
		if c := &s.copies.Held[i]; len(s.lanes) > 1 && c.Txn && c.Topic == s.topic &&
			c.Part == s.part {
			return c.Pid
		}
	}
	return -1
}

// transactions are those that a replica knows. Where it has missed a marker, two of them are one.
func (s *partition) transactions(l *lane) []txn {
	content := l.Has
	if l.Now == l.Before {
		content = l.Had
	}
	list := s.withCopiedCommits(l, s.ended(l))
	for _, x := range txnsOf(content) {
		if x.end == nil || !slices.ContainsFunc(list,
			func(known txn) bool { return known.end.Offset == x.end.Offset }) {
			list = append(list, x)
		}
	}
	return list
}

// withCopiedCommits adds the transactions whose COMMIT a replica has, but whose records it has
// fetched after coordinated compaction had cleared their transactional flag.
func (s *partition) withCopiedCommits(l *lane, list []txn) []txn {
	if l.agreed == nil {
		return list
	}
	for i := range s.lanes {
		for _, x := range s.ended(&s.lanes[i]) {
			known := slices.ContainsFunc(list,
				func(y txn) bool { return y.end.Offset == x.end.Offset })
			if known || x.end.Kind != view.KindCommit {
				continue
			}
			hasCommit := x.end.Offset < l.Now.EndOffset && strip.Same(x.end, l.Has.At(x.end.Offset))
			if hasCommit && l.Has.At(x.records[0].Offset) != nil {
				list = append(list, x)
			}
		}
	}
	return list
}

// ended are the transactions that a replica has seen end, whatever compaction has left of them.
func (s *partition) ended(l *lane) []txn {
	var received strip.Content
	for i := range s.copies.Held {
		h := &s.copies.Held[i]
		isOfLog := h.Node == l.Node && h.Topic == s.topic && h.Part == s.part
		if h.Txn && isOfLog && h.Step <= s.in.Step.N && h.Offset < l.Now.EndOffset {
			received = append(received, &h.Record)
		}
	}
	// A log that was copied anew has only what it has received since.
	for i := len(received) - 1; i > 0; i-- {
		if received[i].Offset <= received[i-1].Offset {
			received = received[i:]
			break
		}
	}
	return slices.DeleteFunc(txnsOf(received), func(x txn) bool { return x.end == nil })
}

// interruptions are the offsets of the subject's ordinary records inside an aborted transaction,
// whose bar must not cancel them.
func (b *draft) interruptions(x *txn) (offsets []int64) {
	if x.end == nil || x.end.Kind != view.KindAbort || !b.isCloseUp() {
		return nil
	}
	for _, r := range b.lane.Has {
		inside := x.records[0].Offset < r.Offset && r.Offset < x.end.Offset
		if inside && !r.Txn && r.Kind <= view.KindTombstone && b.in.Cue.About(b.topic, b.part, r) {
			offsets = append(offsets, r.Offset)
		}
	}
	return offsets
}

// hasSubject reports whether a record or the marker of a transaction belongs to the subject.
func (s *partition) hasSubject(x *txn) bool {
	about := func(r *view.Record) bool { return r != nil && s.in.Cue.About(s.topic, s.part, r) }
	return about(x.end) || slices.ContainsFunc(x.records, about)
}
