package disk

import (
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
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
	nextAt   draw.Box      // where glass has drawn the outline of next
}

// lastLeast is how many batches as long as the last one fit before the end of a file at most: it is
// what is to be read, however long the one before it is.
const lastLeast = 6

// lensOf chooses the stretch: around the selected record, where the learner has gone, or the end of
// the file that is written. Just after a roll that is the end of the file that was closed, until
// another batch is on its way.
func (s *shot) lensOf(w *cluster.World, l *log.Log) (v lens, ok bool) {
	v = lens{limit: l.Config.SegmentSize()}
	q := &s.in.Select
	if q.Kind != view.SelectRecord && s.in.View.Zoom <= 1 && l.Config.Compact {
		q = &s.in.Cue.Focus // compaction changes old records, far from the end of the log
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
	case s.in.View.Zoom > 1:
		return v, v.travel(l, s.in.View, s.in.W)
	}
	v.coming = s.coming(w)
	if i > 0 && len(l.Segments[i].Batches) == 1 && v.coming == 0 {
		first := &l.Segments[i].Batches[0]
		if int64(l.Segments[i-1].Size)+int64(first.Size()) > v.limit {
			v.next = first
			i--
		}
	}
	if turn := s.in.Steps; s.overflows() {
		i, v.next, v.coming = l.SegmentIndex(turn.Overflow.To), nil, turn.Overflow.B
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

// coming is the size of the batch that travels to this partition, 0 if there is none.
func (s *shot) coming(w *cluster.World) int64 {
	for _, m := range cluster.Messages(w) {
		if m.Answer || m.Lost != why.None {
			continue
		}
		for i := range m.Request.Parts {
			if p := &m.Request.Parts[i]; p.Topic == s.topic && p.Partition == s.part {
				return int64(p.Data.Size())
			}
		}
	}
	return 0
}

// zoomPart is the zoom box, for batches that are too short to be read in their file.
func (s *shot) zoomPart() part {
	const usual, least = 148, 72
	zoomed := s.in.View.Zoom > 1
	if s.inBytes || s.form() != asBytes || s.showsRefusal() || s.wide() ||
		!s.draws("zoom") && !zoomed {
		return part{}
	}
	return part{Name: "zoom", Size: usual, Least: least, Priority: zoomPriority,
		Named: zoomed || s.in.Select.Kind == view.SelectRecord, Draw: (*shot).zoomBox}
}

func (s *shot) zoomBox(b draw.Box) {
	if s.zoomPart().Size > 0 {
		_, b = b.CutTop(lineGap, 0)
		logview.Part(s.Kit, "zoom", b, func() { s.loupe(b) })
	}
}

// loupe draws the stretch before the step, then the one after it. What happens in between is too
// fast to be read, unless it is one batch that does not fit: that one is followed to its file.
func (s *shot) loupe(b draw.Box) {
	t := s.in.Theme
	s.At(draw.Boxes, func() { s.Rect(b, draw.Fill(t.Card).Edged(t.Wait.Edge, 1.5).Round(10)) })
	s.zooms(b)
	after, ok := s.lensOf(s.in.After, s.after)
	if s.before != s.after || s.in.Phase < 1 {
		v, had := s.lensOf(s.in.Before, s.before)
		if had && ok && v.coming > 0 && after.next != nil {
			s.overflow(&v, &after, b)
			return
		}
		if hold := theme.Clamp(7 - 8*s.t); had && hold > 0 {
			s.Faded(hold, func() { s.glass(&v, b, theme.Clamp(3*s.t)) })
		}
		if s.t < 0.875 {
			return
		}
	}
	if ok {
		s.Faded(8*s.t-7, func() { s.glass(&after, b, 0) })
	}
}

// landsAt is the share of its flight after which a batch is down, so that it is seen not to fit
// before the segment rolls.
const landsAt = 0.5

// overflow draws a batch that comes down on the limit, and then moves on to the new file. It leaves
// its outline behind, and takes the scale of the file only as it arrives.
func (s *shot) overflow(before, after *lens, b draw.Box) {
	way := s.fallen(after.next.BaseOffset)
	tape, rolled := s.tapes[after.next.BaseOffset]
	if way == 0 || !rolled {
		s.glass(before, b, theme.Phase(s.in.Phase, 0, s.in.Beat.Still()*landsAt))
		return
	}
	s.glass(after, b, 0)
	if way == 1 {
		return
	}
	size := float32(after.next.Size())
	from := after.nextAt
	arrived := draw.B(tape.X, tape.Y, from.W, tape.H)
	const travel = 0.75 // of the way; the rest is for the change of scale
	at := from.Lerp(arrived, theme.InOut(theme.Clamp(way/travel)))
	at.W = draw.Lerp(from.W, size*s.scale, theme.Clamp((way-travel)/(1-travel)))
	words := s.T.Words(s.px).Bold().In(s.T.Flight.Edge).At(draw.Middle).MayCross()
	s.At(draw.Fx, func() {
		s.Rect(at, s.T.Flight.Style(2, 7).MayCross())
		if text := s.in.Say("disk.bytes", "n", after.next.Size()); words.Width(text) <= at.W {
			s.TextIn(at, text, words)
		}
	})
}

// lowGlass is the height below which a loupe has no heading.
const lowGlass = 120

// glass draws what is in the loupe. landed is how far a batch that is coming has come down.
func (s *shot) glass(v *lens, b draw.Box, landed float32) {
	t := s.in.Theme
	k := (b.W - 28) / float32(v.to-v.from)
	x := func(at int64) float32 { return b.X + 14 + float32(at-v.from)*k }
	s.cone(v, b)
	head, rest := b.Pad(14, 0).CutTop(s.px+14, 0)
	if b.H < lowGlass {
		head, rest = draw.Box{}, b.Pad(14, 5)
	}
	foot, lane := rest.CutBottom(s.px+10, 0)
	s.glassLabels(v, head, foot, x(int64(v.seg.Size)), k/s.scale)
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
			s.magnified(batch, draw.B(x(from), cells.Y, float32(batch.Size())*k, cells.H), b)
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
			over, v.nextAt = s.tooLong(v, at, x(v.limit), b), at.Pad(2, 3)
		}
		sayOver := func(text string) {
			logview.Whole(s.Kit, draw.B(under.X-20, foot.Y+5, b.Right()-under.X+14, foot.H-5),
				t.Words(s.px).Bold().In(t.Gone.Edge).At(draw.End), text)
		}
		if v.coming > 0 && s.overflows() {
			landed = 1
		} else if over != "" {
			sayOver(over)
		} else if v.limit < v.to && v.limit > size && size >= v.from {
			logview.Whole(s.Kit, under, t.Words(s.px).At(draw.Middle),
				s.in.Say("disk.free", "n", v.limit-size))
		}
		if v.coming > 0 {
			at := draw.B(x(size), cells.Y-lift*(1-landed), float32(v.coming)*k, cells.H).Pad(2, 3)
			if text := s.incoming(v, at, x(v.limit), landed, b); text != "" && s.overflows() {
				sayOver(text)
			}
		}
	})
}

// incoming draws a batch on its way into the loupe. It returns what overhang has found no room for.
func (s *shot) incoming(v *lens, at draw.Box, wall, landed float32, glass draw.Box) (text string) {
	paint := func() {
		s.At(draw.Boxes, func() { s.Rect(at, s.T.Flight.Style(2, 7)) })
		if over := int64(v.seg.Size) + v.coming - v.limit; landed >= 1 && over > 0 {
			text = s.overhang(at.Pad(-2, -3), wall, over, glass)
		}
		w := s.T.Words(s.px).In(s.T.Flight.Edge)
		if v.limit < v.to {
			at.W = min(at.W, wall-at.X-2)
		}
		s.stack(at, word{s.in.Say("disk.bytes", "n", v.coming), w.Bold()},
			word{s.in.Say("disk.coming"), w})
	}
	if s.in.Steps == nil {
		paint()
		return text
	}
	s.Group(draw.Group{ID: "coming", Role: draw.RoleMessage, Box: at}, paint)
	s.in.Steps.HasDrawnTested(s.Kit)
	return text
}

// glassLabels writes the zoom factor and the codec of the last batch, which ends at x.
func (s *shot) glassLabels(v *lens, head, foot draw.Box, x, zoom float32) {
	codec := word{w: s.T.Words(s.px).In(s.T.Flight.Edge)}
	if v.limit >= v.to && v.to > int64(v.seg.Size) {
		codec.text = s.lastCompressed(v.seg)
	}
	if head.Empty() {
		_, free := foot.CutLeft(x-foot.X, 4)
		logview.Whole(s.Kit, free, codec.w, codec.text)
		return
	}
	_, head = head.CutRight(80, 0) // the zoom buttons
	title := s.in.Say("disk.magnified")
	if s.subject.All {
		title = s.in.Say("disk.loupe", "n", int64(zoom+0.5))
	}
	s.row(head, 10, word{title, s.T.Words(s.px).Bold().In(s.T.Wait.Edge)}, codec)
}

// magnified is a batch in the loupe, record by record where they are wide enough. What reaches out
// of the loupe has no words.
func (s *shot) magnified(b *record.Batch, at, glass draw.Box) {
	list := s.in.Cache.Batch(b).Records
	w, plain := at.W/float32(max(len(list), 1)), s.tintAt(b.BaseOffset)
	if len(list) == 0 || w < least {
		s.At(draw.Boxes, func() { s.Rect(at.Pad(1, 3), plain.Style(1.6, min(7, at.W/3))) })
		s.summary(b, at.Meet(glass.Pad(4, 0)))
		return
	}
	for i := range list {
		column := draw.B(at.X+float32(i)*w, at.Y, w, at.H)
		cell := column.Pad(min(2, w/10), 3)
		switch {
		case cell.X >= glass.X+2 && cell.Right() <= glass.Right()-2:
			s.sized(b, &list[i], column)
		case cell.Right() > glass.X && cell.X < glass.Right():
			tint := plain
			if s.follows(&list[i]) && !list[i].NoKey {
				tint = s.tint(&list[i])
			}
			s.At(draw.Boxes, func() { s.Rect(cell, tint.Style(1.6, 7)) })
		}
	}
}

// summary says what is in a batch whose records are too many to be told apart.
func (s *shot) summary(b *record.Batch, at draw.Box) {
	if b.Count == 0 || !s.draws("batches") {
		return
	}
	w := s.in.Theme.Words(s.px).In(s.in.Theme.Ink)
	s.stack(at, word{s.in.Say("disk.records", "n", int(b.Count)), w.Bold()},
		word{s.in.Say("disk.bytes", "n", b.Size()), w},
		word{s.in.Say("disk.offsets", "from", b.BaseOffset, "to", b.LastOffset()), w})
}

// tooLong shows the outline of the batch that did not fit, and returns what overhang does.
func (s *shot) tooLong(v *lens, at draw.Box, wall float32, glass draw.Box) string {
	t := s.in.Theme
	s.At(draw.Boxes, func() {
		s.Rect(at.Pad(2, 3), draw.Fill(t.Card).Edged(t.Flight.Edge, 1.8).Round(7).Dashed(6, 5))
	})
	s.stack(draw.B(at.X, at.Y, wall-at.X, at.H),
		word{s.in.Say("disk.bytes", "n", v.next.Size()), t.Words(s.px).In(t.Flight.Edge)})
	return s.overhang(at, wall, int64(v.seg.Size)+int64(v.next.Size())-v.limit, glass)
}

// overhang marks the bytes of a batch that are over the wall. It returns the text for that if there
// is no room for it beside the batch.
func (s *shot) overhang(at draw.Box, wall float32, over int64, glass draw.Box) string {
	t := s.in.Theme
	s.At(draw.Boxes, func() {
		s.Rect(draw.B(wall+4, at.Y+3, at.Right()-wall-6, at.H-6), t.Gone.Style(1.8, 4))
	})
	text := s.in.Say("disk.over", "n", over)
	w := fitting(text, glass.Right()-at.Right()-14, t.Words(s.px+1).Bold().In(t.Gone.Edge))
	if w.Width(text) <= glass.Right()-at.Right()-12 {
		s.write(draw.B(at.Right()+6, at.Y, glass.Right()-at.Right()-8, at.H), text, w)
		return ""
	}
	return text
}

// cone leads from the place in the file to the loupe.
func (s *shot) cone(v *lens, b draw.Box) {
	tape, ok := s.tapes[v.seg.BaseOffset]
	if !ok {
		return
	}
	t := s.in.Theme
	x0 := tape.X + float32(v.from)*s.scale
	x1 := min(tape.X+float32(v.to)*s.scale, tape.Right())
	beam := t.Wait.Edge
	beam.A = 22 // the edges of the files between show through
	s.At(draw.Back, func() {
		s.Poly(draw.Fill(beam), draw.P(x0, tape.Bottom()),
			draw.P(max(x1, x0+4), tape.Bottom()), draw.P(b.Right()-8, b.Y), draw.P(b.X+8, b.Y))
		free := s.tapes[s.after.ActiveSegment().BaseOffset]
		if free.Y > tape.Y && !s.showsCodecs() {
			free.W = float32(v.limit) * s.scale
			s.Rect(free.Pad(0, 1-tapeMargin(free)), draw.Fill(t.Card)) // it must not look filled
		}
	})
}

// zooms are the buttons of the loupe.
func (s *shot) zooms(b draw.Box) {
	zoom := s.in.View.Zoom
	if b.W < 330 || b.H < lowGlass || s.in.Chrome == view.Plate || !s.subject.All && zoom <= 1 {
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
			ink := s.in.Theme.Mute
			if z.off {
				ink = s.in.Theme.Line
			}
			box := draw.B(x, b.Y+2, 26, 26)
			s.Icon(z.icon, box.Mid(), 12, ink)
			say := s.in.Say("key.zoom-" + z.how)
			s.Hit(draw.Hit{Box: box, Line: "zoom " + z.how, Tip: say, Say: say})
			x -= 30
		}
	})
}
