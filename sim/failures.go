package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
)

// failure dispatches the failures of zones and of the quorum, and an operator's work.
func (s *step) failure(c *world.Command) error {
	switch c.Verb {
	case world.SetZone:
		return s.setZone(c)
	case world.RollingRestart:
		return s.rollingRestart(c)
	case world.RemoveBroker:
		return s.removeBroker(c)
	case world.SpreadReplicas:
		return s.spreadReplicas()
	case world.ElectPreferred:
		return s.electPreferred()
	case world.SlowFollower:
		return s.slowFollower(c)
	case world.SplitCluster:
		return s.splitCluster(c)
	case world.SetBandwidth:
		return s.setBandwidth(c)
	case world.SetQuorum:
		return s.setQuorum(c.How == "down")
	}
	return &line.Error{Key: line.ErrNotWorld, Got: line.Format(*c)}
}

func (s *step) slowFollower(c *world.Command) error {
	b, err := s.aBroker(c.Node)
	if err != nil {
		return err
	}
	if b.FetchDelay == c.Span {
		return &line.Error{Key: line.ErrAlready}
	}
	if c.Span < b.FetchDelay {
		s.w.Net.HastenFetches(b.ID, s.w.Now.Add(c.Span+s.w.Net.Latency))
	}
	s.w.EditBroker(b.ID).FetchDelay = c.Span
	e := event.Event{Kind: event.Faulted, Node: b.ID, Topic: -1, Why: why.FollowerDelayed}
	eventview.FollowerDelayFields{DelayMS: c.Span.MS()}.Put(&e)
	s.emit(e)
	return nil
}

// delayForSlowFollower holds back a response that carries records to a slow follower. The
// delay stands for its disk, so it does not count towards replica.socket.timeout.ms.
func (s *step) delayForSlowFollower(m *network.Message) {
	fetched, ok := m.Response.Body.(*api.FetchResponse)
	if !ok || !m.To.IsBroker() || m.To.Cluster() != m.From.Cluster() {
		return
	}
	if delay := s.w.Broker(m.To).FetchDelay; delay > 0 && slices.ContainsFunc(fetched.Parts,
		func(p api.FetchedPart) bool { return len(p.Batches) > 0 }) {
		s.w.Net.Delay(m.ID, delay)
		s.w.EditBroker(m.To).AwaitFetch(m.From, s.w.Now.Add(delay))
		s.alarm(m.To)
	}
}

// splitCluster replaces the cluster's network split.
func (s *step) splitCluster(c *world.Command) error {
	if len(c.Replicas) > 0 && c.On == 0 && c.Replicas[0].Cluster() < len(s.w.Clusters) {
		s.at = c.Replicas[0].Cluster()
	}
	for _, id := range c.Replicas {
		if _, err := s.member(id); err != nil {
			return err
		}
	}
	side := slices.Compact(slices.Sorted(slices.Values(c.Replicas)))
	if slices.Equal(side, s.home().Split) {
		return &line.Error{Key: line.ErrAlready}
	}
	s.setSplit(side)
	return nil
}

// setSplit cuts the links that cross from some brokers to the other servers, and heals those that
// only crossed the previous split.
func (s *step) setSplit(side []api.NodeID) {
	c := s.home()
	previous, servers := c.Split, []api.NodeID{c.Controller.ID}
	for _, b := range c.InService() {
		for _, other := range servers {
			cut := crosses(side, b.ID, other)
			if cut != s.w.Net.IsCut(b.ID, other) && (cut || crosses(previous, b.ID, other)) {
				s.setLink(b.ID, other, cut)
			}
		}
		servers = append(servers, b.ID)
	}
	c.Split = side
}

// crosses reports whether a link joins two servers of a cluster on different sides of its split.
func crosses(side []api.NodeID, x, y api.NodeID) bool {
	return !x.IsClient() && !y.IsClient() && x.Cluster() == y.Cluster() &&
		slices.Contains(side, x) != slices.Contains(side, y)
}
