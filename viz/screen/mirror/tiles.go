package mirror

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// drawTiles draws a log as tiles, or as lengths.
func (s *scene) drawTiles(l *sitelogs.Lane, row *logrow.Row) {
	name := s.In.After.PartName(l.Topic, l.Part)
	ground := logview.Log{ID: name, Partition: name, Say: name, Role: row.Role, Closed: true}
	ground.Draw(s.Kit, row.Box.Pad(-logMargin, 0), func() {
		kept, leaving := s.Play.Cut(&l.Log)
		kept = min(kept, l.After.EndOffset)
		s.drawAbsentTiles(l, kept)
		for _, r := range l.Earlier {
			for _, c := range s.room.tiles.split(l, max(r.From, kept), r.To) {
				s.Faded(min(1-leaving, 0.999),
					func() { s.tile(l, l.Before, r, c, s.tileBox(l, c)) })
			}
		}
		for _, r := range s.shownRuns(l) {
			for _, c := range s.room.tiles.split(l, r.From, r.To) {
				s.arrivingTile(row, l, r, c, kept)
			}
		}
		s.drawMarkers(l, kept)
		if s.room.tiles.named {
			s.drawPiles(l)
			s.drawGaps(l, kept)
			s.drawSaved(l)
		}
	})
}

// shownRuns keeps a source's lengths as they were until their copy has landed, like its marks.
func (s *scene) shownRuns(l *sitelogs.Lane) []sitelogs.Run {
	if !s.room.tiles.named && l.Before.EndOffset == l.After.EndOffset && !s.hasLanded() {
		return l.Earlier
	}
	return l.Runs
}

func (s *scene) tileBox(l *sitelogs.Lane, c stage.Column) draw.Box {
	return s.tileIn(s.stretch(l, c))
}

// tileIn is the place of a tile in its column.
func (s *scene) tileIn(b draw.Box) draw.Box {
	const apart, widthLeast = 2, 2
	above := min(b.H/8, logview.LogPadding-1)
	if s.In.Compact {
		above = min(above, logview.LogPaddingLeast)
	}
	b = b.Pad(apart, above)
	b.W = max(b.W, widthLeast)
	return b
}

// arrivingTile draws a tile whose offsets from kept on are new in the step that plays.
func (s *scene) arrivingTile(row *logrow.Row, l *sitelogs.Lane, r sitelogs.Run, c stage.Column,
	kept int64) {
	if s.room.copiers != nil && l.Site > 0 {
		s.declareParcel(row, l, r, c)
		return
	}
	t := s.Play.Comes(&l.Log, c.To-1)
	if c.To <= kept || t >= 1 {
		b := s.tileBox(l, c)
		s.tile(l, l.After, r, c, b)
		if first := logrow.RecordAt(s.In, l.After, c.From); first != nil && !s.IsLive() {
			s.targetTile(row, first, r, b)
		}
		return
	}
	if old := (stage.Column{From: c.From, To: kept}); old.From < old.To {
		s.tile(l, l.After, r, old, s.tileBox(l, old))
		c.From = kept
	}
	way := s.wayTo(l, r, c)
	if isStraight := len(way) == 2; !isStraight && s.room.tiles.named {
		t = inTurn(t, c.From-kept, l.After.EndOffset-kept)
	}
	if t > 0 {
		nodeview.InFlight(s.Kit, func() { s.tile(l, l.After, r, c, sitecanvas.Along(way, t)) })
	}
}

func (s *scene) targetTile(row *logrow.Row, first *view.Record, r sitelogs.Run, b draw.Box) {
	row.Target(first, ui.Target(b), s.In.Say("mirror.writer", "n", cluster.Letter(r.Site)))
}

// inTurn is how far one of several tiles has come, if they pass the pipe one after another.
func inTurn(t float32, place, count int64) float32 {
	const ownTurns = 3 // a tile is on its way while so many start
	turns := float32(count - 1 + ownTurns)
	return theme.Phase(t, float32(place)/turns, float32(place+ownTurns)/turns)
}

// wayTo lists the places that a new tile passes: from its producer, or through the link.
func (s *scene) wayTo(l *sitelogs.Lane, r sitelogs.Run, c stage.Column) []draw.Box {
	end := s.tileBox(l, c)
	at := func(p draw.Pt) draw.Box { return end.Shift(p.X-end.Mid().X, p.Y-end.Mid().Y) }
	if card := s.senderOf(l, c.From); !card.Empty() {
		if !s.room.wide {
			return []draw.Box{at(draw.P(card.Right()-end.W/2, card.Mid().Y)), end}
		}
		return []draw.Box{at(draw.P(card.Right()+end.W/2, end.Mid().Y)), end}
	}
	source := s.SourceOf(l)
	if source == nil {
		return []draw.Box{end.Shift(0, -end.H/2), end}
	}
	start := at(draw.P(end.Mid().X, s.room.logRow(source, partRecords).Mid().Y))
	if r.SourceOffset >= 0 && l.Source != nil {
		start.X += s.x(source, r.SourceOffset+c.From-r.From) - s.x(l, c.From)
	}
	if source.Site == l.Site || s.room.hasTies() || s.followsRecord() {
		return []draw.Box{start, end}
	}
	pipe := s.pipeBox()
	in, out := at(draw.P(pipe.Mid().X, pipe.Y)), at(draw.P(pipe.Mid().X, pipe.Bottom()))
	if source.Site > l.Site {
		in, out = out, in
	}
	return []draw.Box{start, in, out, end}
}

// tile draws a piece of a run, as a log holds it.
func (s *scene) tile(l *sitelogs.Lane, held *log.Log, r sitelogs.Run, c stage.Column, b draw.Box) {
	if !s.room.tiles.named {
		s.length(r, c, b)
		return
	}
	record := logrow.RecordAt(s.In, held, c.From)
	if record == nil {
		return
	}
	cell := s.In.Cell(l.Topic, record)
	cell.Names = subject.OffsetName(record.Offset)
	switch {
	case !subject.IsName(record.Key): // a numbered record is known by its site
		cell.Tint = s.T.Site(r.Site)
	case s.IsLive() && (s.In.Overview == nil || s.In.Overview.Tint(record.Key) < 0):
		cell.Tint = s.T.Key(subject.Colour(record.Key))
	}
	s.fitLabel(&cell, b)
	if r.IsDuplicate {
		cell.Tint = s.T.Gone
	}
	if s.In.Cue.Parts.Names(partWatermarks) && c.From >= l.Now.HW {
		cell.Marks |= logview.Unreadable
	}
	if record.Kind == view.KindValue && l.Undecided(record) {
		cell.Marks |= logview.Open
	} else if l.Aborted(record) {
		cell.Marks |= logview.Aborted
	}
	cell.Draw(s.Kit, b)
}

// length draws a piece of a run as one bar. It has a number unless it begins out of view.
func (s *scene) length(r sitelogs.Run, c stage.Column, b draw.Box) {
	key, tint := "sites.run", s.T.Site(r.Site)
	if r.IsDuplicate {
		key, tint = "sites.run-duplicates", s.T.Gone
	}
	site, n := cluster.Letter(r.Site), (c.To-c.From)*s.Scale()
	labels := []string{s.In.Say(key, "n", n, "site", site), s.In.Say("sites.risk-brief", "n", n),
		i18n.Number(n)}
	if s.IsLive() && c.From > r.From {
		labels = []string{s.In.Say("sites.written-in", "site", site)}
	}
	logview.Cell{ID: fmt.Sprint(c.From), Tint: tint,
		Say: s.In.Say(key, "n", (r.To-r.From)*s.Scale(), "site", site)}.Draw(s.Kit, b)
	if b.H >= textLeast {
		words := s.T.Words(theme.Body).Bold().In(tint.Edge).At(draw.Middle)
		logview.Whole(s.Kit, b.Pad(logMargin, 0), words, labels...)
	}
}

// drawGaps marks the offsets of a compacted log that have no record.
func (s *scene) drawGaps(l *sitelogs.Lane, kept int64) {
	for _, c := range s.room.tiles.singles(l, l.After.LogStart, l.After.EndOffset) {
		hasCome := c.From < kept || s.Play.Comes(&l.Log, c.From) >= 1
		if hasCome && recordsIn(l.Runs, c) == 0 && logrow.RecordAt(s.In, l.After, c.From) == nil {
			gap := logview.Cell{ID: fmt.Sprint(c.From), Marks: logview.Removed,
				Note: s.In.Say("sites.gap")}
			if was := s.namedOriginal(l, c.From); was != nil {
				missing := s.rowOf(l, draw.Box{}).Missing(was, logview.Removed,
					s.In.Say("replicas.cleaned"))
				missing.Draw(s.Kit, stage.Slot{Box: s.tileBox(l, c), Column: s.tileBox(l, c)}, nil)
			} else {
				gap.Draw(s.Kit, s.tileBox(l, c))
			}
		}
	}
}

// namedOriginal is the record that a log has had at an offset, if the subject names its key.
func (s *scene) namedOriginal(l *sitelogs.Lane, offset int64) *view.Record {
	if s.In.Copies == nil || s.In.Cue.Subject.HasAll() {
		return nil
	}
	held := s.In.Copies.In(l.Site).Last(l.Topic, l.Part, offset, s.In.Step.N)
	if held == nil || !slices.ContainsFunc(s.In.Cue.Subject.Keys,
		func(key subject.Key) bool { return key.Name == held.Key }) {
		return nil
	}
	return &held.Record
}

// drawAbsentTiles outlines the records that a copy has yet to get, and those that a log has just
// deleted.
func (s *scene) drawAbsentTiles(l *sitelogs.Lane, end int64) {
	outline := func(from, to int64, mark logview.Mark) {
		for _, c := range s.room.tiles.split(l, from, to) {
			cell := logview.Cell{ID: fmt.Sprint("absent ", c.From), Marks: mark}
			if mark == logview.Lost && s.room.tiles.named {
				// This step may be bringing another record to the same offset.
				if was := logrow.HeldUntil(s.In, &l.Log, c.From, s.In.Step.N-1); was != nil {
					cell.Key, cell.Value = was.Key, was.Value
					s.fitLabel(&cell, s.tileBox(l, c))
				}
			}
			cell.Draw(s.Kit, s.tileBox(l, c))
		}
	}
	if !l.IsUp || l.Follows {
		return
	}
	if to, struck := s.Play.Cut(&l.Log); l.CutFrom > end && l.CutTo == to {
		s.Faded(struck, func() { outline(end, l.CutFrom, logview.Lost) })
		end = l.CutFrom
	} else if gone, offsets := s.goneFrom(l); gone != nil && s.staysFree(l, offsets.From) {
		outline(offsets.From, offsets.To, logview.Lost)
	}
	if source := s.SourceOf(l); source != nil && !source.IsCompacted() {
		sourceEnd := source.Before.EndOffset
		if s.hasLanded() {
			end, sourceEnd = max(end, l.After.EndOffset), source.After.EndOffset
		}
		outline(end, sourceEnd+source.Shift-l.Shift+l.Surplus, logview.Removed)
	}
}

// hasLanded reports whether the step that plays adds records, and all of them are in their places.
func (s *scene) hasLanded() (landed bool) {
	for _, l := range s.Logs {
		if end := l.After.EndOffset; end > l.Before.EndOffset {
			landed = s.Play.Comes(&l.Log, end-1) >= 1
			if !landed {
				return false
			}
		}
	}
	return landed
}

// isStruckOut reports whether the step that plays has truncated a log, as far as the eye can tell.
func (s *scene) isStruckOut(l *sitelogs.Lane) bool {
	to, struck := s.Play.Cut(&l.Log)
	return to < l.Before.EndOffset && struck > 0.5
}

// markersOf lists the control records that have a column of their own.
func (s *scene) markersOf(l *sitelogs.Lane) (offsets []int64) {
	for _, c := range s.room.tiles.singles(l, l.After.LogStart, l.After.EndOffset) {
		if r := logrow.RecordAt(s.In, l.After, c.From); r != nil && r.Kind > view.KindTombstone {
			offsets = append(offsets, c.From)
		}
	}
	return offsets
}

func (s *scene) drawMarkers(l *sitelogs.Lane, kept int64) {
	for _, offset := range s.markersOf(l) {
		shown := float32(1)
		if offset >= kept {
			shown = s.Play.Comes(&l.Log, offset)
		}
		b := s.tileBox(l, stage.Column{From: offset, To: offset + 1})
		group := draw.Group{ID: fmt.Sprint("marker ", offset), Role: draw.RoleRecord, Box: b,
			Names: subject.NameMarker + " " + subject.OffsetName(offset)}
		s.Faded(shown, func() {
			s.Group(group, func() { s.diamond(logrow.RecordAt(s.In, l.After, offset), b) })
		})
	}
}

func (s *scene) diamond(marker *view.Record, b draw.Box) {
	const radiusMost = 9
	word, tint := logview.Sign(s.T, logview.Kind(marker.Kind))
	s.At(draw.Boxes, func() {
		if s.room.tiles.named && b.H >= logview.RecordHeightLeast {
			if marker.Kind == view.KindAbort || marker.Kind == view.KindCommit {
				s.Rect(b, draw.Fill(s.T.Card).Round(logview.Radius(b))) // its site may be dark
				logview.Diamond(s.Kit, word[:1], word, b, tint.Style(1.4, 0), tint.Edge)
				return
			}
			if marker.Kind == view.KindReset {
				word = s.In.Say("sites.stop-tile")
			}
			s.Rect(b, draw.Fill(s.T.Card).Edged(s.T.State.Edge, 1).Round(logview.Radius(b)))
			var label draw.Box
			label, b = b.CutBottom(textLeast+1, 0)
			logview.Whole(s.Kit, label, s.T.Words(theme.Body).In(s.T.State.Edge).At(draw.Middle),
				word)
			b = b.Pad(0, logMargin)
		}
		s.Diamond(b.Mid(), min(b.W/2, b.H/2, radiusMost), tint.Style(1.4, 0))
	})
}

// drawTileOffsets writes as many offsets over a log as have room.
func (s *scene) drawTileOffsets(k ui.Kit, l *sitelogs.Lane, row draw.Box) {
	a, words := s.room.tiles, k.T.Data(theme.Body).In(k.T.Mute)
	width := words.Width(fmt.Sprint(a.visible(l, 0, math.MaxInt64).To)) + 2
	if a.per == 1 && width <= a.pitch {
		words, width = words.At(draw.Middle), a.pitch
	} else {
		width += 2 * sitePadding
	}
	every := a.per * int64(math.Ceil(float64(width/a.pitch)))
	for c := range a.columnsOf(l) {
		// A copy's records get their offsets as they land.
		isAwaited := s.room.copiers != nil && s.wayOf(l, c.From) < 1
		if isAwaited || c.To <= l.After.LogStart || (c.From+l.Shift)%every != 0 {
			continue
		}
		isBeyondLog := a.named && c.From >= max(l.Before.EndOffset, l.After.EndOffset)
		if c.From < 0 && !a.named || isBeyondLog {
			continue
		}
		text := fmt.Sprint(c.From)
		if a.named && !c.Single() {
			text = fmt.Sprint(max(c.From, l.After.LogStart), "…")
		}
		b := draw.B(s.x(l, c.From), row.Y, width, row.H).Meet(row)
		if s.room.copiers != nil {
			b.W = s.stretch(l, c).W
		}
		s.writeOn(k, s.floor(l.Site), b, words, text)
	}
	if s.room.names > 0 && l.IsMade {
		logview.Whole(k, draw.B(row.X-s.room.names, row.Y, s.room.names, row.H),
			k.T.Words(theme.Body).In(k.T.Mute), s.In.Say("replicas.offset"))
	} else if s.room.copiers != nil && l.Site == 0 {
		logview.Whole(k, draw.B(row.Right()+partsApart, row.Y, s.room.copiers.side.W, row.H),
			k.T.Words(theme.Body).In(k.T.Mute), s.In.Say("replicas.offset"))
	}
}

// fitLabel leaves a small tile only its value.
func (s *scene) fitLabel(cell *logview.Cell, b draw.Box) {
	isSmall := !logview.Holds(s.T, b, cell.Key)
	if b.H < logview.RecordHeightLeast { // the key and the value share a line
		isSmall = s.T.Words(theme.Lead).Bold().Width(cell.Words())+partsApart > b.W
	}
	if isSmall && subject.IsName(cell.Key) && cell.Value != "" { // its colour stands for the key
		cell.Say = cell.Words()
		cell.Relabel(cell.Value)
		if !logview.Holds(s.T, b, cell.Key) {
			cell.Key = strings.TrimPrefix(cell.Key, "#")
		}
		cell.Value = ""
	}
}
