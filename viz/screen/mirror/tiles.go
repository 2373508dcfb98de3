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
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// drawTiles draws a log as tiles, or as lengths.
func (s *scene) drawTiles(l *lane, row *logrow.Row) {
	name := s.in.After.PartName(l.Topic, l.Part)
	ground := logview.Log{ID: name, Partition: name, Say: name, Role: row.Role, Closed: true}
	ground.Draw(s.Kit, row.Box.Pad(-logMargin, 0), func() {
		kept, leaving := s.play.Cut(&l.Log)
		kept = min(kept, l.After.EndOffset)
		s.drawAbsentTiles(l, kept)
		for _, r := range l.earlier {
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
func (s *scene) shownRuns(l *lane) []run {
	if !s.room.tiles.named && l.Before.EndOffset == l.After.EndOffset && !s.hasLanded() {
		return l.earlier
	}
	return l.runs
}

func (s *scene) tileBox(l *lane, c stage.Column) draw.Box {
	return s.tileIn(s.stretch(l, c))
}

// tileIn is the place of a tile in its column.
func (s *scene) tileIn(b draw.Box) draw.Box {
	const apart, widthLeast = 2, 2
	above := min(b.H/8, logview.LogPadding-1)
	if s.in.Compact {
		above = min(above, logview.LogPaddingLeast)
	}
	b = b.Pad(apart, above)
	b.W = max(b.W, widthLeast)
	return b
}

// arrivingTile draws a tile whose offsets from kept on are new in the step that plays.
func (s *scene) arrivingTile(row *logrow.Row, l *lane, r run, c stage.Column, kept int64) {
	if s.room.copiers != nil && l.at > 0 {
		s.declareParcel(row, l, r, c)
		return
	}
	t := s.play.Comes(&l.Log, c.To-1)
	if c.To <= kept || t >= 1 {
		b := s.tileBox(l, c)
		s.tile(l, l.After, r, c, b)
		if first := logrow.RecordAt(s.in, l.After, c.From); first != nil && !s.isLive() {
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
		nodeview.InFlight(s.Kit, func() { s.tile(l, l.After, r, c, along(way, t)) })
	}
}

func (s *scene) targetTile(row *logrow.Row, first *view.Record, r run, b draw.Box) {
	row.Target(first, ui.Target(b), s.in.Say("mirror.writer", "n", cluster.Letter(r.site)))
}

// inTurn is how far one of several tiles has come, if they pass the pipe one after another.
func inTurn(t float32, place, count int64) float32 {
	const ownTurns = 3 // a tile is on its way while so many start
	turns := float32(count - 1 + ownTurns)
	return theme.Phase(t, float32(place)/turns, float32(place+ownTurns)/turns)
}

// wayTo lists the places that a new tile passes: from its producer, or through the link.
func (s *scene) wayTo(l *lane, r run, c stage.Column) []draw.Box {
	end := s.tileBox(l, c)
	at := func(p draw.Pt) draw.Box { return end.Shift(p.X-end.Mid().X, p.Y-end.Mid().Y) }
	if card := s.senderOf(l, c.From); !card.Empty() {
		if !s.room.wide {
			return []draw.Box{at(draw.P(card.Right()-end.W/2, card.Mid().Y)), end}
		}
		return []draw.Box{at(draw.P(card.Right()+end.W/2, end.Mid().Y)), end}
	}
	source := s.sourceOf(l)
	if source == nil {
		return []draw.Box{end.Shift(0, -end.H/2), end}
	}
	start := at(draw.P(end.Mid().X, s.room.logRow(source, partRecords).Mid().Y))
	if r.sourceOffset >= 0 && l.source != nil {
		start.X += s.x(source, r.sourceOffset+c.From-r.From) - s.x(l, c.From)
	}
	if source.at == l.at || s.room.hasTies() || s.followsRecord() {
		return []draw.Box{start, end}
	}
	pipe := s.pipeBox()
	in, out := at(draw.P(pipe.Mid().X, pipe.Y)), at(draw.P(pipe.Mid().X, pipe.Bottom()))
	if source.at > l.at {
		in, out = out, in
	}
	return []draw.Box{start, in, out, end}
}

// along is the place at a share of a way, below 1.
func along(way []draw.Box, t float32) draw.Box {
	t = float32(t * float32(len(way)-1))
	leg := min(int(t), len(way)-2)
	return way[leg].Lerp(way[leg+1], t-float32(leg))
}

// tile draws a piece of a run, as a log holds it.
func (s *scene) tile(l *lane, held *log.Log, r run, c stage.Column, b draw.Box) {
	if !s.room.tiles.named {
		s.length(r, c, b)
		return
	}
	record := logrow.RecordAt(s.in, held, c.From)
	if record == nil {
		return
	}
	cell := s.in.Cell(l.Topic, record)
	cell.Names = subject.OffsetName(record.Offset)
	switch {
	case !subject.IsName(record.Key): // a numbered record is known by its site
		cell.Tint = s.T.Site(r.site)
	case s.isLive() && (s.in.Overview == nil || s.in.Overview.Tint(record.Key) < 0):
		cell.Tint = s.T.Key(subject.Colour(record.Key))
	}
	s.fitLabel(&cell, b)
	if r.duplicate {
		cell.Tint = s.T.Gone
	}
	if s.in.Cue.Parts.Names(partWatermarks) && c.From >= l.Now.HW {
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
func (s *scene) length(r run, c stage.Column, b draw.Box) {
	key, tint := "sites.run", s.T.Site(r.site)
	if r.duplicate {
		key, tint = "sites.run-duplicates", s.T.Gone
	}
	site, n := cluster.Letter(r.site), (c.To-c.From)*s.scale()
	labels := []string{s.in.Say(key, "n", n, "site", site), s.in.Say("sites.risk-brief", "n", n),
		i18n.Number(n)}
	if s.isLive() && c.From > r.From {
		labels = []string{s.in.Say("sites.written-in", "site", site)}
	}
	logview.Cell{ID: fmt.Sprint(c.From), Tint: tint,
		Say: s.in.Say(key, "n", (r.To-r.From)*s.scale(), "site", site)}.Draw(s.Kit, b)
	if b.H >= textLeast {
		words := s.T.Words(theme.Body).Bold().In(tint.Edge).At(draw.Middle)
		logview.Whole(s.Kit, b.Pad(logMargin, 0), words, labels...)
	}
}

// drawGaps marks the offsets of a compacted log that have no record.
func (s *scene) drawGaps(l *lane, kept int64) {
	for _, c := range s.room.tiles.singles(l, l.After.LogStart, l.After.EndOffset) {
		hasCome := c.From < kept || s.play.Comes(&l.Log, c.From) >= 1
		if hasCome && recordsIn(l.runs, c) == 0 && logrow.RecordAt(s.in, l.After, c.From) == nil {
			gap := logview.Cell{ID: fmt.Sprint(c.From), Marks: logview.Removed,
				Note: s.in.Say("sites.gap")}
			if was := s.namedOriginal(l, c.From); was != nil {
				missing := s.rowOf(l, draw.Box{}).Missing(was, logview.Removed,
					s.in.Say("replicas.cleaned"))
				missing.Draw(s.Kit, stage.Slot{Box: s.tileBox(l, c), Column: s.tileBox(l, c)}, nil)
			} else {
				gap.Draw(s.Kit, s.tileBox(l, c))
			}
		}
	}
}

// namedOriginal is the record that a log has had at an offset, if the subject names its key.
func (s *scene) namedOriginal(l *lane, offset int64) *view.Record {
	if s.in.Copies == nil || s.in.Cue.Subject.HasAll() {
		return nil
	}
	held := s.in.Copies.In(l.at).Last(l.Topic, l.Part, offset, s.in.Step.N)
	if held == nil || !slices.ContainsFunc(s.in.Cue.Subject.Keys,
		func(key subject.Key) bool { return key.Name == held.Key }) {
		return nil
	}
	return &held.Record
}

// drawAbsentTiles outlines the records that a copy has yet to get, and those that a log has just
// deleted.
func (s *scene) drawAbsentTiles(l *lane, end int64) {
	outline := func(from, to int64, mark logview.Mark) {
		for _, c := range s.room.tiles.split(l, from, to) {
			cell := logview.Cell{ID: fmt.Sprint("absent ", c.From), Marks: mark}
			if mark == logview.Lost && s.room.tiles.named {
				// This step may be bringing another record to the same offset.
				if was := logrow.HeldUntil(s.in, &l.Log, c.From, s.in.Step.N-1); was != nil {
					cell.Key, cell.Value = was.Key, was.Value
					s.fitLabel(&cell, s.tileBox(l, c))
				}
			}
			cell.Draw(s.Kit, s.tileBox(l, c))
		}
	}
	if !l.up || l.follows {
		return
	}
	if to, struck := s.play.Cut(&l.Log); l.cutFrom > end && l.cutTo == to {
		s.Faded(struck, func() { outline(end, l.cutFrom, logview.Lost) })
		end = l.cutFrom
	} else if gone, offsets := s.goneFrom(l); gone != nil && s.staysFree(l, offsets.From) {
		outline(offsets.From, offsets.To, logview.Lost)
	}
	if source := s.sourceOf(l); source != nil && !source.isCompacted() {
		sourceEnd := source.Before.EndOffset
		if s.hasLanded() {
			end, sourceEnd = max(end, l.After.EndOffset), source.After.EndOffset
		}
		outline(end, sourceEnd+source.shift-l.shift+l.surplus, logview.Removed)
	}
}

// hasLanded reports whether the step that plays adds records, and all of them are in their places.
func (s *scene) hasLanded() (landed bool) {
	for _, l := range s.logs {
		if end := l.After.EndOffset; end > l.Before.EndOffset {
			landed = s.play.Comes(&l.Log, end-1) >= 1
			if !landed {
				return false
			}
		}
	}
	return landed
}

// isStruckOut reports whether the step that plays has truncated a log, as far as the eye can tell.
func (s *scene) isStruckOut(l *lane) bool {
	to, struck := s.play.Cut(&l.Log)
	return to < l.Before.EndOffset && struck > 0.5
}

// markersOf lists the control records that have a column of their own.
func (s *scene) markersOf(l *lane) (offsets []int64) {
	for _, c := range s.room.tiles.singles(l, l.After.LogStart, l.After.EndOffset) {
		if r := logrow.RecordAt(s.in, l.After, c.From); r != nil && r.Kind > view.KindTombstone {
			offsets = append(offsets, c.From)
		}
	}
	return offsets
}

func (s *scene) drawMarkers(l *lane, kept int64) {
	for _, offset := range s.markersOf(l) {
		shown := float32(1)
		if offset >= kept {
			shown = s.play.Comes(&l.Log, offset)
		}
		b := s.tileBox(l, stage.Column{From: offset, To: offset + 1})
		group := draw.Group{ID: fmt.Sprint("marker ", offset), Role: draw.RoleRecord, Box: b,
			Names: subject.NameMarker + " " + subject.OffsetName(offset)}
		s.Faded(shown, func() {
			s.Group(group, func() { s.diamond(logrow.RecordAt(s.in, l.After, offset), b) })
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
				word = s.in.Say("sites.stop-tile")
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
func (s *scene) drawTileOffsets(k ui.Kit, l *lane, row draw.Box) {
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
		if isAwaited || c.To <= l.After.LogStart || (c.From+l.shift)%every != 0 {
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
		s.writeOn(k, s.floor(l.at), b, words, text)
	}
	if s.room.names > 0 && l.made {
		logview.Whole(k, draw.B(row.X-s.room.names, row.Y, s.room.names, row.H),
			k.T.Words(theme.Body).In(k.T.Mute), s.in.Say("replicas.offset"))
	} else if s.room.copiers != nil && l.at == 0 {
		logview.Whole(k, draw.B(row.Right()+partsApart, row.Y, s.room.copiers.side.W, row.H),
			k.T.Words(theme.Body).In(k.T.Mute), s.in.Say("replicas.offset"))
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
