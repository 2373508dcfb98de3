package threads

import (
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
)

// drawThreadRecords draws the newest records of a topic in its source, and their copies under the
// thread that fetches them. A record that has not been copied leaves an empty place.
func (s diagram) drawThreadRecords(topic int32, source, destination draw.Box) {
	const places, apart = 2, 2
	from, to := s.LaneOf(s.Link.From, topic), s.LaneOf(s.Link.To, topic)
	first, pitch := max(from.After.EndOffset-places, 0), source.W/places
	for offset := first; offset < from.After.EndOffset; offset++ {
		record := logrow.RecordAt(s.In, from.After, offset)
		written := s.arrival(&from, offset)
		if record == nil || written == 0 {
			continue
		}
		left := source.X + float32(float32(offset-first)*pitch)
		start := draw.B(left, source.Y, pitch, source.H).Pad(apart, 0)
		end := start.Shift(destination.X-source.X, 0)
		cell := s.In.Cell(topic, record)
		cell.ID, cell.Names = from.ID+" "+cell.ID, subject.OffsetName(offset)
		s.Faded(written, func() { cell.Draw(s.Kit, start) })
		cell.ID += " copy"
		switch copied := s.arrival(&to, offset); {
		case copied >= 1:
			cell.Draw(s.Kit, end)
		case copied > 0:
			nodeview.InFlight(s.Kit, func() { cell.Draw(s.Kit, start.Lerp(end, copied)) })
		default:
			logview.Cell{ID: cell.ID, Marks: logview.Removed}.Draw(s.Kit, end)
			s.labelEmptyPlace(end)
		}
	}
}

// labelEmptyPlace writes one word to a line, as a place is only as wide as a record.
func (s diagram) labelEmptyPlace(b draw.Box) {
	words := strings.Fields(s.In.Say("mirror.empty-place"))
	height := float32(len(words)) * sitecanvas.CardLine
	style := s.T.Words(theme.Body).At(draw.Middle)
	tooWide := func(word string) bool { return style.Width(word) > b.W }
	if height > b.H || slices.ContainsFunc(words, tooWide) {
		return
	}
	row := draw.B(b.X, b.Mid().Y-height/2, b.W, sitecanvas.CardLine)
	for _, word := range words {
		logview.Whole(s.Kit, row, style, word)
		row.Y += sitecanvas.CardLine
	}
}

// arrival is how far a record has come on its way into a log, from 0 to 1.
func (s diagram) arrival(l *sitelogs.Lane, offset int64) float32 {
	switch {
	case offset >= l.After.EndOffset:
		return 0
	case offset < l.Before.EndOffset:
		return 1
	}
	return s.Play.Comes(&l.Log, offset)
}
