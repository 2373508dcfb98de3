package sim

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirrormaker"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
)

// makersMax is how many MirrorMakers may run beside a cluster.
const makersMax = 3

// makeMaker starts MirrorMaker 2 from one cluster to another.
func (s *step) makeMaker(c *world.Command) error {
	from := int(c.Count) - 1
	switch {
	case from < 0 || len(s.w.Clusters) < 2:
		return &line.Error{Key: line.ErrMissing, Got: "from, on",
			Want: "mirrormaker mm from=1 on=2"}
	case from == s.at:
		return itself(c, "mirrormaker mm from=1 on=2")
	case from >= len(s.w.Clusters):
		return &line.Error{Key: line.ErrNoCluster, Got: itoa(c.Count)}
	}
	if err := s.freeName(c.Who); err != nil {
		return err
	}
	beside := 0
	for _, m := range s.w.Makers {
		if m.ID.Cluster() == s.at {
			beside++
		}
	}
	if beside == makersMax {
		return &line.Error{Key: line.ErrManyClients, Form: line.FormMost, High: makersMax}
	}
	config, err := s.makerConfig(c, from, s.at)
	if err != nil {
		return err
	}
	s.rearm()
	m := &world.MirrorMaker{ID: api.MirrorMaker(s.at, beside), Name: c.Who}
	m.Ends[mirrormaker.Source], m.Ends[mirrormaker.Target] = from, s.at
	m.Worker.Config = config
	s.w.Makers = append(s.w.Makers, m)
	s.inheritCuts(m)
	s.startMaker(len(s.w.Makers) - 1)
	return nil
}

// inheritCuts keeps a new MirrorMaker from the source's brokers that are cut off from its whole
// site. A cut between two brokers leaves the site's controller connected, and so does not count.
func (s *step) inheritCuts(m *world.MirrorMaker) {
	site := s.w.Clusters[m.Ends[mirrormaker.Target]].Controller.ID
	for _, far := range s.w.Clusters[m.Ends[mirrormaker.Source]].InService() {
		if s.w.Net.IsCut(site, far.ID) {
			s.w.Net.Sever(network.NewCut(m.ID, far.ID))
		}
	}
}

// makerConfig reads mm2.properties. Clusters are called A, B, C unless clusters= says otherwise.
func (s *step) makerConfig(c *world.Command, from, to int) (mirrormaker.Config, error) {
	source, target := string(rune('A'+from)), string(rune('A'+to))
	var list []mirrormaker.Property
	for _, x := range c.Settings {
		if x.Key != "clusters" {
			list = append(list, mirrormaker.Property{Key: x.Key, Value: x.Value})
			continue
		}
		var ok bool
		if source, target, ok = strings.Cut(x.Value, ","); !ok {
			return mirrormaker.Config{}, &line.Error{Key: line.ErrSetting, Got: x.Value,
				Want: "clusters=(A, B)"}
		}
	}
	config, err := mirrormaker.NewConfig(source, target, list)
	if err != nil {
		return config, &line.Error{Key: line.ErrSetting, Got: err.Error()}
	}
	return config, s.checkMakerSettings(source, target, list)
}

// crashMaker ends a MirrorMaker at once, or starts it anew.
func (s *step) crashMaker(c *world.Command) error {
	i := s.w.MakerIndex(s.w.Maker(c.Who).ID)
	switch {
	case len(c.Settings) > 0:
		return &line.Error{Key: line.ErrUnknownArg, Got: c.Settings[0].Key}
	case c.Verb == world.CrashClient && !s.w.Makers[i].Up:
		return &line.Error{Key: line.ErrCrashed, Got: c.Who}
	}
	s.rearm()
	if s.w.Makers[i].Up {
		s.endMaker(i, event.ClientGone, why.None)
	}
	if c.Verb == world.RestartClient {
		s.startMaker(i)
	}
	return nil
}

// endMaker is the end of the process: nobody takes the answers to what it has asked for.
func (s *step) endMaker(i int, how event.Kind, reason why.Why) {
	m := s.w.EditMaker(i)
	m.Up, m.Errands, m.Worker = false, nil, mirrormaker.Worker{Config: m.Worker.Config}
	m.Startup = world.Startup{}
	e := plain(how, m.ID)
	e.Why = reason
	for j := range m.Clients {
		if id := m.Clients[j].ID; !m.Clients[j].Client.Closed {
			e.A += s.end(id)
			s.alarm(id)
		}
	}
	s.emit(e)
	s.alarm(m.ID)
}

// closeLimit is how long a MirrorMaker may take to end (task.shutdown.graceful.timeout.ms).
const closeLimit = 5 * api.Second

// closeMaker ends a MirrorMaker as SIGTERM does: what it has read arrives, and how far it is, is
// stored.
func (s *step) closeMaker(c *world.Command) error {
	m := s.w.Maker(c.Who)
	switch {
	case m == nil && slices.Contains(s.clientNames(), c.Who):
		return &line.Error{Key: line.ErrNotMember, Got: c.Who}
	case m == nil:
		return s.noClient(c.Who)
	case !m.Up:
		return &line.Error{Key: line.ErrCrashed, Got: c.Who}
	}
	s.rearm()
	i := s.w.MakerIndex(m.ID)
	if m.IsStarting() {
		s.endMaker(i, event.ClientClosed, why.None)
		return nil
	}
	s.ask(i, s.w.EditMaker(i).Worker.Stop(s.w.Now))
	limit := s.w.Now.Add(closeLimit)
	for s.fell < fallsMax && !s.w.Makers[i].Worker.Stopped() {
		at, ok := s.nextAt()
		if !ok || at > limit {
			break
		}
		s.runUntil(at)
	}
	s.endMaker(i, event.ClientClosed, why.None)
	return nil
}

// awaitsCopy reports whether a running MirrorMaker is yet to create a topic in the cluster.
func (s *step) awaitsCopy(name string) bool {
	return slices.ContainsFunc(s.w.Makers, func(m *world.MirrorMaker) bool {
		config := &m.Worker.Config
		original := config.Original(name)
		isCopy := config.Remote(original) == name && config.Mirrors(original)
		return m.Up && m.Ends[mirrormaker.Target] == s.at && isCopy &&
			!s.isRefused(m, mirrormaker.Target, name) &&
			s.w.Clusters[m.Ends[mirrormaker.Source]].Image().TopicIndex(original) >= 0
	})
}

// makersCalm says that no MirrorMaker has anything on its way.
func (s *step) makersCalm() bool {
	for _, m := range s.w.Makers {
		for j := range m.Errands {
			if e := &m.Errands[j]; e.At != api.Never || e.Client != 0 {
				return false
			}
		}
	}
	return true
}
