package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// The segments of a log that scrolls: a ground for the records of each file, with its age.

var segmentRow = stage.Row{Name: partSegments, Shape: stage.Tags, Rank: 5, Keep: stage.KeepSpans,
	Named: true}

// filePlaces is how many records, or free places, of a scrolling log's active segment stay in view.
const filePlaces = 2

// Columns that are in no one file have these in place of a segment's index.
const deletedFiles, noFile = -1, -2

func (b *draft) addSegmentsInWindow() {
	if !b.in.Cue.Parts.Names(partSegments) {
		return
	}
	b.log.InFiles = true
	var files []stage.Mark
	for first, i := 0, 0; b.columns != nil && i < len(b.columns.Cols); i++ {
		columns := b.columns.Cols
		index := b.fileOf(columns[i])
		if i+1 < len(columns) && b.fileOf(columns[i+1]) == index {
			continue
		}
		if index != noFile {
			files = append(files, b.file(index, columns[first].From, columns[i].To))
		}
		first = i + 1
	}
	row := segmentRow
	if b.flow != nil && b.flow.isWhole {
		row.Keep, row.Named = stage.KeepAir, false
	}
	b.add(row, files...)
}

// freePlaces is how many more batches like its newest a scrolling log's active segment takes.
func (s *partition) freePlaces(l *log.Log) int {
	active := l.ActiveSegment()
	if s.flow == nil || !s.flow.names(partSegments) {
		return 0
	} else if len(active.Batches) == 0 {
		return filePlaces
	}
	room := int(l.Config.SegmentSize()) - int(active.Size)
	return min(room/int(active.Batches[len(active.Batches)-1].Size()), filePlaces)
}

// fileOf is the index of the segment that has a whole column.
func (b *draft) fileOf(c stage.Column) int {
	l := b.lane.Now
	switch index := l.SegmentIndex(c.From); {
	case c.To <= l.Segments[0].BaseOffset:
		return deletedFiles
	case c.From >= l.EndOffset+int64(b.freePlaces(l)) || index != l.SegmentIndex(c.To-1):
		return noFile
	default:
		return index
	}
}

// file is the ground of a segment's columns. It reaches to the middle of each pile that it shares
// with other files.
func (b *draft) file(index int, from, to int64) stage.Span {
	l := b.lane.Now
	file := stage.Span{Look: stage.File, From: stage.At(from), To: stage.At(to),
		Tag:  stage.Tag{ID: "deleted"},
		Base: stage.Deleted, Tone: stage.Waiting,
		Labels: []string{b.in.Say("flow.expired-files"), b.in.Say("flow.expired")}}
	if index == deletedFiles {
		isOnRequest := b.in.Overview != nil &&
			b.in.Overview.DeletedBelowStart(b.lane.Node, b.tp(), l.LogStart)
		if isOnRequest || l.Config.RetentionBytes >= 0 {
			file.Labels = []string{b.in.Say("disk.deleted")}
		}
		return file
	}
	file.Base, file.Tone = l.Segments[index].BaseOffset, stage.Muted
	// While the clock runs, nothing but the age shows that a wait has passed.
	file.Labels = segmentLabels(b.in, l, index,
		b.flow == nil || b.flow.live != nil || l.Config.Delete)
	file.ID = "segment-" + number(file.Base)
	if index == len(l.Segments)-1 {
		file.Tone, file.IsSolid = stage.Plain, true
	}
	for _, c := range b.columns.Cols {
		middle := stage.At(c.From).Toward(c.To, 0.5)
		switch {
		case c.Single() || b.fileOf(c) != noFile:
		case b.flow == nil && c.From >= l.EndOffset:
		case b.flow != nil && b.flow.live == nil: // there a pile is only words
		case c.To <= from && l.SegmentIndex(c.To-1) == index:
			file.From = middle
		case c.From >= to && l.SegmentIndex(c.From) == index:
			file.To = middle
		}
	}
	return file
}

func rollOtherwise(a, b *log.Log) bool {
	return !slices.EqualFunc(a.Segments, b.Segments,
		func(x, y log.Segment) bool { return x.BaseOffset == y.BaseOffset })
}

// segmentLabels name a segment, the fullest first. With hasAge they tell one of an hour or more.
func segmentLabels(in *view.Input, l *log.Log, index int, hasAge bool) []string {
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
