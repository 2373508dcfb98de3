package actions

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/mirror"
	"highwater/text/cast"
	"highwater/viz/cluster"
)

func (m *menu) cluster(in int) {
	w, ids := m.World, brokers(m.World, in)
	if slices.ContainsFunc(ids, func(id api.NodeID) bool { return cluster.Up(w, id) }) {
		m.add("outage-begin", "outage begin"+m.on(in))
	}
	if slices.ContainsFunc(ids, func(id api.NodeID) bool { return !cluster.Up(w, id) }) {
		m.add("outage-end", "outage end"+m.on(in))
	}
	m.quorum(in)
	m.endSplit(in)
	m.maintenance(in)
	for other := range w.Clusters {
		if other != in {
			m.clusterLink(in, other)
		}
	}
	m.mirrorsOf(in)
	if store := w.Broker(ids[0]).Store; store != nil && store.Down {
		m.add("store-works", "store works"+m.on(in))
	} else if store != nil {
		m.add("store-fails", "store fails"+m.on(in))
	}
	m.submenu("add", func(m *menu) { m.additions(in) })
	m.submenu("brokers", func(m *menu) {
		for _, id := range ids {
			m.related(id.String())
		}
		for _, rack := range cluster.Racks(w, in) {
			m.related(objectName("zone", rack, in))
		}
	})
	m.submenu("topics", func(m *menu) { m.topicLinks(in) })
}

// mirrorsOf offers failover, and leads to the mirrors from and to a cluster.
func (m *menu) mirrorsOf(in int) {
	for destination := range m.World.Clusters {
		var seen []string
		for _, p := range topics(m.World, destination) {
			link := cluster.MirrorIn(m.World, destination, p.topic, 0)
			if link == nil || link.From != in && link.To != in || slices.Contains(seen, link.Name) {
				continue
			}
			seen = append(seen, link.Name)
			m.failOver(link)
			label := m.Say("object.mirror", "name", link.Name)
			m.addLabelled(link.Name, label, "").Object = link.Name
		}
	}
}

func (m *menu) additions(in int) {
	w, on := m.World, m.on(in)
	m.add("add-broker", "add-broker"+m.smallestRack(in)+on)
	m.limitPartitions(in, m.add("add-topic", fmt.Sprintf("topic %s replicas=%d%s",
		m.unusedName("topic"), min(len(brokers(w, in)), 3), on)))
	list := topics(w, in)
	if len(list) > 0 {
		m.addPartition(list[0])
	}
	name := m.unusedName(cast.Producer)
	m.add("add-producer", "producer "+name+on)
	m.add("add-transactional", "producer "+name+on+" transactional.id="+name)
	if groups := groupNames(w, in); len(groups) > 0 {
		m.addMember(groups[0], in)
	}
	if len(list) > 0 {
		m.addGroup(list[0])
	}
	addMirror := m.add("add-mirror", "add-mirror")
	if len(w.Clusters) > 1 {
		m.disable(addMirror, "verb-off.cluster-limit")
	}
	addMirrorMaker := m.add("add-mirrormaker", "add-mirror mirrormaker")
	if len(w.Clusters) > 1 {
		m.disable(addMirrorMaker, "verb-off.cluster-limit")
	}
}

// mirroredTopics is the topics= argument for all topics of a mirror.
func (m *menu) mirroredTopics(link *cluster.Mirror) string {
	var names []string
	for _, p := range topics(m.World, link.To) {
		if t := cluster.TopicIn(m.World, link.To, p.topic); t.Mirror == link.Name {
			names = append(names, t.Name)
		}
	}
	return " topics=(" + strings.Join(names, ", ") + ")"
}

func (m *menu) mirrorCommand(link *cluster.Mirror, how string) {
	m.add("mirror-"+how, "mirror "+link.Name+" "+how+m.mirroredTopics(link),
		"n", cluster.Letter(link.To))
}

func (m *menu) failOver(link *cluster.Mirror) {
	if link.Copy != nil && !link.Ended() && link.Copy.State != mirror.Stopping {
		m.mirrorCommand(link, "stop")
	}
}

// StopMirror is the menus' command that fails over, for the first mirror that can be stopped. It is
// empty if none can.
func (c *Context) StopMirror() (command string, hasMirror bool) {
	m := &menu{Context: c}
	for destination := range c.World.Clusters {
		for _, p := range topics(c.World, destination) {
			if link := cluster.MirrorIn(c.World, destination, p.topic, 0); link != nil {
				hasMirror = true
				m.failOver(link)
			}
		}
	}
	if len(m.entries) == 0 {
		return "", hasMirror
	}
	return m.entries[0].Command, true
}

// nextMirrorCommand is what a mirror offers in a state, besides failover.
var nextMirrorCommand = map[mirror.State]string{mirror.Mirroring: "pause", mirror.Paused: "resume",
	mirror.Stopped: "start", mirror.Unknown: "start", mirror.Failed: "recover"}

func (m *menu) mirror(p partition) {
	link := cluster.MirrorIn(m.World, p.cluster, p.topic, p.number)
	m.failOver(link)
	if link.Copy != nil && nextMirrorCommand[link.Copy.State] != "" {
		m.mirrorCommand(link, nextMirrorCommand[link.Copy.State])
	}
	if link.Ended() {
		name := strings.ToLower(cluster.Letter(link.To) + "-to-" + cluster.Letter(link.From))
		a := m.add("mirror-back", fmt.Sprintf("mirror %s start from=%d on=%d%s", name, link.To+1,
			link.From+1, m.mirroredTopics(link)))
		source := m.state(partition{link.From, p.topic, p.number})
		if source == nil || !cluster.Up(m.World, source.Leader) {
			m.disable(a, "verb-off.no-source")
		}
	}
	m.otherSources(link)
	m.clusterLink(link.From, link.To)
	m.related(clusterName(link.From))
	m.related(clusterName(link.To))
}
