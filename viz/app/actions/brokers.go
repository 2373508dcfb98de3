package actions

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
)

// broker offers the actions of a broker and of one replica: the selected one, or its only one.
func (m *menu) broker(id api.NodeID, selected partition) {
	b, name := m.World.Broker(id), id.String()
	if b == nil || b.Removed {
		return
	}
	hosted := slices.DeleteFunc(partitions(m.World, id.Cluster()), func(p partition) bool {
		return selected.topic >= 0 && p != selected || !slices.Contains(m.state(p).Replicas, id)
	})
	switch {
	case !b.Up:
		m.add("start", "start "+name)
	case b.Paused:
		m.add("resume", "resume "+name)
	default:
		m.add("stop", "stop "+name)
		m.add("kill", "kill "+name)
	}
	if len(hosted) == 1 {
		m.replica(id, hosted[0])
		m.moveReplica(id, hosted[0])
	}
	if len(brokers(m.World, id.Cluster())) > 1 {
		m.submenu("slow", func(m *menu) { m.slowFollower(id) })
	}
	m.submenu("faults", func(m *menu) { m.brokerFaults(id, hosted) })
	m.submenu("network", func(m *menu) { m.nodeNetwork(id) })
	m.submenu("broker-settings", func(m *menu) { m.brokerSettings(id, "configure "+name) })
	if len(hosted) == 1 {
		m.partitionLink(hosted[0])
	} else {
		m.submenu("replicas", func(m *menu) {
			for _, p := range hosted {
				label := m.World.PartName(p.topic, p.number)
				m.addLabelled(label, label, "").Object = label + "/" + name
			}
		})
	}
	if selected.topic < 0 && m.Live {
		m.add("remove-broker", "remove-broker "+name+" async")
	}
	m.related(objectName("zone", b.Rack, id.Cluster()))
	m.related(clusterName(id.Cluster()))
}

func (m *menu) replica(id api.NodeID, p partition) {
	if !cluster.Up(m.World, id) {
		return
	}
	if m.state(p).Leader != id {
		m.elect("make-leader", m.Say("menu.make-leader"), id, p)
	}
	m.compact(id, p)
}

func (m *menu) compact(id api.NodeID, p partition) {
	if id != 0 && cluster.TopicIn(m.World, p.cluster, p.topic).Config.Compact {
		m.add("clean", fmt.Sprintf("clean %s %s", id, m.target(p)))
	}
}

// elect makes a broker the leader, by an unclean election if the partition has none.
func (m *menu) elect(entry, label string, id api.NodeID, p partition) {
	state, how := m.state(p), "preferred"
	if state.Leader == 0 {
		how, label = "unclean", m.Say("menu.unclean", "label", label)
	}
	a := m.addLabelled(entry, label, fmt.Sprintf("elect %s %s to=%s partition=%d",
		m.topicName(p), how, id, p.number))
	a.Current = state.Leader == id
	switch {
	case !cluster.Up(m.World, id):
		m.disable(a, "verb-off.down")
	case state.Leader != 0 && !state.InSync(id):
		m.disable(a, "verb-off.out-of-isr")
	}
}

func (m *menu) brokerFaults(id api.NodeID, hosted []partition) {
	b, name := m.World.Broker(id), id.String()
	if !b.Up && len(hosted) == 1 {
		m.add("wipe", "wipe "+name+" "+m.target(hosted[0]))
	}
	if !b.Up || b.Paused {
		return
	}
	m.add("suspend", "suspend "+name)
	m.add("power-loss", "kill "+name+" losing=1")
	m.add("torn-write", "kill "+name+" torn")
	m.crashWhileCleaning(id, hosted)
	if len(hosted) != 1 || m.state(hosted[0]).Leader == id {
		return
	}
	target := m.target(hosted[0])
	if m.state(hosted[0]).InSync(id) {
		m.add("isr-slow", "isr "+name+" slow "+target)
		m.add("isr-out", "isr "+name+" out "+target)
	} else {
		m.add("isr-in", "isr "+name+" in "+target)
	}
}
