package actor

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage"
	"highwater/viz/ui"
)

// Moment is what an actor needs of the frame that it is drawn in. A *view.Input is one.
type Moment interface {
	Say(key string, args ...any) string
	Selects(object string) bool
	OutcomeOf(owners []string) (subject.Outcome, bool)
	DrawOutcome(k ui.Kit, room draw.Box, owners ...string)
}

// named is an actor that commands call by a name. It can be selected only while it exists.
func named(m Moment, object, title string, exists bool) Actor {
	a := Bystander(m, object, title)
	a.Nodes, a.Owners = object, []string{object}
	if exists {
		a.Target = nodeview.Target{Object: object, Say: title}
		a.Selected = m.Selects(object)
	}
	return a
}

// Producer is the producer with a name.
func Producer(m Moment, w *world.World, name string) Actor {
	p := w.Producer(name)
	a := named(m, name, m.Say("clients.producer", "name", name), p != nil)
	a.Names = subject.NameProducer
	a.IsDown = p != nil && p.Client.Closed
	return a
}

// Consumer is the member of a group with a name, or the client of a consume command.
func Consumer(m Moment, w *world.World, name string) Actor {
	member, reader := w.Member(name), w.Consumer(name)
	a := named(m, name, m.Say("clients.consumer", "name", name), member != nil || reader != nil)
	a.Names = subject.NameConsumer
	a.IsDown = member != nil && !member.Running || reader != nil && reader.Gone
	return a
}

// Client is the producer, the consumer or the MirrorMaker 2 with an ID and a name.
func Client(m Moment, w *world.World, id api.NodeID, name string) Actor {
	switch {
	case id.IsMaker():
		maker := w.MakerOf(id)
		a := named(m, name, "MirrorMaker 2", maker != nil)
		a.IsDown = maker != nil && !maker.Up
		return a
	case w.Producer(name) != nil:
		return Producer(m, w, name)
	}
	return Consumer(m, w, name)
}

// Group is a consumer group of a cluster.
func Group(m Moment, name string, at int, exists bool) Actor {
	a := named(m, "group:"+name+cluster.InCluster(at), m.Say("cluster.group", "name", name), exists)
	a.Owners, a.IsDown = []string{name}, !exists
	return a
}

// Broker is the broker with an ID.
func Broker(m Moment, w *world.World, id api.NodeID) Actor {
	exists := cluster.HasBroker(w, id)
	a := named(m, id.String(), m.Say("stage.broker", "n", cluster.Number(id)), exists)
	a.Names = subject.NameBroker + " " + id.String()
	a.IsServer, a.IsDown = true, exists && !cluster.Up(w, id)
	return a
}

// Cluster is all the brokers of a cluster, under a title.
func Cluster(m Moment, w *world.World, index int, title string) Actor {
	a := named(m, fmt.Sprint("cluster:", index+1), title, index < len(w.Clusters))
	a.IsServer, a.Owners = true, nil
	a.IsDown = ClusterIsDown(w, index)
	return a
}

// ClusterIsDown reports whether a cluster exists, and none of its brokers runs.
func ClusterIsDown(w *world.World, index int) bool {
	return index < len(w.Clusters) && !slices.ContainsFunc(cluster.BrokerList(w, index),
		func(b *broker.Broker) bool { return b.Up })
}

// Controller is the controller quorum of the first cluster. It is down while it has no majority.
func Controller(m Moment, w *world.World) Actor {
	object, lost := "cluster:1", w.Clusters[0].Controller.NoQuorum
	if lost {
		object = "quorum:1"
	}
	a := named(m, object, m.Say("cluster.controller"), true)
	a.ID, a.Owners, a.IsServer, a.IsDown = "controller", nil, true, lost
	a.Nodes = a.ID
	return a
}

// Store is the remote storage that holds a directory.
func Store(m Moment, w *world.World, dir string) Actor {
	a := Server(m, "remote:"+dir, m.Say("tiers.store"))
	a.IsDown = cluster.StoreFails(w)
	if a.IsDown {
		a.Say = m.Say("tiers.fails")
	}
	return a
}

// Server is one that no world has, such as a box in a diagram.
func Server(m Moment, id, title string) Actor {
	a := Bystander(m, id, title)
	a.IsServer = true
	return a
}

// Bystander is a client that no world has, such as an application's database.
func Bystander(m Moment, id, title string) Actor {
	return Actor{moment: m, Actor: stage.Actor{ID: id, Say: title}}
}
