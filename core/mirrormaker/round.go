package mirrormaker

import "highwater/core/api"

// round is something that is done again and again, at the same distance. While nothing has changed
// it would find what it found before, and is left out.
type round struct {
	// at is the next turn; api.Never while one is going on, or before the first.
	at api.Time
	// idle says that nothing has changed since the last one began.
	idle bool
}

// later is a round whose first turn is after a while.
func later(now api.Time, every api.Span) round { return round{at: now.Add(every)} }

// wake is when there is something to do.
func (r *round) wake() api.Time {
	if r.idle {
		return api.Never
	}
	return r.at
}

// begin notes that a turn begins, if it is time for one.
func (r *round) begin(now api.Time) bool {
	if r.wake() > now {
		return false
	}
	r.at, r.idle = api.Never, true
	return true
}

// wanted says that the next turn will find something new. Those that were left out are over.
func (r *round) wanted(now api.Time, every api.Span) {
	r.catchUp(now, every)
	r.idle = false
}

// catchUp moves an idle round past the turns that it has left out.
func (r *round) catchUp(now api.Time, every api.Span) {
	if r.idle && r.at != api.Never && r.at <= now {
		r.at += api.Time(every) * ((now-r.at)/api.Time(every) + 1)
	}
}
