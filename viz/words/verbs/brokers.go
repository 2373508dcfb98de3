package verbs

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/words/events"
)

// Sentences for commands to brokers, topics and mirrors.

func createCluster(a *action) string { return a.format("event.cluster", "a", a.command.Count) }

func addBroker(a *action) string {
	brokers, key := cluster.BrokerList(a.after, a.in), "acted.add-broker"
	if cluster.Clusters(a.after) > 1 {
		key = "acted.add-broker-to"
	}
	a.hint = a.format("sandbox.new-broker")
	return a.format(key, "n", brokers[len(brokers)-1].ID.Local(), "letter", cluster.Letter(a.in))
}

func stopBroker(a *action) string {
	if cluster.Up(a.after, a.command.Node) {
		return a.format("acted.stopping")
	}
	return a.format("event.down")
}

func killBroker(a *action) string {
	switch c := a.command; {
	case c.Torn:
		return a.format("acted.kill-torn")
	case c.Count > 0:
		return a.format("acted.kill-losing", "n", c.Count)
	}
	return a.format("event.killed")
}

func configure(a *action) string {
	target := a.phrase("acted.all-brokers")
	if a.command.Node != 0 {
		target = a.nodeName(a.command.Node, "-gen")
	}
	return a.configChanges(target)
}

func createTopic(a *action) string {
	a.hint = a.format("sandbox.new-topic")
	a.about(event.TopicMade)
	partitions, replicas := events.Of(a.subject).TopicSize()
	return a.format("acted.topic", "n", partitions, "replicas", replicas)
}

func alter(a *action) string {
	changes := a.configChanges(a.phrase("acted.of-topic"))
	if !a.about(event.PartitionsAdded) {
		return changes
	}
	a.hint = a.format("sandbox.new-partition")
	return join(a.format("acted.partitions"), changes)
}

// configChanges names the configs that were removed from a target, and those that were set.
func (a *action) configChanges(target string) string {
	describe := func(key string, removed bool) string {
		settings := slices.DeleteFunc(slices.Clone(a.command.Settings),
			func(s metadata.Setting) bool { return s.Gone != removed })
		if len(settings) == 0 {
			return ""
		}
		return a.format(key, "settings", listSettings(settings),
			"target", target)
	}
	return join(describe("acted.config-removed", true), describe("acted.config-set", false))
}

func lookup(a *action) string {
	a.hint = a.tell(event.RemoteRead, event.RemoteUnread)
	a.about(event.LookedUp)
	if a.subject.To < 0 {
		return a.format("acted.lookup-none")
	}
	return a.format("acted.lookup")
}

func clean(a *action) string {
	if done := a.events(event.CleanDone); len(done) > 0 {
		var removed int64
		for _, e := range done {
			removed += events.Of(e).RecordsRemoved()
		}
		a.subject = done[0]
		if len(done) > 1 {
			return a.format("acted.clean-many", "logs", len(done), "n", removed)
		}
		return a.format("acted.clean", "n", removed)
	}
	key := "acted.clean-failed"
	if !a.about(event.CleanFailed) {
		key = "acted.clean-skipped"
		a.about(event.CleanSkipped)
	}
	a.hint = a.reason(a.subject)
	switch a.subject.Why {
	case why.BoundByActiveSegment:
		key, a.hint = "acted.clean-active", a.format("acted.roll-hint")
	case why.NothingToClean:
		key, a.hint = "acted.clean-nothing", ""
	case why.DirtyRatioTooLow:
		key, a.hint = "acted.clean-ratio", a.format("acted.ratio-hint")
	}
	return a.format(key)
}

// partition is the state, after the step, of the partition that the command names.
func (a *action) partition() *metadata.Partition {
	topic := a.after.Clusters[a.in].Image().TopicIndex(a.command.Topic)
	return a.after.Clusters[a.in].Partition(topic, a.subject.Part)
}

func elect(a *action) string {
	a.subject.Node = a.partition().Leader
	if a.command.How == "unclean" {
		return a.format("acted.elect-unclean")
	}
	return a.format("acted.elect")
}

func reassign(a *action) string {
	key := "acted.reassign"
	if p := a.partition(); len(p.Adding)+len(p.Removing) > 0 {
		key = "acted.reassign-started"
	}
	// If it replaces another reassignment, Kafka may still remove what that one was removing.
	staying := slices.DeleteFunc(slices.Clone(a.command.Replicas), func(id api.NodeID) bool {
		p := a.partition()
		return slices.Contains(p.Removing, id) || !slices.Contains(p.Replicas, id)
	})
	return a.format(key, "brokers", brokerNumbers(staying))
}

func changeISR(a *action) string {
	target, c := "acted.of-its-partitions", a.command
	if c.Topic != "" {
		target = "acted.of-topic-only"
		topic := a.after.Clusters[a.in].Image().TopicIndex(c.Topic)
		if c.Part >= 0 || len(cluster.TopicIn(a.after, a.in, topic).Parts) == 1 {
			target = "acted.of-partition"
		}
	}
	key, changed := a.choiceKey(), len(a.ownEvents(event.ISRChanged)) > 0
	switch {
	case c.How == "out" && !changed:
		key = "acted.isr-slow"
	case c.How == "in" && !changed:
		key = "acted.isr-fetching"
	}
	return a.format(key, "target", a.phrase(target))
}

func rawBatch(a *action) string {
	a.hint = a.tell(event.Appended, event.Duplicate, event.Rolled)
	return a.format("acted.raw")
}

func mirror(a *action) string {
	source, destination := 0, 0
	for _, w := range []*world.World{a.before, a.after} { // it may be new, or deleted
		for in := range w.Clusters {
			if m := w.Clusters[in].Image().Mirror(a.command.Who); m != nil {
				source, destination = m.Source, in
			}
		}
	}
	if a.command.How == "connect" {
		source = int(a.command.Count) - 1
	}
	topics := a.phrase("acted.its-topics")
	if asked := a.events(event.MirrorAsked); len(asked) == 1 {
		topics = "`" + cluster.TopicName(a.after, asked[0].Topic) + "`"
	}
	return a.format(a.choiceKey(), "source", cluster.Letter(source),
		"destination", cluster.Letter(destination), "topics", topics)
}

func startMirrorMaker(a *action) string {
	maker, key := a.after.Maker(a.command.Who), "acted.mirrormaker"
	if awaited := maker.Startup.Unanswered; len(awaited) > 0 {
		letter := cluster.Letter(maker.Ends[awaited[0]])
		return a.format("acted.mirrormaker-waits", "cluster", letter)
	}
	if maker.IsStarting() {
		key = "acted.mirrormaker-failed"
	}
	return a.format(key, "source", cluster.Letter(maker.Ends[0]),
		"destination", cluster.Letter(maker.Ends[1]))
}

func wait(a *action) string {
	switch a.command.Wait {
	case world.WaitQuiet:
		return a.format("acted.wait-quiet")
	case world.WaitChange:
		return a.format("acted.wait-change")
	}
	return a.format("skip.done")
}

func jump(a *action) string {
	gap := a.command.Thin
	for _, t := range a.after.Traffic {
		if gap == 0 && !t.Steady {
			a.hint = a.format("sandbox.traffic-suspended")
		} else if t.Interval(a.before.Now) < gap {
			a.hint = a.format("sandbox.traffic-thinned", "ms", gap.MS())
		}
	}
	return a.format("skip.done", "ms", api.Span(a.after.Now-a.before.Now).MS())
}

func addMirror(a *action) string {
	if a.command.How == "mirrormaker" {
		return a.format("acted.add-mirrormaker")
	}
	return a.format("acted.add-mirror")
}
