package wire

import (
	"slices"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// host is a broker with its replicas of the partitions that are shown.
type host struct {
	node  api.NodeID
	box   draw.Box
	lanes []lane
}

// lane is a replica.
type lane struct {
	partID
	leads float32 // 1 is the leader, 0 a follower, between them a change of leaders
	box   draw.Box
}

// hostsMost is how many brokers are shown.
const hostsMost = 5

// layHosts stands the brokers above each other. Each keeps its place whoever leads, but on a phone
// the leader of the first partition stands next to the clients.
func (s *scene) layHosts(area draw.Box) {
	var nodes []api.NodeID
	for _, id := range s.parts {
		for _, n := range cluster.PartitionOf(s.in.After, id.topic, id.part).Replicas {
			if !slices.Contains(nodes, n) && len(nodes) < hostsMost {
				nodes = append(nodes, n)
			}
		}
	}
	slices.Sort(nodes)
	for _, n := range nodes {
		h := host{node: n}
		for _, id := range s.parts {
			if slices.Contains(cluster.PartitionOf(s.in.After, id.topic, id.part).Replicas, n) {
				h.lanes = append(h.lanes, lane{partID: id, leads: s.leads(n, id)})
			}
		}
		s.hosts = append(s.hosts, h)
	}
	if s.up {
		slices.SortStableFunc(s.hosts, func(a, b host) int {
			return int(b.lanes[0].leads+0.5) - int(a.lanes[0].leads+0.5)
		})
	}
	s.arrange(area.H)
	y := area.Y
	for i := range s.hosts {
		h := &s.hosts[i]
		h.box = draw.B(area.X, y, area.W, s.hostHeight(h))
		at := y + s.room.pad
		for j := range h.lanes {
			l := &h.lanes[j]
			l.box = draw.B(area.X+s.side(), at, area.W-s.side()-10, s.laneHeight(l))
			if l.box.H > 0 {
				at += l.box.H + s.room.pad
			}
		}
		if h.box.H > 0 {
			y += h.box.H + s.room.gap
		}
	}
	s.look()
}

// leads is how much a broker leads a partition at this moment.
func (s *scene) leads(n api.NodeID, id partID) float32 {
	at := func(w *world.World) float32 {
		if cluster.LeaderOf(w, id.topic, id.part) == n {
			return 1
		}
		return 0
	}
	t := theme.InOut(theme.Phase(s.in.Phase, s.in.Beat.Still(), 1))
	return draw.Lerp(at(s.in.Before), at(s.in.After), t)
}

// side is the width of a broker's name.
func (s *scene) side() float32 {
	switch {
	case s.slim:
		return 66
	case s.room.text < theme.Lead:
		return 104
	}
	return 130
}

// host draws a broker.
func (s *scene) host(h *host) {
	if h.box.H == 0 {
		return
	}
	w := s.world(h.node)
	var card nodeview.Card
	var states []node.Replica
	for _, l := range h.lanes {
		r := node.ReplicaOf(w, h.node, l.topic, l.part)
		if r.State() != node.InSync {
			card.Tint = theme.Pair{Fill: s.T.Card, Edge: r.State().Tint(s.in).Edge}
		}
		card.Down, states = r.Condition == node.Offline, append(states, r)
	}
	s.At(draw.Back, func() { card.Frame(s.Kit, h.box) })
	s.hostName(h, w, states)
	for i := range h.lanes {
		if l := &h.lanes[i]; l.box.H > 0 {
			s.lane(h, l, w, states[i])
		}
	}
	s.cuts(h, w)
}

// cuts marks on a broker's upper edge the cut links that have no wire on the stage.
func (s *scene) cuts(h *host, w *world.World) {
	wired := s.leadsAny(h) && (!s.up || h == &s.hosts[0])
	if slices.ContainsFunc(cluster.CutFrom(w, h.node), func(peer api.NodeID) bool {
		return !wired || cluster.Producer(w, peer) == nil
	}) {
		s.in.Explain(view.SymbolCut)
		x := h.box.Right() - 2
		logview.CutLink(s.Kit, draw.P(x, h.box.Y-6), draw.P(x, h.box.Y+14))
	}
}

// hostName writes who the broker is and what it is to its partition. With two partitions, the label
// has a state only if something is wrong.
func (s *scene) hostName(h *host, w *world.World, states []node.Replica) {
	name := s.in.Say("stage.broker", "n", cluster.Number(h.node))
	label, say := nodeview.Label{}, name
	for i, r := range states {
		state := r.State()
		if wrong := state != node.Leader && state != node.InSync; i == 0 || wrong {
			label = r.Label(s.in, name, s.room.text)
			if !wrong && len(s.parts) > 1 {
				label.State = nil
			}
		}
		say += ", " + w.PartName(h.lanes[i].topic, h.lanes[i].part) + ": " + s.in.Say(state.Key())
	}
	label.Say, label.Tip = say, s.in.Say("net.broker-tip")
	label.Area = draw.B(h.box.X, h.box.Y, s.side()-6, max(h.box.H, draw.TargetMin))
	b := draw.B(h.box.X+10, h.box.Y, s.side()-18, h.box.H).Pad(0, min(max(h.box.H-32, 0)/2, 4))
	if s.slim {
		b.X, b.W, label.Px = h.box.X+5, s.side()-10, theme.Tiny
	}
	under := label.Beside(s.Kit, b, b.Y, 0)
	s.few(h, w, draw.B(under.X+2, under.Y+2, under.W, s.room.text+6))
}

// few says on a leader that too few replicas are in sync for what acks=all asks.
func (s *scene) few(h *host, w *world.World, b draw.Box) {
	l := h.lanes[0]
	p, log := cluster.PartitionOf(w, l.topic, l.part), cluster.Log(w, h.node, l.topic, l.part)
	if len(s.parts) > 1 || p == nil || log == nil || p.Leader != h.node ||
		int64(len(p.ISR)) >= log.Config.MinInSyncReplicas || b.Bottom() > h.box.Bottom() {
		return
	}
	words := s.T.Words(s.room.text).Bold().In(s.T.Gone.Edge)
	text := s.in.Say("net.isr", "n", len(p.ISR), "min", log.Config.MinInSyncReplicas)
	if words.Width(text) <= b.W {
		s.At(draw.Labels, func() { s.TextIn(b, text, words) })
	}
}

// lane draws a replica: what a leader remembers of producers, its verdict, the records, and after
// them what is wrong with it.
func (s *scene) lane(h *host, l *lane, w *world.World, state node.Replica) {
	if cluster.Log(w, h.node, l.topic, l.part) == nil {
		return
	}
	r, b := &s.room, l.box
	if l.leads > 0.5 {
		height := r.slots * float32(s.memories(l.partID))
		if height > 0 {
			s.memory(h, l, draw.B(b.X, b.Y, b.W, height))
		}
		if s.ruled(l.partID) && r.ruling > 0 {
			s.rulings(h, l, draw.B(b.X, b.Y+height, b.W, r.ruling))
		}
	}
	end := s.records(l, state)
	_, free := s.logBox(l).CutLeft(end-b.X, 20)
	free.W -= s.tailWidth()
	state.Remark(s.in, r.text).Write(s.Kit, free)
}

// memories is how many producers a leader has room to show.
func (s *scene) memories(id partID) int {
	n := s.in.Overview.Deliveries.Writers(id.topic, id.part)
	return min(max(n, 1), s.room.rows)
}
