package gameplay

import (
	"slices"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
)

const (
	// Settling is how long after a harm its picture is complete.
	Settling = 2 * api.Second
	// LookEvery is how often a world is looked at, in search of a moment to rest on.
	LookEvery = 500 * api.Millisecond
	// A move has its result once nothing has changed for quietTime, which outlasts an election.
	quietTime = 6 * api.Second
	// That result is shown afterChange, but from resultLeast to resultMost after the move.
	afterChange, resultLeast, resultMost = api.Second, 3 * api.Second, 20 * api.Second
)

// Stop is a moment at which a game is worth a sentence. It follows from the world and the script
// alone, so it is the same however the reader has come there.
type Stop struct {
	At api.Span
	// IsMidway is set if the result is still to come: a request is in flight that a move can hit,
	// or a move has just hit a message.
	IsMidway bool
}

// sight is what a reader would notice of a moment.
type sight struct {
	line    string
	offered []bool
	tones   []subject.Tone
	// pending counts the records without a result, unless background traffic keeps sending more.
	pending int
	// request is the ID of the newest Produce request in flight, if a move is made on messages.
	request int64
}

func sightOf(stop *lesson.Stop, m Moment) (s sight) {
	w, step := m.World, m.Timeline.Len()
	s.line, _, _ = stop.Game.Account(w, m.Timeline, step, "en")
	hitsMessages := false
	for i := range stop.Moves {
		s.offered = append(s.offered, stop.Moves[i].Offered(w, m.Timeline, step))
		hitsMessages = hitsMessages || s.offered[i] && IsOnMessage(&stop.Moves[i])
	}
	for _, harm := range stop.Game.Harms(w, m.Timeline) {
		s.tones = append(s.tones, harm.Tone)
	}
	for _, p := range w.Producers {
		if len(w.Traffic) == 0 {
			s.pending += int(p.Pending())
		}
	}
	for _, message := range w.Net.Messages {
		if hitsMessages && isProduceInFlight(message) && !message.Answer {
			s.request = max(s.request, message.ID)
		}
	}
	return s
}

func (s sight) looksLike(other sight) bool {
	return s.line == other.line && s.pending == other.pending &&
		slices.Equal(s.offered, other.offered) && slices.Equal(s.tones, other.tones)
}

// StopsAfter lists those from a time up to the result of what is then under way. There is at least
// one, and none is later than limit. It looks ahead in a clone, so the course stays as it is.
func (c *Course) StopsAfter(from, limit api.Span) (stops []Stop) {
	ahead, limit := c.Clone(), min(limit, from+resultMost)
	var seen sight
	var toldRequest int64
	changedAt, notedFrom := from, from
	for at := from + LookEvery; at < min(limit, changedAt+quietTime); at += LookEvery {
		moment, err := ahead.At(at)
		if err != nil {
			break // the course itself reports that, when its clock gets there
		}
		now := sightOf(c.stop, moment)
		accident, hasHit := ahead.notedIn(notedFrom, at)
		switch {
		case accident != nil && !moment.hasSequel:
			return append(stops, Stop{At: min(accident.At+Settling, limit)})
		case hasHit || now.request > toldRequest:
			stops = append(stops, Stop{At: at, IsMidway: true})
			changedAt, toldRequest = at, max(toldRequest, now.request)
		case moment.hasSequel || !now.looksLike(seen):
			changedAt = at
		}
		seen, notedFrom = now, at+1
	}
	if n := len(stops); n > 0 && stops[n-1].At == changedAt && limit < changedAt+quietTime {
		return stops // nothing more happens before the limit
	}
	return append(stops, Stop{At: min(max(changedAt+afterChange, from+resultLeast), limit)})
}

// notedIn returns the last harm or met dare between two times, and whether a message was hit.
func (c *Course) notedIn(from, to api.Span) (accident *Note, hasHit bool) {
	for i, n := range c.notes {
		switch {
		case n.At < from || n.At > to:
		case n.Kind == Damaged || n.Kind == Met:
			accident = &c.notes[i]
		case n.Kind == Made:
			hasHit = hasHit || c.isOnMessage(c.script[n.Press])
		}
	}
	return accident, hasHit
}
