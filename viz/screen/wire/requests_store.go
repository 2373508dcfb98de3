package wire

import (
	"cmp"
	"math"
	"slices"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
	"highwater/viz/view/requestlog"
)

// stored is records that no drawn request has brought: one of the subject, or a run of others.
type stored struct {
	column
	place   column // in the log
	part    partID
	records []*view.Record
}

// storeEarlier begins the plot with what the logs had before the first request or event.
func (p *plot) storeEarlier() {
	start, furthest := p.free, p.free
	for _, id := range p.parts {
		end := int64(math.MaxInt64)
		if i := slices.IndexFunc(p.history.Requests, func(r requestlog.Request) bool {
			return p.onStage(&r) && partOf(&r) == id
		}); i >= 0 {
			end = p.history.Requests[i].LogEnd
		}
		p.free = start
		p.store(id, end)
		furthest = max(furthest, p.free)
	}
	p.free = furthest
}

// store places the records below an offset that no request of the diagram writes.
func (p *plot) store(id partID, end int64) {
	l := p.logs[id]
	if l.After == nil || end <= p.unplaced[id] {
		return
	}
	var records []*view.Record
	for _, r := range l.Has {
		if p.unplaced[id] <= r.Offset && r.Offset < end && !p.requested(id, r.Offset) {
			records = append(records, r)
		}
	}
	p.unplaced[id] = min(end, l.After.EndOffset)
	starts := p.numberedBatches(l.After, records)
	for len(records) > 0 {
		n, named := 1, p.in.Cue.About(id.topic, id.part, records[0])
		for !named && n < len(records) && !p.in.Cue.About(id.topic, id.part, records[n]) &&
			!slices.Contains(starts, records[n].Offset) {
			n++
		}
		p.placeStored(stored{part: id, records: records[:n]}, named)
		records = records[n:]
	}
}

func (p *plot) placeStored(s stored, named bool) {
	s.column = column{from: p.free, width: p.tile}
	if named {
		s.width = p.cell
	}
	leading := p.free+p.slope <= p.lead+p.gap+1 && len(p.trips) == 0
	p.free = s.end() + p.gap
	if leading && (!named || p.in.Cue.Subject.HasAll()) {
		p.lead = s.end() + p.slope
	}
	p.reach(s.end()+p.slope, 1)
	p.stored = append(p.stored, s)
}

// numberedBatches returns the first offsets of the last batches among some records, as many as a
// leader remembers of one producer.
func (p *plot) numberedBatches(l *log.Log, records []*view.Record) (starts []int64) {
	var newest *record.Batch
	for _, r := range slices.Backward(records) {
		b := batchAt(l, r.Offset)
		newest = cmp.Or(newest, b)
		isRemembered := p.numbers && b != nil && b.BaseSequence >= 0 &&
			b.ProducerID == newest.ProducerID
		if !isRemembered || len(starts) == slotsMax {
			break
		}
		if b.BaseOffset == r.Offset {
			starts = append(starts, r.Offset)
		}
	}
	return starts
}

// batchAt is the batch that holds an offset, or nil.
func batchAt(l *log.Log, offset int64) *record.Batch {
	if segment := l.Holding(offset); segment != nil {
		if i := segment.Find(offset); 0 <= i && i < segment.BatchCount() {
			return segment.Batch(i)
		}
	}
	return nil
}

// requested reports whether a request of the diagram writes an offset.
func (p *plot) requested(id partID, offset int64) bool {
	for i := range p.history.Requests {
		r := &p.history.Requests[i]
		if appends(&r.Verdict, offset) && partOf(r) == id && p.onStage(r) &&
			r.Handled.Step <= p.step {
			return true
		}
	}
	return false
}

// appends reports whether a leader's verdict on a request writes an offset.
func appends(verdict *event.Event, offset int64) bool {
	return verdict.Kind == event.Appended && verdict.From <= offset && offset <= verdict.To
}

// overwritten reports whether a later request has written an offset that a trip once wrote, which
// takes a truncation.
func (p *plot) overwritten(t *trip, offset int64) bool {
	return slices.ContainsFunc(p.trips, func(o *trip) bool {
		isLater := o.part == t.part && o.Handled.Step > t.Handled.Step
		return isLater && p.reached(o.Handled) > 0 && appends(&o.Verdict, offset)
	})
}

// sentCell is the cell of a record that the producer holds. It is the subject by its key or by the
// offset that it gets, and always if its call is blocked.
func (p *plot) sentCell(b *batchCells, i int) logview.Cell {
	if i >= len(b.records) { // made by hand
		return logview.Cell{Quiet: true}
	}
	r := &b.records[i]
	record := view.Record{Key: r.Key, Value: r.Value, NoKey: r.NoKey, Offset: -1}
	if r.Null {
		record.Kind = view.KindTombstone
	}
	if batch := p.in.Overview.Deliveries.Find(b.key); batch != nil && batch.Fate == view.FateAcked {
		record.Offset = batch.Offset + int64(i)
	}
	c := p.in.Cell(b.part.topic, &record)
	c.Quiet = b.key.Id >= 0 && !p.in.Cue.About(b.part.topic, b.part.part, &record)
	c.Dim = p.in.Cue.Dims(b.part.topic, b.part.part, &record)
	return c
}
