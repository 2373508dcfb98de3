package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// SiteRows are those that the layers which a stop names add to a replica in a picture of sites.
// Without an axis they serve only for planning.
func SiteRows(in *view.Input, node api.NodeID, tp api.TP, axis *stage.Axis) []stage.Row {
	named := slices.DeleteFunc(slices.Clone(layers), func(l layer) bool {
		return l.onSite == nil || !in.Cue.Parts.Names(l.parts[0])
	})
	if len(named) == 0 || in.Copies == nil {
		return nil
	}
	s := read(in, node.Cluster(), tp)
	i := s.laneAt(node)
	if i < 0 {
		return nil
	}
	s.lanes = s.lanes[i : i+1] // so it has room for the transactions of several producers
	s.cast = &cast{seats: []seat{{nodes: []api.NodeID{node}}}, hasLevels: s.isolated}
	s.columns, s.isOneOfMany = axis, true
	b := &draft{partition: s, seat: &s.seats[0], lane: &s.lanes[0], row: s.rowOf(&s.lanes[0]),
		host: new(stage.Host), log: &stage.Log{Leads: s.lanes[0].state == leads}}
	for _, l := range named {
		l.onSite(b)
	}
	// Each cluster numbers its own producers, so an ID in a copy names no client.
	return slices.DeleteFunc(b.log.Rows,
		func(r stage.Row) bool { return r.Name == writersRow.Name })
}
