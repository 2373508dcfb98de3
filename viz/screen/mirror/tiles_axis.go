package mirror

import (
	"iter"
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// The widths of a column, in points.
const (
	tilePitchLeast   = 19
	tilePitchNamed   = 24 // from here on, it has room for a record's name
	tilePitchLive    = 26
	tilePitchMachine = 42
	tilePitchMost    = 68
)

// tileAxis places offsets in columns of one width. Logs that copy each other are a family, and the
// same record stands in one column of all of them.
type tileAxis struct {
	left, pitch float32
	// per is the number of offsets in a column, unless that is a pile.
	per int64
	// named is set if each record has a tile. Otherwise a number of records is a length.
	named bool
	// families have adjoining columns.
	families map[int][]stage.Column
	// gaps are the offsets whose columns are only gapPitch wide.
	gaps     []int64
	gapPitch float32
}

// needsTiles reports whether the stop has the axis of tiles, and not that of a subject.
func (s *scene) needsTiles() bool { return s.In.Cue.Parts.Names(partTiles) || len(s.Relays) > 0 }

// tilesFor chooses the finest scale at which all that the stops need fits a width.
func tilesFor(stops []*scene, logs draw.Box) *tileAxis {
	spans := map[int]stage.Column{}
	for _, s := range stops {
		for _, l := range s.Logs {
			span := s.needed(l)
			if known, ok := spans[l.Family]; ok {
				span = stage.Column{From: min(span.From, known.From), To: max(span.To, known.To)}
			}
			if l.IsMade {
				spans[l.Family] = span
			}
		}
	}
	first := stops[0]
	a := &tileAxis{left: logs.X, per: 1, families: map[int][]stage.Column{}}
	count := max(int64(logs.W/tilePitchMachine), columnsLeast)
	switch {
	case first.In.Machine != nil:
		for family, span := range spans {
			a.families[family] = foldAround(first.notableOffsets(family), span, int(count))
		}
	case first.IsLive():
		count = a.spread(spans, max(int64(logs.W/tilePitchLive), columnsLeast), true)
	default:
		count = a.spread(spans, max(int64(logs.W/tilePitchLeast), columnsLeast), false)
	}
	a.pitch = logs.W / float32(count)
	a.named = a.per*first.Scale() == 1 && a.pitch >= tilePitchNamed
	if a.named {
		a.pitch = min(a.pitch, tilePitchMost)
	}
	for _, l := range first.Logs { // a pile counts the records that have scrolled out of view
		if a.named && first.IsLive() && l.IsMade {
			columns := a.families[l.Family]
			columns[0].From = min(columns[0].From, l.After.LogStart+l.Shift)
		}
	}
	return a
}

const columnsLeast = 6

// narrowGaps fits some columns into a width. Its gaps give up as much as half of theirs, so that
// the records keep their keys.
func (a *tileAxis) narrowGaps(gaps []int64, columns int, width float32) {
	const keyPitch = 44
	empty, filled := float32(len(gaps)), float32(columns-len(gaps))
	a.pitch = min(max(width/float32(columns), min(width/(filled+empty/2), keyPitch)), tilePitchMost)
	a.gaps, a.gapPitch = gaps, min((width-float32(filled*a.pitch))/max(empty, 1), a.pitch)
}

// spread gives all families one scale, and returns their number of columns.
func (a *tileAxis) spread(spans map[int]stage.Column, most int64, scrolls bool) (count int64) {
	for _, span := range spans {
		a.per = max(a.per, offsetsPerTile(span.To-span.From, most))
	}
	count = columnsLeast
	firsts := map[int]int64{}
	for family, span := range spans {
		first, end := span.From/a.per, (span.To+a.per-1)/a.per
		if scrolls { // and keeps its pitch
			first = max(end-most, 0)
			end = first + most
		}
		firsts[family] = first
		count = max(count, end-first)
	}
	for family, first := range firsts {
		for i := first; i < first+count; i++ {
			column := stage.Column{From: i * a.per, To: (i + 1) * a.per}
			a.families[family] = append(a.families[family], column)
		}
	}
	return count
}

// offsetsPerTile is the least of 1, 2, 5, 10 and so on with which some tiles hold a stretch of
// offsets, wherever it begins.
func offsetsPerTile(offsets, tiles int64) int64 {
	for power := int64(1); ; power *= 10 {
		for _, per := range []int64{power, 2 * power, 5 * power} {
			if offsets+per-1 <= tiles*per {
				return per
			}
		}
	}
}

// needed is the stretch of a log that must be in view, on the axis of its family. In the sandbox,
// that is the recent traffic, and whatever no other site has.
func (s *scene) needed(l *sitelogs.Lane) stage.Column {
	from, to := l.After.LogStart, max(l.After.EndOffset, l.CutFrom)
	if s.IsLive() && s.In.Machine == nil {
		from = to - s.recentOffsets()
		for _, r := range l.Runs {
			if r.IsOnly {
				from = min(from, r.From)
			}
		}
	}
	return stage.Column{From: from + l.Shift, To: to + l.Shift}
}

// recentOffsets is about how many offsets the traffic adds to a partition in a minute, the usual
// age of a copied group offset.
func (s *scene) recentOffsets() (n int64) {
	for _, t := range s.In.After.Traffic {
		if t.Topic == s.Topic && t.Every > 0 {
			n += int64(api.Minute / t.Every)
		}
	}
	return n / int64(s.Partitions())
}

// visible is the part of a log's offsets that is in view. It ends where it begins if none is.
func (a *tileAxis) visible(l *sitelogs.Lane, from, to int64) stage.Column {
	columns := a.families[l.Family]
	if len(columns) == 0 {
		return stage.Column{}
	}
	from = max(from, columns[0].From-l.Shift)
	return stage.Column{From: from, To: max(min(to, columns[len(columns)-1].To-l.Shift), from)}
}

// columnsOf yields the columns in a log's own offsets.
func (a *tileAxis) columnsOf(l *sitelogs.Lane) iter.Seq[stage.Column] {
	return func(yield func(stage.Column) bool) {
		for _, c := range a.families[l.Family] {
			if !yield(stage.Column{From: c.From - l.Shift, To: c.To - l.Shift}) {
				return
			}
		}
	}
}

// singles lists those of some offsets that have a column of their own.
func (a *tileAxis) singles(l *sitelogs.Lane, from, to int64) (list []stage.Column) {
	for c := range a.columnsOf(l) {
		if c.Single() && from <= c.From && c.From < to {
			list = append(list, c)
		}
	}
	return list
}

// split returns the pieces in which some offsets are drawn: their tiles, or one length.
func (a *tileAxis) split(l *sitelogs.Lane, from, to int64) []stage.Column {
	if c := a.visible(l, from, to); !a.named && c.From < c.To {
		return []stage.Column{c}
	}
	return a.singles(l, from, to)
}

// columns is the first family's axis, for the parts that all screens share.
func (a *tileAxis) columns() stage.Axis {
	return stage.Axis{X: a.left, Pitch: a.pitch, Cols: a.families[0]}
}

// x is where an offset of a log begins, or else the nearer edge.
func (s *scene) x(l *sitelogs.Lane, offset int64) float32 {
	a := s.room.tiles
	if a == nil {
		return min(s.ax.X+float32(s.ax.Way(offset, offset, 1).Pos*s.ax.Pitch), s.room.logs.Right())
	}
	var passed float32
	for c := range a.columnsOf(l) {
		passed += theme.Clamp(float32(offset-c.From) / float32(c.To-c.From))
	}
	if s.room.isAtSide(l.Site, l.ID) {
		return s.room.copiers.side.X + float32(passed*a.pitch)
	}
	gapsPassed, _ := slices.BinarySearch(a.gaps, offset+l.Shift)
	return a.left + float32(passed*a.pitch) - float32(float32(gapsPassed)*(a.pitch-a.gapPitch))
}

// stretch is the box of some offsets in a log's row.
func (s *scene) stretch(l *sitelogs.Lane, c stage.Column) draw.Box {
	b := s.room.logRow(l, partRecords)
	b.X, b.W = s.x(l, c.From), s.x(l, c.To)-s.x(l, c.From)
	return b
}
