package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"highwater/sim/line"
)

// Configs are what a level offers for one topic or client, or for brokers, besides its dials. The
// settings of its commands stage the picture, so they are never among them.
type Configs struct {
	// Scope is broker, topic, producer or consumer. Name is empty for all brokers.
	Scope, Name string
	// Keep and Commit are those of a client's command. They are up to its application.
	Keep, Commit string
	Advice       []Advice

	cluster int
}

// Advice is a configs block. It keeps settings together with the author's reason for them.
type Advice struct {
	// Settings have Kafka's names and units.
	Settings []Setting
	// Reason says why the win needs them, and what they cost.
	Reason Say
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
	case "topic":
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
		owner.Keep = cmp.Or(command.Keep, owner.Keep)
		owner.Commit = cmp.Or(command.Commit, owner.Commit)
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
	var advice Advice
	added, _ := ln.Get("add")
	for _, setting := range added.Vals {
		name, value, _ := strings.Cut(setting, "=")
		if name == "" || value == "" || strings.ContainsFunc(setting, unicode.IsSpace) {
			return fmt.Errorf("add=: expected NAME=VALUE, not %.60q", setting)
		}
		advice.Settings = append(advice.Settings, Setting{Name: name, Value: value})
	}
	if len(b.Says) > 0 {
		advice.Reason, err = r.expand(b.say(r.now()).Say)
	}
	owner.Advice = append(owner.Advice, advice)
	return err
}
