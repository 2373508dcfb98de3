package sim

import (
	"highwater/core/mirrormaker"
	"highwater/sim/line"
	"highwater/sim/world"
)

// An application that reads a topic and MirrorMaker's copy of the other cluster's is two members
// of its group, one for each topic. The second, the copy reader, lives and moves with the first.

// copyReaderSuffix ends the name of a copy reader, and its group.instance.id.
const copyReaderSuffix = ".copy"

// checkCopyReader rejects a new member whose copy reader would have no name or no room.
func (s *step) checkCopyReader(c *world.Command) error {
	switch {
	case c.How != "copies":
		return nil
	case len(s.w.Producers)+len(s.w.Consumers)+len(s.w.Members)+2 > clientsMax:
		return &line.Error{Key: line.ErrManyClients, Form: line.FormMost, High: clientsMax}
	}
	return s.freeName(c.Who + copyReaderSuffix)
}

func (s *step) addCopyReader(m world.Member) {
	reader := m
	reader.ID = s.w.NextClient
	reader.Name += copyReaderSuffix
	reader.CopyOf = m.ID
	reader.Stop()
	s.w.NextClient++
	s.w.Members = append(s.w.Members, reader)
}

// copyReader returns nil for a member that reads one topic.
func (s *step) copyReader(m *world.Member) *world.Member {
	for i := range s.w.Members {
		if s.w.Members[i].CopyOf == m.ID {
			return &s.w.Members[i]
		}
	}
	return nil
}

// controlApplication performs a command on a running member and on its copy reader. Like one
// consumer of both topics, it acts on the partitions that it has, so it is refused only if it
// applies to neither.
func (s *step) controlApplication(m *world.Member, c *world.Command) error {
	err := s.controlProcess(m, c)
	reader := s.copyReader(m)
	switch {
	case reader == nil || !reader.Running:
		return err
	case err == nil && !s.applies(reader, c):
		return nil
	}
	return s.controlProcess(reader, c)
}

// applies reports whether a command finds anything to do in a running member.
func (s *step) applies(m *world.Member, c *world.Command) bool {
	if c.Verb == world.ControlPoll {
		return changesPoll(m, c.How)
	}
	return c.Verb != world.CommitOffset || len(m.Owned) > 0
}

// moveCopyReader takes a stopped copy reader to its member's cluster.
func (s *step) moveCopyReader(m *world.Member) {
	if reader := s.copyReader(m); reader != nil && reader.Cluster != m.Cluster {
		reader.Cluster, reader.Topic = m.Cluster, m.Topic
		s.w.EditAudit().GroupMoved(m.Group)
	}
}

// startCopyReaders lets the applications notice a topic that MirrorMaker 2 has just created.
func (s *step) startCopyReaders() {
	for i := range s.w.Members {
		s.startCopyReader(&s.w.Members[i])
	}
}

// startCopyReader starts a running member's copy reader, if its cluster has a copy to read.
func (s *step) startCopyReader(m *world.Member) {
	reader := s.copyReader(m)
	if reader == nil || reader.Running || !m.Running {
		return
	}
	image := s.w.Clusters[m.Cluster].Image()
	for _, maker := range s.w.Makers {
		topic := image.TopicIndex(maker.Worker.Config.Remote(image.Topics[m.Topic].Name))
		if maker.Ends[mirrormaker.Target] != m.Cluster || topic < 0 || topic == m.Topic {
			continue
		}
		reader.Topic, reader.Config = topic, m.Config
		if reader.Config.InstanceID != "" {
			reader.Config.InstanceID += copyReaderSuffix
		}
		s.startMember(reader)
		return
	}
}
