package wire

import (
	"slices"

	"highwater/core/event"
	"highwater/viz/view"
)

// store places the records below an offset that no request of the diagram writes.
func (p *plot) store(id partID, end int64) {
	r := p.leaders[id]
	if r == nil || end <= r.next {
		return
	}
	var run []*view.Record
	flush := func(width float32) {
		if len(run) > 0 {
			from := p.align(width)
			p.stored = append(p.stored,
				stored{part: id, records: run, at: from + width/2, width: width})
		}
		run = nil
	}
	tiles := func() float32 { return float32(min(len(run), tilesMost)) * p.tile }
	for _, record := range p.logs[id].Has {
		switch {
		case record.Offset < r.next || record.Offset >= end || p.requested(id, record.Offset):
		case p.in.Cue.About(id.topic, id.part, record):
			flush(tiles())
			run = append(run, record)
			flush(p.pitch)
		default:
			run = append(run, record)
		}
	}
	flush(tiles())
	if log := p.logs[id].After; log != nil {
		r.next = min(end, log.EndOffset)
	}
}

// requested reports whether a request of the diagram writes an offset.
func (p *plot) requested(id partID, offset int64) bool {
	for i := range p.history.Requests {
		r := &p.history.Requests[i]
		if v := &r.Verdict; v.Kind == event.Appended && v.From <= offset && offset <= v.To &&
			partOf(r) == id && (r.Client == p.client || r.ByHand) && r.Handled.Step <= p.step {
			return true
		}
	}
	return false
}

// overwritten reports whether a later request has written an offset that a trip once wrote, which
// takes a truncation.
func (p *plot) overwritten(t *trip, offset int64) bool {
	return slices.ContainsFunc(p.trips, func(o *trip) bool {
		v := &o.Verdict
		return o.part == t.part && o.Handled.Step > t.Handled.Step && p.reached(o.Handled) > 0 &&
			v.Kind == event.Appended && v.From <= offset && offset <= v.To
	})
}

// concerns reports whether a request carries a record of the subject.
func (p *plot) concerns(t *trip) bool {
	for i := range t.records {
		if p.about(&t.batchCells, i) {
			return true
		}
	}
	return false
}

// about reports whether a record of a batch is the subject, by its key or by the offset it gets.
// That of a blocked call always is.
func (p *plot) about(b *batchCells, i int) bool {
	record := view.Record{Key: b.records[i].Key, Value: b.records[i].Value, Offset: -1}
	if batch := p.in.Overview.Deliveries.Find(b.key); batch != nil && batch.Fate == view.FateAcked {
		record.Offset = batch.Offset + int64(i)
	}
	return b.key.Id < 0 || p.in.Cue.About(b.part.topic, b.part.part, &record)
}
