package replicas

import (
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

func (b *broker) drawTransactions(row draw.Box) {
	if !b.hasTransactions(b.lane) {
		return
	}
	list := b.transactions(b.lane)
	if len(b.lanes) > 1 && len(list) > 0 { // one row has room for one producer: the first
		row.H = min(row.H, barRow)
		b.txnBars(list, list[0].pid, row)
	}
	for _, pid := range b.producers() {
		if row.H < barRow+b.writersRow()-1 {
			break
		}
		var bars, names draw.Box
		bars, row = row.CutTop(barRow, 0)
		b.txnBars(list, pid, bars)
		names, row = row.CutTop(b.writersRow(), 0)
		if names.H > 0 {
			logview.Note(b.words, fmt.Sprint("pid ", pid), names,
				func() { b.drawWriters(pid, names) })
		}
	}
}

// transactions are those that a replica knows. Where it has missed a marker, two of them are one.
func (s *scene) transactions(l *lane) []txn {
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
func (s *scene) withCopiedCommits(l *lane, list []txn) []txn {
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
func (s *scene) ended(l *lane) []txn {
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

// txnBars draws the transactions of a producer in a low row, each with its outcome inside.
func (b *broker) txnBars(list []txn, pid int64, row draw.Box) {
	for _, x := range list {
		if x.pid != pid || !b.hasSubject(&x) {
			continue
		}
		pair, say, end := b.txnLook(b.lane, &x)
		first, state := x.records[0].Offset, b.in.Say(say)
		bar := logview.Bar{ID: fmt.Sprint("transaction ", first), Tint: pair,
			Labels: []string{b.in.Say("replicas.txn", "state", state), state},
			Names:  subject.PartPrefix + "transaction"}
		if x.end != nil && x.end.Kind != view.KindAbort { // the Russian word is long
			bar.Labels = append(bar.Labels, "COMMIT")
		}
		for _, other := range b.interruptions(&x) {
			if first < other {
				bar.Draw(b.Kit, barBox(row, b.ax.Left(first)+1, b.ax.Left(other)-1))
			}
			gap := barBox(row, b.ax.Left(other), b.ax.Left(other+1))
			b.At(draw.Links, func() {
				b.Line(draw.Edge(pair.Edge, 1).Dashed(2, 3), draw.P(gap.X, gap.Mid().Y),
					draw.P(gap.Right(), gap.Mid().Y))
			})
			first = other + 1
			bar.ID = fmt.Sprint("transaction ", first)
		}
		box := barBox(row, b.ax.Left(first)+1, b.ax.Left(min(end, b.ax.End()))-1)
		if !bar.Draw(b.Kit, box) && x.end == nil { // no other bar follows an open one
			b.write(barBox(row, box.Right()+narrowEdge, row.Right()),
				b.words.T.Wait.Edge, bar.Labels...)
		}
	}
}

// interruptions are the offsets of the subject's ordinary records inside an aborted transaction,
// whose bar must not cancel them.
func (b *broker) interruptions(x *txn) (offsets []int64) {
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

// txnLook returns a transaction's colour, the key of its word, and where its bar ends.
func (s *scene) txnLook(l *lane, x *txn) (pair theme.Pair, say string, end int64) {
	switch {
	case x.end == nil:
		return s.T.Wait, "replicas.txn-open", l.Now.EndOffset
	case x.end.Kind == view.KindAbort:
		return s.T.Active(), "replicas.txn-aborted", x.end.Offset + 1
	}
	return s.T.Flight, "replicas.txn-committed", x.end.Offset + 1
}

// hasSubject reports whether a record or the marker of a transaction belongs to the subject.
func (s *scene) hasSubject(x *txn) bool {
	about := func(r *view.Record) bool { return r != nil && s.in.Cue.About(s.topic, s.part, r) }
	return about(x.end) || slices.ContainsFunc(x.records, about)
}
