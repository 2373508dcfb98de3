package stage

import (
	"highwater/viz/draw"
	"highwater/viz/parts/planner"
	"highwater/viz/ui"
)

// PlacedLog is a log in a picture that has a planner of its own, such as that of two sites. It lets
// the layers' rows stand there as they do on any stage.
type PlacedLog struct {
	Rows []Row
	Axis *Axis
	// Records is the row of its cells, and Host the box that nothing may leave.
	Records, Host draw.Box
	// BoxOf is the place of a row. It is empty if that has found no room.
	BoxOf func(*Row) draw.Box
	IsOff bool
}

// Heights are the usual one of a row and the least, which is 0 if it cannot shrink.
func (r *Row) Heights() (usual, least float32) {
	if r.Shape == Tables {
		return float32(tableRow*float32(len(r.Marks[0].(Table).Headings))) + 4, 0
	}
	return heights[r.Shape][0], heights[r.Shape][1]
}

// AxisThrough has some adjoining columns where a function places their offsets.
func AxisThrough(columns []Column, x func(offset int64) float32) *Axis {
	a := &Axis{Cols: columns, Pitch: 1}
	for _, c := range columns {
		a.widths = append(a.widths, x(c.To)-x(c.From))
	}
	if len(columns) > 0 {
		a.X = x(columns[0].From)
	}
	return a
}

// Paint draws its rows. words writes on the host's own ground.
func (l *PlacedLog) Paint(k, words ui.Kit) Painted {
	layout := &Layout{Layout: new(planner.Layout), Axes: []Axis{*l.Axis},
		shared: make([][]rowPlace, 1), poles: make([][]int64, 1)}
	p := &painter{Kit: k, Layout: layout, model: &Model{Partitions: make([]Partition, 1)}}
	r := rowPainter{painter: p, words: words, axis: l.Axis, host: new(Host),
		place: &hostPlace{Broker: &planner.Broker{Box: l.Host}},
		log:   &Log{Rows: l.Rows, IsOff: l.IsOff}, logPlace: &logPlace{records: l.Records}}
	for i := range l.Rows {
		r.paintRow(&l.Rows[i], l.BoxOf(&l.Rows[i]))
	}
	return p.Painted
}
