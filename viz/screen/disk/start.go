package disk

import (
	"slices"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Start draws the directory of a partition, and beside it what a broker goes by when it starts and
// what it reads.
type Start struct{}

// Draw implements view.Screen.
func (Start) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	screen{inBytes: true, startup: true, panel: (*shot).startupPart,
		panelWidth: (*shot).ladderWidth}.draw(k, in, area)
}

func (s *shot) startupPart() part {
	if !s.draws("startup") {
		return part{}
	}
	return ladderPart("startup", len(s.startupRows()), 0, func(s *shot, b draw.Box) {
		s.ladder(b, s.in.Say("start.title"), s.startupRows(), nil)
	})
}

// startupRows are those that the stop shows, and that have something to say.
func (s *shot) startupRows() []place {
	return slices.DeleteFunc(s.goesBy(), func(p place) bool {
		return p.name == ".snapshot" && !s.draws("snapshot") ||
			p.name == "recovery point" && !s.draws("page-cache") ||
			p.given == "" && p.never == ""
	})
}

// start is a broker that is down, or that starts in this step.
type start struct {
	down bool
	// clean says that its last stop was orderly.
	clean bool
}

// begins is what the moment has of a start; nil while the broker runs.
func (s *shot) begins() *start {
	w := s.world()
	if !cluster.Up(w, s.node) {
		return &start{down: true, clean: cluster.Clean(w, s.node)}
	}
	for i := range s.in.Step.Events {
		if e := &s.in.Step.Events[i]; e.Kind == event.BrokerUp && e.Node == s.node {
			return &start{clean: e.A == 1}
		}
	}
	return nil
}

// goesBy are the marks on the disk, and what comes of them.
func (s *shot) goesBy() []place {
	l := s.now()
	list := []place{
		{name: ".kafka_cleanshutdown", never: s.in.Say("start.running")},
		{name: "recovery point", given: s.in.Say("start.offset", "n", l.RecoveryPoint)},
		{name: ".log"}, {name: ".index"}, {name: ".snapshot"},
	}
	st := s.start
	if st == nil {
		return list
	}
	key := "start.no-mark"
	if st.clean {
		key = "start.mark"
	}
	list[0] = place{name: list[0].name, given: s.in.Say(key)}
	if st.down {
		return list
	}
	files, snapshot := l.Unflushed(), l.Snapshots
	list[2].given = s.in.Say("start.checked", "n", len(files), "of", len(l.Segments))
	list[3].given = s.in.Say("start.rebuilt", "n", len(files))
	if st.clean {
		list[2].given, list[3].given = s.in.Say("start.believed"), s.in.Say("start.believed")
	} else {
		snapshot = slices.DeleteFunc(slices.Clone(snapshot), func(x log.Snapshot) bool {
			return x.Offset > files[0].BaseOffset
		})
	}
	if n := len(snapshot); n > 0 {
		list[4].given = s.in.Say("start.offset", "n", snapshot[n-1].Offset)
	}
	list[2].counts, list[4].counts = !s.aboutSnapshot(), s.aboutSnapshot()
	return list
}

// aboutSnapshot reports whether the stop is about restoring producer state.
func (s *shot) aboutSnapshot() bool { return s.in.Cue.Parts.Wants("snapshot") }

// flushNote says on which side of the recovery point a segment lies, or that its batches were
// replayed, if the stop shows that.
func (s *shot) flushNote(f *file) string {
	switch point := s.now().RecoveryPoint; {
	case s.aboutSnapshot() && s.start != nil && !s.start.down && !s.start.clean &&
		f.base >= s.now().Unflushed()[0].BaseOffset:
		return s.in.Say("start.replayed")
	case !s.in.Cue.Parts.Wants("page-cache"):
		return ""
	case view.SegEnd(f.seg) <= point:
		return s.in.Say("start.flushed")
	default:
		return s.in.Say("start.unflushed")
	}
}

// checked rings the files that a start reads from end to end, and outlines a batch that is there
// only in part.
func (s *shot) checked() {
	t := s.in.Theme
	l := s.now()
	for i := range l.Segments {
		seg := &l.Segments[i]
		if tape, ok := s.tapes[seg.BaseOffset]; ok && len(seg.Tail) > 0 {
			from := float32(int(seg.Size)-len(seg.Tail)) * s.scale
			torn := draw.B(tape.X+from+2, tape.Y+2, max(float32(len(seg.Tail))*s.scale-2, 1),
				tape.H-4)
			s.At(draw.Boxes, func() {
				s.Rect(torn, t.Gone.Style(1, 3).Dashed(3, 3))
			})
			s.warn(tape, torn.Right(), s.in.Say("disk.torn"))
		}
	}
	s.recoveryPoint()
	if s.start == nil || s.start.down || s.start.clean {
		return
	}
	files := l.Unflushed()
	for i := range files {
		tape, ok := s.tapes[files[i].BaseOffset]
		if !ok {
			continue
		}
		width := s.length(&files[i], tape)
		if n := s.lost(); n > 0 && i == len(files)-1 && !s.aboutSnapshot() {
			s.warn(tape, tape.X+width+3, s.in.Say("replicas.lost", "n", n))
		}
		b := draw.B(tape.X-3, tape.Y-1, width*s.t+6, tape.H+2)
		s.Faded(theme.Clamp(4*s.t)*0.99, func() {
			s.At(draw.Fx, func() { s.Rect(b, draw.Edge(t.Flight.Edge, 3).Round(6).MayCross()) })
		})
	}
}

// recoveryPoint marks the place up to which the log is known to be on disk, and names it in the
// free part of that segment's row, unless a warning stands there.
func (s *shot) recoveryPoint() {
	const width, overshoot = 4, 3
	l := s.now()
	i := l.SegmentIndex(l.RecoveryPoint)
	if !s.asks("page-cache") || i < 0 {
		return
	}
	seg := &l.Segments[i]
	tape, drawn := s.tapes[seg.BaseOffset]
	if !drawn {
		return
	}
	end := tape.X + s.length(seg, tape)
	x := end
	if j := view.BatchAt(seg, l.RecoveryPoint); j < len(seg.Positions) {
		x = tape.X + float32(seg.Positions[j])*s.scale
	}
	ink, text := s.T.State.Edge, s.in.Say("start.point", "n", l.RecoveryPoint)
	pole := draw.B(x-width/2, tape.Y, width, tape.H).Pad(0, -overshoot)
	s.Group(draw.Group{ID: "recovery-point", Role: draw.RoleMarker, Say: text, Box: pole,
		Names: subject.PartPrefix + "recovery-point"}, func() {
		s.At(draw.Fx, func() { s.Rect(pole, draw.Fill(ink).MayCross()) })
		if len(seg.Tail) == 0 && s.lost() == 0 {
			_, free := tape.CutLeft(end-tape.X, lineGap)
			logview.Whole(s.Kit, free, s.T.Words(s.px).Bold().In(ink), text)
		}
	})
}

// lost counts the records that the cluster has lost.
func (s *shot) lost() (n int64) {
	for _, run := range logrow.Lost(s.in, s.topic, s.part) {
		if run.Cluster == s.node.Cluster() {
			n += run.Count
		}
	}
	return n
}

// warn writes a warning in the free part of a segment's row, from x on.
func (s *shot) warn(row draw.Box, x float32, text string) {
	b := draw.B(x+8, row.Y, row.Right()-x-16, row.H)
	logview.Note(s.Kit, "warning", b, func() {
		logview.Whole(s.Kit, b, s.T.Words(s.px).Bold().In(s.T.Gone.Edge), text)
	})
}
