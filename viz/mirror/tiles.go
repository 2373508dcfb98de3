package mirror

import (
	"fmt"
	"math"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// drawTiles draws a log to scale.
func (s *scene) drawTiles(l *lane, row *logrow.Row) {
	name := s.in.After.PartName(l.Topic, l.Part)
	ground := logview.Log{ID: name, Say: name, Role: row.Role, Closed: true}
	ground.Draw(s.Kit, row.Box.Pad(-logMargin, 0), func() {
		kept, leaving := s.play.Cut(&l.Log)
		kept = min(kept, l.After.EndOffset)
		s.drawAbsentTiles(l, kept)
		for _, r := range l.earlier {
			for _, c := range s.room.tiles.split(l, max(r.From, kept), r.To) {
				b := s.tileBox(l, c)
				s.Faded(min(1-leaving, 0.999), func() {
					s.tile(l, r, c, b.Shift(0, float32(leaving*b.H)))
				})
			}
		}
		for _, r := range l.runs {
			for _, c := range s.room.tiles.split(l, r.From, r.To) {
				s.arrivingTile(row, l, r, c, kept)
			}
		}
		s.drawMarkers(l, kept)
	})
}

func (s *scene) tileBox(l *lane, c strip.Column) draw.Box {
	const apart, widthLeast = 1.5, 2
	b := s.stretch(l, c)
	b = b.Pad(apart, min(b.H/8, logview.LogPadding-1))
	b.W = max(b.W, widthLeast)
	return b
}

// arrivingTile draws a tile whose offsets from kept on are new in the step that plays.
func (s *scene) arrivingTile(row *logrow.Row, l *lane, r run, c strip.Column, kept int64) {
	t := s.play.Comes(&l.Log, c.To-1)
	if c.To <= kept || t >= 1 {
		b := s.tileBox(l, c)
		s.tile(l, r, c, b)
		if first := logrow.RecordAt(s.in, l.After, c.From); first != nil && !s.isLive() {
			row.Target(first, ui.Target(b), s.in.Say("mirror.writer", "n", cluster.Letter(r.site)))
		}
		return
	}
	if old := (strip.Column{From: c.From, To: kept}); old.From < old.To {
		s.tile(l, r, old, s.tileBox(l, old))
		c.From = kept
	}
	if t > 0 {
		view.InFlight(s.Kit, func() { s.tile(l, r, c, along(s.wayTo(l, c), t)) })
	}
}

// wayTo lists the places that a new tile passes: from its producer, or through the link.
func (s *scene) wayTo(l *lane, c strip.Column) []draw.Box {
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
	if source.at == l.at {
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

// tile draws some records of one site. On a disk that is off, only those stand out that no other
// site has.
func (s *scene) tile(l *lane, r run, c strip.Column, b draw.Box) {
	cell := logview.Cell{ID: fmt.Sprint(c.From), Px: theme.Lead, Tint: s.T.Site(r.site)}
	key := "sites.run"
	if r.duplicate {
		key = "sites.run-duplicates"
		cell.Tint = s.T.Gone
	}
	if c.To == r.To { // one sentence tells the whole run
		cell.Say = s.in.Say(key, "n", (r.To-r.From)*s.scale(), "site", cluster.Letter(r.site))
	}
	ink, batch := cell.Tint.Edge, batchAt(l.After, c.From)
	if batch != nil && s.tilesHaveEpochs() {
		tint := s.epochTint(batch.LeaderEpoch)
		cell.Tint, ink = theme.Pair{Fill: tint.Fill, Edge: s.T.Wait.Edge}, tint.Edge
	}
	if !l.up && !r.only {
		off := s.T.Off()
		cell.Tint = theme.Pair{Fill: off.Fill.Mix(cell.Tint.Edge, 0.15),
			Edge: off.Fill.Mix(off.Edge, 0.3)}
		ink = off.Edge
	}
	if s.room.tiles.per == 1 && s.in.Cue.Parts.Names(partWatermarks) && c.From >= l.Now.HW {
		cell.Marks = logview.Unreadable
	}
	cell.Draw(s.Kit, b)
	cell.Key = cluster.Letter(r.site)
	if batch != nil && s.tilesHaveEpochs() {
		cell.Key, cell.Px = fmt.Sprint(batch.LeaderEpoch), theme.Body
		const margins = 3
		words := s.T.Words(theme.Body).In(ink).At(draw.Middle)
		if word := s.in.Say("sites.epoch"); b.H >= 2*textLeast+2 &&
			words.Width(word)+margins <= b.W {
			writeLines(s.Kit, b, words, word, cell.Key)
			return
		}
	}
	if b.W >= textLeast-2 {
		cell.Label(s.Kit, b, ink)
	}
}

// tilesHaveEpochs reports whether a tile names its leader epoch, in place of its site.
func (s *scene) tilesHaveEpochs() bool {
	return s.room.tiles.per == 1 && s.in.Cue.Parts.Names(partSiteEpochs)
}

// drawAbsentTiles outlines the records that a copy has yet to get, and those that a log has just
// deleted.
func (s *scene) drawAbsentTiles(l *lane, end int64) {
	outline := func(from, to int64, mark logview.Mark) {
		for _, c := range s.room.tiles.split(l, from, to) {
			cell := logview.Cell{ID: fmt.Sprint("absent ", c.From), Marks: mark}
			cell.Draw(s.Kit, s.tileBox(l, c))
		}
	}
	if !l.up || l.follows {
		return
	}
	if l.cutFrom > end && l.cutTo == l.Before.EndOffset {
		outline(end, l.cutFrom, logview.Lost)
		end = l.cutFrom
	}
	if source := s.sourceOf(l); source != nil {
		sourceEnd := source.Before.EndOffset
		if s.hasLanded() {
			end, sourceEnd = max(end, l.After.EndOffset), source.After.EndOffset
		}
		outline(end, sourceEnd+source.shift-l.shift, logview.Removed)
	}
}

// hasLanded reports whether the step that plays adds records, and all of them are in their places.
func (s *scene) hasLanded() (landed bool) {
	for _, l := range s.logs {
		if end := l.After.EndOffset; end > l.Before.EndOffset {
			if landed = s.play.Comes(&l.Log, end-1) >= 1; !landed {
				return false
			}
		}
	}
	return landed
}

// markersOf lists the control records in view, if a tile is one offset.
func (s *scene) markersOf(l *lane) (offsets []int64) {
	if s.room.tiles.per > 1 {
		return nil
	}
	for _, c := range s.room.tiles.split(l, l.After.LogStart, l.After.EndOffset) {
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
		b := s.tileBox(l, strip.Column{From: offset, To: offset + 1})
		s.Faded(shown, func() { s.diamond(b) })
	}
}

func (s *scene) diamond(b draw.Box) {
	const radiusMost = 9
	s.At(draw.Boxes, func() {
		s.Diamond(b.Mid(), min(b.W/2, b.H/2, radiusMost), s.T.State.Style(1.4, 0))
	})
}

// drawTileOffsets writes as many offsets over the tiles as have room.
func (s *scene) drawTileOffsets(k ui.Kit, l *lane, row draw.Box) {
	a, words := s.room.tiles, k.T.Data(theme.Body).In(k.T.Mute)
	window := a.window(l)
	width := words.Width(fmt.Sprint(window.To)) + 2
	if a.per == 1 && width <= a.pitch {
		words, width = words.At(draw.Middle), a.pitch
	} else {
		width += 2 * sitePadding
	}
	every := a.per * int64(math.Ceil(float64(width/a.pitch)))
	for offset := window.From; offset < window.To; offset += a.per {
		if offset >= 0 && (offset+l.shift)%every == 0 {
			b := draw.B(s.x(l, offset), row.Y, width, row.H).Meet(row)
			s.writeOn(k, s.floor(l.at), b, words, fmt.Sprint(offset))
		}
	}
	if s.room.names > 0 {
		view.Whole(k, draw.B(row.X-s.room.names, row.Y, s.room.names, row.H),
			k.T.Words(theme.Body).In(k.T.Mute), s.in.Say("replicas.offset"))
	}
}

// drawKey says what a tile stands for.
func (s *scene) drawKey(row draw.Box) {
	row, _ = row.CutBottom(min(row.H-2, labelRow), 0)
	words, n := s.T.Words(theme.Body).In(s.T.Mute), s.room.tiles.per*s.scale()
	logview.Note(s.Kit, rowKeyLine, row, func() {
		if s.tilesHaveEpochs() {
			view.Whole(s.Kit, row, words, s.in.Say("sites.key-epochs"))
			return
		}
		if s.in.Cue.Parts.Wants(partSyncs) && s.relays != nil && !s.namesTies() {
			var place draw.Box
			text := logview.FirstFitting(words, row.W/2, s.in.Say("sites.ties"),
				s.in.Say("sites.ties-short"))
			place, row = row.CutRight(words.Width(text)+1, sitePadding)
			view.Whole(s.Kit, place, words.In(s.T.Wait.Edge), text)
		}
		view.Whole(s.Kit, row, words, s.in.Say("sites.key", "n", n),
			s.in.Say("sites.key-short", "n", n), s.in.Say("sites.key-least", "n", n))
	})
}
