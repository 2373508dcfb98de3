package mirror

import (
	"math"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/strip"
)

// The width of a tile with its gap, in points.
const tilePitchLeast, tilePitchLive, tilePitchMost = 19, 26, 52

// tileAxis places offsets to scale. Logs that copy each other are a family, and the same record
// stands in one column of all of them.
type tileAxis struct {
	left, pitch float32
	// count is the number of tiles, and per that of the offsets in each.
	count, per int64
	// first is the offset at the left edge, by family.
	first map[int]int64
}

// needsTiles reports whether the stop cannot be drawn with a cell for each record.
func (s *scene) needsTiles() bool { return s.in.Cue.Parts.Names(partTiles) || len(s.relays) > 0 }

// tilesFor chooses the finest scale at which all that the stops need fits a width.
func tilesFor(stops []*scene, logs draw.Box) *tileAxis {
	const countLeast = 6
	spans := map[int]strip.Column{}
	for _, s := range stops {
		for _, l := range s.logs {
			span := s.needed(l)
			if known, ok := spans[l.family]; ok {
				span = strip.Column{From: min(span.From, known.From), To: max(span.To, known.To)}
			}
			if l.made {
				spans[l.family] = span
			}
		}
	}
	live := stops[0].isLive()
	most := max(int64(logs.W/tilePitchLeast), countLeast)
	if live {
		most = max(int64(logs.W/tilePitchLive), countLeast)
	}
	a := &tileAxis{left: logs.X, per: 1, count: countLeast, first: map[int]int64{}}
	for _, span := range spans {
		a.per = max(a.per, offsetsPerTile(span.To-span.From, most))
	}
	for family, span := range spans {
		first, end := span.From/a.per, (span.To+a.per-1)/a.per
		if live { // it scrolls, and keeps its pitch
			first = max(end-most, 0)
			end = first + most
		}
		a.first[family], a.count = first*a.per, max(a.count, end-first)
	}
	a.pitch = min(logs.W/float32(a.count), tilePitchMost)
	return a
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

// needed is the stretch of a log that must be in view, on the axis of its family. While the clock
// runs, that is the recent traffic, and whatever no other site has.
func (s *scene) needed(l *lane) strip.Column {
	from, to := l.After.LogStart, max(l.After.EndOffset, l.cutFrom)
	if s.isLive() {
		from = to - s.recentOffsets()
		for _, r := range l.runs {
			if r.only {
				from = min(from, r.From)
			}
		}
	}
	return strip.Column{From: from + l.shift, To: to + l.shift}
}

// recentOffsets is about how many offsets the traffic adds to a partition in a minute, the usual
// age of a copied group offset. A machine shows single records instead.
func (s *scene) recentOffsets() (n int64) {
	if s.in.Machine != nil {
		return 1
	}
	for _, t := range s.in.After.Traffic {
		if t.Topic == s.topic && t.Every > 0 {
			n += int64(api.Minute / t.Every)
		}
	}
	return n / int64(s.partitions())
}

// window is the offsets of a log that are in view.
func (a *tileAxis) window(l *lane) strip.Column {
	first := a.first[l.family] - l.shift
	return strip.Column{From: first, To: first + a.count*a.per}
}

// split cuts the visible part of some offsets at the edges of the tiles.
func (a *tileAxis) split(l *lane, from, to int64) (pieces []strip.Column) {
	window := a.window(l)
	to = min(to, window.To)
	for from = max(from, window.From); from < to; {
		next := min(from+a.per-(from-window.From)%a.per, to)
		pieces, from = append(pieces, strip.Column{From: from, To: next}), next
	}
	return pieces
}

// columns is the first family's axis, for the parts that all screens share.
func (a *tileAxis) columns() strip.Axis {
	return strip.Axis{X: a.left, Pitch: a.pitch, Cols: a.split(&lane{}, 0, math.MaxInt64)}
}

// x is where an offset of a log begins, or else the nearer edge.
func (s *scene) x(l *lane, offset int64) float32 {
	a := s.room.tiles
	if a == nil {
		return min(s.ax.X+float32(s.ax.Way(offset, offset, 1).Pos*s.ax.Pitch), s.room.logs.Right())
	}
	window := a.window(l)
	offset = min(max(offset, window.From), window.To)
	return a.left + float32(offset-window.From)*a.pitch/float32(a.per)
}

// stretch is the box of some offsets in a log's row.
func (s *scene) stretch(l *lane, c strip.Column) draw.Box {
	b := s.room.logRow(l, partRecords)
	b.X, b.W = s.x(l, c.From), s.x(l, c.To)-s.x(l, c.From)
	return b
}
