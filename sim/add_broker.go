package sim

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/metadata"
	"highwater/sim/line"
)

// grownBrokersMax is the size up to which a running cluster can grow.
const grownBrokersMax = 7

// addBroker starts a broker with an empty disk. As in Kafka, no replica moves to it by itself.
func (s *step) addBroker(racks []string) error {
	c := s.home()
	if len(c.InService()) >= grownBrokersMax {
		return &line.Error{Key: line.ErrManyBrokers, Form: line.FormMost, High: grownBrokersMax}
	}
	if len(c.Brokers) >= line.BrokersMax {
		return &line.Error{Key: line.ErrBrokerIDs}
	}
	b := broker.New(api.Broker(s.at, int32(len(c.Brokers)+1)), c.Config)
	b.Image = metadata.First(c.Controller.ID, c.Config)
	b.Store, b.Clean = c.Brokers[0].Store, true
	if len(racks) > 0 {
		b.Rack = racks[0]
	}
	c.Brokers = append(c.Brokers, &b)
	s.setSplit(c.Split)
	s.start(b.ID)
	return nil
}
