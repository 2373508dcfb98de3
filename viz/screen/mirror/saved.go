package mirror

import (
	"slices"

	"highwater/viz/parts/logrow"
	"highwater/viz/stage"
)

// savedIn lists the offsets that a machine's fix has saved, if the clients are in a log's site.
func (s *scene) savedIn(l *lane) []int64 {
	if s.in.Machine == nil || l.follows ||
		!slices.ContainsFunc(s.clients, func(c client) bool { return c.site == l.at }) {
		return nil
	}
	return logrow.Saved(s.in, s.in.Machine.Saved, l.After)
}

// drawSaved marks those that have a tile.
func (s *scene) drawSaved(l *lane) {
	for _, offset := range s.savedIn(l) {
		for _, c := range s.room.tiles.singles(l, offset, offset+1) {
			cell := s.in.Cell(l.Topic, logrow.RecordAt(s.in, l.After, offset))
			stage.DrawBadge(s.Kit, s.in.Machine.Saved.Label, &cell, s.tileBox(l, c))
		}
	}
}
