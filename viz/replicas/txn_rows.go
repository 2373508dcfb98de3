package replicas

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// txnRow draws the transactions as one replica knows them. Where it has missed a marker, two of
// them are one bar.
func (s *scene) txnRow(l *lane, row draw.Box) {
	if row.H < txnRow-1 {
		return
	}
	content := l.Has
	if l.Now == l.Before {
		content = l.Had
	}
	list := s.ended(l)
	for _, x := range txnsOf(content) {
		if x.end == nil || !slices.ContainsFunc(list,
			func(known txn) bool { return known.end.Offset == x.end.Offset }) {
			list = append(list, x)
		}
	}
	if len(list) > 0 { // one row has room for one producer: the first
		s.txnBars(l, list, list[0].pid, row)
	}
}

// ended are the transactions that a replica has seen end, whatever compaction has left of them.
func (s *scene) ended(l *lane) []txn {
	var received strip.Content
	for i := range s.copies.Held {
		h := &s.copies.Held[i]
		if h.Txn && h.Node == l.Node && h.Topic == s.topic && h.Part == s.part &&
			h.Step <= s.in.Step.N && h.Offset < l.Now.EndOffset {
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
func (s *scene) txnBars(l *lane, list []txn, pid int64, row draw.Box) {
	for _, x := range list {
		if x.pid != pid || !s.hasSubject(&x) {
			continue
		}
		pair, say, end := s.txnLook(l, &x)
		left := s.ax.Left(x.records[0].Offset)
		bar := draw.B(left+3, row.Y+3, s.ax.Left(end)-left-6, row.H-4)
		if bar.W < bar.H {
			continue
		}
		s.At(draw.Boxes, func() {
			s.Rect(bar, pair.Style(1.4, bar.H/2))
			if x.end != nil {
				s.Diamond(draw.P(bar.Right()-bar.H/2-1, bar.Mid().Y), bar.H/2-3,
					draw.Fill(pair.Edge))
			}
		})
		inside := bar.Pad(5, 0)
		if x.end != nil {
			inside.W -= bar.H - 4
		}
		view.Whole(s.Kit, inside, s.T.Words(theme.Body).Bold().In(pair.Edge).At(draw.Middle),
			s.in.Say("replicas.txn", "state", s.in.Say(say)), s.in.Say(say))
	}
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
