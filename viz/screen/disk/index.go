package disk

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Index draws the directory of a partition with the two indexes of one file, and the way that the
// last search took through them.
type Index struct{}

// Draw implements view.Screen.
func (Index) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	screen{inBytes: true, indexed: true, panel: (*shot).indexPart,
		panelWidth: (*shot).indexWidth}.draw(k, in, area)
}

// The sizes of the indexes, in points.
const (
	indexWidth, indexGap = 156, 22
	entryHeight          = 21
	requestHeight        = logview.MarkerHeight + 10
)

// The shares of a search's time at which it reaches the time index, the offset index and the file.
const reachesTimes, reachesOffsets, reachesFile = 0.2, 0.4, 0.6

// bothIndexes reports whether the scene needs room for two.
func (s *shot) bothIndexes() bool {
	return s.layout.anyStop(func(stop *shot) bool {
		return stop.draws("time-index") && stop.draws("offset-index")
	})
}

func (s *shot) indexWidth() float32 {
	if s.bothIndexes() {
		return 2*indexWidth + indexGap
	}
	return indexWidth
}

func (s *shot) indexPart() part {
	const entriesMost = 6
	if !s.draws("time-index") && !s.draws("offset-index") {
		return part{}
	}
	seg := s.indexedSegment()
	entries := min(max(len(seg.Index), len(seg.TimeIndex), 1), entriesMost)
	return part{Name: "offset-index", Size: indexHeight(entries) + s.requestRoom(),
		Least: indexHeight(1) + s.requestRoom(), Priority: panelPriority, Named: true,
		Draw: (*shot).indexes}
}

// indexHeight is that of an index with its two headings and some entries.
func indexHeight(entries int) float32 { return float32(entries+2)*entryHeight + 8 }

// requestRoom is the height above the indexes for what is searched.
func (s *shot) requestRoom() float32 {
	if s.layout.anyStop(func(stop *shot) bool { return stop.search != nil }) {
		return requestHeight
	}
	return lineGap
}

// indexedSegment is the one that is searched, or else the first of the subject.
func (s *shot) indexedSegment() *log.Segment {
	if s.search != nil {
		return &s.after.Segments[s.after.SegmentIndex(s.search.Segment)]
	}
	segments := s.now().Segments
	first := slices.IndexFunc(segments, func(seg log.Segment) bool { return s.holdsSubject(&seg) })
	return &segments[max(first, 0)]
}

// search is a search for a record, and the way to it.
type search struct {
	log.Path
	e *event.Event
	// atIndex is set if a step has told it only as far as the index.
	atIndex bool
}

// searched is the search of the step that plays or has just been played, nil if it has none.
func (s *shot) searched() *search {
	if turn := s.in.Steps; turn != nil && turn.Sought != nil && s.about(turn.Sought) {
		p, _ := s.after.PathTo(turn.Sought.From)
		return &search{Path: p, e: turn.Sought, atIndex: true}
	}
	if n := s.in.Step.N; n <= s.in.Cue.Scene.From && n < s.in.Cue.To {
		return nil // it belongs to the scene before
	}
	for i := range s.in.Step.Events {
		e := &s.in.Step.Events[i]
		if e.Kind != event.LookedUp || !s.about(e) || e.To < 0 {
			continue
		}
		p, _ := s.after.PathTo(e.From)
		if e.From < 0 {
			p, _ = s.after.PathToTime(e.D)
		}
		return &search{Path: p, e: e}
	}
	return nil
}

// indexes writes the entries of a segment's indexes, and the way of a search through them.
func (s *shot) indexes(b draw.Box) {
	request, b := b.CutTop(s.requestRoom(), 0)
	if b.H < indexHeight(1)-1 {
		return
	}
	seg := s.indexedSegment()
	at, timeAt := -1, -1
	if p := s.search; p != nil {
		at, timeAt = p.Entry, p.Time
	}
	times := make([][2]string, len(seg.TimeIndex))
	for i, x := range seg.TimeIndex {
		times[i] = [2]string{s.in.Say("index.time", "ms", x.Timestamp-api.Start.MS()), strconv.
			FormatInt(x.Offset, 10)}
	}
	offsets := make([][2]string, len(seg.Index))
	for i, x := range seg.Index {
		offsets[i] = [2]string{strconv.FormatInt(x.Offset, 10), i18n.Number(int64(x.Position))}
	}
	left, right := b, b
	if s.bothIndexes() {
		left, right = b.CutLeft((b.W-indexGap)/2, indexGap)
	}
	var byTime, byOffset draw.Box
	if s.draws("time-index") {
		byTime = s.entries(right, indexFile{name: ".timeindex", rows: times, used: timeAt,
			head: [2]string{s.in.Say("index.when"), "offset"}, reached: s.t >= reachesTimes})
	}
	if s.draws("offset-index") {
		byOffset = s.entries(left, indexFile{name: ".index", rows: offsets, used: at,
			head: [2]string{"offset", s.in.Say("index.position")}, reached: s.t >= reachesOffsets,
			isSearched: s.search != nil})
	}
	if s.search == nil {
		return
	}
	asked := left
	if s.search.e.From < 0 {
		asked = right
	}
	s.request(draw.B(asked.X, request.Y, asked.W, request.H))
	s.searchWay(byTime, byOffset)
}

// request says what is searched, above the index that is asked first.
func (s *shot) request(b draw.Box) {
	e := s.search.e
	badge := logview.Marker{ID: "request", Tint: s.T.Flight,
		Label: s.in.Say("index.find-offset", "n", e.From), Names: subject.AnyRequest}
	if e.From < 0 {
		badge.Label = s.in.Say("index.find-time", "ms", e.D-api.Start.MS())
	}
	if b.H >= requestHeight {
		x := min(b.Mid().X, b.Right()-badge.Width(s.T)/2)
		box := badge.Badge(s.Kit, draw.P(x, b.Y+logview.MarkerHeight/2))
		s.lead(1, draw.P(x, box.Bottom()), draw.P(x, b.Bottom()))
	}
}

// searchWay leads from the entry of one index to that of the other, and on to the file. The box of
// an index that was not used is empty.
func (s *shot) searchWay(byTime, byOffset draw.Box) {
	const gutter = 9
	tape, drawn := s.tapes[s.search.Segment]
	if byOffset.Empty() || !drawn {
		return
	}
	y := byOffset.Mid().Y
	if !byTime.Empty() {
		s.lead(theme.Phase(s.t, reachesTimes, reachesOffsets), draw.P(byTime.X, byTime.Mid().Y),
			draw.P(byOffset.Right(), y))
	}
	if s.marksFit {
		x, under := tape.X+float32(float32(s.search.e.B)*s.scale), tape.Bottom()+indexMarks+lineGap
		s.lead(theme.Phase(s.t, reachesOffsets, reachesFile), draw.P(byOffset.X, y),
			draw.P(byOffset.X-gutter, y), draw.P(byOffset.X-gutter, under), draw.P(x, under),
			draw.P(x, tape.Bottom()+tapePadding))
	}
}

// lead draws an arrow through some points, as far as it has come.
func (s *shot) lead(progress float32, points ...draw.Pt) {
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
			logview.Arrowhead(s.Kit, from, tip, arrowHead, draw.Fill(s.T.Flight.Edge))
		}
	})
}

// scan is how far a search has come in the file.
func (s *shot) scan() float32 {
	if s.search.atIndex {
		return 0
	}
	return theme.Phase(s.t, reachesFile, 1)
}

// scanned reports whether the search has read the batch at an offset by now.
func (s *shot) scanned(offset int64) bool {
	p := s.search
	if p == nil || offset > p.e.To || offset < p.Segment {
		return false
	}
	seg := &s.after.Segments[s.after.SegmentIndex(p.Segment)]
	position := int64(seg.Positions[view.BatchAt(seg, offset)])
	return position >= p.e.B && float32(position-p.e.B) < float32(p.e.A)*s.scan()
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

// entries draws as many entries as there is room for, and returns the box of the one that is used.
func (s *shot) entries(b draw.Box, index indexFile) (used draw.Box) {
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
		s.pair(row(0), title, t.Data(s.px).Bold())
		s.pair(row(1), index.head, t.Words(s.px).In(t.Mute))
		for i := first; i < last; i++ {
			r, w := row(i-first+2), t.Data(s.px)
			if i == index.used {
				used = r.Pad(-5, 1)
			}
			if i == index.used && index.reached {
				w = w.Bold().In(t.Flight.Edge)
				s.At(draw.Boxes, func() { s.Rect(used, t.Flight.Style(1.2, 5)) })
			}
			s.pair(r, rows[i], w)
		}
		if index.isSearched && index.used < 0 {
			used = s.beforeFirstEntry(row(2), index.reached)
		}
	})
	return used
}

// beforeFirstEntry underlines the headings, where a search ends that no entry serves.
func (s *shot) beforeFirstEntry(first draw.Box, isReached bool) draw.Box {
	const thickness, overhang = 3, 5
	gap := draw.B(first.X-overhang, first.Y-thickness/2, first.W+2*overhang, thickness)
	if isReached {
		s.At(draw.Boxes, func() { s.Rect(gap, draw.Fill(s.T.Flight.Edge).MayCross()) })
	}
	return gap
}

// pair writes two texts at the ends of a line.
func (s *shot) pair(b draw.Box, text [2]string, w draw.Words) {
	w = fitting(text[0]+"  "+text[1], b.W, w)
	s.write(b, text[0], w)
	s.write(b, text[1], w.At(draw.End))
}

// indexMarks is the height of the index entries under a segment.
const indexMarks = 15

// trail marks where the entries of the offset index point, and what a search has read of a file:
// from where the index led it to the record.
func (s *shot) trail() {
	if !s.indexed {
		return
	}
	t := s.in.Theme
	for i := range s.now().Segments {
		seg := &s.now().Segments[i]
		tape, ok := s.tapes[seg.BaseOffset]
		ok = ok && (s.holdsSubject(seg) || s.search != nil && s.search.Segment == seg.BaseOffset)
		for j := 0; ok && j < len(seg.Index); j++ {
			at := draw.P(tape.X+float32(seg.Index[j].Position)*s.scale, tape.Bottom()+4)
			s.At(draw.Boxes, func() { s.Triangle(at, draw.Up, 9, draw.Fill(t.Wood)) })
			end := tape.Right() + 10
			if j+1 < len(seg.Index) {
				end = tape.X + float32(seg.Index[j+1].Position)*s.scale - 6
			}
			if s.marksFit && j == 0 {
				s.nameIndexMarks(draw.B(tape.X, at.Y, at.X-tape.X, indexMarks))
			}
			if s.marksFit {
				logview.Whole(s.Kit, draw.B(at.X+6, at.Y, end-at.X-6, indexMarks),
					t.Data(theme.Tiny), strconv.FormatInt(seg.Index[j].Offset, 10))
			}
		}
	}
	p := s.search
	if p == nil {
		return
	}
	tape := s.tapes[p.Segment]
	b := draw.B(tape.X+float32(p.e.B)*s.scale, tape.Y-3, float32(p.e.A)*s.scale*s.scan(), tape.H+6)
	s.Faded(theme.Clamp(4*s.scan())*0.99, func() {
		s.At(draw.Boxes, func() {
			s.Rect(b, draw.Edge(t.Flight.Edge, 3).Round(6).MayCross())
		})
	})
}

// nameIndexMarks says what the marks under a file are, in the room before the first.
func (s *shot) nameIndexMarks(room draw.Box) {
	const margin = 7 // on the left for the arrow to the file's start, on the right for the mark
	logview.Whole(s.Kit, room.Pad(margin, 0), s.T.Words(theme.Tiny).In(s.T.Mute).At(draw.End),
		s.in.Say("index.marks"), ".index")
}
