package cluster

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/world"
)

// BrokerList returns the brokers of a cluster that have not been removed, to be read only.
func BrokerList(w *world.World, in int) []*broker.Broker { return w.Clusters[in].InService() }

// Racks returns the racks of a cluster, in the order of their first brokers.
func Racks(w *world.World, in int) (names []string) {
	for _, b := range BrokerList(w, in) {
		if b.Rack != "" && !slices.Contains(names, b.Rack) {
			names = append(names, b.Rack)
		}
	}
	return names
}

// Stopping reports whether a broker is in controlled shutdown.
func Stopping(w *world.World, id api.NodeID) bool {
	return w.Broker(id).Life.Phase == broker.Leaving
}

// AwaitsQuorum reports whether a running broker cannot finish starting for lack of a quorum.
func AwaitsQuorum(w *world.World, id api.NodeID) bool {
	return w.Broker(id).Life.Phase == broker.Starting && w.Of(id).Controller.NoQuorum
}

// TopicList returns a cluster's topics by their numbers, including deleted and internal ones.
func TopicList(w *world.World, in int) []metadata.Topic { return w.Clusters[in].Image().Topics }

// CutList returns the links that are cut.
func CutList(w *world.World) []network.Cut { return w.Net.Cuts }

// MessageList returns the messages of producers, brokers and controllers. No picture has marks for
// those of a group's members.
func MessageList(w *world.World) []*Message {
	if !slices.ContainsFunc(w.Net.Messages, (*Message).OfConsumer) {
		return w.Net.Messages
	}
	return slices.DeleteFunc(slices.Clone(w.Net.Messages), (*Message).OfConsumer)
}

// ConsumerList returns the clients of consume commands.
func ConsumerList(w *world.World) []world.Consumer { return w.Consumers }

// OldestProduce returns the ID of the oldest Produce request that is on its way, or of the oldest
// response to one. It is 0 if there is none.
func OldestProduce(w *world.World, response bool) (id int64) {
	for _, m := range w.Net.Messages {
		isUnderWay := !m.Arrived && m.Lost == why.None
		isOldest := id == 0 || m.ID < id
		if m.Request.Kind == api.Produce && m.Answer == response && isUnderWay && isOldest {
			id = m.ID
		}
	}
	return id
}
