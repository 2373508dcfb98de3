package actions

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
	"highwater/viz/words/verbs"
)

// Resolve finds an object by name: a node, a message, cluster:1, topic:orders, partition:orders-0,
// group:billing, zone:a, quorum:1, split:1, link:b1/b2 or link:1/2. A suffix such as @2 selects
// another cluster.
func Resolve(w *world.World, name string) (view.Selection, bool) {
	kind, rest, qualified := strings.Cut(name, ":")
	if !qualified {
		return resolvePlain(w, name)
	}
	rest, number, elsewhere := strings.Cut(rest, "@")
	if kind == "cluster" || kind == "quorum" || kind == "split" {
		number = rest
	} else if !elsewhere {
		number = "1"
	}
	node, ok := clusterNumbered(w, number)
	sel := view.Selection{Kind: view.SelectCluster, Node: node, Topic: -1}
	switch {
	case !ok || kind == "cluster":
		return sel, ok
	case kind == "quorum":
		sel.Kind = view.SelectQuorum
		return sel, true
	case kind == "split":
		sel.Kind = view.SelectSplit
		return sel, len(w.Of(node).Split) > 0
	case kind == "zone":
		sel.Kind, sel.Name = view.SelectZone, rest
		return sel, slices.Contains(cluster.Racks(w, node.Cluster()), rest)
	case kind == "link":
		return resolveLink(w, rest)
	case kind == "group":
		sel.Kind, sel.Name = view.SelectGroup, rest
		return sel, slices.Contains(groupNames(w, node.Cluster()), rest)
	}
	for _, p := range partitions(w, node.Cluster()) {
		sel.Topic, sel.Part = p.topic, p.number
		if kind == "topic" && cluster.TopicName(w, p.topic) == rest {
			sel.Kind = view.SelectTopic
			return sel, true
		}
		if kind == "partition" && w.PartName(p.topic, p.number) == rest {
			sel.Kind = view.SelectPartition
			return sel, true
		}
	}
	return view.Selection{}, false
}

func resolvePlain(w *world.World, name string) (view.Selection, bool) {
	if id, ok := nodeNamed(w, name); ok {
		sel := view.Selection{Kind: view.SelectClient, Node: id, Topic: -1}
		if w.Broker(id) != nil {
			sel.Kind = view.SelectBroker
		} else if line.IsNode(name) { // the controller stands for its cluster
			sel.Kind, sel.Node = view.SelectCluster, api.Broker(id.Cluster(), 1)
		}
		return sel, true
	}
	if len(name) < 2 || name[0] != 'm' && name[0] != 'r' {
		return view.Selection{}, false
	}
	id, err := strconv.ParseInt(name[1:], 10, 40)
	if name[0] == 'r' {
		id += network.FirstInternal - 1
	}
	return view.Selection{Kind: view.SelectMessage, ID: id},
		err == nil && id > 0 && network.MessageName(id) == name
}

func resolveLink(w *world.World, ends string) (view.Selection, bool) {
	left, right, _ := strings.Cut(ends, "/")
	kind, find := view.SelectRoute, nodeNamed
	if _, ok := clusterNumbered(w, left); ok {
		kind, find = view.SelectClusterLink, clusterNumbered
	}
	from, fromExists := find(w, left)
	to, toExists := find(w, right)
	return view.Selection{Kind: kind, Node: from, ID: int64(to), Topic: -1},
		fromExists && toExists && from != to
}

// clusterNumbered returns the first broker of a cluster.
func clusterNumbered(w *world.World, number string) (api.NodeID, bool) {
	n, err := strconv.Atoi(number)
	if err != nil || n < 1 || n > len(w.Clusters) {
		return 0, false
	}
	return api.Broker(n-1, 1), true
}

func nodeNamed(w *world.World, name string) (api.NodeID, bool) {
	nodes := clients(w)
	for i := range w.Clusters {
		nodes = append(append(nodes, brokers(w, i)...), w.Clusters[i].Controller.ID)
	}
	for _, id := range nodes {
		if w.Name(id) == name {
			return id, true
		}
	}
	return 0, false
}

func brokers(w *world.World, in int) (ids []api.NodeID) {
	for _, b := range cluster.BrokerList(w, in) {
		ids = append(ids, b.ID)
	}
	return ids
}

func clients(w *world.World) (ids []api.NodeID) {
	for _, p := range w.Producers {
		ids = append(ids, p.ID)
	}
	for i := range w.Members {
		ids = append(ids, w.Members[i].ID)
	}
	for i := range cluster.ConsumerList(w) {
		ids = append(ids, cluster.ConsumerList(w)[i].ID)
	}
	for _, m := range w.Makers {
		ids = append(ids, m.ID)
	}
	return ids
}

// partition identifies a partition in a cluster.
type partition struct {
	cluster       int
	topic, number int32
}

// partitions lists the partitions of a cluster, without those of internal topics.
func partitions(w *world.World, in int) (out []partition) {
	for id := range int32(cluster.Topics(w)) {
		if t := cluster.TopicIn(w, in, id); t != nil && !t.Internal() {
			for n := range t.Parts {
				out = append(out, partition{in, id, int32(n)})
			}
		}
	}
	return out
}

// topics lists the first partition of each topic.
func topics(w *world.World, in int) []partition {
	return slices.DeleteFunc(partitions(w, in), func(p partition) bool { return p.number > 0 })
}

func objectName(kind, name string, in int) string {
	if in > 0 {
		name += "@" + strconv.Itoa(in+1)
	}
	return kind + ":" + name
}

func clusterName(in int) string { return "cluster:" + strconv.Itoa(in+1) }

// Title names an object that Resolve can return.
func (c *Context) Title(sel view.Selection) string {
	w, suffix := c.World, ""
	if sel.Node.IsBroker() && len(w.Clusters) > 1 {
		suffix = " (" + cluster.Letter(sel.Node.Cluster()) + ")"
	}
	switch sel.Kind {
	case view.SelectCluster:
		return c.clusterTitle(sel.Node.Cluster())
	case view.SelectTopic:
		return c.Say("object.topic", "name", cluster.TopicName(w, sel.Topic)) + suffix
	case view.SelectPartition:
		return c.Say("object.partition", "name", w.PartName(sel.Topic, sel.Part)) + suffix
	case view.SelectGroup:
		return c.Say("object.group", "name", sel.Name) + suffix
	case view.SelectZone:
		return c.Say("object.zone", "name", sel.Name) + suffix
	case view.SelectQuorum:
		return c.Say("object.quorum") + suffix
	case view.SelectSplit:
		return c.Say("object.split") + suffix
	case view.SelectRoute, view.SelectLink:
		return c.nodeTitle(sel.Node) + " – " + c.nodeTitle(api.NodeID(sel.ID))
	case view.SelectClusterLink:
		return c.clusterTitle(sel.Node.Cluster()) + " – " +
			c.clusterTitle(api.NodeID(sel.ID).Cluster())
	case view.SelectMessage:
		return c.messageTitle(sel.ID)
	}
	return c.nodeTitle(sel.Node)
}

func (c *Context) clusterTitle(in int) string {
	return c.Say("mirror.cluster", "n", cluster.Letter(in))
}

func (c *Context) nodeTitle(id api.NodeID) string {
	w, name := c.World, c.World.Name(id)
	switch {
	case w.Broker(id) != nil:
		return c.Say("stage.broker", "n", cluster.Number(id))
	case line.IsNode(name):
		return c.Say("object.controller")
	case w.Maker(name) != nil:
		return "MirrorMaker 2 · " + name
	case w.Producer(name) != nil:
		return c.Say("clients.producer", "name", name)
	}
	return c.Say("clients.consumer", "name", name)
}

func (c *Context) messageTitle(id int64) string {
	m, key := c.World.Message(id), "object.request"
	if m == nil {
		return network.MessageName(id)
	}
	if m.Answer {
		key = "object.response"
	}
	return c.Say(key, "api", m.Request.Kind.String(), "from", c.World.Name(m.From),
		"to", c.World.Name(m.To))
}

// index offers the most common actions and every object, whether or not the screen draws it.
func (m *menu) index() {
	w := m.World
	m.quickSend()
	m.submenu("brokers", func(m *menu) {
		for b := range w.AllBrokers() {
			m.related(b.ID.String())
		}
	})
	m.submenu("topics", func(m *menu) {
		for in := range w.Clusters {
			m.topicLinks(in)
		}
	})
	m.submenu("clients", func(m *menu) {
		for _, id := range clients(w) {
			m.related(w.Name(id))
		}
		for in := range w.Clusters {
			for _, name := range groupNames(w, in) {
				m.related(objectName("group", name, in))
			}
		}
	})
	m.submenu("messages", func(m *menu) {
		for _, msg := range cluster.MessageList(w) {
			if inFlight(msg) && len(m.entries) < listMax {
				m.related(network.MessageName(msg.ID))
			}
		}
	})
	for in := range w.Clusters {
		m.related(clusterName(in))
	}
	if !m.Live && !verbs.Idle(w) {
		m.add("change", "wait 40s until=change")
		m.add("quiet", "wait 3m until=quiet")
	}
}

// listMax limits the keys and messages that a submenu lists.
const listMax = 12
