package connection

import (
	"iter"

	"highwater/core/api"
)

// Link is the state of a connection as the client sees it.
type Link uint8

// The states of a connection.
const (
	Disconnected Link = iota
	Connecting
	Connected
)

// State is a client's side of one connection (ClusterConnectionStates and InFlightRequests).
type State struct {
	Link          Link
	InFlight      []api.Request // sent and not answered, oldest first
	Failures      int32         // disconnections in a row
	SetupFailures int32         // attempts in a row that did not connect
	TriedAt       api.Time      // when the last attempt to connect began, or its connection ended
	RetryAt       api.Time      // reconnect back-off: not usable before
	SetupBy       api.Time      // Connecting: when the attempt is given up
}

// CanConnect reports whether there is no connection, and no reconnect backoff.
func (s *State) CanConnect(now api.Time) bool { return s.Link == Disconnected && now >= s.RetryAt }

// Begin notes an attempt to connect, which may take some milliseconds.
func (s *State) Begin(now api.Time, setupMS int64) {
	s.Link, s.TriedAt, s.SetupBy = Connecting, now, now+api.FromMS(setupMS+1)
}

// Establish notes that the attempt has succeeded.
func (s *State) Establish() {
	s.Link, s.Failures, s.SetupFailures, s.SetupBy = Connected, 0, 0, api.Never
}

// End notes that the connection or the attempt is gone, and returns the requests that fail with it
// (ClusterConnectionStates.disconnected).
func (s *State) End(now api.Time, backoffMS int64) (lost []api.Request) {
	if s.Link == Connecting {
		s.SetupFailures++
	} else {
		s.SetupFailures = 0
	}
	s.Failures++
	if s.TriedAt != 0 { // a client that starts warm has made no attempt
		s.TriedAt = now
	}
	lost, s.InFlight = s.InFlight, nil
	s.Link, s.SetupBy, s.RetryAt = Disconnected, api.Never, now+api.FromMS(backoffMS)
	return lost
}

// Deadline is the first millisecond at which a request is older than its timeout.
func Deadline(r *api.Request) api.Time { return r.SentAt + api.FromMS(r.TimeoutMS+1) }

// LeastLoaded is NetworkClient.leastLoadedNode: a connected node with the fewest requests, else one
// that is being connected, else of those that may be connected the one that was tried longest ago,
// so that a client finds the only broker that lives. The first wins a tie.
func LeastLoaded(now api.Time, maxInFlight int, nodes iter.Seq2[int32, *State]) int32 {
	const connecting, disconnected = 1 << 20, 1 << 21
	best, least := api.NoNode, disconnected+1
	var tried api.Time
	for id, n := range nodes {
		load := disconnected + 1
		switch {
		case n.Link == Connected && len(n.InFlight) < maxInFlight:
			load = len(n.InFlight)
		case n.Link == Connecting:
			load = connecting
		case n.CanConnect(now):
			load = disconnected
		}
		if load < least || load == disconnected && least == load && n.TriedAt < tried {
			best, least, tried = id, load, n.TriedAt
		}
	}
	return best
}

// ExponentialMS is ExponentialBackoff.backoff without jitter: the first delay doubles with every
// attempt (0 is the first retry) up to the maximum (KIP-580).
func ExponentialMS(initialMS, maxMS int64, attempt int32) int64 {
	if maxMS <= initialMS {
		return maxMS
	}
	delay := max(initialMS, 1)
	if initialMS == 0 {
		return 0
	}
	for ; attempt > 0 && delay < maxMS; attempt-- {
		delay *= 2
	}
	return min(delay, maxMS)
}
