package actions

import (
	"fmt"
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/amount"
	"highwater/viz/view"
	"highwater/viz/words/verbs"
)

// Action is one entry of a menu. It has either a Command, an Object or Children.
type Action struct {
	ID, Label string
	Command   string
	Object    string // the name of the object whose menu it opens
	Children  []Action
	Current   bool   // the entry is the value in effect
	Disabled  string // why it cannot be used now
}

// Context is the moment that menus are built for.
type Context struct {
	World *world.World
	Say   func(key string, args ...any) string
	Lang  amount.Lang
	// Cluster is the index of the cluster on screen, or cluster.All.
	Cluster int
	// Storage is set on screens that show files instead of requests: writes are larger there.
	Storage bool
	// Live is set while the clock runs by itself, so commands must not wait for their result.
	Live bool
	// Sent is the number of records sent so far; new records are numbered after it.
	Sent int
	// Segments is the replica whose files a close-up shows, or nil.
	Segments *view.Selection
}

// For lists the actions of an object. With nothing selected, it lists the objects themselves.
func (c *Context) For(sel view.Selection) []Action {
	m := &menu{Context: c}
	at := partition{sel.Node.Cluster(), sel.Topic, sel.Part}
	if c.Segments != nil && (sel.Kind == view.SelectNothing || sel.Kind == view.SelectSegment) {
		m.fillSegment(*c.Segments)
	}
	switch sel.Kind {
	case view.SelectNothing:
		m.index()
	case view.SelectBroker:
		m.broker(sel.Node, at)
	case view.SelectRecord, view.SelectSegment:
		m.record(sel, at)
	case view.SelectPartition:
		m.partition(at)
	case view.SelectTopic:
		m.topic(at)
	case view.SelectMessage:
		m.message(c.World.Message(sel.ID), "verb-off.arrived")
	case view.SelectBatch:
		m.message(carrier(c.World, sel.Node, sel.ID), "verb-off.nothing-on-the-way")
	case view.SelectLink, view.SelectRoute:
		m.link(sel.Node, api.NodeID(sel.ID))
	case view.SelectClusterLink:
		m.clusterLink(at.cluster, api.NodeID(sel.ID).Cluster())
	case view.SelectClient:
		m.client(sel.Node)
	case view.SelectGroup:
		m.group(sel.Name, at.cluster)
	case view.SelectMirror:
		m.mirror(at)
	case view.SelectCluster:
		m.cluster(at.cluster)
	case view.SelectZone:
		m.zone(sel.Name, at.cluster)
	case view.SelectQuorum:
		m.quorum(at.cluster)
	case view.SelectSplit:
		m.endSplit(at.cluster)
	}
	return m.entries
}

// Check tries a command on a copy of the world and returns the simulator's objection, if any.
// Commands that let time pass are replaced by instant ones with the same preconditions.
// The resulting world must also pass limits.
func Check(w *world.World, command string, limits func(*world.World) error) error {
	parsed, err := line.Parse(command)
	if err != nil {
		return err
	}
	c, err := parsed.Command()
	if err != nil {
		return err
	}
	c, needed := verbs.Trial(parsed.Verb, c)
	if !needed {
		return nil
	}
	trial := sim.Run{W: w.Clone()}
	if _, err := sim.Do(&trial, c); err != nil {
		return err
	}
	return limits(trial.W)
}

// menu collects entries.
type menu struct {
	*Context
	entries []Action
}

// add appends a command labelled by the text menu.ID. The result is valid until the next entry.
func (m *menu) add(id, command string, args ...any) *Action {
	return m.addLabelled(id, m.Say("menu."+id, args...), command)
}

func (m *menu) addLabelled(id, label, command string) *Action {
	m.entries = append(m.entries, Action{ID: id, Label: label, Command: command})
	return &m.entries[len(m.entries)-1]
}

// disable gives an entry the reason with that text key, unless the key is empty.
func (m *menu) disable(a *Action, key string) {
	if key != "" {
		a.Disabled = m.Say(key)
	}
}

// submenu appends a submenu, unless it would be empty.
func (m *menu) submenu(id string, fill func(*menu)) {
	m.submenuLabelled(id, m.Say("menu."+id), fill)
}

func (m *menu) submenuLabelled(id, label string, fill func(*menu)) {
	sub := &menu{Context: m.Context}
	fill(sub)
	if len(sub.entries) > 0 {
		m.addLabelled(id, label, "").Children = sub.entries
	}
}

// related appends a link to another object's menu.
func (m *menu) related(name string) {
	if sel, ok := Resolve(m.World, name); ok {
		m.addLabelled(name, m.Title(sel), "").Object = name
	}
}

// on is the argument that directs a command to a cluster.
func (m *menu) on(cluster int) string {
	if len(m.World.Clusters) == 1 {
		return ""
	}
	return " on=" + strconv.Itoa(cluster+1)
}

// unusedName numbers a prefix so that no client or topic has the name.
func (m *menu) unusedName(prefix string, reserved ...string) string {
	for n := 1; ; n++ {
		name := fmt.Sprint(prefix, n)
		_, taken := nodeNamed(m.World, name)
		if !taken && !slices.Contains(reserved, name) && m.World.TopicIndex(name) < 0 {
			return name
		}
	}
}
