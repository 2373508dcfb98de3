package actions

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

func inFlight(msg *network.Message) bool { return !msg.Arrived && msg.Lost == why.None }

// message offers to drop or delay a message; absent is the reason to give if there is none.
func (m *menu) message(msg *network.Message, absent string) {
	name, reason := "last", absent
	if msg != nil {
		name, reason = network.MessageName(msg.ID), ""
		if msg.Arrived {
			reason = "verb-off.arrived"
		} else if !inFlight(msg) {
			reason = "verb-off.lost"
		}
	}
	m.disable(m.add("drop", "drop "+name), reason)
	m.disable(m.add("delay", "delay "+name+" by=200ms"), reason)
	m.disable(m.add("delay-long", "delay "+name+" by=35s"), reason)
	if msg != nil {
		m.related("link:" + m.World.Name(msg.From) + "/" + m.World.Name(msg.To))
	}
}

// carrier finds the request that carries a batch, or the response to it.
func carrier(w *world.World, client api.NodeID, batch int64) *network.Message {
	p := cluster.Producer(w, client)
	if p == nil {
		return nil
	}
	b := p.Client.Batch(api.BatchID(batch))
	if b == nil || b.Request == 0 {
		return nil
	}
	for _, msg := range cluster.MessageList(w) {
		isRequest := msg.From == client && msg.Request.ID == b.Request
		isResponse := msg.To == client && msg.Answer && msg.Response.Request == b.Request
		if isRequest || isResponse {
			return msg
		}
	}
	return nil
}

func (m *menu) link(from, to api.NodeID) {
	if to.IsClient() {
		from, to = to, from
	}
	ends := m.World.Name(from) + " " + m.World.Name(to)
	if m.World.Net.IsCut(from, to) {
		m.add("heal", "heal "+ends)
	} else {
		m.add("cut", "cut "+ends)
	}
	if p := cluster.Producer(m.World, from); p != nil {
		m.dropResponse(p, ends)
		m.add("stall", "stall "+ends+" for=200ms")
		m.add("disconnect", "disconnect "+ends)
	}
}

// dropResponse offers to drop the next response to a producer; ends may also name a broker.
func (m *menu) dropResponse(p *world.Producer, ends string) {
	a := m.add("drop-response", "drop-response "+ends)
	if p.Client.Config.Acks == 0 {
		m.disable(a, "verb-off.no-responses")
	}
}

// nodeNetwork offers to isolate a node, and leads to each of its links.
func (m *menu) nodeNetwork(id api.NodeID) {
	w, name, in := m.World, m.World.Name(id), m.World.ClusterOf(id)
	if slices.ContainsFunc(cluster.CutList(w),
		func(c network.Cut) bool { return c.A == id || c.B == id }) {
		m.add("reconnect", "network heal "+name)
	}
	m.add("isolate", "network cut "+name)
	peers := brokers(w, in)
	if id.IsBroker() {
		m.crossSplit([]api.NodeID{id}, in)
		peers = append(peers, w.Clusters[in].Controller.ID)
	}
	for _, peer := range peers {
		key := "menu.link"
		if w.Net.IsCut(id, peer) {
			key = "menu.link-cut"
		}
		if peer != id {
			m.addLabelled(peer.String(), m.Say(key, "name", m.nodeTitle(peer)), "").Object =
				"link:" + name + "/" + peer.String()
		}
	}
}

// clusterLink offers to cut or heal all links between two clusters.
func (m *menu) clusterLink(from, to int) {
	how := "cut"
	for _, near := range brokers(m.World, from) {
		for _, far := range brokers(m.World, to) {
			if m.World.Net.IsCut(near, far) {
				how = "heal"
			}
		}
	}
	from, to = min(from, to), max(from, to)
	label := m.Say("menu."+how) + " " + cluster.Letter(from) + "–" + cluster.Letter(to)
	m.addLabelled(fmt.Sprintf("%s-%d-%d", how, from+1, to+1), label,
		fmt.Sprintf("network %s %d %d", how, from+1, to+1))
}
