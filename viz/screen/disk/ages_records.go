package disk

import (
	"fmt"
	"math"
	"slices"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// cellInset is the space between a named record and the edge of its segment or batch.
const cellInset = 3

// withCells makes room on an axis for a cell centred on each record's time, and extends it to the
// oldest record. The axis stays as it is unless the scene names all records, and they lie far
// enough apart.
func (s *shot) withCells(a scale) scale {
	const share, shareLeast, widthMost = 0.168, 0.14, 92 // of the axis, and in points
	start, end := s.ends()
	for _, l := range []*log.Log{start, s.after, end} {
		if l.LogStart < l.EndOffset && s.namedRecords(l.LogStart, l.EndOffset) == nil ||
			len(s.named.Keys) == 0 {
			return a
		}
	}
	narrowed := a
	times := s.recordTimes()
	narrowed.span = max(a.span, times.oldest)
	fitting := float32(times.apart) / (float32(narrowed.span) + float32(times.apart))
	narrowed.cell = min(a.width*min(share, fitting), widthMost)
	if narrowed.cell < min(a.width*shareLeast, widthMost) {
		return a
	}
	narrowed.width -= narrowed.cell
	narrowed.right -= narrowed.cell / 2
	return narrowed
}

// recordTimes is what an axis of age must hold throughout a scene, in milliseconds.
type recordTimes struct {
	oldest int64 // the greatest age that a record reaches
	apart  int64 // the least time between two records; 0 if some share a batch
}

func (s *shot) recordTimes() recordTimes {
	type key struct{ topic, part int32 }
	return view.Once(s.in, key{s.topic, s.part}, func() recordTimes {
		times := recordTimes{apart: math.MaxInt64}
		for _, stop := range append(slices.Clip(s.in.Stops()), s.in) {
			for _, w := range []*cluster.World{stop.Cue.Start, stop.After} {
				if w != nil && cluster.Log(w, s.node, s.topic, s.part) != nil {
					times.add(cluster.Log(w, s.node, s.topic, s.part), stop.After.Now.MS())
				}
			}
		}
		return times
	})
}

// add takes in the records of a log, which are still drawn at a time.
func (t *recordTimes) add(l *log.Log, now int64) {
	var previous *record.Batch
	for i := range l.Segments {
		for j := range l.Segments[i].Batches {
			batch := &l.Segments[i].Batches[j]
			t.oldest = max(t.oldest, now-batch.MaxTimestamp)
			if batch.Count != 1 {
				t.apart = 0
			} else if previous != nil {
				t.apart = min(t.apart, max(batch.MaxTimestamp-previous.MaxTimestamp, 0))
			}
			previous = batch
		}
	}
}

// agingCells draws a segment around its records, with its state above and their ages below.
func (s *shot) agingCells(f *file, seg *log.Segment, row draw.Box, a scale) {
	const heightMost = 68
	row = row.Pad(0, max(row.H-heightMost, 0)/2)
	column := func(i int) draw.Box {
		middle := min(a.at(seg.Batches[i].MaxTimestamp), a.right)
		return draw.B(middle-a.cell/2, row.Y, a.cell, row.H)
	}
	box := column(0)
	for i := range seg.Batches {
		box = box.Lerp(box.Join(column(i)), theme.Out(s.fallen(seg.Batches[i].BaseOffset)))
	}
	labels, words := s.stateLabels(f)
	ground := logview.Log{Segment: true, ID: name(&file{base: f.base}), Say: labels[0],
		Base:    f.base,
		Closed:  f.state != active,
		Expired: f.state == deleted}
	s.fileTarget(f, box)
	s.mark(view.SelectSegment, f.base, box)
	ground.Draw(s.Kit, box, func() {
		above := draw.B(box.X, box.Y-labelHeight-cellInset, box.W, labelHeight)
		noun := s.in.Say("disk.file")
		if f.state != deleted {
			labels = append(labels, noun)
		} else if fitting(labels[0], box.W, words).Width(labels[0]) > box.W { // it takes two lines
			s.axisLabel(above.Shift(0, -s.px-cellInset), words, noun)
			labels = labels[1:]
		}
		s.axisLabel(above, words, labels...)
		for i := range seg.Batches {
			batch := &seg.Batches[i]
			s.agingCell(f, batch.BaseOffset, column(i), a.now-batch.MaxTimestamp)
		}
	})
}

// stateLabels tell what a segment is to its log, the fullest first.
func (s *shot) stateLabels(f *file) ([]string, draw.Words) {
	words := s.T.Words(s.px)
	switch f.state {
	case deleted:
		return []string{s.in.Say("disk.deleted-whole"), s.in.Say("disk.segment-deleted")},
			words.Bold().In(s.T.Wait.Edge)
	case active:
		return []string{s.in.Say("disk.active-file")}, words
	}
	return []string{s.in.Say("disk.rolled-file")}, words
}

func (s *shot) agingCell(f *file, offset int64, column draw.Box, age int64) {
	r, way := s.original(offset), s.fallen(offset)
	if r == nil {
		return
	}
	const tightBelow = 54 // a narrower cell needs its margins for a word such as "placed"
	margin := float32(cellInset)
	if column.W < tightBelow {
		margin = 1
	}
	b := column.Pad(margin, cellInset).Shift(0, (theme.Out(way)-1)*fallHeight)
	if f.state == deleted {
		s.gap(&slot{Offsets: view.Offsets{From: offset, To: offset + 1}, followed: true}, b)
	} else {
		s.shown(way, func() { s.record(s.cellOf(r, b.W), r, b) })
	}
	words := s.T.Words(s.px).In(s.T.Mute)
	if age > s.now().Config.RetentionMs {
		words = words.Bold().In(s.T.Gone.Edge)
	}
	below := draw.B(column.X, column.Bottom()+cellInset, column.W, labelHeight)
	if labels := s.wholeAge(age); labels != nil {
		logview.Note(s.Kit, fmt.Sprint("age-", offset), below, func() {
			if below.W < cellUsual {
				labels = labels[1:]
			}
			s.axisLabel(below, words, labels[1:]...)
		})
	}
}

// axisLabel writes the first text that fits a box, in its middle.
func (s *shot) axisLabel(b draw.Box, words draw.Words, texts ...string) {
	logview.Whole(s.Kit, b.Pad(-1, 0), words.At(draw.Middle), texts...)
}
