package indexes

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// Diagram stands beside files in bytes, and marks its entries under them.
var Diagram = inset.Diagram{Name: "offset-index", Rank: inset.Last, Room: indexRoom, Draw: drawAll,
	Fit: func(s *inset.Canvas, shelf *stage.Shelf) {
		if s.IsIndexed() {
			shelf.Foot, shelf.IsExact = indexMarks, true
		}
	}}

func drawAll(s *inset.Canvas, b draw.Box) {
	if s.IsIndexed() {
		trail(s)
		indexes(s, b)
	}
}

// The sizes of the indexes, in points.
const (
	indexWidth, indexGap   = 156, 22
	entryHeight, arrowhead = 21, 8
	requestHeight          = logview.MarkerHeight + 10
)

// bothIndexes reports whether the scene needs room for two.
func bothIndexes(s *inset.Canvas) bool {
	return s.AnyStop(func(stop *logfiles.Log) bool {
		return stop.Draws("time-index") && stop.Draws("offset-index")
	})
}

func indexRoom(s *inset.Canvas) stage.Room {
	const entriesMost = 6
	if !s.IsIndexed() || !s.Draws("time-index") && !s.Draws("offset-index") {
		return stage.Room{}
	}
	seg := indexedSegment(s)
	entries := min(max(len(seg.Index), len(seg.TimeIndex), 1), entriesMost)
	room := stage.Room{Height: indexHeight(entries) + requestRoom(s),
		Least: indexHeight(1) + requestRoom(s), Width: indexWidth}
	if bothIndexes(s) {
		room.Width = 2*indexWidth + indexGap
	}
	return room
}

// indexHeight is that of an index with its two headings and some entries.
func indexHeight(entries int) float32 { return float32(entries+2)*entryHeight + 8 }

// requestRoom is the height above the indexes for what is searched.
func requestRoom(s *inset.Canvas) float32 {
	if s.AnyStop(func(stop *logfiles.Log) bool { return stop.Search != nil }) {
		return requestHeight
	}
	return inset.Gap
}

// indexedSegment is the one that is searched, or else the first of the subject.
func indexedSegment(s *inset.Canvas) *log.Segment {
	if s.Search != nil {
		return &s.After.Segments[s.After.SegmentIndex(s.Search.Segment)]
	}
	segments := s.Now().Segments
	first := slices.IndexFunc(segments, func(seg log.Segment) bool { return s.HoldsSubject(&seg) })
	return &segments[max(first, 0)]
}

// indexes writes the entries of a segment's indexes, and the way of a search through them.
func indexes(s *inset.Canvas, b draw.Box) {
	request, b := b.CutTop(requestRoom(s), 0)
	if b.H < indexHeight(1)-1 {
		return
	}
	seg := indexedSegment(s)
	at, timeAt := -1, -1
	if p := s.Search; p != nil {
		at, timeAt = p.Entry, p.Time
	}
	times := make([][2]string, len(seg.TimeIndex))
	for i, x := range seg.TimeIndex {
		times[i] = [2]string{s.In.Say("index.time", "ms", x.Timestamp-api.Start.MS()), strconv.
			FormatInt(x.Offset, 10)}
	}
	offsets := make([][2]string, len(seg.Index))
	for i, x := range seg.Index {
		offsets[i] = [2]string{strconv.FormatInt(x.Offset, 10), i18n.Number(int64(x.Position))}
	}
	left, right := b, b
	if bothIndexes(s) {
		left, right = b.CutLeft((b.W-indexGap)/2, indexGap)
	}
	var byTime, byOffset draw.Box
	if s.Draws("time-index") {
		byTime = drawEntries(s, right, indexFile{name: ".timeindex", rows: times, used: timeAt,
			head:    [2]string{s.In.Say("index.when"), "offset"},
			reached: s.Done >= logfiles.ReachesTimes})
	}
	if s.Draws("offset-index") {
		byOffset = drawEntries(s, left, indexFile{name: ".index", rows: offsets, used: at,
			head:       [2]string{"offset", s.In.Say("index.position")},
			reached:    s.Done >= logfiles.ReachesOffsets,
			isSearched: s.Search != nil})
	}
	if s.Search == nil {
		return
	}
	asked := left
	if s.Search.Event.From < 0 {
		asked = right
	}
	drawRequest(s, draw.B(asked.X, request.Y, asked.W, request.H))
	searchWay(s, byTime, byOffset)
}

// drawRequest says what is searched, above the index that is asked first.
func drawRequest(s *inset.Canvas, b draw.Box) {
	e := s.Search.Event
	badge := logview.Marker{ID: "request", Tint: s.T.Flight,
		Label: s.In.Say("index.find-offset", "n", e.From), Names: subject.AnyRequest}
	if e.From < 0 {
		badge.Label = s.In.Say("index.find-time",
			"ms", eventview.LookedUp(e).TimestampMS-api.Start.MS())
	}
	if b.H >= requestHeight {
		x := min(b.Mid().X, b.Right()-badge.Width(s.T)/2)
		box := badge.Badge(s.Kit, draw.P(x, b.Y+logview.MarkerHeight/2))
		lead(s, 1, draw.P(x, box.Bottom()), draw.P(x, b.Bottom()))
	}
}

// searchWay leads from the entry of one index to that of the other, and on to the file. The box of
// an index that was not used is empty.
func searchWay(s *inset.Canvas, byTime, byOffset draw.Box) {
	const gutter = 9
	tape, drawn := s.Tapes[s.Search.Segment]
	if byOffset.Empty() || !drawn {
		return
	}
	y := byOffset.Mid().Y
	if !byTime.Empty() {
		lead(s, theme.Phase(s.Done, logfiles.ReachesTimes, logfiles.ReachesOffsets),
			draw.P(byTime.X, byTime.Mid().Y),
			draw.P(byOffset.Right(), y))
	}
	if tape.HasFoot {
		scan := eventview.LookedUp(s.Search.Event)
		x, under := tape.X+float32(float32(scan.Position)*s.Scale),
			tape.Bottom()+indexMarks+inset.Gap
		lead(s, theme.Phase(s.Done, logfiles.ReachesOffsets, logfiles.ReachesFile),
			draw.P(byOffset.X, y),
			draw.P(byOffset.X-gutter, y), draw.P(byOffset.X-gutter, under), draw.P(x, under),
			draw.P(x, tape.Bottom()+stage.TapePadding))
	}
}

// lead draws an arrow through some points, as far as it has come.
func lead(s *inset.Canvas, progress float32, points ...draw.Pt) {
	if progress <= 0 {
		return
	}
	reached := progress * float32(len(points)-1)
	leg := min(int(reached), len(points)-2)
	from, to, share := points[leg], points[leg+1], reached-float32(leg)
	tip := draw.P(draw.Lerp(from.X, to.X, share), draw.Lerp(from.Y, to.Y, share))
	s.At(draw.Fx, func() {
		s.Line(draw.Edge(s.T.Flight.Edge, 2).MayCross(), append(points[:leg+1:leg+1], tip)...)
		if tip != from {
			logview.Arrowhead(s.Kit, from, tip, arrowhead, draw.Fill(s.T.Flight.Edge))
		}
	})
}

// indexFile is the entries of an index. used is the one that a search takes, or -1.
type indexFile struct {
	name    string
	head    [2]string
	rows    [][2]string
	used    int
	reached bool
	// isSearched says that a search ends here even without an entry: before the first one.
	isSearched bool
}

// drawEntries draws as many entries as there is room for, and returns the box of the one that is
// used.
func drawEntries(s *inset.Canvas, b draw.Box, index indexFile) (used draw.Box) {
	t, rows := s.T, index.rows
	room := max(int((b.H+1-indexHeight(0))/entryHeight), 1)
	first := 0
	if index.used >= room {
		first = min(index.used-room/2, len(rows)-room)
	}
	last := min(first+room, len(rows))
	b.H = indexHeight(last - first)
	in := b.Pad(10, 4)
	row := func(i int) draw.Box {
		return draw.B(in.X, in.Y+float32(i)*entryHeight, in.W, entryHeight)
	}
	title := [2]string{index.name}
	if last-first < len(rows) {
		title[1] = i18n.Number(int64(len(rows)))
	}
	logview.Part(s.Kit, index.name, b, func() {
		s.At(draw.Boxes, func() { s.Rect(b, draw.Fill(t.Card).Edged(t.Wood, 1.2).Round(8)) })
		pair(s, row(0), title, t.Data(s.Px).Bold())
		pair(s, row(1), index.head, t.Words(s.Px).In(t.Mute))
		for i := first; i < last; i++ {
			r, w := row(i-first+2), t.Data(s.Px)
			if i == index.used {
				used = r.Pad(-5, 1)
			}
			if i == index.used && index.reached {
				w = w.Bold().In(t.Flight.Edge)
				s.At(draw.Boxes, func() { s.Rect(used, t.Flight.Style(1.2, 5)) })
			}
			pair(s, r, rows[i], w)
		}
		if index.isSearched && index.used < 0 {
			used = beforeFirstEntry(s, row(2), index.reached)
		}
	})
	return used
}

// beforeFirstEntry underlines the headings, where a search ends that no entry serves.
func beforeFirstEntry(s *inset.Canvas, first draw.Box, isReached bool) draw.Box {
	const thickness, overhang = 3, 5
	gap := draw.B(first.X-overhang, first.Y-thickness/2, first.W+2*overhang, thickness)
	if isReached {
		s.At(draw.Boxes, func() { s.Rect(gap, draw.Fill(s.T.Flight.Edge).MayCross()) })
	}
	return gap
}

// pair writes two texts at the ends of a line.
func pair(s *inset.Canvas, b draw.Box, text [2]string, w draw.Words) {
	w = logview.Fitting(text[0]+"  "+text[1], b.W, w)
	s.Write(b, text[0], w)
	s.Write(b, text[1], w.At(draw.End))
}

// indexMarks is the height of the index entries under a segment.
const indexMarks = 15

// trail marks where the entries of the offset index point, and what a search has read of a file:
// from where the index led it to the record.
func trail(s *inset.Canvas) {
	t := s.In.Theme
	for i := range s.Now().Segments {
		seg := &s.Now().Segments[i]
		tape, ok := s.Tapes[seg.BaseOffset]
		ok = ok && (s.HoldsSubject(seg) || s.Search != nil && s.Search.Segment == seg.BaseOffset)
		for j := 0; ok && j < len(seg.Index); j++ {
			at := draw.P(tape.X+float32(seg.Index[j].Position)*s.Scale, tape.Bottom()+4)
			s.At(draw.Boxes, func() { s.Triangle(at, draw.Up, 9, draw.Fill(t.Wood)) })
			end := tape.Right() + 10
			if j+1 < len(seg.Index) {
				end = tape.X + float32(seg.Index[j+1].Position)*s.Scale - 6
			}
			if tape.HasFoot && j == 0 {
				nameIndexMarks(s, draw.B(tape.X, at.Y, at.X-tape.X, indexMarks))
			}
			if tape.HasFoot {
				logview.Whole(s.Kit, draw.B(at.X+6, at.Y, end-at.X-6, indexMarks),
					t.Data(theme.Tiny), strconv.FormatInt(seg.Index[j].Offset, 10))
			}
		}
	}
	p := s.Search
	if p == nil {
		return
	}
	tape, scan := s.Tapes[p.Segment], eventview.LookedUp(p.Event)
	b := draw.B(tape.X+float32(scan.Position)*s.Scale, tape.Y-3,
		float32(scan.ScannedBytes)*s.Scale*s.Scan(), tape.H+6)
	s.Faded(theme.Clamp(4*s.Scan())*0.99, func() {
		s.At(draw.Boxes, func() {
			s.Rect(b, draw.Edge(t.Flight.Edge, 3).Round(6).MayCross())
		})
	})
}

// nameIndexMarks says what the marks under a file are, in the room before the first.
func nameIndexMarks(s *inset.Canvas, room draw.Box) {
	const margin = 7 // on the left for the arrow to the file's start, on the right for the mark
	logview.Whole(s.Kit, room.Pad(margin, 0), s.T.Words(theme.Tiny).In(s.T.Mute).At(draw.End),
		s.In.Say("index.marks"), ".index")
}
