package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"highwater/sim/line"
	"highwater/sim/world"
)

// Configs are what a level's commands have set on one topic or client, or on brokers, so that a
// reader can build the same in a real Kafka. No setting is named twice.
type Configs struct {
	// Scope is broker, topic, producer or consumer. Name is empty for all brokers.
	Scope, Name string
	// Settings have Kafka's names and units. Creation has what a topic is created with.
	Settings, Creation []Setting
	// Keep and Commit are those of a client's command. They are up to its application.
	Keep, Commit string
	// Note is the author's: what else the win needs, and what the settings cost.
	Note Say

	cluster int
}

func (c *Configs) remove(name string) (wasSet bool) {
	before := len(c.Settings)
	c.Settings = slices.DeleteFunc(c.Settings, func(s Setting) bool { return s.Name == name })
	return len(c.Settings) < before
}

func (c *Configs) set(name, value string) {
	c.remove(name)
	if value != "" {
		c.Settings = append(c.Settings, Setting{Name: name, Value: value})
	}
}

// take applies a command. Some of its arguments are settings in Kafka.
func (c *Configs) take(ln line.Line, command *world.Command) {
	switch ln.Verb {
	case "topic":
		c.Settings, c.Creation = nil, nil
		if command.Factor > 1 {
			c.Creation = []Setting{
				{Name: "replication.factor", Value: strconv.Itoa(int(command.Factor))}}
		}
	case "consumer":
		c.set("group.id", command.Group)
	case "consume":
		c.set("group.id", command.Group)
		c.set("isolation.level", ln.Value("isolation"))
		c.set("auto.offset.reset", ln.Value("auto.offset.reset"))
	}
	for _, s := range command.Settings {
		c.set(s.Key, s.Value)
	}
	c.Keep, c.Commit = cmp.Or(command.Keep, c.Keep), cmp.Or(command.Commit, c.Commit)
	if c.Commit != "" {
		c.set("enable.auto.commit", "false")
	}
}

// setup has the Configs so far, in the order in which their owners appeared.
type setup struct {
	owners   []*Configs
	clusters int
}

// find takes the owner in a cluster, or with 0 the first in any. It returns nil if there is none.
func (s *setup) find(cluster int, name string, scopes ...string) *Configs {
	for _, c := range s.owners {
		if c.Name == name && slices.Contains(scopes, c.Scope) &&
			(cluster == 0 || cluster == c.cluster) {
			return c
		}
	}
	return nil
}

// ownerOf is nil for a command that configures nothing.
func (s *setup) ownerOf(ln line.Line) *Configs {
	owner := Configs{Name: ln.Value("client"), cluster: int(ln.Number("on", 1))}
	switch ln.Verb {
	case "cluster":
		s.clusters++
		owner.Scope, owner.cluster = "broker", s.clusters
	case "configure":
		owner.Scope, owner.Name = "broker", ln.Value("broker")
	case "topic", "alter":
		owner.Scope, owner.Name = "topic", ln.Value("topic")
	case "producer":
		owner.Scope = "producer"
	case "consumer", "consume":
		owner.Scope = "consumer"
	case "restart":
		return s.find(0, owner.Name, "producer", "consumer")
	default:
		return nil
	}
	if known := s.find(owner.cluster, owner.Name, owner.Scope); known != nil {
		return known
	}
	s.owners = append(s.owners, new(owner))
	return s.owners[len(s.owners)-1]
}

// follow notes a command that the world has taken.
func (s *setup) follow(ln line.Line) {
	if owner := s.ownerOf(ln); owner != nil {
		command, _ := ln.Command() // the world has read it already
		owner.take(ln, &command)
	}
}

// describeConfigs plays a configs block.
func (r *runner) describeConfigs(b *Block, ln line.Line) (err error) {
	topic, client := ln.Value("topic"), ln.Value("client")
	scopes := []string{"broker"}
	switch {
	case topic != "" && client != "":
		return errors.New("configs takes topic= or client=, but not both")
	case topic != "":
		scopes = []string{"topic"}
	case client != "":
		scopes = []string{"producer", "consumer"}
	}
	owner := r.setup.find(int(ln.Number("on", 0)), topic+client, scopes...)
	if owner == nil {
		return fmt.Errorf("configs: no command above creates %s", cmp.Or(topic, client, "brokers"))
	}
	omitted, _ := ln.Get("omit")
	for _, name := range omitted.Vals {
		if !owner.remove(name) {
			return fmt.Errorf("omit=: no command above sets %.60q there", name)
		}
	}
	added, _ := ln.Get("add")
	for _, setting := range added.Vals {
		name, value, _ := strings.Cut(setting, "=")
		if name == "" || value == "" || strings.ContainsFunc(setting, unicode.IsSpace) {
			return fmt.Errorf("add=: expected NAME=VALUE, not %.60q", setting)
		}
		owner.set(name, value)
	}
	if len(b.Says) > 0 {
		owner.Note, err = r.expand(b.say(r.now()).Say)
	}
	return err
}
