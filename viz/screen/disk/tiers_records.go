package disk

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
)

// tierRecords returns the records of a tiered segment, if they are named and fit its box.
func (s *shot) tierRecords(c *column, b draw.Box) []*view.Record {
	const widthLeast = 44
	records := s.namedRecords(c.base, c.end)
	if c.expired || b.H < trackOfKeys || b.W < float32(len(records))*widthLeast {
		return nil
	}
	return records
}

// tierCells draws a segment as a file of records, under its age if there is room.
func (s *shot) tierCells(c *column, records []*view.Record, b draw.Box) {
	labels := s.ageLabels(c.base)
	if labels == nil { // it left the disk before the scene
		labels = []string{s.offsetsWords(c.base, c.end-1)}
	}
	ground := logview.Log{Segment: true, ID: name(&file{base: c.base}), Say: labels[0],
		Base: c.base, Closed: !c.active}
	ground.Draw(s.Kit, b, func() {
		row := b.Pad(cellInset/2, cellInset)
		if b.H >= trackLeast+labelHeight {
			var title draw.Box
			title, row = row.CutTop(labelHeight, 0)
			logview.Whole(s.Kit, title, s.T.Words(s.px).At(draw.Middle), labels...)
		}
		if c.active {
			limit := max(s.now().Config.SegmentSize(), c.size)
			row.W = max(row.W*float32(c.size)/float32(limit), row.W/2,
				float32(len(records))*cellLeast)
		}
		row.W /= float32(len(records))
		for _, r := range records {
			cell := row.Pad(cellInset/2, 0)
			s.spots[r.Offset] = cell
			s.record(s.cellOf(r, cell.W), r, cell)
			row.X += row.W
		}
	})
}

// tierGround draws what lies under a tier's segments. Files of named records have their own edges,
// so it is left out for them.
func (s *shot) tierGround(ground logview.Log, b draw.Box, segments func()) {
	if len(s.named.Keys) == 0 {
		ground.Draw(s.Kit, b, segments)
		return
	}
	s.Group(draw.Group{ID: ground.ID, Role: draw.RoleLog, Say: ground.Say, Box: b,
		Names: subject.NameLog}, segments)
}
