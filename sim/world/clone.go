package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/key"
	"highwater/sim/network"
)

// New returns the world before anything exists.
func New() *World {
	return &World{Now: api.Start, NextClient: api.FirstClient, Net: network.New()}
}

// owned are nodes that no clone shares.
type owned struct {
	brokers     [clustersMax]uint16 // by cluster, one bit a broker
	controllers [clustersMax]bool
	producers   uint64
	makers      uint64
	audit       bool
}

// clustersMax is how many clusters a world may have.
const clustersMax = 3

// Clone returns a copy. The nodes are shared until either side changes one, which then makes its
// own.
func (w *World) Clone() *World {
	if w.owned != (owned{}) {
		w.owned = owned{}
	}
	c := *w
	c.lineage = nil
	c.Clusters = slices.Clone(w.Clusters)
	for i := range c.Clusters {
		c.Clusters[i].Brokers = slices.Clone(c.Clusters[i].Brokers)
		c.Clusters[i].Split = slices.Clone(c.Clusters[i].Split)
	}
	c.Producers = slices.Clone(w.Producers)
	c.Consumers = slices.Clone(w.Consumers)
	c.Makers = slices.Clone(w.Makers)
	c.Net = w.Net.Clone()
	c.Alarms = slices.Clone(w.Alarms)
	c.detachGroups()
	return &c
}

// EditBroker returns a broker so that it may be changed.
func (w *World) EditBroker(id api.NodeID) *broker.Broker {
	c := id.Cluster()
	list := w.Clusters[c].Brokers
	i := int(id.Local()) - 1
	if w.owned.brokers[c]&(1<<i) == 0 {
		if w.lineage == nil {
			w.lineage = new(broker.Lineage)
		}
		list[i] = list[i].CloneIn(w.lineage)
		w.owned.brokers[c] |= 1 << i
	}
	list[i].Kept = key.Kept{}
	return list[i]
}

// EditController returns the controller of a cluster so that it may be changed.
func (w *World) EditController(cluster int) *controller.Controller {
	c := &w.Clusters[cluster]
	if !w.owned.controllers[cluster] {
		c.Controller = c.Controller.Clone()
		w.owned.controllers[cluster] = true
	}
	c.Controller.Kept = key.Kept{}
	return c.Controller
}

// EditProducer returns producer i so that it may be changed.
func (w *World) EditProducer(i int) *Producer {
	if w.owned.producers&(1<<i) == 0 {
		p := *w.Producers[i]
		p.Client = p.Client.Clone()
		p.Sends.List = slices.Clone(p.Sends.List)
		w.Producers[i] = &p
		w.owned.producers |= 1 << i
	}
	w.Producers[i].kept = key.Kept{}
	return w.Producers[i]
}
