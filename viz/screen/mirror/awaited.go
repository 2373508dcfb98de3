package mirror

import (
	"slices"

	"highwater/viz/parts/sitelogs"
	"highwater/viz/ui"
)

// awaitedCopy returns the log that a tool fills at some stop of the scene, or nil. A site's only
// log needs no telling apart, and so is never returned.
func (y *layout) awaitedCopy(site int, id string) *sitelogs.Lane {
	if len(y.seats[site].logs) < 2 {
		return nil
	}
	for _, stop := range y.stops {
		for _, l := range stop.LogsIn(site) {
			if l.ID == id && !l.IsReplica && (l.Relay != nil || l.Copy != nil) {
				return l
			}
		}
	}
	return nil
}

// drawAwaitedCopies draws the empty places of the copies that a tool has yet to begin.
func (s *scene) drawAwaitedCopies(k ui.Kit, site int) {
	if s.IsLive() {
		return
	}
	for _, id := range s.room.seats[site].logs {
		l := s.room.awaitedCopy(site, id)
		isDrawn := slices.ContainsFunc(s.LogsIn(site),
			func(l *sitelogs.Lane) bool { return l.ID == id })
		if l == nil || isDrawn {
			continue
		}
		s.drawLog(k, &sitelogs.Lane{Site: site, ID: id,
			Log: s.EmptyLog(l.Node)})
	}
}

// vacancyTexts are the words in the place of a log that does not exist yet, longest first.
func (s *scene) vacancyTexts(l *sitelogs.Lane) []string {
	none := s.In.Say("mirror.none")
	switch awaited := s.room.awaitedCopy(l.Site, l.ID); {
	case awaited == nil:
		return []string{none}
	case awaited.Relay != nil:
		return []string{s.In.Say("mirror.awaits-mirrormaker"), none}
	}
	return []string{s.In.Say("mirror.awaits-mirror"), none}
}
