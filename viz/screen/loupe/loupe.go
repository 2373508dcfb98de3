package loupe

import (
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/stepview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// lens is a stretch of one file, shown so large that its batches can be read.
type lens struct {
	seg      *log.Segment
	from, to int64         // bytes
	limit    int64         // segment.bytes
	next     *record.Batch // the first one of the next file, if it did not fit into this one
	coming   int64         // size of a batch that is on its way to the end of the file
	nextAt   draw.Box      // where drawGlass has drawn the outline of next
}

// lastLeast is how many batches as long as the last one fit before the end of a file at most: it is
// what is to be read, however long the one before it is.
const lastLeast = 6

// lensOf chooses the stretch: around the selected record, where the learner has gone, or the end of
// the file that is written. Just after a roll that is the end of the file that was closed, until
// another batch is on its way.
func lensOf(s *inset.Canvas, w *cluster.World, l *log.Log) (v lens, ok bool) {
	v = lens{limit: l.Config.SegmentSize()}
	q := &s.In.Select
	if q.Kind != view.SelectRecord && s.In.View.Zoom <= 1 && l.Config.Compact {
		q = &s.In.Cue.Focus // compaction changes old records, far from the end of the log
	}
	i := len(l.Segments) - 1
	switch {
	case q.Kind == view.SelectRecord && l.SegmentIndex(q.ID) >= 0 && q.ID < l.EndOffset:
		v.seg = &l.Segments[l.SegmentIndex(q.ID)]
		if len(v.seg.Batches) == 0 {
			return v, false
		}
		at := min(view.BatchAt(v.seg, q.ID), len(v.seg.Batches)-1)
		batch := &v.seg.Batches[at]
		one := max(int64(batch.Size())/int64(max(batch.Count, 1)), 1)
		v.from = max(int64(v.seg.Positions[at])+(q.ID-batch.BaseOffset-2)*one, 0)
		v.to = v.from + 5*one
		return v, true
	case s.In.View.Zoom > 1:
		return v, v.travel(l, s.In.View, s.In.W)
	}
	v.coming = comingSize(s, w)
	if i > 0 && len(l.Segments[i].Batches) == 1 && v.coming == 0 {
		first := &l.Segments[i].Batches[0]
		if int64(l.Segments[i-1].Size)+int64(first.Size()) > v.limit {
			v.next = first
			i--
		}
	}
	if s.Overflows() {
		full := s.In.Steps.Overflow
		i, v.next, v.coming = l.SegmentIndex(full.To), nil, eventview.SegmentFull(full).Incoming
	}
	v.seg = &l.Segments[i]
	n := len(v.seg.Batches)
	if n == 0 {
		return v, false
	}
	one := int64(v.seg.Batches[n-1].Size())
	size := int64(v.seg.Size)
	v.from = max(int64(v.seg.Positions[max(n-2, 0)]), size-lastLeast*one)
	v.to = size + one*3/2
	if v.next != nil || v.limit-size < 2*one {
		v.to = max(v.limit, size+one) + one*3/4
	}
	return v, true
}

// travel finds the stretch that zooming and dragging have led to.
func (v *lens) travel(l *log.Log, to view.View, width float32) bool {
	total := float64(l.SizeInBytes())
	window := max(int64(total/float64(to.Zoom)), 64)
	at := int64(total * float64(to.Pan) / (0.72 * float64(width) * float64(to.Zoom)))
	for i := range l.Segments {
		v.seg = &l.Segments[i]
		if size := int64(v.seg.Size); at < size || i == len(l.Segments)-1 {
			v.from = max(min(at, size-window), 0)
			v.to = v.from + window
			return size > 0
		}
		at -= int64(v.seg.Size)
	}
	return false
}

// comingSize is the size of the batch that travels to this partition, 0 if there is none.
func comingSize(s *inset.Canvas, w *cluster.World) int64 {
	for _, m := range cluster.Messages(w) {
		if m.Answer || m.Lost != why.None {
			continue
		}
		for i := range m.Request.Parts {
			if p := &m.Request.Parts[i]; p.Topic == s.Topic && p.Partition == s.Part {
				return int64(p.Data.Size())
			}
		}
	}
	return 0
}

// Diagram stands under files in bytes.
var Diagram = inset.Diagram{Name: "zoom", Rank: inset.NearFiles, Room: room, Draw: zoomBox,
	IsOptional: func(s *logfiles.Log) bool {
		return s.In.View.Zoom <= 1 && s.In.Select.Kind != view.SelectRecord
	}}

func room(s *inset.Canvas) stage.Room {
	const usual, least = 148, 72
	if !s.IsMagnified() {
		return stage.Room{}
	}
	return stage.Room{Height: usual, Least: least}
}

func zoomBox(s *inset.Canvas, b draw.Box) {
	if s.IsMagnified() && s.Tapes != nil && !b.Empty() {
		_, b = b.CutTop(inset.Gap, 0)
		logview.Part(s.Kit, "zoom", b, func() { loupe(s, b) })
	}
}

// loupe draws the stretch before the step, then the one after it. What happens in between is too
// fast to be read, unless it is one batch that does not fit: that one is followed to its file.
func loupe(s *inset.Canvas, b draw.Box) {
	t := s.In.Theme
	s.At(draw.Boxes, func() { s.Rect(b, draw.Fill(t.Card).Edged(t.Wait.Edge, 1.5).Round(10)) })
	zooms(s, b)
	after, ok := lensOf(s, s.In.After, s.After)
	if s.Before != s.After || s.In.Phase < 1 {
		v, had := lensOf(s, s.In.Before, s.Before)
		if had && ok && v.coming > 0 && after.next != nil {
			overflow(s, &v, &after, b)
			return
		}
		if hold := theme.Clamp(7 - 8*s.Done); had && hold > 0 {
			s.Faded(hold, func() { drawGlass(s, &v, b, theme.Clamp(3*s.Done)) })
		}
		if s.Done < 0.875 {
			return
		}
	}
	if ok {
		s.Faded(8*s.Done-7, func() { drawGlass(s, &after, b, 0) })
	}
}

// landsAt is the share of its flight after which a batch is down, so that it is seen not to fit
// before the segment rolls.
const landsAt = 0.5

// overflow draws a batch that comes down on the limit, and then moves on to the new file. It leaves
// its outline behind, and takes the scale of the file only as it arrives.
func overflow(s *inset.Canvas, before, after *lens, b draw.Box) {
	way := s.Fallen(after.next.BaseOffset)
	tape, rolled := s.Tapes[after.next.BaseOffset]
	if way == 0 || !rolled {
		drawGlass(s, before, b, theme.Phase(s.In.Phase, 0, s.In.Beat.Still()*landsAt))
		return
	}
	drawGlass(s, after, b, 0)
	if way == 1 {
		return
	}
	size := float32(after.next.Size())
	from := after.nextAt
	arrived := draw.B(tape.X, tape.Y, from.W, tape.H)
	const travel = 0.75 // of the way; the rest is for the change of scale
	at := from.Lerp(arrived, theme.InOut(theme.Clamp(way/travel)))
	at.W = draw.Lerp(from.W, size*s.Scale, theme.Clamp((way-travel)/(1-travel)))
	words := s.T.Words(s.Px).Bold().In(s.T.Flight.Edge).At(draw.Middle).MayCross()
	s.At(draw.Fx, func() {
		s.Rect(at, s.T.Flight.Style(2, 7).MayCross())
		if text := s.In.Say("disk.bytes", "n", after.next.Size()); words.Width(text) <= at.W {
			s.TextIn(at, text, words)
		}
	})
}

// lowGlass is the height below which a loupe has no heading.
const lowGlass = 120

// drawGlass draws what is in the loupe. landed is how far a batch that is coming has come down.
func drawGlass(s *inset.Canvas, v *lens, b draw.Box, landed float32) {
	t := s.In.Theme
	k := (b.W - 28) / float32(v.to-v.from)
	x := func(at int64) float32 { return b.X + 14 + float32(at-v.from)*k }
	cone(s, v, b)
	head, rest := b.Pad(14, 0).CutTop(s.Px+14, 0)
	if b.H < lowGlass {
		head, rest = draw.Box{}, b.Pad(14, 5)
	}
	foot, lane := rest.CutBottom(s.Px+10, 0)
	glassLabels(s, v, head, foot, x(int64(v.seg.Size)), k/s.Scale)
	lift := float32(0)
	if v.coming > 0 {
		lift = lane.H * 0.3
	}
	cells := draw.B(lane.X, lane.Y+lift, lane.W, lane.H-lift)
	s.Clipped(draw.B(b.X+2, b.Y, b.W-4, b.H), func() {
		for i := view.BatchAt(v.seg, 0); i < len(v.seg.Batches); i++ {
			from, batch := int64(v.seg.Positions[i]), &v.seg.Batches[i]
			if from+int64(batch.Size()) <= v.from || from >= v.to {
				continue
			}
			magnified(s, batch, draw.B(x(from), cells.Y, float32(batch.Size())*k, cells.H), b)
		}
		size := int64(v.seg.Size)
		if v.limit < v.to {
			s.At(draw.Fx, func() {
				s.Rect(draw.B(x(v.limit), lane.Y-6, 4, lane.H+12), draw.Fill(t.Ink).MayCross())
			})
		}
		over, under := "", draw.B(x(size), foot.Y, x(v.limit)-x(size), foot.H)
		if v.next != nil {
			at := draw.B(x(size), cells.Y, float32(v.next.Size())*k, cells.H)
			over, v.nextAt = tooLong(s, v, at, x(v.limit), b), at.Pad(2, 3)
		}
		sayOver := func(text string) {
			logview.Whole(s.Kit, draw.B(under.X-20, foot.Y+5, b.Right()-under.X+14, foot.H-5),
				t.Words(s.Px).Bold().In(t.Gone.Edge).At(draw.End), text)
		}
		if v.coming > 0 && s.Overflows() {
			landed = 1
		} else if over != "" {
			sayOver(over)
		} else if v.limit < v.to && v.limit > size && size >= v.from {
			logview.Whole(s.Kit, under, t.Words(s.Px).At(draw.Middle),
				s.In.Say("disk.free", "n", v.limit-size))
		}
		if v.coming > 0 {
			at := draw.B(x(size), cells.Y-lift*(1-landed), float32(v.coming)*k, cells.H).Pad(2, 3)
			if text := incoming(s, v, at, x(v.limit), landed, b); text != "" && s.Overflows() {
				sayOver(text)
			}
		}
	})
}

// incoming draws a batch on its way into the loupe. It returns what overhang has found no room for.
func incoming(s *inset.Canvas, v *lens, at draw.Box, wall, landed float32,
	glass draw.Box) (text string) {
	paint := func() {
		s.At(draw.Boxes, func() { s.Rect(at, s.T.Flight.Style(2, 7)) })
		if over := int64(v.seg.Size) + v.coming - v.limit; landed >= 1 && over > 0 {
			text = overhang(s, at.Pad(-2, -3), wall, over, glass)
		}
		w := s.T.Words(s.Px).In(s.T.Flight.Edge)
		if v.limit < v.to {
			at.W = min(at.W, wall-at.X-2)
		}
		nodeview.WriteStack(s.Kit, at,
			nodeview.TextIn(w.Bold(), s.In.Say("disk.bytes", "n", v.coming)),
			nodeview.TextIn(w, s.In.Say("disk.coming")))
	}
	s.Group(draw.Group{ID: "coming", Role: draw.RoleMessage, Box: at, Names: stepview.WaitingBatch},
		paint)
	return text
}

// glassLabels writes the zoom factor and the codec of the last batch, which ends at x.
func glassLabels(s *inset.Canvas, v *lens, head, foot draw.Box, x, zoom float32) {
	codec := nodeview.TextIn(s.T.Words(s.Px).In(s.T.Flight.Edge))
	if v.limit >= v.to && v.to > int64(v.seg.Size) {
		codec.Forms = []string{s.LastCompressed(v.seg)}
	}
	if head.Empty() {
		_, free := foot.CutLeft(x-foot.X, 4)
		logview.Whole(s.Kit, free, codec.Words, codec.Forms...)
		return
	}
	_, head = head.CutRight(80, 0) // the zoom buttons
	title := s.In.Say("disk.magnified")
	if s.Subject.All {
		title = s.In.Say("disk.loupe", "n", int64(zoom+0.5))
	}
	nodeview.WriteRow(s.Kit, head, 10,
		nodeview.TextIn(s.T.Words(s.Px).Bold().In(s.T.Wait.Edge), title), codec)
}

// cellLeast is the width of a cell that can be told from others.
const cellLeast = 14

// magnified is a batch in the loupe, record by record where they are wide enough. What reaches out
// of the loupe has no words.
func magnified(s *inset.Canvas, b *record.Batch, at, glass draw.Box) {
	list := s.In.Cache.Batch(b).Records
	w, plain := at.W/float32(max(len(list), 1)), s.TintAt(b.BaseOffset)
	if len(list) == 0 || w < cellLeast {
		s.At(draw.Boxes, func() { s.Rect(at.Pad(1, 3), plain.Style(1.6, min(7, at.W/3))) })
		summary(s, b, at.Meet(glass.Pad(4, 0)))
		return
	}
	for i := range list {
		column := draw.B(at.X+float32(i)*w, at.Y, w, at.H)
		cell := column.Pad(min(2, w/10), 3)
		switch {
		case cell.X >= glass.X+2 && cell.Right() <= glass.Right()-2:
			s.DrawCell(s.Sized(b, &list[i]), cell)
		case cell.Right() > glass.X && cell.X < glass.Right():
			tint := plain
			if s.Follows(&list[i]) && !list[i].NoKey {
				tint = s.Tint(&list[i])
			}
			s.At(draw.Boxes, func() { s.Rect(cell, tint.Style(1.6, 7)) })
		}
	}
}

// summary says what is in a batch whose records are too many to be told apart.
func summary(s *inset.Canvas, b *record.Batch, at draw.Box) {
	if b.Count == 0 || !s.Draws("batches") {
		return
	}
	w := s.In.Theme.Words(s.Px).In(s.In.Theme.Ink)
	nodeview.WriteStack(s.Kit, at,
		nodeview.TextIn(w.Bold(), s.In.Say("disk.records", "n", int(b.Count))),
		nodeview.TextIn(w, s.In.Say("disk.bytes", "n", b.Size())),
		nodeview.TextIn(w, s.In.Say("disk.offsets", "from", b.BaseOffset, "to", b.LastOffset())))
}

// tooLong shows the outline of the batch that did not fit, and returns what overhang does.
func tooLong(s *inset.Canvas, v *lens, at draw.Box, wall float32, glass draw.Box) string {
	t := s.In.Theme
	s.At(draw.Boxes, func() {
		s.Rect(at.Pad(2, 3), draw.Fill(t.Card).Edged(t.Flight.Edge, 1.8).Round(7).Dashed(6, 5))
	})
	nodeview.WriteStack(s.Kit, draw.B(at.X, at.Y, wall-at.X, at.H),
		nodeview.TextIn(t.Words(s.Px).In(t.Flight.Edge),
			s.In.Say("disk.bytes", "n", v.next.Size())))
	return overhang(s, at, wall, int64(v.seg.Size)+int64(v.next.Size())-v.limit, glass)
}

// overhang marks the bytes of a batch that are over the wall. It returns the text for that if there
// is no room for it beside the batch.
func overhang(s *inset.Canvas, at draw.Box, wall float32, over int64, glass draw.Box) string {
	t := s.In.Theme
	s.At(draw.Boxes, func() {
		s.Rect(draw.B(wall+4, at.Y+3, at.Right()-wall-6, at.H-6), t.Gone.Style(1.8, 4))
	})
	text := s.In.Say("disk.over", "n", over)
	w := logview.Fitting(text, glass.Right()-at.Right()-14, t.Words(s.Px+1).Bold().In(t.Gone.Edge))
	if w.Width(text) <= glass.Right()-at.Right()-12 {
		s.Write(draw.B(at.Right()+6, at.Y, glass.Right()-at.Right()-8, at.H), text, w)
		return ""
	}
	return text
}

// cone leads from the place in the file to the loupe.
func cone(s *inset.Canvas, v *lens, b draw.Box) {
	tape, ok := s.Tapes[v.seg.BaseOffset]
	if !ok {
		return
	}
	t := s.In.Theme
	x0 := tape.X + float32(v.from)*s.Scale
	x1 := min(tape.X+float32(v.to)*s.Scale, tape.Right())
	beam := t.Wait.Edge
	beam.A = 22 // the edges of the files between show through
	s.At(draw.Back, func() {
		s.Poly(draw.Fill(beam), draw.P(x0, tape.Bottom()),
			draw.P(max(x1, x0+4), tape.Bottom()), draw.P(b.Right()-8, b.Y), draw.P(b.X+8, b.Y))
		free := s.Tapes[s.After.ActiveSegment().BaseOffset].Box
		if free.Y > tape.Y && !s.ShowsCodecs() {
			free.W = float32(v.limit) * s.Scale
			// It must not look filled.
			s.Rect(free.Pad(0, 1-stage.TapeMargin(free)), draw.Fill(t.Card))
		}
	})
}

// zooms are the buttons of the loupe.
func zooms(s *inset.Canvas, b draw.Box) {
	zoom := s.In.View.Zoom
	if b.W < 330 || b.H < lowGlass || s.In.Chrome == view.Plate || !s.Subject.All && zoom <= 1 {
		return
	}
	s.At(draw.Back, func() {
		if zoom > 1 {
			s.Hit(draw.Hit{Box: b, Line: "scroll", Drag: draw.DragPan})
		}
	})
	x := b.Right() - 34
	s.At(draw.UI, func() {
		for _, z := range [...]struct {
			icon ui.Icon
			how  string
			off  bool
		}{{ui.Whole, "fit", zoom <= 1}, {ui.Plus, "in", false}, {ui.Minus, "out", zoom <= 1}} {
			ink := s.In.Theme.Mute
			if z.off {
				ink = s.In.Theme.Line
			}
			box := draw.B(x, b.Y+2, 26, 26)
			s.Icon(z.icon, box.Mid(), 12, ink)
			say := s.In.Say("key.zoom-" + z.how)
			s.Hit(draw.Hit{Box: box, Line: "zoom " + z.how, Tip: say, Say: say})
			x -= 30
		}
	})
}
