package consumer

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/connection"
)

// A simulation may leave out the exchanges that it knows to change nothing. This file keeps the
// client as it would be if they had been played.

// Routines is a set of the periodic exchanges.
type Routines uint8

// The routines.
const (
	Heartbeats Routines = 1 << iota
	Commits
	Refreshes
)

// Idleness is what a simulation keeps to tell that a member only repeats itself.
type Idleness struct {
	// Informed is how far the broker that it last asked for metadata had read the metadata log.
	Informed int64
	// Situation sums up all that decides the member's responses. Since a time it is the same, and
	// the member has made Attempts after all that it could have been waiting for.
	Situation uint64
	Since     api.Time
	Attempts  int64

	// The client's clock has stood still since asleepAt, unless that is 0, and before for slept.
	asleepAt api.Time
	slept    api.Span
}

// clock is the time as the client knows it.
func (i *Idleness) clock(now api.Time) api.Time { return cmp.Or(i.asleepAt, now).Add(-i.slept) }

// IsAsleep reports whether the client's clock stands still.
func (i *Idleness) IsAsleep() bool { return i.asleepAt != 0 }

// Sleep stops the clock of a client whose retries all fail alike.
func (i *Idleness) Sleep(now api.Time) { i.asleepAt = cmp.Or(i.asleepAt, now) }

// Rouse lets it go on. Its periodic refreshes, which are minutes apart, have kept their times.
func (m *Member) Rouse(now api.Time) {
	pause := api.Span(now - cmp.Or(m.asleepAt, now))
	m.slept, m.asleepAt, m.Since, m.Attempts = m.slept+pause, 0, now, 0
	if pause > 0 && !m.WantsMetadata() {
		m.meta.updatedAt, m.resting = m.meta.updatedAt.Add(-pause), m.resting|Refreshes
		m.skipRested(m.clock(now))
	}
}

// Rest sets the routines that are not played from now on.
func (m *Member) Rest(now api.Time, routines Routines) {
	m.skipRested(m.clock(now))
	m.resting = routines
}

// Rests reports whether a routine is not played.
func (m *Member) Rests(routine Routines) bool { return m.resting&routine != 0 }

// skipRested moves the timers of the resting routines on by whole periods.
func (c *Client) skipRested(now api.Time) {
	skipped := func(routine Routines, due api.Time, period api.Span) api.Time {
		if c.resting&routine == 0 || now < due {
			return 0
		}
		every := api.Time(max(period, api.Millisecond))
		return ((now-due)/every + 1) * every
	}
	if by := skipped(Heartbeats, c.heartbeatAt, c.Config.HeartbeatInterval()); by > 0 {
		c.heartbeatAt += by
		c.classic.sessionEnd = c.heartbeatAt.Add(c.Config.SessionTimeout() -
			c.Config.HeartbeatInterval())
	}
	c.commits.autoAt += skipped(Commits, c.commits.autoAt, c.Config.CommitInterval)
	age := c.Config.MetadataMaxAge()
	if by := skipped(Refreshes, c.meta.updatedAt.Add(age), age); by > 0 {
		c.meta.updatedAt += by
		c.meta.triedAt = c.meta.updatedAt
	}
}

// Coordinator is the node.id of the broker that the client takes for its coordinator, or
// api.NoNode.
func (c *Client) Coordinator() int32 {
	id, _ := api.Address(c.coordinator)
	return id
}

// NextHeartbeat returns the next heartbeat, with the last assignment that the client has heard of.
// It reports whether that would leave on time, on a connection that stands.
func (m *Member) NextHeartbeat() (q api.GroupRequest, assigned assignor.Set, isSent bool) {
	if !m.beats() || m.coordinator == api.NoNode || m.async.mustBeat || m.heartbeatFailures > 0 ||
		m.IsAsleep() {
		return q, 0, false
	}
	isAhead := func(r api.Request) bool { return r.Kind != api.OffsetCommit }
	return *m.consumerHeartbeat(), m.async.target,
		m.node(m.coordinator).Link == connection.Connected && !m.awaits(m.coordinator, isAhead)
}

// HeartbeatAt is when the next heartbeat is due.
func (m *Member) HeartbeatAt() api.Time { return m.heartbeatAt.Add(m.slept) }

// MaySleep reports whether the member waits for nothing but its own retries: not for a rebalance, a
// call or a batch, nor for the end of a session that it has given up by not polling.
func (m *Member) MaySleep(now api.Time) bool {
	isGivenUp := m.clock(now) > m.pollDeadline.Add(m.Config.SessionTimeout())
	awaitsRebalance := m.classic.join != 0 && m.classic.result == nil ||
		m.clock(now) < m.classic.prepareBy || m.async.step == committing
	return m.InPoll() && !awaitsRebalance || isGivenUp && !m.Busy() && !m.InCall()
}

// FetchRests reports whether a request is one that rests.
func (c *Client) FetchRests(q *api.FetchRequest) bool {
	return slices.ContainsFunc(c.nodes,
		func(n node) bool { return n.rests && n.InFlight[0].Body == api.Body(q) })
}

// WantsMetadata reports whether the client asks for metadata before its periodic refresh.
func (c *Client) WantsMetadata() bool { return c.meta.isWanted || c.meta.isAsking }

// Refresh returns when the client has last tried to get metadata, and when that is next due by age.
func (m *Member) Refresh() (last, next api.Time) {
	return m.meta.triedAt.Add(m.slept), m.meta.updatedAt.Add(m.Config.MetadataMaxAge() + m.slept)
}

// RepeatsFetch reports whether a fetch is all that a connection has, and the client would follow an
// empty response with the same request.
func (m *Member) RepeatsFetch(id int32, q *api.FetchRequest) bool {
	if n := m.node(id); !m.InPoll() || len(n.InFlight) != 1 || n.InFlight[0].Body != api.Body(q) {
		return false
	}
	asked := 0
	for i := range m.Owned {
		if p := &m.Owned[i]; p.leader.node == id && m.mayFetch(p) {
			if asked == len(q.Parts) || q.Parts[asked] != m.ask(api.Fetch, p) {
				return false
			}
			asked++
		}
	}
	return asked == len(q.Parts)
}

// RestFetches lets the fetches at the nodes that a test accepts wait without a timeout. Another one
// that has done so counts as sent just now.
func (m *Member) RestFetches(now api.Time, rests func(id int32) bool) {
	for i := range m.nodes {
		n := &m.nodes[i]
		hasRested := n.rests
		n.rests = len(n.InFlight) == 1 && isFetch(n.InFlight[0]) && rests(n.id)
		if hasRested && !n.rests {
			n.InFlight = slices.Clone(n.InFlight)
			n.InFlight[0].SentAt = m.clock(now)
		}
	}
}
