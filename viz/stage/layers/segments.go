package layers

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// The layer of segments: an outline around the records of each file, with its age.

var segmentRow = stage.Row{Name: partSegments, Shape: stage.Tags, Rank: 5, Keep: stage.KeepSpans}

func (b *draft) addSegments() {
	if !b.in.Cue.Parts.Names(partSegments) {
		return
	}
	l := b.lane.Now
	var files []stage.Mark
	for first, i := 0, 0; b.columns != nil && i < len(l.Segments); i++ {
		base, end := l.Segments[first].BaseOffset, l.EndOffset
		file := stage.Span{Look: stage.File, Tone: stage.Plain, IsSolid: true,
			Tag: stage.Tag{ID: fmt.Sprint("segment-", base), Names: subject.SegmentNames(base)}}
		if i+1 < len(l.Segments) {
			end, file.Tone, file.IsSolid = l.Segments[i+1].BaseOffset, stage.Muted, false
			if !b.beginsColumn(end) { // those that share a pile share an outline
				continue
			}
		}
		file.From, file.To = stage.At(max(base, l.LogStart)), stage.At(end)
		file.Labels = SegmentLabels(b.in, l, i, true)
		if n := i - first + 1; n > 1 {
			file.Labels = []string{b.in.Say("stage.segments", "n", n), view.Times(n)}
		}
		files, first = append(files, file), i+1
	}
	b.add(segmentRow, files...)
}

func rollOtherwise(a, b *log.Log) bool {
	return !slices.EqualFunc(a.Segments, b.Segments,
		func(x, y log.Segment) bool { return x.BaseOffset == y.BaseOffset })
}

// beginsColumn is false for an offset inside a pile, where no outline can end.
func (s *partition) beginsColumn(offset int64) bool {
	return !slices.ContainsFunc(s.columns.Cols,
		func(c stage.Column) bool { return c.From < offset && offset < c.To })
}

func (s *partition) beginsSegment(offset int64) bool {
	return s.in.Cue.Parts.Names(partSegments) && slices.ContainsFunc(s.lanes, func(l lane) bool {
		segment := l.After.Holding(offset)
		return offset == l.After.LogStart || segment != nil && segment.BaseOffset == offset
	})
}

// SegmentLabels name a segment, the fullest first. With hasAge they tell one of an hour or more.
func SegmentLabels(in *view.Input, l *log.Log, index int, hasAge bool) []string {
	segment := &l.Segments[index]
	long, short := in.Say("flow.rolled-segment"), in.Say("flow.rolled")
	if segment == l.ActiveSegment() {
		long, short = in.Say("flow.active-segment"), in.Say("flow.active")
	}
	var age api.Span
	if n := len(segment.Batches); n > 0 && hasAge {
		age = api.Span(in.Clock() - api.FromMS(segment.Batches[n-1].MaxTimestamp))
	}
	if age < api.Hour {
		return []string{long, short}
	}
	ms := (age - age%api.Hour).MS()
	old, time := in.Say("flow.age", "ms", ms), in.Say("flow.age-short", "ms", ms)
	labels := []string{long + ", " + old, short + ", " + old, short + ", " + time}
	if segment == l.ActiveSegment() {
		return append(labels, short)
	}
	return append(labels, old, time)
}
