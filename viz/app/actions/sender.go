package actions

import (
	"slices"

	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

func transactional(p *world.Producer) bool { return p.Client.Config.TransactionalID != "" }

// transactionFailed reports whether a producer must abort or restart before it can send again.
func transactionFailed(p *world.Producer) bool {
	state := p.Client.Txn.State
	return state == producer.FatalError || state == producer.AbortableError
}

// cannotSend returns the key of the text that says why a send would fail at once, or "".
func cannotSend(p *world.Producer) string {
	switch {
	case p.Client.Closed:
		return "verb-off.crashed"
	case transactionFailed(p):
		return "verb-off.producer-failed"
	case transactional(p) && p.Client.Txn.State != producer.InTransaction:
		return "verb-off.no-transaction"
	}
	return ""
}

// sender picks the first producer that can send, or else one that can begin a transaction. It
// skips a producer whose transactional.id a newer one has taken, even if it has not noticed yet.
func sender(w *world.World, in int) *world.Producer {
	var ready *world.Producer
	list := cluster.Producers(w)
	for i, p := range list {
		sameID := func(q *world.Producer) bool {
			return q.Cluster == p.Cluster &&
				q.Client.Config.TransactionalID == p.Client.Config.TransactionalID
		}
		switch {
		case in != cluster.All && p.Cluster != in:
		case p.Client.Closed || transactional(p) && slices.ContainsFunc(list[i+1:], sameID):
		case cannotSend(p) == "":
			return p
		case p.Client.Txn.State == producer.Ready:
			ready = p
		}
	}
	return ready
}

// writableCluster is the last cluster whose first topic accepts writes, or else cluster.All.
func writableCluster(w *world.World) int {
	topic := cluster.FirstTopic(w)
	for in := cluster.Clusters(w) - 1; in >= 0; in-- {
		p, m := cluster.PartitionIn(w, in, topic, 0), cluster.MirrorIn(w, in, topic, 0)
		if p != nil && cluster.Up(w, p.Leader) && (m == nil || m.Ended()) {
			return in
		}
	}
	return cluster.All
}
