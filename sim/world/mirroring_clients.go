package world

import (
	"slices"

	"highwater/core/api"
)

// routeClient is a client of a route. reads is set for a group member.
type routeClient struct {
	ClientSite
	reads clusterTopic
}

type routeClients []routeClient

func (w *World) clientsOf(r *route) (list routeClients) {
	ends := []clusterTopic{r.source, r.target, r.own}
	for _, p := range w.Producers {
		if slices.ContainsFunc(ends, func(t clusterTopic) bool { return w.writesTo(p, t.topic) }) {
			list = append(list, routeClient{ClientSite: ClientSite{Name: p.Client.Name,
				Cluster: p.Cluster, Running: !p.Client.Closed}})
		}
	}
	for i := range w.Members {
		m := &w.Members[i]
		if at := (clusterTopic{cluster: m.Cluster, topic: m.Topic}); slices.Contains(ends, at) {
			if m.CopyOf != 0 {
				m = w.MemberByID(m.CopyOf)
			}
			list = append(list, routeClient{reads: at, ClientSite: ClientSite{Name: m.Name,
				Group: m.Group, Cluster: m.Cluster, Running: m.Live()}})
		}
	}
	return list
}

func (w *World) writesTo(p *Producer, topic int32) bool {
	return w.observed.audit.HasWritten(p.ID, topic) || slices.ContainsFunc(w.Traffic,
		func(t Traffic) bool { return t.Producer == p.ID && t.Topic == topic })
}

func (list routeClients) runIn(cluster int) bool {
	return slices.ContainsFunc(list,
		func(c routeClient) bool { return c.Running && c.Cluster == cluster })
}

func (list routeClients) reads(group string, t clusterTopic) bool {
	return slices.ContainsFunc(list, func(c routeClient) bool {
		return c.Running && c.Group != "" && c.Group == group && c.reads == t
	})
}

// haveLeft reports whether a group reads only another end of the route than a topic, or all running
// clients are in another cluster.
func (list routeClients) haveLeft(t clusterTopic) bool {
	return slices.ContainsFunc(list, func(c routeClient) bool {
		return c.Running && (!list.runIn(t.cluster) || c.Group != "" && !list.reads(c.Group, t))
	})
}

// bypassesCopy reports whether a client's group has gone from the source to the target's own topic.
func (w *World) bypassesCopy(r *route, list routeClients, c routeClient) bool {
	return list.reads(c.Group, r.own) && w.Group(r.source.cluster, c.Group) != nil &&
		!list.reads(c.Group, r.source) && !list.reads(c.Group, r.target)
}

// hasMoved reports whether a group has stopped reading a topic, and reads it in the other cluster.
func (w *World) hasMoved(g *Group, tp api.TP) bool {
	if !slices.ContainsFunc(w.Members,
		func(m Member) bool { return m.Group == g.Name && m.Cluster != g.Cluster }) {
		return false
	}
	here := clusterTopic{cluster: g.Cluster, topic: tp.Topic}
	return slices.ContainsFunc(w.routes(), func(r route) bool {
		clients := w.clientsOf(&r)
		hasStoppedHere := (r.source == here || r.target == here) && !clients.reads(g.Name, here)
		return hasStoppedHere &&
			(clients.reads(g.Name, r.source) || clients.reads(g.Name, r.target))
	})
}
