package actions

import (
	"fmt"
	"slices"

	"highwater/sim/world"
	"highwater/viz/cluster"
)

func groupNames(w *world.World, in int) (names []string) {
	for i := range w.Members {
		if w.Members[i].Cluster == in {
			names = append(names, w.Members[i].Group)
		}
	}
	for _, c := range cluster.ConsumerList(w) {
		if c.Cluster == in && c.Group != "" {
			names = append(names, c.Group)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (m *menu) member(c *world.Member) {
	poll := func(m *menu, how string) { m.add("poll-"+how, "poll "+c.Name+" "+how) }
	if c.Running {
		if c.Paused || c.Hung {
			poll(m, "resume")
		} else {
			poll(m, "pause")
			poll(m, "hang")
		}
		m.processingTime([]*world.Member{c}, c.Name, "")
		m.submenu("offsets", func(m *menu) {
			m.add("commit", "commit "+c.Name)
			poll(m, "rewind")
			poll(m, "skip")
		})
		m.add("close", "close "+c.Name)
		m.add("crash", "crash "+c.Name)
	}
	m.restarts(c.Name, c.Cluster)
	if c.Running {
		m.add("restart-later", "restart "+c.Name+" after="+downtime.String(), "ms", downtime.MS())
	}
	if c.Config.InstanceID == "" {
		m.add("static-on", "restart "+c.Name+" group.instance.id="+c.Name)
	} else {
		m.add("static-off", "restart "+c.Name+" group.instance.id=null")
	}
	m.submenu("network", func(m *menu) { m.nodeNetwork(c.ID) })
	m.submenu("client-settings", func(m *menu) {
		m.consumerSettings([]*world.Member{c}, "restart "+c.Name)
	})
	m.related(objectName("group", c.Group, c.Cluster))
}

// groupClients returns the consumers of a group and the topic that they read.
func (m *menu) groupClients(group string, in int) (names []string, topic int32) {
	for _, c := range cluster.ConsumerList(m.World) {
		if c.Group == group && c.Cluster == in {
			names, topic = append(names, c.Name), c.Topic
		}
	}
	for i := range m.World.Members {
		if c := &m.World.Members[i]; c.Group == group && c.Cluster == in {
			names, topic = append(names, c.Name), c.Topic
		}
	}
	return names, topic
}

func (m *menu) group(name string, in int) {
	members, topic := m.groupClients(name, in)
	m.addMember(name, in)
	if polling := m.members(name, in); len(polling) > 0 {
		m.processingTime(polling, name, " whole-group"+m.on(in))
		m.submenu("protocol", func(m *menu) { m.protocols(polling[0]) })
		m.submenu("client-settings", func(m *menu) {
			m.consumerSettings(polling, "restart-group "+name+m.on(in))
		})
	}
	m.submenu("reset-offsets", func(m *menu) {
		for _, p := range partitions(m.World, in) {
			leader := m.World.Clusters[in].LeaderReplica(p.topic, p.number)
			if p.topic != topic || leader == nil {
				continue
			}
			label := m.World.PartName(p.topic, p.number)
			a := m.addLabelled(label, label, fmt.Sprintf("reset-offsets %s %s to=%d%s", name,
				m.target(p), leader.Log.LogStart, m.on(in)))
			if m.World.HasMembers(in, name) {
				m.disable(a, "verb-off.group-active")
			}
		}
	})
	for _, member := range members {
		m.related(member)
	}
}

func (m *menu) addMember(group string, in int) {
	m.add("add-consumer", m.NewMembers(group, in, 1)[0], "group", group)
}

// NewMembers returns the commands that add consumers to a group, with the settings of its members.
func (c *Context) NewMembers(group string, in, count int) (commands []string) {
	m := &menu{Context: c}
	_, topic := m.groupClients(group, in)
	var names []string
	for range count {
		name := m.unusedName(group+"-", names...)
		names = append(names, name)
		commands = append(commands, fmt.Sprintf("consumer %s %s group=%s%s%s", name,
			m.topicName(partition{topic: topic}), group, m.on(in),
			likeMembers(m.members(group, in), name)))
	}
	return commands
}

func (m *menu) addGroup(p partition) {
	group := "group1"
	for n := 2; slices.Contains(groupNames(m.World, p.cluster), group); n++ {
		group = fmt.Sprint("group", n)
	}
	m.add("add-group", fmt.Sprintf("consumer %s %s group=%s%s auto.offset.reset=earliest",
		m.unusedName(group+"-"), m.topicName(p), group, m.on(p.cluster)))
}
