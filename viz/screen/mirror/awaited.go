package mirror

import (
	"slices"

	"highwater/viz/ui"
)

// awaitedCopy returns the log that a tool fills at some stop of the scene, or nil. A site's only
// log needs no telling apart, and so is never returned.
func (y *layout) awaitedCopy(site int, id string) *lane {
	if len(y.seats[site].logs) < 2 {
		return nil
	}
	for _, stop := range y.stops {
		for _, l := range stop.logsIn(site) {
			if l.id == id && !l.replica && (l.relay != nil || l.copy != nil) {
				return l
			}
		}
	}
	return nil
}

// drawAwaitedCopies draws the empty places of the copies that a tool has yet to begin.
func (s *scene) drawAwaitedCopies(k ui.Kit, site int) {
	if s.isLive() {
		return
	}
	for _, id := range s.room.seats[site].logs {
		l := s.room.awaitedCopy(site, id)
		isDrawn := slices.ContainsFunc(s.logsIn(site), func(l *lane) bool { return l.id == id })
		if l == nil || isDrawn {
			continue
		}
		s.drawLog(k, &lane{at: site, id: id,
			Log: s.play.Log(l.Node, s.topic, s.part, &noLog, &noLog)})
	}
}

// vacancyTexts are the words in the place of a log that does not exist yet, longest first.
func (s *scene) vacancyTexts(l *lane) []string {
	none := s.in.Say("mirror.none")
	switch awaited := s.room.awaitedCopy(l.at, l.id); {
	case awaited == nil:
		return []string{none}
	case awaited.relay != nil:
		return []string{s.in.Say("mirror.awaits-mirrormaker"), none}
	}
	return []string{s.in.Say("mirror.awaits-mirror"), none}
}
