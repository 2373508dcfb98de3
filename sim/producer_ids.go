package sim

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/sim/network"
)

// hasProducerIDs reports whether a broker can give a producer an ID. It asks the controller for a
// block only when it first needs one (RPCProducerIdManager.generateProducerId), which takes no time
// here.
func (s *step) hasProducerIDs(id api.NodeID) bool {
	isAllocated := !s.noQuorum(id.Cluster()) && !s.w.Net.IsCut(id, api.Controller(id.Cluster()))
	if isAllocated && !s.w.Broker(id).HasProducerIDs {
		s.w.EditBroker(id).HasProducerIDs = true
	}
	return s.w.Broker(id).HasProducerIDs
}

// getsProducerID reports whether a producer needs no ID, or can get one. Kafka's asks any broker as
// soon as it starts. Here it asks all that it reaches.
func (s *step) getsProducerID(id api.NodeID) (gets bool) {
	p := s.client(id)
	if !p.Client.Config.EnableIdempotence {
		return true
	}
	for _, b := range s.w.Clusters[p.Cluster].Brokers {
		gets = s.answers(b, id) && s.hasProducerIDs(b.ID) || gets
	}
	return gets
}

// initProducerID answers a producer without a transactional ID
// (TransactionCoordinator.handleInitProducerId). All brokers count from one number here.
func (s *step) initProducerID(m *network.Message) {
	answer := api.Response{Node: m.To.Local(), Code: errcode.CoordinatorLoadInProgress}
	if s.hasProducerIDs(m.To) {
		c := s.w.EditController(m.To.Cluster())
		answer.Code, answer.ProducerID = errcode.None, api.PIDEpoch{PID: c.NextProducerID}
		c.NextProducerID++
	}
	s.reply(&effect.Reply{Msg: m.ID, Response: answer})
}
