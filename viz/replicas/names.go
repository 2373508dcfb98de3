package replicas

import (
	"highwater/viz/draw"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// remark is what is wrong with a broker, in a long and a short form; nil if nothing is.
func (s *scene) remark(l *lane) []string { return l.status.Remark(s.in, theme.Body).Forms }

// remarks writes after a lane's log what is wrong with it, or above the log if there is no room.
// On a narrow stage, the remark stands beside the name instead.
func (s *scene) remarks(l *lane, row *logrow.Row, right float32) {
	if l.status.Condition == node.Online && !l.deposed {
		return
	}
	x := max(row.TrackEnd(), s.ax.Left(l.After.EndOffset))
	for _, c := range s.ax.Cols {
		if s.copies.MissOf(l.Node, s.topic, s.part, c.From, s.in.Told()) != nil ||
			s.dropped(l, c) != nil {
			x = max(x, s.ax.Left(c.To))
		}
	}
	after := draw.B(x+30, row.Box.Y, right-x-30, row.Box.H)
	told := s.in.Cue.Subject.HasAll() || s.first(l, func(*lane) bool { return true })
	if s.leading() == nil && told && s.room.reads+s.room.under == 0 && after.H >= 28 {
		var below draw.Box
		after, below = after.Pad(0, max(after.H/2-20, 0)).CutTop(min(after.H/2, 20), 0)
		view.Whole(s.Kit, below, s.T.Words(theme.Small).In(s.T.Mute),
			s.in.Say("replicas.unreadable"))
	}
	if l.state == down && !l.After.Config.Compact && !s.in.Cue.Subject.HasAll() {
		return // the tag says enough: only compaction makes the length of an outage matter
	}
	remark := l.status.Remark(s.in, min(s.room.text+1, after.H-3))
	if s.room.side > 0 && remark.Write(s.Kit, after) == 0 && l.room.flags >= 14 &&
		len(row.Watermarks(false))+len(s.rails(l)) == 0 {
		above := draw.B(s.ax.X, row.Box.Y-15, s.ax.Left(s.ax.End())-s.ax.X, 14)
		l.status.Remark(s.in, theme.Tiny).Write(s.Kit, above)
	}
}

// name draws the label of a lane at its left or, on a narrow stage, in a row above it.
func (s *scene) name(l *lane, row draw.Box) {
	const memoryLine, shapeFrom = 18, 330
	r := &l.room
	var replicas []node.Replica
	for _, member := range s.group(l) {
		replicas = append(replicas, member.status)
	}
	label := node.Merged(s.in, replicas, r.text)
	label.Px = r.text - 2 // the name is larger than its tag
	var rest draw.Box
	if r.side > 0 {
		var spare float32
		if s.forgot >= 0 {
			spare = memoryLine
		}
		side := draw.B(l.box.X, l.box.Y, r.side-8, l.box.H-r.under)
		rest = label.Beside(s.Kit, side, l.logBox().Mid().Y, spare)
		rest.H = min(rest.H, memoryLine+2)
	} else {
		label.Px = theme.Lead
		label.Note = l.status.Remark(s.in, theme.Body)
		if l.state.Halted() && label.Note.Forms != nil {
			label.Note.Forms = label.Note.Forms[1:] // the tag has the state
		}
		if row.Empty() {
			return
		}
		if s.hasReports() {
			label.Note.Forms = nil // the report takes its place
		}
		if row.W < shapeFrom {
			label.Shape = nodeview.NoShape
		}
		rest = label.Above(s.Kit, row)
		l.afterName = rest
	}
	if s.forgot >= 0 && (r.side > 0 || !s.hasReports()) {
		s.At(draw.Labels, func() { s.memory(l, rest) })
	}
}
