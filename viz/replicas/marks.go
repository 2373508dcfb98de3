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

// ruler writes the heading of every column: the partition, the offsets and the table.
func (s *scene) ruler(b draw.Box) {
	r, w := &s.room, s.T.Words(theme.Small).In(s.T.Mute)
	if b.Empty() {
		return
	}
	s.ax.Ruler(s.Kit, b, r.text)
	side, offset := draw.B(b.X, b.Y, r.side-2, b.H), s.in.Say("replicas.offset")
	if name := s.in.After.PartName(s.topic, s.part); s.in.Cue.Subject.HasAll() {
		view.Whole(s.Kit, side, w, name+" · "+offset, name)
	} else if s.opening() && len(s.ax.Cols) > 0 {
		view.Whole(s.Kit, side, w, offset)
	}
	table, _ := b.CutRight(r.reads, 0)
	if _, table = table.CutLeft(8, 0); r.reads > 0 {
		s.heading(table)
	}
}

// flags draws the watermarks of a lane, and the removal limits, which are named over the leader.
func (s *scene) flags(l *lane, row *logrow.Row, b draw.Box) {
	var list []logview.Watermark
	if b.H > 0 && s.showsWatermarks(l) {
		list = row.Watermarks(s.transactional())
	}
	for _, m := range s.limits() {
		if l.state == leads {
			list = append(list, m)
		} else if m.Offset <= l.After.EndOffset && s.knows(l, m.Offset) {
			m.Line(s.Kit, row.Box.Pad(0, -3))
		}
		s.carry(l, m)
	}
	slices.SortStableFunc(list, func(a, b logview.Watermark) int { return cmp.Compare(a.X, b.X) })
	if s.in.Cue.NamesAny(view.SubjectClient) { // a client's arrow turns behind the log
		const clearance = 8
		b.W = min(b.W, s.ax.Slot(l.logBox()).Right()-clearance-b.X)
	}
	row.DrawWatermarks(list, b)
}

// carry stands a limit on a lane's bar with a small wedge, since the shortest bar decides it.
func (s *scene) carry(l *lane, m logview.Watermark) {
	const size = 9
	if r := &l.room; r.rails >= labelRow {
		top := l.logBox().Bottom() + r.readers + r.epochs
		s.At(draw.Fx, func() {
			s.Triangle(draw.P(m.X, top+size/2), draw.Down, size, draw.Fill(m.Ink).MayCross())
		})
	}
}

// knows reports whether a follower has been told of a removal limit.
func (s *scene) knows(l *lane, limit int64) bool {
	return l.agreed != nil && int64(s.roundShown().limit(l.settled())) >= limit
}
