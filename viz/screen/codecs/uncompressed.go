package codecs

import (
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// producerGap is the space between the broker and the producer under it, in points.
const producerGap = 12

// sent returns the file that a step's producer is about to begin with a compressed batch, or nil if
// the picture does not show that. The producer's box takes the row of that file.
func sent(s *inset.Canvas) *log.Segment {
	turn := s.In.Steps
	if turn == nil || turn.Card == nil || turn.Partition != s.Dir() {
		return nil
	}
	_, end := s.Ends()
	base := s.After.EndOffset
	seg := &end.Segments[max(end.SegmentIndex(base), 0)]
	if seg.BaseOffset != base || len(seg.Batches) == 0 ||
		s.NamedRecords(base, view.SegEnd(seg)) == nil {
		return nil
	}
	if batch := &seg.Batches[0]; int(batch.Count) != turn.Card.RecordCount ||
		batch.Codec() == record.None {
		return nil
	}
	return seg
}

// drawProducer draws the producer with its batch as it is before the codec. The next press then
// shows what the codec has left of it.
func drawProducer(s *inset.Canvas, sent *log.Segment) {
	turn, batch := s.In.Steps, &sent.Batches[0]
	sender := turn.Rows[turn.At].From.Name
	box := draw.B(s.Inner.X, s.Vacated.Y+producerGap, s.Inner.W, s.Vacated.H+2*inset.Gap).
		Meet(s.Inner.Pad(0, -inset.Gap)).Pad(-inset.Gap, 0)
	title, frame := box.Pad(inset.Gap+stage.TapePadding, inset.Gap).
		CutTop(nodeview.NameHeight, 0)
	shares, size := uncompressedShares(s, sent)[0], 0
	for _, part := range shares {
		size += part.common + part.own
	}
	frame.W = min(float32(size)*s.Scale, frame.W)
	actor.Producer(s.In, s.In.After, sender).Draw(s.Kit, box, title, func(ui.Kit) {
		nodeview.WriteRow(s.Kit, nodeview.Client.Before(s.Kit, title, nodeview.NameSize),
			producerGap,
			nodeview.TextIn(s.T.Words(nodeview.NameSize).Bold(),
				s.In.Say("disk.producer", "name", sender)),
			nodeview.TextIn(s.T.Words(s.Px).In(s.T.Flight.Edge), s.In.Say("disk.before-codec")))
		group := draw.Group{ID: logfiles.NameAt(batch.BaseOffset), Role: draw.RoleNote,
			Box: frame}
		s.Group(group, func() {
			s.At(draw.Boxes, func() {
				batchFrame(s, batch, frame, draw.Edge(s.T.Flight.Edge, frameEdge).Dashed(5, 3))
				packedRecords(s, batch, shares, frame.Pad(frameEdge, inset.CellInset))
			})
		})
	})
}

// withoutCodec is a batch as it would be uncompressed. A corrupt or empty one stays as it is.
func withoutCodec(batch record.Batch) record.Batch {
	if records, err := batch.Records(); err == nil && len(records) > 0 {
		return record.Build(record.NewSpec(record.None), records)
	}
	return batch
}

// uncompressedShares is sharesOf for a segment's batches without their codec.
func uncompressedShares(s *inset.Canvas, seg *log.Segment) [][]share {
	type key struct{ first *record.Batch }
	return view.Memo(s.In.Cache, key{first: &seg.Batches[0]}, func() [][]share {
		plain := slices.Clone(seg.Batches)
		for i := range plain {
			plain[i] = withoutCodec(plain[i])
		}
		return sharesOf(plain)
	})
}

// uncompressedSize is the bytes that the batches written so far would take without their codecs.
// It is 0 if none has a codec.
func uncompressedSize(s *inset.Canvas) (size int64) {
	type key struct {
		first *record.Batch
		count int
	}
	hasCodec := func(b record.Batch) bool { return b.Codec() != record.None }
	if !slices.ContainsFunc(s.After.Segments,
		func(seg log.Segment) bool { return slices.ContainsFunc(seg.Batches, hasCodec) }) {
		return 0
	}
	for i := range s.After.Segments {
		seg := &s.After.Segments[i]
		if len(seg.Batches) == 0 {
			continue
		}
		sizes := view.Memo(s.In.Cache, key{first: &seg.Batches[0], count: len(seg.Batches)},
			func() (sizes []int64) {
				for _, batch := range seg.Batches {
					plain := withoutCodec(batch)
					sizes = append(sizes, int64(plain.Size()))
				}
				return sizes
			})
		for _, own := range sizes[:view.BatchAt(seg, s.UpTo)] {
			size += own
		}
	}
	return size
}

// The room of a log's uncompressed length: in lines, in rows of files, and in points.
const (
	uncompressedLinesMost, uncompressedRows = 4, 2
	uncompressedHeight, uncompressedLeast   = 148, 120
)

// comparesUncompressed reports whether a stop sets sizes against segment.bytes, and a codec has
// saved some bytes. A length of many segments is left out, and so is one that would part a file
// from its magnified end.
func comparesUncompressed(s *inset.Canvas) bool {
	if !s.Asks("size-limit") || !s.Asks("sizes") || s.ShowsCodecs() || s.IsMagnified() {
		return false
	}
	size := uncompressedSize(s)
	return size > s.After.SizeInBytes() &&
		size <= uncompressedLinesMost*s.After.Config.SegmentSize()
}

// drawUncompressed draws under the files how long they would be without their codec. That length
// wraps at segment.bytes, and an outcome counts its lines.
func drawUncompressed(s *inset.Canvas) {
	const pitchLeast, pitchMost, radius = 20, 40, 4
	if s.Spare.Empty() || !comparesUncompressed(s) {
		return
	}
	size, limit := uncompressedSize(s), s.After.Config.SegmentSize()
	title, bars := s.Spare.CutTop(inset.LabelHeight, inset.Gap)
	lines := (size + limit - 1) / limit
	pitch := min(bars.H/float32(lines), pitchMost)
	if pitch < pitchLeast {
		return
	}
	_, isDecided := s.In.OutcomeTone(s.Node.String(), cluster.TopicName(s.In.After, s.Topic))
	tint := s.T.Wait
	words := s.T.Words(s.Px).Bold().In(tint.Edge)
	logview.Note(s.Kit, "uncompressed", title, func() {
		logview.Whole(s.Kit, title, words, s.In.Say("disk.records-without-codec", "n", size),
			s.In.Say("disk.without-codec", "n", size))
	})
	for line := range lines {
		bar := draw.B(bars.X, bars.Y+float32(float32(line)*pitch),
			max(float32(min(size-line*limit, limit))*s.Scale, 3), pitch-inset.Gap)
		logview.Note(s.Kit, fmt.Sprint("uncompressed ", line), bar, func() {
			style := draw.Edge(tint.Edge, 1.3).Dashed(5, 4).Round(min(radius, bar.W/2))
			if isDecided {
				style = style.Filled(tint.Fill)
				wall := draw.B(bar.X+float32(float32(limit)*s.Scale), bar.Y, 3, bar.H)
				s.At(draw.Boxes, func() { s.Rect(wall, draw.Fill(s.T.Ink)) })
				logview.Whole(s.Kit, bar, s.T.Words(s.Px).At(draw.Middle),
					s.In.Say("disk.would-fill", "n", line+1))
			} else {
				style = style.Filled(s.T.Panel.Mix(tint.Fill, 0.5))
			}
			s.At(draw.Boxes, func() { s.Rect(bar, style) })
		})
	}
}
