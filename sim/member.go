package sim

import (
	"cmp"
	"slices"

	"highwater/core/consumer"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// makeMember starts a consumer. It joins its group as time passes.
func (s *step) makeMember(c *world.Command) error {
	if err := s.freeName(c.Who); err != nil {
		return err
	}
	m := world.Member{Processing: c.Span, Client: consumer.Client{ID: s.w.NextClient, Name: c.Who,
		Group: c.Group, Config: consumer.DefaultConfig()}}
	if err := cmp.Or(checkProcessing(c.Span), s.configureMember(&m, c.Topic, c.Settings),
		fitsGroup(&m, s.w.Members), s.checkCopyReader(c)); err != nil {
		return err
	}
	s.askForTopic(m.ID, c.Topic, m.Topic)
	s.setUpApplication(&m, c)
	s.w.NextClient++
	s.w.Members = append(s.w.Members, m)
	if c.How == "copies" {
		s.addCopyReader(m)
	}
	s.startMember(s.w.Member(c.Who))
	return nil
}

func (s *step) configureMember(m *world.Member, topic string, list []metadata.Setting) (err error) {
	for _, x := range protocolFirst(list) {
		if err := m.Config.Set(x.Key, x.Value); err != nil {
			return &line.Error{Key: line.ErrSetting, Got: err.Error()}
		}
	}
	if err := m.Config.Check(); err != nil {
		return &line.Error{Key: line.ErrSetting, Got: err.Error()}
	}
	m.Cluster = s.at
	m.Topic, err = s.applicationTopic(topic, -1, m.Config.AllowsAutoCreate)
	return err
}

// applicationTopic is clientTopic for a topic that is not internal.
func (s *step) applicationTopic(name string, part int32, mayCreate bool) (int32, error) {
	topic, err := s.clientTopic(name, part, mayCreate)
	if err == nil && metadata.IsInternal(name) {
		err = &line.Error{Key: line.ErrInternalTopic, Got: name}
	}
	return topic, err
}

func (s *step) makeGroup(m *world.Member) {
	if s.groupOf(m) == nil {
		s.w.Groups = append(s.w.Groups,
			world.Group{Group: group.Group{Name: m.Group}, Cluster: m.Cluster, LeaderEpoch: -1})
	}
	was := s.at
	s.at = m.Cluster
	s.findCoordinator(metadata.ConsumerOffsets, m.Group)
	s.at = was
}

// forMember reports whether controlMember handles a command.
func (s *step) forMember(c *world.Command) bool {
	switch c.Verb {
	case world.RestartClient:
		return s.w.Member(c.Who) != nil && c.How != "resend" || c.Span > 0
	case world.CrashClient, world.CloseClient, world.CommitOffset:
		return s.w.Member(c.Who) != nil
	}
	return c.Verb == world.ControlPoll
}

func (s *step) controlMember(c *world.Command) error {
	m := s.w.Member(c.Who)
	switch {
	case m == nil:
		return &line.Error{Key: line.ErrNotMember, Got: c.Who}
	case m.CopyOf != 0:
		whole := *c
		whole.Who = s.w.MemberByID(m.CopyOf).Name
		return s.controlMember(&whole)
	case c.Verb == world.RestartClient:
		return s.restartMember(m, c.Span, c.Settings)
	case !m.Running:
		return &line.Error{Key: line.ErrEnded, Got: c.Who}
	}
	return s.controlApplication(m, c)
}

// controlProcess performs a command on a running member.
func (s *step) controlProcess(m *world.Member, c *world.Command) error {
	switch {
	case c.Verb == world.ControlPoll:
		return s.controlPoll(m, c.How)
	case c.Verb == world.CommitOffset:
		m.Commit()
		s.awaitMembers(func(m *world.Member) bool { return !m.IsCommitting() }, m)
	case c.Verb == world.CloseClient:
		s.closeApplications(m)
	default:
		s.crashMember(m)
	}
	return nil
}

// changesPoll reports whether an action of controlPoll would have an effect.
func changesPoll(m *world.Member, action string) bool {
	switch action {
	case "pause":
		return !m.Paused ||
			slices.ContainsFunc(m.Owned, func(p world.Position) bool { return !p.Paused })
	case "hang":
		return !m.Hung
	case "resume":
		return m.Paused || m.Hung
	case "rewind", "skip":
		return len(m.Owned) > 0
	}
	return false
}

// controlPoll changes what the application does in its poll loop.
func (s *step) controlPoll(m *world.Member, action string) error {
	if !changesPoll(m, action) {
		return &line.Error{Key: line.ErrAlready}
	}
	m.Rouse(s.w.Now)
	var reason why.Why
	switch action {
	case "pause":
		m.SetPaused(true)
		reason = why.ConsumerPaused
	case "hang":
		s.renewOffsets(m, m.Config.AutoCommit)
		s.memberActs(m) // its last poll
		m.Hung, reason = true, why.ConsumerHung
	case "resume":
		m.SetPaused(false)
		m.Hung, reason = false, why.ConsumerResumed
	case "rewind", "skip":
		reason = why.ApplicationSeeked
		to := consumer.Earliest
		if action == "skip" {
			to = consumer.Latest
		} else {
			m.Table.Clear()
		}
		for i := range m.Owned {
			m.Owned[i].MoveTo(-1, to)
		}
	}
	s.emit(s.memberEvent(event.PollChanged, m, reason))
	s.memberActs(m)
	return nil
}

func (s *step) groupOf(m *world.Member) *world.Group { return s.w.Group(m.Cluster, m.Group) }

func (s *step) memberEvent(kind event.Kind, m *world.Member, reason why.Why) event.Event {
	e := event.Event{Kind: kind, Node: m.ID, Peer: s.groupOf(m).Coordinator, Topic: -1,
		Group: m.Group, Why: reason}
	eventview.MemberFields{Epoch: int64(m.Epoch)}.Put(&e)
	return e
}
