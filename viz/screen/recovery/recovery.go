package recovery

import (
	"slices"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/ladder"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Diagram stands beside files in bytes, and marks them.
var Diagram = inset.Diagram{Name: part, Rank: inset.Last, Room: room, Draw: drawStart}

const part = "startup"

func room(s *inset.Canvas) stage.Room {
	if !s.Draws(part) || !s.IsRecovering() {
		return stage.Room{}
	}
	return ladder.Room(len(startupRows(s)), 0)
}

func drawStart(s *inset.Canvas, b draw.Box) {
	checked(s)
	if s.Draws(part) && s.IsRecovering() && !b.Empty() {
		logview.Part(s.Kit, part, b,
			func() { ladder.Draw(s, b, s.In.Say("start.title"), startupRows(s), nil) })
	}
}

// startupRows are those that the stop shows, and that have something to say.
func startupRows(s *inset.Canvas) []ladder.Rung {
	return slices.DeleteFunc(goesBy(s), func(p ladder.Rung) bool {
		return p.Name == ".snapshot" && !s.Draws("snapshot") ||
			p.Name == "recovery point" && !s.Draws("page-cache") ||
			p.Given == "" && p.Never == ""
	})
}

// goesBy are the marks on the disk, and what comes of them.
func goesBy(s *inset.Canvas) []ladder.Rung {
	l := s.Now()
	list := []ladder.Rung{
		{Name: ".kafka_cleanshutdown", Never: s.In.Say("start.running")},
		{Name: "recovery point", Given: s.In.Say("start.offset", "n", l.RecoveryPoint)},
		{Name: ".log"}, {Name: ".index"}, {Name: ".snapshot"},
	}
	st := s.Start
	if st == nil {
		return list
	}
	key := "start.no-mark"
	if st.IsClean {
		key = "start.mark"
	}
	list[0] = ladder.Rung{Name: list[0].Name, Given: s.In.Say(key)}
	if st.IsDown {
		return list
	}
	files, snapshot := l.Unflushed(), l.Snapshots
	list[2].Given = s.In.Say("start.checked", "n", len(files), "of", len(l.Segments))
	list[3].Given = s.In.Say("start.rebuilt", "n", len(files))
	if st.IsClean {
		list[2].Given, list[3].Given = s.In.Say("start.believed"), s.In.Say("start.believed")
	} else {
		snapshot = slices.DeleteFunc(slices.Clone(snapshot), func(x log.Snapshot) bool {
			return x.Offset > files[0].BaseOffset
		})
	}
	if n := len(snapshot); n > 0 {
		list[4].Given = s.In.Say("start.offset", "n", snapshot[n-1].Offset)
	}
	list[2].Counts, list[4].Counts = !s.IsAboutSnapshot(), s.IsAboutSnapshot()
	return list
}

// checked rings the files that a start reads from end to end, and outlines a batch that is there
// only in part.
func checked(s *inset.Canvas) {
	t := s.In.Theme
	l := s.Now()
	for i := range l.Segments {
		seg := &l.Segments[i]
		if tape, ok := s.Tapes[seg.BaseOffset]; ok && len(seg.Tail) > 0 {
			from := float32(int(seg.Size)-len(seg.Tail)) * s.Scale
			torn := draw.B(tape.X+from+2, tape.Y+2, max(float32(len(seg.Tail))*s.Scale-2, 1),
				tape.H-4)
			s.At(draw.Boxes, func() {
				s.Rect(torn, t.Gone.Style(1, 3).Dashed(3, 3))
			})
			warn(s, tape.Box, torn.Right(), s.In.Say("disk.torn"))
		}
	}
	recoveryPoint(s)
	if !s.Recovers() {
		return
	}
	files := l.Unflushed()
	for i := range files {
		tape, ok := s.Tapes[files[i].BaseOffset]
		if !ok {
			continue
		}
		width := tape.Length
		if n := lost(s); n > 0 && i == len(files)-1 && !s.IsAboutSnapshot() {
			warn(s, tape.Box, tape.X+width+3, s.In.Say("replicas.lost", "n", n))
		}
		b := draw.B(tape.X-3, tape.Y-1, width*s.Done+6, tape.H+2)
		s.Faded(theme.Clamp(4*s.Done)*0.99, func() {
			s.At(draw.Fx, func() { s.Rect(b, draw.Edge(t.Flight.Edge, 3).Round(6).MayCross()) })
		})
	}
}

// recoveryPoint marks the place up to which the log is known to be on disk, and names it in the
// free part of that segment's row, unless a warning stands there.
func recoveryPoint(s *inset.Canvas) {
	const width, overshoot = 4, 3
	l := s.Now()
	i := l.SegmentIndex(l.RecoveryPoint)
	if !s.Asks("page-cache") || i < 0 {
		return
	}
	seg := &l.Segments[i]
	tape, drawn := s.Tapes[seg.BaseOffset]
	if !drawn {
		return
	}
	end := tape.X + tape.Length
	x := end
	if j := view.BatchAt(seg, l.RecoveryPoint); j < len(seg.Positions) {
		x = tape.X + float32(seg.Positions[j])*s.Scale
	}
	ink, text := s.T.State.Edge, s.In.Say("start.point", "n", l.RecoveryPoint)
	pole := draw.B(x-width/2, tape.Y, width, tape.H).Pad(0, -overshoot)
	s.Group(draw.Group{ID: "recovery-point", Role: draw.RoleMarker, Say: text, Box: pole,
		Names: subject.PartPrefix + "recovery-point"}, func() {
		s.At(draw.Fx, func() { s.Rect(pole, draw.Fill(ink).MayCross()) })
		if len(seg.Tail) == 0 && lost(s) == 0 {
			_, free := tape.CutLeft(end-tape.X, inset.Gap)
			logview.Whole(s.Kit, free, s.T.Words(s.Px).Bold().In(ink), text)
		}
	})
}

// lost counts the records that the cluster has lost.
func lost(s *inset.Canvas) (n int64) {
	for _, run := range logrow.Lost(s.In, s.Topic, s.Part) {
		if run.Cluster == s.Node.Cluster() {
			n += run.Count
		}
	}
	return n
}

// warn writes a warning in the free part of a segment's row, from x on.
func warn(s *inset.Canvas, row draw.Box, x float32, text string) {
	b := draw.B(x+8, row.Y, row.Right()-x-16, row.H)
	logview.Note(s.Kit, "warning", b, func() {
		logview.Whole(s.Kit, b, s.T.Words(s.Px).Bold().In(s.T.Gone.Edge), text)
	})
}
