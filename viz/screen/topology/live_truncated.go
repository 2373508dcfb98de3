package topology

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// showsTruncation reports whether a lost record is struck out only in the logs that have cut it
// off. A level and a scene's steps tell each of those cuts, so the picture must not run ahead.
func (f *flow) showsTruncation() bool {
	return f.isLevel() || f.live == nil && f.in.InSteps && f.in.Cue.Parts.Names(partAcks)
}

// truncatedLosses lists the lost records that a replica has cut off in its latest
// truncation, if that was to match a leader.
func (f *flow) truncatedLosses(id api.NodeID, tp api.TP) (records []world.DamagedRecord) {
	if !f.showsTruncation() || f.World.Counters().Lost == 0 {
		return nil
	}
	var cut event.Event
	for _, n := range f.World.Notables().List {
		if e := n.Event; e.Kind == event.Truncated && e.Node == id && e.Topic == tp.Topic &&
			e.Part == tp.Partition {
			cut = e
		}
	}
	if cut.Why == why.DirectoryDeleted || cut.Why == why.PowerLost {
		return nil
	}
	for _, run := range logrow.Lost(f.in, tp.Topic, tp.Partition) {
		for _, r := range run.Records {
			if cut.To <= r.Offset && r.Offset < cut.From {
				records = append(records, r)
			}
		}
	}
	return records
}

// shownEnd is that of the longest replica, or of the lost records that one has truncated.
func (f *flow) shownEnd(tp api.TP) int64 {
	end := endOffset(f.World, tp)
	for b := range f.World.AllBrokers() {
		for _, r := range f.truncatedLosses(b.ID, tp) {
			end = max(end, r.Offset+1)
		}
	}
	return end
}

// drawTruncated strikes those records out until others take their offsets, and reports whether any
// is in view.
func (f *flow) drawTruncated(l *shownLog) (isDrawn bool) {
	records := f.truncatedLosses(l.id, l.tp)
	for _, c := range l.window.Cols {
		var cell logview.Cell
		count := 0
		for _, r := range records {
			if l.log.EndOffset <= c.From && c.From <= r.Offset && r.Offset < c.To {
				cell, count = f.writtenCell(l.tp, r), count+1
			}
		}
		b := l.boxOf(c.From)
		if count == 0 || b.Empty() {
			continue
		}
		if c.Single() {
			cell.Marks |= logview.Lost
			f.drawLost(cell, b)
		} else {
			logview.MorePile(f.Kit, b, count, logview.LostStyle(f.T).Round(logview.Radius(b)),
				theme.Body)
		}
		isDrawn = true
	}
	return isDrawn
}
