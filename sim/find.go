package sim

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

// locate finds the cluster that a command is about: that of the broker or client that it names,
// unless it says another.
func (s *step) locate(c *world.Command) error {
	switch {
	case c.On > len(s.w.Clusters):
		return &line.Error{Key: line.ErrNoCluster, Got: itoa(int64(c.On))}
	case c.On > 0:
		s.at = c.On - 1
	case c.Node != 0:
		s.at = min(c.Node.Cluster(), max(len(s.w.Clusters)-1, 0))
	case s.w.Producer(c.Who) != nil:
		s.at = s.w.Producer(c.Who).Cluster
	case s.w.Consumer(c.Who) != nil:
		s.at = s.w.Consumer(c.Who).Cluster
	case s.w.Member(c.Who) != nil:
		s.at = s.w.Member(c.Who).Cluster
	}
	return nil
}

// home is the cluster that the step is about.
func (s *step) home() *world.Cluster { return &s.w.Clusters[s.at] }

func (s *step) topics() []metadata.Topic { return s.home().Image().Topics }

func (s *step) topic(name string) (int32, error) {
	if i := s.home().Image().TopicIndex(name); i >= 0 {
		return i, nil
	}
	if s.awaitsCopy(name) {
		return -1, &line.Error{Key: "no-copy-yet", Got: name}
	}
	var names []string
	topics := s.topics()
	for i := range topics {
		if topics[i].Exists() {
			names = append(names, topics[i].Name)
		}
	}
	return -1, &line.Error{Key: line.ErrNoTopic, Got: name, Hint: line.Nearest(name, names)}
}

func (s *step) partition(topic, part int32) error {
	if part >= 0 && s.home().Partition(topic, part) == nil {
		return &line.Error{Key: line.ErrNoPartition, Got: s.w.PartName(topic, part)}
	}
	return nil
}

// tp finds a partition of a topic; -1 stands for its first.
func (s *step) tp(name string, part int32) (api.TP, error) {
	topic, err := s.topic(name)
	if err != nil {
		return api.TP{}, err
	}
	tp := api.TP{Topic: topic, Partition: part}
	if part < 0 {
		tp.Partition = s.topics()[topic].FirstPartition()
	}
	return tp, s.partition(topic, tp.Partition)
}

// replica finds the replica that leads a partition, as the controller knows; -1 stands for
// partition 0. A leader that has not heard of it yet does not count.
func (s *step) replica(name string, part int32) (*broker.Broker, *broker.Replica, error) {
	tp, err := s.tp(name, part)
	if err != nil {
		return nil, nil, err
	}
	b := s.w.Broker(s.home().Partition(tp.Topic, tp.Partition).Leader)
	if b == nil || b.Paused || !b.Leads(tp) {
		return nil, nil, &line.Error{Key: line.ErrLeaderless,
			Got: s.w.PartName(tp.Topic, tp.Partition)}
	}
	return b, b.Replica(tp.Topic, tp.Partition), nil
}

// member finds a broker of the cluster that the step is about.
func (s *step) member(id api.NodeID) (*broker.Broker, error) {
	if id.Cluster() == s.at {
		return s.aBroker(id)
	}
	return nil, &line.Error{Key: line.ErrNoBroker, Got: id.String()}
}

func (s *step) aBroker(id api.NodeID) (*broker.Broker, error) {
	if b := s.w.Broker(id); b != nil && !b.Removed {
		return b, nil
	}
	return nil, &line.Error{Key: line.ErrNoBroker, Got: id.String()}
}

// upBroker finds a broker that runs and gets the processor.
func (s *step) upBroker(id api.NodeID) (*broker.Broker, error) {
	b, err := s.aBroker(id)
	switch {
	case err != nil:
		return nil, err
	case !b.Up:
		return nil, &line.Error{Key: line.ErrDown, Got: id.String()}
	case b.Paused:
		return nil, &line.Error{Key: line.ErrPaused, Got: id.String()}
	}
	return b, nil
}

// node finds a broker or a client by name.
func (s *step) node(name string) (api.NodeID, error) {
	for i := range s.w.Clusters {
		c := &s.w.Clusters[i]
		if c.Controller.ID.String() == name {
			return c.Controller.ID, nil
		}
		for _, b := range c.InService() {
			if b.ID.String() == name {
				return b.ID, nil
			}
		}
	}
	if p := s.w.Producer(name); p != nil {
		return p.ID, nil
	}
	if m := s.w.Member(name); m != nil {
		return m.ID, nil
	}
	if m := s.w.Maker(name); m != nil {
		return m.ID, nil
	}
	for id := range api.NodeID(line.BrokersMax + 1) {
		if id.String() == name {
			return 0, &line.Error{Key: line.ErrNoBroker, Got: name}
		}
	}
	return 0, s.noClient(name)
}

// noClient says why no producer of a name can act.
func (s *step) noClient(name string) error {
	switch {
	case s.w.Consumer(name) != nil, s.w.Member(name) != nil:
		return &line.Error{Key: line.ErrNotProducer, Got: name}
	case s.w.Producer(name) != nil:
		return &line.Error{Key: line.ErrEnded, Got: name}
	case s.w.Maker(name) != nil:
		return &line.Error{Key: "not-for-maker", Got: name}
	}
	return &line.Error{Key: line.ErrNoClient, Got: name,
		Hint: line.Nearest(name, s.clientNames())}
}

func (s *step) clientNames() []string {
	var names []string
	for i := range s.w.Producers {
		names = append(names, s.w.Producers[i].Client.Name)
	}
	for i := range s.w.Consumers {
		names = append(names, s.w.Consumers[i].Name)
	}
	for i := range s.w.Members {
		names = append(names, s.w.Members[i].Name)
	}
	for _, m := range s.w.Makers {
		names = append(names, m.Name)
	}
	return names
}
