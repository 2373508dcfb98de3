package actions

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/viz/cluster"
)

// This file has the actions on zones, splits and the quorum, and an operator's work.

func brokerList(ids []api.NodeID) string {
	var names []string
	for _, id := range ids {
		names = append(names, id.String())
	}
	return "(" + strings.Join(names, ", ") + ")"
}

// async lets a long task run alongside the clock, if there is one.
func (m *menu) async() string {
	if m.Live {
		return " async"
	}
	return ""
}

func (m *menu) maintenance(in int) {
	m.add("rolling-restart", "rolling-restart"+m.async()+m.on(in))
	m.add("elect-preferred", "elect-preferred"+m.on(in))
	m.add("spread-replicas", "spread-replicas"+m.on(in))
}

func (m *menu) quorum(in int) {
	if m.World.Clusters[in].Controller.NoQuorum {
		m.add("quorum-up", "quorum up"+m.on(in))
	} else {
		m.add("quorum-down", "quorum down"+m.on(in))
	}
}

func (m *menu) inRack(rack string, in int) []api.NodeID {
	return slices.DeleteFunc(brokers(m.World, in),
		func(id api.NodeID) bool { return m.World.Broker(id).Rack != rack })
}

func (m *menu) zone(rack string, in int) {
	ids := m.inRack(rack, in)
	if slices.ContainsFunc(ids, func(id api.NodeID) bool { return cluster.Up(m.World, id) }) {
		m.add("zone-down", "zone "+rack+" down"+m.on(in))
	}
	if slices.ContainsFunc(ids, func(id api.NodeID) bool { return !cluster.Up(m.World, id) }) {
		m.add("zone-up", "zone "+rack+" up"+m.on(in))
	}
	m.crossSplit(ids, in)
	m.add("add-broker", "add-broker rack="+rack+m.on(in))
	for _, id := range ids {
		m.related(id.String())
	}
}

// smallestRack is the rack= argument for a new broker, or "" in a cluster without racks.
func (m *menu) smallestRack(in int) string {
	racks := cluster.Racks(m.World, in)
	if len(racks) == 0 {
		return ""
	}
	return " rack=" + slices.MinFunc(racks, func(a, b string) int {
		return len(m.inRack(a, in)) - len(m.inRack(b, in))
	})
}

// crossSplit offers to move brokers to the other side of a network split, which begins one if
// there is none.
func (m *menu) crossSplit(ids []api.NodeID, in int) {
	side := m.World.Clusters[in].Split
	far := slices.DeleteFunc(slices.Clone(side),
		func(id api.NodeID) bool { return slices.Contains(ids, id) })
	entry := "split-back"
	if len(side)-len(far) < len(ids) {
		entry, far = "split-off", append(far, ids...)
	}
	if entry == "split-off" && len(side) > 0 {
		entry = "split-join"
	}
	slices.Sort(far)
	m.add(entry, "split brokers="+brokerList(far)+m.on(in))
}

func (m *menu) endSplit(in int) {
	if len(m.World.Clusters[in].Split) > 0 {
		m.add("split-end", "split brokers=()"+m.on(in))
	}
}

// slowFollower offers a delay that only raises latency, and one that outlasts the default
// replica.lag.time.max.ms together with the leader's check interval.
func (m *menu) slowFollower(id api.NodeID) {
	for _, delay := range []api.Span{0, 2 * api.Second, 50 * api.Second} {
		label := m.Say("menu.slow-by", "ms", delay.MS())
		if delay == 0 {
			label = m.Say("menu.slow-none")
		}
		a := m.addLabelled(delay.String(), label, fmt.Sprintf("slow %s by=%s", id, delay))
		a.Current = m.World.Broker(id).FetchDelay == delay
	}
}

// moveReplica offers each broker that lacks the partition in place of one that has it.
func (m *menu) moveReplica(from api.NodeID, p partition) {
	state := m.World.Clusters[p.cluster].Partition(p.topic, p.number)
	current := slices.DeleteFunc(slices.Clone(state.Replicas), func(id api.NodeID) bool {
		return slices.Contains(state.Removing, id)
	})
	i := slices.Index(current, from)
	for _, to := range brokers(m.World, p.cluster) {
		if i >= 0 && !slices.Contains(current, to) {
			next := slices.Clone(current)
			next[i] = to
			m.addLabelled("move-"+to.String(), m.Say("menu.move-to", "n", cluster.Number(to)),
				"reassign "+m.target(p)+" replicas="+brokerList(next)+m.on(p.cluster))
		}
	}
}
