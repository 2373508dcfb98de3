package topology

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/stage/layers"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

const (
	// segmentsRow is the height of the labels under a log's files.
	segmentsRow = 20
	// filedGap is the space between records, which holds the edges of two files.
	filedGap = 8
	// filedColumns is how many a machine's log has on a wide stage, to hold several files.
	filedColumns = 10
	// filePlaces is how many records, or free places, of the active segment stay in view.
	filePlaces = 2
)

// Columns that are in no file have these in place of a segment's index.
const deletedFiles, noFile = -1, -2

// freePlaces is how many more batches like its newest the active segment takes, if files are drawn.
func (f *flow) freePlaces(l *log.Log) int {
	active := l.ActiveSegment()
	if !f.in.Cue.Parts.Names(partSegments) {
		return 0
	} else if len(active.Batches) == 0 {
		return filePlaces
	}
	room := int(l.Config.SegmentSize()) - int(active.Size)
	return min(room/int(active.Batches[len(active.Batches)-1].Size()), filePlaces)
}

// fileOf is the index of the segment that has a whole column.
func (f *flow) fileOf(l *log.Log, c stage.Column) int {
	switch index := l.SegmentIndex(c.From); {
	case c.To <= l.Segments[0].BaseOffset:
		return deletedFiles
	case c.From >= l.EndOffset+int64(f.freePlaces(l)) || index != l.SegmentIndex(c.To-1):
		return noFile
	default:
		return index
	}
}

// drawSegments draws a file around the records of each segment.
func (f *flow) drawSegments(k ui.Kit, l *shownLog) {
	const apart = 1.5
	if l.row.segments.Empty() {
		return
	}
	var span draw.Box
	columns := l.window.Cols
	for i, c := range columns {
		span = span.Join(draw.B(l.window.Left(c.From), l.row.box.Y, l.window.Pitch, l.row.box.H))
		file := f.fileOf(l.log, c)
		if i+1 < len(columns) && f.fileOf(l.log, columns[i+1]) == file {
			continue
		}
		if file != noFile {
			f.drawSegment(k, l, file, f.intoPiles(l, file, span).Pad(apart, 0))
		}
		span = draw.Box{}
	}
}

// intoPiles extends a file to the middle of each pile that it shares with other files.
func (f *flow) intoPiles(l *shownLog, file int, span draw.Box) draw.Box {
	for _, c := range l.window.Cols {
		if c.Single() || file < 0 || f.fileOf(l.log, c) != noFile {
			continue
		}
		if l.log.SegmentIndex(c.From) == file || l.log.SegmentIndex(c.To-1) == file {
			span = span.Join(draw.B(l.window.Left(c.From)+l.window.Pitch/2, span.Y, 1, span.H))
		}
	}
	return span
}

func (f *flow) drawSegment(k ui.Kit, l *shownLog, index int, b draw.Box) {
	words := k.T.Words(theme.Body).In(k.T.Mute).At(draw.Middle)
	file := logview.Log{ID: "deleted", Closed: true, Expired: index == deletedFiles}
	labels := []string{f.in.Say("flow.expired-files"), f.in.Say("flow.expired")}
	if file.Expired {
		words = words.In(k.T.Wait.Edge)
	} else {
		file.Segment, file.Base = true, l.log.Segments[index].BaseOffset
		file.ID = "segment-" + number(file.Base)
		// In a machine, nothing but the age shows that a wait has passed.
		labels = layers.SegmentLabels(f.in, l.log, index, l.log.Config.Delete || f.live != nil)
	}
	if index == len(l.log.Segments)-1 {
		file.Edge, words = k.T.Ink, words.Bold().In(k.T.Ink)
	}
	if !cluster.Up(f.World, l.id) {
		file.Role, file.Edge = logview.Offline, draw.RGBA{}
	}
	file.Say = labels[0]
	file.Draw(f.Kit, b, func() {
		logview.Whole(k, draw.B(b.X, l.row.segments.Y, b.W, segmentsRow), words, labels...)
	})
}

// drawWatermark draws the leader's high watermark through all replicas, and names it under them.
func (f *flow) drawWatermark(tp api.TP) {
	row := f.Row(rowWatermark)
	leader := f.leading(tp)
	if row.Empty() || leader == nil {
		return
	}
	x := leader.window.way(leader.in(f.in.Before).HW, leader.log.HW, f.afterCopies())
	marker := logview.Marker{ID: "hw", Label: "high watermark", Tint: f.T.Flight,
		Say: "high watermark " + number(leader.log.HW), Names: subject.NameHW}
	f.drawPole(tp, marker, x, row)
}

// drawPole draws a line through a partition's replicas, down to its marker in a row.
func (f *flow) drawPole(tp api.TP, marker logview.Marker, x float32, row draw.Box) {
	width, logs := marker.Width(f.T), f.logsOfPartition(tp)
	if f.sideBySide {
		marker.ID += "-" + f.World.PartName(tp.Topic, tp.Partition)
		row.X, row.W = logs[0].row.box.X, logs[0].row.box.W
	}
	group := draw.Group{ID: marker.ID + "-line", Role: draw.RoleMarker, Box: draw.B(x, row.Y, 1, 1)}
	f.Group(group, func() {
		f.At(draw.Fx, func() {
			const half = 1.5
			for i, l := range logs {
				pole := draw.B(x-half, l.row.box.Y, 2*half, l.row.box.H)
				if f.isOutOfView(l) { // its row has words
					pole, _ = pole.CutBottom(gapLeast, 0)
				}
				fill := draw.Fill(marker.Tint.Edge).MayCross()
				if i == len(logs)-1 {
					if !l.row.cleaner.Empty() { // it passes behind the bar's words
						f.Rect(pole, fill)
						pole.Y = l.row.cleaner.Bottom()
					}
					pole.H = row.Mid().Y - pole.Y
				}
				f.Rect(pole, fill)
			}
		})
	})
	middle := min(max(x, row.X+width/2), row.Right()-width/2)
	marker.Badge(f.Kit, draw.P(middle, row.Bottom()-logview.MarkerHeight/2))
}
