package replicas

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// drawRuler writes the heading of every column: the partition, the offsets and the table.
func (s *scene) drawRuler(row draw.Box) {
	words, offset := s.T.Words(theme.Body).In(s.T.Mute).At(draw.End), s.in.Say("replicas.offset")
	s.ax.Ruler(s.Kit, row, theme.Body)
	side, _ := row.CutLeft(s.Name, 0)
	if name := s.in.After.PartName(s.topic, s.part); s.in.Cue.Subject.HasAll() {
		logview.Whole(s.Kit, side, words, name+" · "+offset, name)
	} else if len(s.ax.Cols) > 0 {
		logview.Whole(s.Kit, side, words, offset)
	}
	if s.reads > 0 && s.hasTable() {
		s.heading(s.tableBox(row))
	}
}

func (b *broker) drawWatermarks(row draw.Box) {
	if !b.showsWatermarks(b.lane) {
		return
	}
	marks := b.row.Watermarks(b.transactional())
	if b.isCloseUp() && len(marks) > 0 { // only where consumers stop
		marks = marks[:1]
		if edge := b.ax.Left(b.ax.End()); marks[0].Offset > b.ax.End() || marks[0].X > edge+1 {
			return
		}
	}
	b.row.DrawWatermarks(marks, row)
}

// barBox is the place of a bar under the offsets from one x to another.
func barBox(row draw.Box, from, to float32) draw.Box {
	above := min(row.H-barRowLeast+3, 4)
	return draw.B(from, row.Y+above, max(to-from, 0), row.H-above)
}
