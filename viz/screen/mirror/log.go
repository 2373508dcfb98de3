package mirror

import (
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// rowOf is a lane's log in a box.
func (s *scene) rowOf(l *sitelogs.Lane, b draw.Box) *logrow.Row {
	row := &logrow.Row{Kit: s.Kit, In: s.In, Play: &s.Play, Axis: &s.ax, Log: &l.Log, Box: b,
		Px: theme.Body, Fall: s.fall(l), Role: logview.Leader, Pale: true, Readers: l.Readers}
	row.Sender = func(offset int64) draw.Box { return s.senderOf(l, offset) }
	if source := s.SourceOf(l); source != nil && source.IsReplica && source.Site != l.Site {
		// Straight from the source's leader, a copy would pass through a follower's log.
		row.Sender = func(int64) draw.Box { return s.pipeBox() }
	}
	switch {
	case !l.IsUp:
		row.Role = logview.Offline
	case l.Copy != nil && !l.Copy.Ended():
		row.Role = logview.Mirrored
	}
	return row
}

// drawCells draws the records of a lane, and the places of those that it lacks.
func (s *scene) drawCells(l *sitelogs.Lane, row *logrow.Row) {
	row.Draw(logrow.Painter{
		Record: func(r *view.Record, b draw.Box) { s.record(l, row, r, b) },
		Absent: func(c stage.Column, b draw.Box) { s.absent(l, row, c, b) },
	})
}

// absent draws a record that compaction has removed, or that was truncated.
func (s *scene) absent(l *sitelogs.Lane, row *logrow.Row, c stage.Column, b draw.Box) {
	var was *view.Record
	if c.Single() {
		was = logrow.Held(s.In, &l.Log, c.From)
	}
	truncated := c.From >= l.CutTo && c.From < l.CutFrom && c.From >= l.After.EndOffset
	switch n := min(c.To, l.CutFrom) - c.From; {
	case truncated && n > 1:
		row.Absent(&view.Record{Key: view.Times(n), NoKey: true}, logview.Lost, b,
			s.In.Say("mirror.cut-all", "n", n, "from", c.From, "to", c.From+n-1))
	case truncated:
		row.Absent(was, logview.Lost, b, s.In.Say("mirror.cut"))
	case c.From < l.After.EndOffset && c.From >= l.After.LogStart:
		row.Absent(was, logview.Removed, b, s.In.Say("mirror.hole"))
	}
}

func (s *scene) record(l *sitelogs.Lane, row *logrow.Row, r *view.Record, b draw.Box) {
	cell := row.Cell(r)
	if !subject.IsName(r.Key) { // a numbered record is known by its site
		cell.Tint = s.T.Site(s.Writer(l, r.Offset))
	}
	if !cell.Quiet && r.Kind <= view.KindTombstone && s.hasTwoWriters() {
		s.stamp(s.Writer(l, r.Offset), b)
	}
	cell.Dim = cell.Dim || l.IsReplica && !l.IsUp
	if cell.Quiet {
		cell.Marks &^= logview.Aborted // the stroke would be the only red in a row of tiles
	}
	row.Record(r, cell, b, s.In.Say("mirror.writer", "n", cluster.Letter(s.Writer(l, r.Offset))))
	if q := s.In.Cue.Focus; len(s.In.Lit) > 0 && q.Kind == view.SelectRecord &&
		q.ID == r.Offset && q.Node != l.Node && q.Node.Cluster() == l.Site {
		// The focus is on a follower, and the leader's log stands for the whole cluster.
		s.At(draw.Fx, func() {
			s.Rect(b.Inset(-6), draw.Edge(s.T.Focus.Fade(0.4), 4).Round(12).MayCross())
		})
	}
}

// noTopic draws the place of a log in a site that does not have the topic.
func (s *scene) noTopic(k ui.Kit, l *sitelogs.Lane, b draw.Box) {
	logview.Note(k, "no-topic "+l.ID, b, func() {
		k.At(draw.Back, func() { k.Rect(b, draw.Edge(k.T.Mute, 1.2).Round(8).Dashed(7, 5)) })
		words := k.T.Words(theme.Body).In(k.T.Mute).At(draw.Middle)
		nodeview.Text{Forms: s.vacancyTexts(l), Words: words}.Write(k, b.Inset(2))
	})
}

// fall is the distance to the row from which a lane fetches; 0 if its records come from a client.
func (s *scene) fall(l *sitelogs.Lane) float32 {
	source := s.SourceOf(l)
	if source == nil {
		return 0
	}
	return s.room.logRow(source, partRecords).Y - s.room.logRow(l, partRecords).Y
}

// hasTwoWriters reports whether the records on stage were not all taken by the same site.
func (s *scene) hasTwoWriters() bool {
	first := -1
	for _, l := range s.Logs {
		for _, r := range l.Runs {
			if first >= 0 && r.Site != first {
				return true
			}
			first = r.Site
		}
	}
	return false
}

// stamp writes the letter of a record's first site on the corner of its cell.
func (s *scene) stamp(site int, cell draw.Box) {
	const size, widthLeast = 14, 56
	if cell.W < widthLeast || cell.H < 2*size {
		return
	}
	b := draw.B(cell.X-2, cell.Y-logMargin, size, size)
	s.At(draw.Fx, func() {
		s.Rect(b, draw.Fill(s.T.Site(site).Edge).Round(logMargin).MayCross())
		s.TextIn(b, cluster.Letter(site),
			s.T.Words(theme.Tiny).Bold().In(s.T.Pale).At(draw.Middle).MayCross())
	})
}
