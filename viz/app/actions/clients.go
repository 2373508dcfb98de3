package actions

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/text/cast"
	"highwater/viz/cluster"
)

func (m *menu) client(id api.NodeID) {
	w, name := m.World, m.World.Name(id)
	switch {
	case w.Producer(name) != nil:
		m.producer(w.Producer(name))
	case w.Member(name) != nil:
		m.member(w.Member(name))
	case w.Consumer(name) != nil:
		m.consumer(w.Consumer(name))
	case w.Maker(name) != nil:
		if w.Maker(name).Up {
			m.add("close", "close "+name)
			m.add("crash", "crash "+name)
		} else {
			m.add("restart", "restart "+name)
		}
		m.submenu("network", func(m *menu) { m.nodeNetwork(id) })
	}
}

func (m *menu) producer(p *world.Producer) {
	name := p.Client.Name
	if !p.Client.Closed {
		if transactional(p) && p.Client.Txn.State == producer.Uninitialized {
			m.transaction(p, "init")
		}
		for i, topic := range topics(m.World, p.Cluster) {
			topic.number = -1
			fill := func(m *menu) {
				m.writes(p, topic)
				m.burst(p, topic)
				m.submenu("traffic", func(m *menu) { m.traffic(p, topic) })
			}
			if i == 0 {
				fill(m)
			} else {
				m.submenuLabelled("to-"+m.topicName(topic),
					m.Say("menu.write-to", "topic", m.topicName(topic)), fill)
			}
		}
		m.endTransaction(p)
		for i := range p.Client.Partitions {
			if len(p.Client.Partitions[i].Deque) > 0 {
				m.add("flush", "flush "+name)
				break
			}
		}
		m.dropResponse(p, name)
		m.add("crash", "crash "+name)
	}
	m.restarts(name, p.Cluster)
	m.submenu("network", func(m *menu) { m.nodeNetwork(p.ID) })
	m.add("client-settings", "tune "+name)
}

// traffic offers background traffic, which needs a running clock.
func (m *menu) traffic(p *world.Producer, topic partition) {
	command := "traffic " + p.Client.Name + " " + m.topicName(topic)
	running := slices.IndexFunc(m.World.Traffic, func(t world.Traffic) bool {
		return t.Producer == p.ID && t.Topic == topic.topic
	})
	if running < 0 && !m.Live {
		return
	}
	current := world.Traffic{Keys: cast.Few, Customers: true, Partition: -1}
	if running >= 0 {
		current = m.World.Traffic[running]
	}
	for _, every := range []api.Span{250 * api.Millisecond, api.Second, 5 * api.Second} {
		a := m.addLabelled(every.String(), m.Say("menu.traffic-every", "ms", every.MS()),
			command+" every="+every.String()+keyOptions(current))
		a.Current = current.Every == every
		if transactional(p) {
			m.disable(a, "verb-off.transactional-traffic")
		}
	}
	m.add("traffic-stop", command+" stop").Current = running < 0
	if running >= 0 && current.Partition < 0 {
		m.submenu("keys", func(m *menu) { m.trafficKeys(command, &current) })
	}
}

// keyOptions repeats the options of some traffic, since the command replaces them all.
func keyOptions(t world.Traffic) string {
	options := fmt.Sprint(" keys=", t.Keys)
	if t.Partition >= 0 {
		options += fmt.Sprint(" partition=", t.Partition)
	}
	if t.HotPercent > 0 {
		options += fmt.Sprint(" hot=", t.HotPercent)
	}
	if t.Customers {
		options += " customers"
	}
	if t.KeyNames != "" {
		options += " names=(" + t.KeyNames + ")"
	}
	return options
}

// Distributions of keys. There are enough keys to reach every partition about equally often.
const (
	fewKeys    = 7 // of k0, k1 and so on
	manyKeys   = 1000
	hotPercent = 80
)

func (m *menu) trafficKeys(command string, t *world.Traffic) {
	add := func(id string, keys, hot int64) {
		wanted := *t
		wanted.Keys, wanted.HotPercent = keys, hot
		line := fmt.Sprint(command, " every=", t.Every, keyOptions(wanted))
		m.add("keys-"+id, line, "n", keys, "hot", hot).Current = t.Keys == keys &&
			t.HotPercent == hot
	}
	if t.Customers {
		add("few", cast.Few, 0)
	} else {
		add("few", fewKeys, 0)
	}
	add("uniform", manyKeys, 0)
	add("hot", manyKeys, hotPercent)
	add("null", 0, 0)
}

// restarts offers to restart a client in its own cluster or in another.
func (m *menu) restarts(name string, home int) {
	m.add("restart", "restart "+name)
	for in := range m.World.Clusters {
		if in != home {
			m.addLabelled(fmt.Sprint("move-", in+1), m.Say("menu.move", "n", cluster.Letter(in)),
				"restart "+name+m.on(in))
		}
	}
}

func (m *menu) transaction(p *world.Producer, call string) {
	m.add("txn-"+call, "txn "+p.Client.Name+" "+call+m.async())
}

func (m *menu) endTransaction(p *world.Producer) {
	state := p.Client.Txn.State
	if transactional(p) && state == producer.InTransaction {
		m.transaction(p, "commit")
	}
	if transactional(p) && (state == producer.InTransaction || state == producer.AbortableError) {
		m.transaction(p, "abort")
	}
}

// consumer offers the actions of a consumer that reads only on command.
func (m *menu) consumer(c *world.Consumer) {
	p := partition{c.Cluster, c.Topic, c.Part}
	if m.state(p) == nil {
		m.related(clusterName(c.Cluster))
		return
	}
	id, command := "read", "consume "+c.Name+" "+m.target(p)
	if c.Group != "" {
		id, command = "read-on", command+" group="+c.Group
	}
	m.add(id, command)
	m.add("read-committed", command+" isolation=read_committed")
	if c.Group != "" && !c.Gone {
		m.add("commit", "commit "+c.Name)
		m.add("crash", "crash "+c.Name)
	}
	m.related(objectName("group", c.Group, c.Cluster))
	m.partitionLink(p)
}
