package fate

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/line"
	"highwater/core/trace"
)

// Default is a setting whose default differs here from Kafka's. Released files depend on ours.
type Default struct {
	// Verb is the command that takes it.
	Verb              string
	Name, Kafka, Ours string
	// IsRefused says that a later command is no longer possible with Kafka's value.
	IsRefused bool
	// matters lists the events without which it has no effect.
	matters []event.Kind
}

var defaults = []Default{
	{Verb: "cluster", Name: "auto.leader.rebalance.enable", Kafka: "true", Ours: "false",
		matters: []event.Kind{event.LeaderChanged, event.Reassigned}},
	{Verb: "consumer", Name: "group.protocol", Kafka: "classic", Ours: "consumer",
		matters: []event.Kind{event.MemberJoined}},
}

// In returns a command with Kafka's value, if it takes the setting and leaves it unset.
func (d Default) In(command string) string {
	l, err := line.Parse(command)
	if err != nil || l.Verb != d.Verb || strings.Contains(command, d.Name) {
		return command
	}
	return command + " " + d.Name + "=" + d.Kafka
}

// DecidingDefaults plays a whole timeline again with each of Kafka's defaults, and lists those that
// change its table. goOn is as in Read.
func (t *Table) DecidingDefaults(tl *trace.Timeline, goOn func(api.Time) bool) (list []Default) {
	for _, d := range defaults {
		if !d.canMatter(tl) {
			continue
		}
		p := trace.NewPlayer(tl, 0)
		if !p.While(goOn, func() { d.IsRefused = !d.replay(p, tl) }) {
			return nil
		}
		if len(p.World().Members) < len(t.World.Members) { // its other settings rule that value out
			continue
		}
		other := Read(p.Timeline(), 1, p.Len(), goOn)
		if other == nil {
			return nil
		} else if !t.IsLike(other) {
			list = append(list, d)
		}
	}
	return list
}

// DefaultPasses is how often DecidingDefaults goes through a timeline's time, at most.
func DefaultPasses(tl *trace.Timeline) (passes int) {
	for _, d := range defaults {
		if d.canMatter(tl) {
			passes += 2 // it plays, and then reads
		}
	}
	return passes
}

// replay reports whether all commands were accepted. It leaves out those that are not.
func (d Default) replay(p *trace.Player, tl *trace.Timeline) (isWhole bool) {
	isWhole = true
	for _, entry := range tl.Journal().Lines {
		entry.Text = d.In(entry.Text)
		if p.Again(entry, trace.StepsMax) != nil {
			isWhole = false
		}
	}
	return isWhole
}

func (d Default) canMatter(tl *trace.Timeline) bool {
	if !slices.ContainsFunc(tl.Journal().Lines,
		func(e trace.Entry) bool { return d.In(e.Text) != e.Text }) {
		return false
	}
	for step := 1; step <= tl.Len(); step++ {
		if slices.ContainsFunc(tl.Step(step).Events,
			func(e event.Event) bool { return slices.Contains(d.matters, e.Kind) }) {
			return true
		}
	}
	return false
}
