package ages

import (
	"fmt"
	"math"
	"slices"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// withCells makes room on an axis for a cell centred on each record's time, and extends it to the
// oldest record. The axis stays as it is unless the scene names all records, and they lie far
// enough apart.
func withCells(s *inset.Canvas, a scale) scale {
	const share, shareLeast, widthMost = 0.168, 0.14, 92 // of the axis, and in points
	start, end := s.Ends()
	for _, l := range []*log.Log{start, s.After, end} {
		if l.LogStart < l.EndOffset && s.NamedRecords(l.LogStart, l.EndOffset) == nil ||
			len(s.Named.Keys) == 0 {
			return a
		}
	}
	narrowed := a
	times := timesOf(s)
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

func timesOf(s *inset.Canvas) recordTimes {
	type key struct{ topic, part int32 }
	return view.Once(s.In, key{s.Topic, s.Part}, func() recordTimes {
		times := recordTimes{apart: math.MaxInt64}
		for _, stop := range append(slices.Clip(s.In.Stops()), s.In) {
			for _, w := range []*cluster.World{stop.Cue.Start, stop.After} {
				if w != nil && cluster.Log(w, s.Node, s.Topic, s.Part) != nil {
					times.add(cluster.Log(w, s.Node, s.Topic, s.Part), stop.After.Now.MS())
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
func agingCells(s *inset.Canvas, f *logfiles.File, seg *log.Segment, row draw.Box, a scale) {
	const heightMost = 68
	row = row.Pad(0, max(row.H-heightMost, 0)/2)
	column := func(i int) draw.Box {
		middle := min(a.at(seg.Batches[i].MaxTimestamp), a.right)
		return draw.B(middle-a.cell/2, row.Y, a.cell, row.H)
	}
	box := column(0)
	for i := range seg.Batches {
		box = box.Lerp(box.Join(column(i)), theme.Out(s.Fallen(seg.Batches[i].BaseOffset)))
	}
	labels, words := stateLabels(s, f)
	ground := logview.Log{Segment: true, ID: logfiles.NameAt(f.Base), Say: labels[0],
		Base:    f.Base,
		Closed:  f.State != stage.Active,
		Expired: f.State == stage.Renamed}
	s.Offer(f, box)
	ground.Draw(s.Kit, box, func() {
		above := draw.B(box.X, box.Y-inset.LabelHeight-inset.CellInset, box.W, inset.LabelHeight)
		noun := s.In.Say("disk.file")
		if f.State != stage.Renamed {
			labels = append(labels, noun)
			// It takes two lines.
		} else if logview.Fitting(labels[0], box.W, words).Width(labels[0]) > box.W {
			axisLabel(s, above.Shift(0, -s.Px-inset.CellInset), words, noun)
			labels = labels[1:]
		}
		axisLabel(s, above, words, labels...)
		for i := range seg.Batches {
			batch := &seg.Batches[i]
			agingCell(s, f, batch.BaseOffset, column(i), a.now-batch.MaxTimestamp)
		}
	})
}

// stateLabels tell what a segment is to its log, the fullest first.
func stateLabels(s *inset.Canvas, f *logfiles.File) ([]string, draw.Words) {
	words := s.T.Words(s.Px)
	switch f.State {
	case stage.Renamed:
		return []string{s.In.Say("disk.deleted-whole"), s.In.Say("disk.segment-deleted")},
			words.Bold().In(s.T.Wait.Edge)
	case stage.Active:
		return []string{s.In.Say("disk.active-file")}, words
	}
	return []string{s.In.Say("disk.rolled-file")}, words
}

func agingCell(s *inset.Canvas, f *logfiles.File, offset int64, column draw.Box, age int64) {
	r, way := s.Original(offset), s.Fallen(offset)
	if r == nil {
		return
	}
	const fall, wordedLeast = 10, 76
	const tightBelow = 54 // a narrower cell needs its margins for a word such as "placed"
	margin := float32(inset.CellInset)
	if column.W < tightBelow {
		margin = 1
	}
	b := column.Pad(margin, inset.CellInset).Shift(0, (theme.Out(way)-1)*fall)
	if f.State == stage.Renamed {
		s.DrawCell(s.Removed(stage.Column{From: offset, To: offset + 1}, false), b)
	} else {
		s.Shown(way, func() { s.DrawCell(s.Present(r), b) })
	}
	words := s.T.Words(s.Px).In(s.T.Mute)
	if age > s.Now().Config.RetentionMs {
		words = words.Bold().In(s.T.Gone.Edge)
	}
	below := draw.B(column.X, column.Bottom()+inset.CellInset, column.W, inset.LabelHeight)
	if labels := s.WholeAge(age); labels != nil {
		logview.Note(s.Kit, fmt.Sprint("age-", offset), below, func() {
			if below.W < wordedLeast {
				labels = labels[1:]
			}
			axisLabel(s, below, words, labels[1:]...)
		})
	}
}

// axisLabel writes the first text that fits a box, in its middle.
func axisLabel(s *inset.Canvas, b draw.Box, words draw.Words, texts ...string) {
	logview.Whole(s.Kit, b.Pad(-1, 0), words.At(draw.Middle), texts...)
}
