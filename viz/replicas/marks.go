package replicas

import (
	"cmp"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// ruler writes the heading of every column: the partition, the offsets, the round and the table.
func (s *scene) ruler(b draw.Box) {
	r, w := &s.room, s.T.Words(theme.Small).In(s.T.Mute)
	if b.Empty() {
		return
	}
	s.ax.Ruler(s.Kit, b, r.text)
	name := s.in.After.PartName(s.topic, s.part)
	forms := []string{name + " · " + s.in.Say("replicas.offset"), name}
	if s.focused() {
		forms = []string{s.in.Say("replicas.offset")}
	}
	if !s.focused() || s.opening() && len(s.ax.Cols) > 0 {
		view.Whole(s.Kit, draw.B(b.X, b.Y, r.side-2, b.H), w, forms...)
	}
	table, rest := b.CutRight(r.reads, 0)
	if _, table = table.CutLeft(8, 0); r.reads > 0 {
		s.heading(table)
	}
	if round, _ := rest.CutRight(r.round, 0); !s.focused() {
		view.Whole(s.Kit, round, w.Size(theme.Tiny).At(draw.Middle), s.in.Say("round.title"))
	}
}

// flags draws the watermarks of a lane, and the removal limits, which are named over the leader.
func (s *scene) flags(l *lane, row *logrow.Row, b draw.Box) {
	var list []logview.Watermark
	if report, ok := s.reportFlag(l); ok {
		list = append(list, report)
	} else if b.H > 0 && s.showsWatermarks(l) {
		list = row.Watermarks(s.transactional())
	}
	for _, m := range s.limits() {
		if l.state == leads {
			list = append(list, m)
		} else if m.Offset <= l.After.EndOffset && (!s.focused() || s.knows(l, m.Offset)) {
			m.Line(s.Kit, row.Box.Pad(0, -3))
		}
	}
	slices.SortStableFunc(list, func(a, b logview.Watermark) int { return cmp.Compare(a.X, b.X) })
	if s.focused() && len(s.in.Cue.Subject.Clients) > 0 { // a client's arrow turns behind the log
		const clearance = 8
		b.W = min(b.W, s.ax.Slot(l.logBox()).Right()-clearance-b.X)
	}
	row.DrawWatermarks(list, b)
}

// knows reports whether a follower has been told of a removal limit.
func (s *scene) knows(l *lane, limit int64) bool {
	return l.agreed != nil && int64(s.roundShown().limit(l.settled())) >= limit
}
