package sim

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/world"
)

// closeApplications shuts members and their copy readers down cleanly. An application notices the
// request at its next poll, so time passes until each has processed its batch, and has left. One
// that moves to another cluster does not wait for a coordinator that it cannot reach.
func (s *step) closeApplications(members ...*world.Member) {
	var processes []*world.Member
	for _, m := range members {
		processes = append(processes, m)
		if reader := s.copyReader(m); reader != nil {
			processes = append(processes, reader)
		}
	}
	// A copy reader may start while the others close.
	for slices.ContainsFunc(processes, func(m *world.Member) bool { return m.Running }) &&
		s.fell < fallsMax {
		running := slices.DeleteFunc(slices.Clone(processes),
			func(m *world.Member) bool { return !m.Running })
		for _, m := range running {
			s.renewOffsets(m, m.Config.AutoCommit)
			m.Shutdown(m.Cluster == s.at || s.w.ReachesCoordinator(m))
		}
		s.awaitMembers(func(m *world.Member) bool { return !m.Running }, running...)
	}
}

func (s *step) crashMember(m *world.Member) {
	s.renewOffsets(m, m.Config.AutoCommit && m.Polling())
	s.stopMember(m)
	s.emit(s.memberEvent(event.PollChanged, m, why.ConsumerCrashed))
}

// restartMember closes a running member and starts it again after a downtime. Configs that are not
// given stay.
func (s *step) restartMember(m *world.Member, down api.Span, settings []metadata.Setting) error {
	next, topic := *m, s.w.Topics()[m.Topic].Name
	if err := cmp.Or(s.configureMember(&next, topic, settings),
		fitsGroup(&next, s.w.Members)); err != nil {
		return err
	}
	s.reserveTopic(topic, next.Topic)
	s.closeApplications(m)
	m.Config, m.Cluster, m.Topic = next.Config, next.Cluster, next.Topic
	s.moveCopyReader(m)
	if down == 0 {
		s.startMember(m)
		return nil
	}
	m.Stop()
	m.StartsAt = s.w.Now.Add(down)
	s.makeGroup(m)
	return nil
}

// restartGroup closes all members before it starts any, so that they can change their protocol.
func (s *step) restartGroup(members []*world.Member, settings []metadata.Setting) error {
	var next []world.Member
	for _, old := range members {
		m := *old
		if err := cmp.Or(s.configureMember(&m, s.w.Topics()[m.Topic].Name, settings),
			fitsGroup(&m, next)); err != nil {
			return err
		}
		m.Running = true
		next = append(next, m)
	}
	for i, m := range members {
		s.reserveTopic(s.w.Topics()[m.Topic].Name, next[i].Topic)
		m.StartsAt = 0 // a restart that is still to come must not use the former configs
	}
	s.closeApplications(members...)
	for i, m := range members {
		m.Config, m.Cluster, m.Topic = next[i].Config, next[i].Cluster, next[i].Topic
		s.startMember(m)
	}
	return nil
}
