package mirror

import (
	"fmt"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/parts/stepview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// parcel is a record that a tool copies, in the layout of copiers. It is one object all the way
// from its original into its log, so a step that changes its place slides it there.
type parcel struct {
	cell logview.Cell
	// offset is that of its original.
	offset int64
	// oldBatch and newBatch are the base offsets of its batches in the source and in the copy.
	oldBatch, newBatch int64
	isRepacked         bool
	// way is 0 on its original, and 1 in its copy. column is where that puts it.
	way    float32
	column draw.Box
}

// The shares of a parcel's way through MirrorMaker 2.
const (
	reachesBench = 0.25
	unpacksFrom  = 0.32
	unpackedBy   = 0.45
	packsFrom    = 0.55
	packedBy     = 0.68
	leavesBench  = 0.78
)

// betweenSites is the share of its way at which the steps show a mirror's parcel.
const betweenSites = 0.46

func (p parcel) isOnItsWay() bool { return 0 < p.way && p.way < 1 }

func sourceBatch(p parcel) int64 { return p.oldBatch }
func copyBatch(p parcel) int64   { return p.newBatch }

// byBatch divides parcels into the neighbours that share a batch, and have come equally far.
func byBatch(parcels []parcel, batchOf func(parcel) int64) (list [][]parcel) {
	for i, p := range parcels {
		if i == 0 || batchOf(p) != batchOf(parcels[i-1]) || p.way != parcels[i-1].way {
			list = append(list, nil)
		}
		list[len(list)-1] = append(list[len(list)-1], p)
	}
	return list
}

func boxAround(parcels []parcel) (b draw.Box) {
	for _, p := range parcels {
		b = b.Join(p.column)
	}
	return b
}

func baseOfBatch(l *log.Log, offset int64) int64 {
	if batch := batchAt(l, offset); batch != nil {
		return batch.BaseOffset
	}
	return offset
}

func (s *scene) columnAt(l *sitelogs.Lane, offset int64) draw.Box {
	return s.stretch(l, stage.Column{From: offset, To: offset + 1})
}

// parcelOf is a record as it lies at an offset of the source.
func (s *scene) parcelOf(r *view.Record, offset int64) parcel {
	source := &s.Lanes[0]
	return parcel{cell: s.In.Cell(source.Topic, r), offset: offset,
		oldBatch: baseOfBatch(source.After, offset), column: s.columnAt(source, offset)}
}

// recordsInView lists those of a log that are no markers.
func (s *scene) recordsInView(l *sitelogs.Lane) (list []*view.Record) {
	for _, c := range s.room.tiles.singles(l, l.After.LogStart, l.After.EndOffset) {
		if r := logrow.RecordAt(s.In, l.After, c.From); r != nil && r.Kind <= view.KindTombstone {
			list = append(list, r)
		}
	}
	return list
}

func (s *scene) originals() (list []parcel) {
	for _, r := range s.recordsInView(&s.Lanes[0]) {
		list = append(list, s.parcelOf(r, r.Offset))
	}
	return list
}

// cargoOf lists the records that a copy has, or gets in the step that plays. The steps also have
// those that are still to come: on their way if the turn's message carries them, else on their
// originals.
func (s *scene) cargoOf(l *sitelogs.Lane) (list []parcel) {
	isRepacked, next := s.room.isAtSide(l.Site, l.ID), int64(0)
	add := func(p parcel, to int64) {
		p.isRepacked = isRepacked
		p.column = s.columnOnWay(p, s.columnAt(l, to))
		list = append(list, p)
	}
	for _, r := range s.recordsInView(l) {
		p := s.parcelOf(r, offsetOfOriginal(l, r.Offset))
		p.newBatch, p.way = baseOfBatch(l.After, r.Offset), s.wayOf(l, r.Offset)
		next = max(next, p.offset+1)
		if p.way > 0 {
			add(p, r.Offset)
		}
	}
	if s.In.Steps == nil {
		return list
	}
	carried, end := s.carriedTo(l), l.After.EndOffset
	for _, p := range s.originals() {
		if p.offset < next {
			continue
		}
		to := p.offset
		if carried > 0 && isRepacked {
			p.way, p.newBatch, to = packedBy, l.After.EndOffset, end
		} else if carried > 0 {
			p.way = betweenSites
		}
		add(p, to)
		carried, end = carried-1, end+1
	}
	return list
}

// carriedTo is the number of records that the turn's own message brings to a copy.
func (s *scene) carriedTo(l *sitelogs.Lane) int {
	v := s.In.Steps
	row := &v.Rows[v.At]
	if v.Card == nil || row.Lost || row.To.Site != sitelogs.ClusterObject(l.Site) {
		return 0
	}
	isProduced := l.Relay != nil && row.From.Name == l.Relay.Name
	isFetched := l.ID == s.room.copiers.mirrored && row.Shape == stepview.Response &&
		row.From.Site == sitelogs.ClusterObject(0)
	if !isProduced && !isFetched || v.Partition != s.In.After.PartName(l.Topic, l.Part) {
		return 0
	}
	return v.Card.RecordCount
}

// wayOf is how far a copy's record has come in the step that plays, at an even speed.
func (s *scene) wayOf(l *sitelogs.Lane, offset int64) float32 {
	for i, window := range s.Play.Wins {
		e := &s.In.Step.Events[i]
		if e.Kind == event.Appended && l.About(e) && e.From <= offset && offset <= e.To {
			return window.Ease(s.In.Phase)
		}
	}
	if offset < l.Before.EndOffset {
		return 1
	}
	return s.Play.Comes(&l.Log, offset)
}

// columnOnWay places a parcel between its original and its end. MirrorMaker 2's rest on its bench.
func (s *scene) columnOnWay(p parcel, end draw.Box) draw.Box {
	if !p.isRepacked {
		return p.column.Lerp(end, p.way)
	}
	_, _, bench, _ := s.repackerRows()
	bench.X, bench.W = end.X, end.W
	return p.column.Lerp(bench, theme.InOut(theme.Phase(p.way, 0, reachesBench))).
		Lerp(end, theme.InOut(theme.Phase(p.way, leavesBench, 1)))
}

// drawCargo draws parcels on the trays that stand for their batches. MirrorMaker 2 takes away the
// old trays, and then puts a new one under its records.
func (s *scene) drawCargo(tool string, cargo []parcel) {
	for _, batch := range byBatch(cargo, sourceBatch) {
		opacity := float32(1)
		if batch[0].way == 0 && batch[0].isRepacked { // the original's tray will do
			continue
		}
		if batch[0].isRepacked {
			opacity = 1 - theme.Phase(batch[0].way, unpacksFrom, unpackedBy)
		}
		s.carry(batch[0], opacity, func() { s.tray(tool, batch, s.T.State.Edge) })
	}
	for _, batch := range byBatch(cargo, copyBatch) {
		if batch[0].isRepacked {
			s.carry(batch[0], theme.Phase(batch[0].way, packsFrom, packedBy),
				func() { s.tray(tool+" anew", batch, s.T.Wait.Edge) })
		}
	}
	for _, p := range cargo {
		b := s.tileIn(p.column)
		p.cell.ID, p.cell.Names = fmt.Sprint(tool, " ", p.offset), ""
		s.fitLabel(&p.cell, b)
		s.carry(p, 1, func() { p.cell.Draw(s.Kit, b) })
	}
}

// carry paints a part of a parcel above the sites. Until it leaves, it covers its original.
func (s *scene) carry(p parcel, opacity float32, paint func()) {
	if opacity <= 0 {
		return
	}
	first := len(s.Ops)
	if p.way < 1 && (s.In.Steps == nil || p.way == 0) {
		s.Faded(min(opacity, 0.999), paint)
	} else {
		paint()
	}
	for i := first; i < len(s.Ops); i++ {
		s.Ops[i].Layer = draw.Fx
	}
}

func (s *scene) tray(tool string, batch []parcel, ink draw.RGBA) {
	const radius = 5
	b := boxAround(batch).Pad(0.75, 0)
	s.Group(draw.Group{ID: fmt.Sprint(tool, " batch ", batch[0].offset), Role: draw.RoleNote,
		Box: b}, func() { s.Rect(b, draw.Fill(ink).Round(radius)) })
}

// declareParcel names the place of a parcel in its log, so that it can be pointed at and pressed.
func (s *scene) declareParcel(row *logrow.Row, l *sitelogs.Lane, r sitelogs.Run, c stage.Column) {
	record, b := logrow.RecordAt(s.In, l.After, c.From), s.tileBox(l, c)
	if record == nil || s.wayOf(l, c.From) < 1 {
		return
	}
	s.Group(draw.Group{ID: fmt.Sprint(c.From), Role: draw.RoleMarker, Box: s.stretch(l, c),
		Names: subject.OffsetName(c.From)}, func() {})
	s.targetTile(row, record, r, b)
}
