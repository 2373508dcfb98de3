package verbs

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/viz/cluster"
)

// Sentences for the failures of zones and of the quorum, and for an operator's work.

func brokerNumbers(ids []api.NodeID) string {
	var numbers []string
	for _, id := range ids {
		numbers = append(numbers, itoa(id.Local()))
	}
	return strings.Join(numbers, ", ")
}

func setZone(a *action) string { return a.format(a.choiceKey(), "rack", a.command.Racks[0]) }

func slowFollower(a *action) string {
	if a.command.Span == 0 {
		return a.format("acted.slow-none")
	}
	a.hint = a.format("acted.slow-hint")
	return a.format("acted.slow")
}

func splitCluster(a *action) string {
	if len(a.command.Replicas) == 0 {
		return a.format("acted.split-none")
	}
	a.in, a.hint = a.command.Replicas[0].Cluster(), a.format("acted.split-hint")
	side := a.after.Clusters[a.in].Split
	if len(side) == 1 {
		return a.format("acted.split-one", "brokers", brokerNumbers(side))
	}
	return a.format("acted.split", "brokers", brokerNumbers(side))
}

func setQuorum(a *action) string {
	a.hint = a.reason(a.events(event.QuorumChanged)[0])
	return a.format(a.choiceKey())
}

// shownPartitions counts the events of a kind, without those of internal topics.
func (a *action) shownPartitions(kind event.Kind) int {
	return len(slices.DeleteFunc(a.events(kind),
		func(e event.Event) bool { return cluster.Topic(a.after, e.Topic).Internal() }))
}

func electPreferred(a *action) string {
	if n := a.shownPartitions(event.LeaderChanged); n > 0 {
		return a.format("acted.elect-preferred", "n", n)
	}
	return a.format("acted.elect-preferred-internal")
}

func spreadReplicas(a *action) string {
	a.hint = a.format("acted.spread-hint")
	return a.format("acted.spread-replicas")
}

// maintain says how a rolling restart or a removal ended or, if it goes on, that it began.
func maintain(a *action) string {
	steps := a.events(event.Maintenance)
	switch last := steps[len(steps)-1]; last.Why {
	case why.RestartFinished, why.RemovalFinished:
		return a.format("acted." + a.verb + "-done")
	case why.RestartAbandoned, why.RemovalAbandoned:
		a.hint = a.reason(last)
		return a.format("acted." + a.verb + "-abandoned")
	}
	a.hint = a.reason(steps[0])
	return a.format("acted." + a.verb)
}

func setBandwidth(a *action) string {
	if a.command.Scale > 1 {
		a.hint = a.format("acted.bandwidth-scale", "n", a.command.Scale)
	}
	if a.command.Count == 0 {
		return a.format("acted.bandwidth-none")
	}
	return a.format("acted.bandwidth", "rate", a.command.Count)
}
