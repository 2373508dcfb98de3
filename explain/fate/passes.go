package fate

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/world"
)

// Pass is how a consumer's position got beyond a record without a poll that returned it.
type Pass string

// The ways.
const (
	StartedAtEnd Pass = "started-at-end" // auto.offset.reset, without a committed offset
	ResetToEnd   Pass = "reset-to-end"   // auto.offset.reset, from an offset out of range
	SoughtEnd    Pass = "sought-end"
	Resumed      Pass = "resumed" // at its group's committed offset
)

var passOfReset = map[why.Why]Pass{why.NoCommittedOffset: StartedAtEnd,
	why.PositionOutOfRange: ResetToEnd, why.ApplicationSeeked: SoughtEnd}

// passage is a move of a position over the offsets from one up to another.
type passage struct {
	Pass
	from, to int64
	at       api.Time
}

// noteReset notes the offsets that a PositionReset has moved a consumer over. It also notes if a
// read_committed member starts at the end of a log, and that is below the high watermark.
func (l *Ledger) noteReset(w *world.World, e *event.Event) {
	at := Place{Cluster: e.Peer.Cluster(), TP: partitionOf(e)}
	by, m := l.reader(w, e.Node, at), w.MemberByID(e.Node)
	by.passages = append(by.passages,
		passage{Pass: passOfReset[e.Why], from: e.From, to: e.To, at: w.Now})
	if m == nil || m.Config.Reset != "latest" || e.Why != why.NoCommittedOffset {
		return
	}
	by.startedAtEnd = m.StartedAt
	_, leader := w.ActiveLeader(at.Cluster, at.TP)
	if leader != nil && m.Config.ReadCommitted && e.To < leader.Log.HW {
		l.table.StableStarts = append(l.table.StableStarts, *e)
	}
}

// noteResume notes that a member starts at its group's committed offset, and so passes all before
// it.
func (l *Ledger) noteResume(w *world.World, e *event.Event) {
	by := l.reader(w, e.Node, Place{Cluster: w.MemberByID(e.Node).Cluster, TP: partitionOf(e)})
	by.passages = append(by.passages, passage{Pass: Resumed, to: e.To, at: w.Now})
}

// passed says how a consumer first got beyond a record that it could have read, and has not. It is
// empty if that has not happened.
func (s *Section) passed(r *Reader, row *Row) Pass {
	if r.passages == nil || r.got[row] > 0 {
		return ""
	}
	for _, l := range s.Logs {
		if l.Place != r.Place || l.Leader == 0 {
			continue
		}
		for _, c := range l.Cells(row) {
			for _, p := range r.passages {
				if p.from <= c.Offset && c.Offset < p.to && c.wasGivenAt(p.at, r.ReadsCommitted) {
					return p.Pass
				}
			}
		}
	}
	return ""
}

// wasGivenAt reports whether a write was in its log at a moment, and is not hidden for good.
func (c *Cell) wasGivenAt(at api.Time, readsCommitted bool) bool {
	isHidden := readsCommitted && (c.State == Aborted || c.AbortedBy != "")
	wasThere := c.IsThere() || c.Removal != nil && c.Removal.Time > at
	return wasThere && c.firstAt <= at && !isHidden
}
