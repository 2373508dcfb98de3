package mirror

import (
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/parts/stepview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// copiers is the layout of a scene that follows one record through both tools. Their copies stand
// side by side, so that their ways never cross:
//
//	[c][ ][ ][ ][b][a] ──────┐
//	 ↓   mirror  ↓  ↓   [MirrorMaker 2]
//	[c][ ][ ][ ][b][a]    [c  b  a]
type copiers struct {
	// mirrored and repacked are the ids of the two logs in the second site.
	mirrored, repacked string
	// side has the left edge and the width of MirrorMaker 2's log.
	side draw.Box
}

// The height of the space between the sites, which holds MirrorMaker 2 with a row of records.
const copiersGap, copiersGapCompact, copiersGapLeast = 100, 94, 60

// placeCopiers chooses that layout if the scene is about it, and its records have room for names.
func (p *planner) placeCopiers() bool {
	const apart = 4 * logMargin
	i := slices.IndexFunc(p.stops, func(s *scene) bool {
		return s.ComparesTools() && s.followsRecord() && len(s.Logs) == 3
	})
	if i < 0 || len(p.seats) != 2 || len(p.seats[1].logs) != 2 ||
		p.writers.count+p.readers.count > 0 {
		return false
	}
	s := p.stops[i]
	repacked, mirrored := s.Logs[0], &s.Lanes[1]
	if repacked.Source != &s.Lanes[0] || s.SourceOf(mirrored) != &s.Lanes[0] {
		return false
	}
	tiles := tilesFor(p.stops, p.logs)
	columns, sideColumns := tiles.families[0], int64(1)
	for _, stop := range p.stops {
		for _, l := range stop.Logs {
			if l.Relay != nil {
				sideColumns = max(sideColumns, l.After.EndOffset+l.Shift-columns[0].From)
			}
		}
	}
	gaps := p.gapsIn(columns)
	tiles.narrowGaps(gaps, len(columns)+int(sideColumns), p.logs.W-apart)
	if !tiles.named || tiles.pitch < tilePitchNamed {
		return false
	}
	p.copiers = &copiers{mirrored: mirrored.ID, repacked: repacked.ID}
	p.copiers.side, _ = p.logs.CutRight(float32(sideColumns)*tiles.pitch, 0)
	p.logs.W = float32(len(columns)-len(gaps))*tiles.pitch + float32(len(gaps))*tiles.gapPitch
	p.names, p.tiles, p.ax = 0, tiles, tiles.columns()
	return true
}

// gapsIn lists the offsets at which the source has no record at any stop.
func (p *planner) gapsIn(columns []stage.Column) (offsets []int64) {
	for _, c := range columns {
		if !p.anyStop(func(s *scene) bool { return s.Lanes[0].Has.Within(c) > 0 }) {
			offsets = append(offsets, c.From)
		}
	}
	return offsets
}

// isAtSide reports whether a log is MirrorMaker 2's, and stands beside the mirror's.
func (y *layout) isAtSide(site int, id string) bool {
	return y.copiers != nil && site == 1 && id == y.copiers.repacked
}

// copyNamed returns a log of the second site. It is empty until its tool has made it.
func (s *scene) copyNamed(id string) *sitelogs.Lane {
	for _, l := range s.LogsIn(1) {
		if l.ID == id {
			return l
		}
	}
	return &sitelogs.Lane{Site: 1, ID: id, Log: s.EmptyLog(0)}
}

// drawCopiers draws the way of each tool, and all that takes it.
func (s *scene) drawCopiers() {
	mirrored := s.cargoOf(s.copyNamed(s.room.copiers.mirrored))
	repacked := s.cargoOf(s.copyNamed(s.room.copiers.repacked))
	originals := s.originals()
	s.drawMirrorWay(originals)
	s.drawRepacker(repacked)
	s.At(draw.Links, func() {
		for _, batch := range byBatch(originals, sourceBatch) {
			s.tray("original", batch, s.T.State.Edge)
		}
	})
	s.drawCargo("mirrored", mirrored)
	s.drawCargo("repacked", repacked)
}

// copierGround draws a tool's box, which is only an outline unless the tool copies.
func (s *scene) copierGround(f flow, b draw.Box, tint theme.Pair) (ground, ink draw.RGBA) {
	const radius = 6
	style, ground, ink := tint.Style(1.4, radius), tint.Fill, tint.Edge
	if f.idle || f.broken {
		ground, ink = s.T.Paper, s.T.Mute
		if f.broken {
			ink = s.T.Gone.Edge
		}
		style = draw.Edge(ink, 1.2).Round(radius).Dashed(4, 3)
	}
	s.At(draw.Back, func() { s.Rect(b, style) })
	return ground, ink
}

// copierGroup makes a tool's way one object, which can be selected.
func (s *scene) copierGroup(f flow, name string, b draw.Box, paint func()) {
	s.Group(draw.Group{ID: name, Role: draw.RoleMessage, Say: f.title, Box: b, Names: name,
		Nodes: f.object}, paint)
	if f.object != "" {
		s.press(draw.Hit{Box: b, Line: "select " + f.object, Tip: f.title, Say: f.title})
	}
}

// drawMirrorWay draws a straight arrow under each batch, with the words where they are furthest
// apart.
func (s *scene) drawMirrorWay(originals []parcel) {
	gap := s.room.gapUnder(0)
	b := draw.B(s.room.logs.X, gap.Y, s.room.logs.W, gap.H).Pad(-logMargin, logMargin)
	f := flow{idle: true, status: []string{s.In.Say("sites.not-started")}}
	if s.Link != nil {
		f = s.mirrorFlow()
	}
	f.title = s.In.Say("mirror.bill-mirror")
	lines := []string{s.In.Say("sites.as-is"), s.In.Say("sites.as-is-short")}
	if f.idle || f.broken {
		lines = f.status
	}
	hasArrows := !s.carriesRequest(b) && !f.idle && !f.broken
	s.copierGroup(f, subject.NameMirror, b, func() {
		ground, ink := s.copierGround(f, b, s.T.State)
		var label draw.Box
		left := b.X
		widen := func(right float32) {
			if right-left > label.W {
				label = draw.B(left, b.Y, right-left, b.H)
			}
		}
		for _, batch := range byBatch(originals, sourceBatch) {
			x := boxAround(batch).Mid().X
			if !f.idle && !f.broken {
				if hasArrows {
					s.shaft(draw.P(x, b.Y+logMargin), draw.P(x, b.Bottom()-logMargin), ink)
				}
				widen(x - sitePadding)
				left = x + sitePadding
			}
		}
		widen(b.Right())
		words := s.T.Words(theme.Body).In(ink).At(draw.Middle)
		upper := draw.B(label.X, b.Mid().Y-labelRow, label.W, labelRow)
		s.writeOn(s.Kit, ground, upper, words.Bold(), f.title)
		s.writeOn(s.Kit, ground, upper.Shift(0, labelRow), words, lines...)
	})
}

// carriesRequest gives the steps a way for the mirror's requests, and reports whether one is on it.
// What comes back is its cargo.
func (s *scene) carriesRequest(way draw.Box) bool {
	x := way.Right() - wireLength
	return s.In.Steps.TakesOnly(s.Kit, stepview.Wire{From: sitelogs.ClusterObject(0),
		To: sitelogs.ClusterObject(1), Way: []draw.Pt{{X: x, Y: way.Y}, {X: x, Y: way.Bottom()}}},
		func(m stepview.Message) bool { return !m.IsResponse && m.Stage != stepview.Unsent })
}

// repackerRows divides MirrorMaker 2's box. A low one has no status.
func (s *scene) repackerRows() (box, title, bench, status draw.Box) {
	const outlet = 11 // for the arrow under it
	gap, side := s.room.gapUnder(0), s.room.copiers.side
	box = draw.B(side.X, gap.Y+logMargin, side.W, gap.H-logMargin-outlet).Pad(-partsApart, 0)
	title, bench = box.CutTop(labelRow, 0)
	if bench.H >= logview.RecordHeightLeast+labelRow {
		status, bench = bench.CutBottom(labelRow, 0)
	} else {
		bench.H -= logMargin
	}
	bench.H = min(bench.H, s.room.logRow(&s.Lanes[0], partRecords).H)
	return box, title, bench, status
}

// drawRepacker draws MirrorMaker 2 as a box between its two logs, and says what it is doing.
func (s *scene) drawRepacker(cargo []parcel) {
	box, title, bench, status := s.repackerRows()
	f := flow{title: "MirrorMaker 2", idle: true}
	if s.Relays != nil {
		f = s.relayFlow(&s.Relays[0])
	}
	doing, isEmpty := []string{s.In.Say("sites.repacks")}, true
	if i := slices.IndexFunc(cargo, parcel.isOnItsWay); i >= 0 {
		doing, isEmpty = []string{s.In.Say("sites.unpacks")}, false
		if cargo[i].way >= packsFrom {
			doing = []string{s.In.Say("sites.packs")}
		}
	} else if f.idle || f.broken {
		doing = f.status
	}
	s.copierGroup(f, sitecanvas.NameMaker, box, func() {
		_, ink := s.copierGround(f, box, s.T.Wait)
		words := s.T.Words(theme.Body).In(ink).At(draw.Middle)
		logview.Whole(s.Kit, title, words.Bold(), f.title, "MM2")
		logview.Whole(s.Kit, status, words, doing...)
		if f.idle || f.broken {
			return
		}
		from, x := s.room.logRow(&s.Lanes[0], partRecords), box.Mid().X
		s.At(draw.Links, func() {
			s.Line(draw.Edge(ink, 3), draw.P(from.Right()+logMargin, from.Mid().Y),
				draw.P(x, from.Mid().Y), draw.P(x, from.Bottom()))
		})
		s.shaft(draw.P(x, from.Bottom()), draw.P(x, box.Y), ink)
		s.shaft(draw.P(x, box.Bottom()), draw.P(x, s.room.gapUnder(0).Bottom()), ink)
		if isEmpty {
			s.drawRepacking(cargo, bench.Pad(partsApart, 0), ink)
		}
	})
}

// drawRepacking keeps a small picture of what MirrorMaker 2 has done: the batches that it has read,
// and those that it has made of them.
func (s *scene) drawRepacking(cargo []parcel, b draw.Box, ink draw.RGBA) {
	const arrow, pitchMost, heightMost = 18, 24, 26
	cargo = slices.DeleteFunc(slices.Clone(cargo), func(p parcel) bool { return p.way < 1 })
	if len(cargo) == 0 {
		return
	}
	pitch := min((b.W-arrow)/float32(2*len(cargo)), pitchMost)
	b = b.Pad((b.W-arrow)/2-pitch*float32(len(cargo)), max(b.H-heightMost, 0)/2)
	half := func(side string, left float32, key func(parcel) int64, tray draw.RGBA) {
		for _, batch := range byBatch(cargo, key) {
			all := draw.B(left, b.Y, pitch*float32(len(batch)), b.H)
			s.Rect(all.Pad(1, 0), draw.Fill(tray).Round(logMargin))
			for _, p := range batch {
				chip := draw.B(left, b.Y, pitch, b.H).Pad(min(logMargin, pitch/4), logMargin)
				record := draw.Group{ID: fmt.Sprint("repacked ", side, " ", p.offset),
					Role: draw.RoleNote, Say: p.cell.Key + " " + p.cell.Value, Box: chip}
				s.Group(record, func() { s.Rect(chip, draw.Fill(p.cell.Tint.Fill).Round(2)) })
				left += pitch
			}
		}
	}
	s.At(draw.Boxes, func() {
		half("source", b.X, sourceBatch, s.T.State.Edge)
		half("copy", b.Mid().X+arrow/2, copyBatch, s.T.Wait.Edge)
	})
	tip := draw.B(b.Mid().X, b.Mid().Y, 0, 0)
	s.ArrowBetween(tip.Shift(2-arrow/2, 0), tip.Shift(arrow/2-2, 0), ink)
}

// drawCopyName names a copy above its offsets.
func (s *scene) drawCopyName(k ui.Kit, l *sitelogs.Lane) {
	name := s.room.logRow(l, rowCopyName)
	if name.Empty() {
		return
	}
	logview.Note(k, "name "+l.ID, name,
		func() { logview.Whole(k, name, k.T.Words(theme.Body).Bold(), l.ID) })
}
