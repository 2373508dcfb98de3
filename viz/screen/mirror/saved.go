package mirror

import (
	"slices"

	"highwater/viz/parts/logrow"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
)

// savedIn lists the offsets that a machine's fix has saved, if the clients are in a log's site.
func (s *scene) savedIn(l *sitelogs.Lane) []int64 {
	if s.In.Machine == nil || l.Follows ||
		!slices.ContainsFunc(s.clients, func(c client) bool { return c.site == l.Site }) {
		return nil
	}
	return logrow.Saved(s.In, s.In.Machine.Saved, l.After)
}

// drawSaved marks those that have a tile.
func (s *scene) drawSaved(l *sitelogs.Lane) {
	for _, offset := range s.savedIn(l) {
		for _, c := range s.room.tiles.singles(l, offset, offset+1) {
			cell := s.In.Cell(l.Topic, logrow.RecordAt(s.In, l.After, offset))
			stage.DrawBadge(s.Kit, s.In.Machine.Saved.Label, &cell, s.tileBox(l, c))
		}
	}
}
