package mirror

import (
	"fmt"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/stage/layers"
	"highwater/viz/ui"
)

// The stage's layers add their rows to each log of a site.

func layerRowName(r *stage.Row) string {
	if r.Index == 0 {
		return r.Name
	}
	return fmt.Sprint(r.Name, " ", r.Index)
}

// isAboveLog leaves the room under the records to the brackets and the pointers that touch them.
func isAboveLog(r *stage.Row) bool {
	const lastNearRecords = 9
	return r.Rank <= lastNearRecords
}

func (s *scene) layerRows(l *sitelogs.Lane, axis *stage.Axis) []stage.Row {
	if !l.IsMade || s.IsLive() {
		return nil
	}
	return layers.SiteRows(s.In, l.Node, l.Partition(), axis)
}

// listLayerRows finds the rows that some stop has, for each log.
func (p *planner) listLayerRows() {
	p.layered = map[logKey][]stage.Row{}
	for _, s := range p.stops {
		for _, l := range s.Logs {
			key := logKey{site: l.Site, id: l.ID}
			for _, row := range s.layerRows(l, nil) {
				isSame := func(r stage.Row) bool { return layerRowName(&r) == layerRowName(&row) }
				if !slices.ContainsFunc(p.layered[key], isSame) {
					p.layered[key] = append(p.layered[key], row)
				}
				p.addLayerPart(&row)
			}
		}
	}
}

// logKey names a log throughout a scene.
type logKey struct {
	site int
	id   string
}

// layerKeys lists a log's rows on one side of its records.
func (p *planner) layerKeys(log logKey, areAbove bool) (keys []rowKey) {
	for _, row := range p.layered[log] {
		if isAboveLog(&row) == areAbove {
			keys = append(keys, rowKey{part: layerRowName(&row), log: log.id})
		}
	}
	return keys
}

// addLayerPart gives all rows of one name the height of the highest.
func (p *planner) addLayerPart(row *stage.Row) {
	own := part{Name: layerRowName(row), Priority: keepEpochs, Named: true}
	own.Size, own.Least = row.Heights()
	i := slices.IndexFunc(p.layerParts, func(known part) bool { return known.Name == own.Name })
	if i < 0 {
		p.layerParts = append(p.layerParts, own)
	} else {
		p.layerParts[i].Size = max(p.layerParts[i].Size, own.Size)
	}
}

// axisOf has the columns in which a log has offsets.
func (s *scene) axisOf(l *sitelogs.Lane) *stage.Axis {
	if s.room.tiles == nil {
		return &s.ax
	}
	columns := slices.DeleteFunc(slices.Collect(s.room.tiles.columnsOf(l)),
		func(c stage.Column) bool { return c.To <= 0 })
	return stage.AxisThrough(columns, func(offset int64) float32 { return s.x(l, offset) })
}

func (s *scene) drawLayers(words ui.Kit, l *sitelogs.Lane, records draw.Box) {
	if s.room.layerParts == nil {
		return
	}
	log := stage.PlacedLog{Axis: s.axisOf(l), Records: records, IsOff: !l.IsUp,
		Host:  s.room.seats[l.Site].box,
		BoxOf: func(r *stage.Row) draw.Box { return s.room.logRow(l, layerRowName(r)) }}
	log.Rows = s.layerRows(l, log.Axis)
	s.Group(draw.Group{ID: "layers of " + l.ID}, func() { log.Paint(s.Kit, words) })
}
