package sandbox

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// SiteMove is a button under the picture of two sites, whose cards are too small for one. Its ID
// names its place in the row, which it keeps when its label and its command change. The command
// is empty while the move is impossible.
type SiteMove struct{ ID, Label, Command string }

// SiteMoves are the usual moves of the clients of two sites: a producer stops its traffic or sends
// a record, and any client moves to the other site. With more clients, the menus have them.
func (s *Stage) SiteMoves(w *world.World, say Say) (moves []SiteMove) {
	const sites = 2
	if cluster.Clusters(w) != sites || len(w.Producers)+len(w.Members) > clientsMax {
		return nil
	}
	addMove := func(name string, from int) {
		to := sites - 1 - from
		moves = append(moves, SiteMove{ID: "move-" + name,
			Label:   say("drill.move", "client", name, "to", cluster.Letter(to)),
			Command: fmt.Sprintf("restart %s on=%d", name, to+1)})
	}
	for _, p := range w.Producers {
		if p.Client.Config.TransactionalID == "" { // it would need its calls too
			moves = append(moves, s.writeOf(w, p, say))
		}
		addMove(p.Client.Name, p.Cluster)
	}
	for i := range w.Members {
		addMove(w.Members[i].Name, w.Members[i].Cluster)
	}
	return moves
}

// writeOf stops a producer's traffic or, if it has none, sends one record to the first topic of its
// cluster.
func (s *Stage) writeOf(w *world.World, p *world.Producer, say Say) SiteMove {
	name := p.Client.Name
	move := SiteMove{ID: "write-" + name, Label: say("sandbox.send-from", "client", name)}
	traffic := slices.DeleteFunc(slices.Clone(w.Traffic),
		func(t world.Traffic) bool { return t.Producer != p.ID })
	partitions := slices.DeleteFunc(cluster.Partitions(w), func(tp api.TP) bool {
		return cluster.PartitionIn(w, p.Cluster, tp.Topic, tp.Partition) == nil
	})
	switch {
	case len(traffic) > 0:
		topic, key := cluster.TopicName(w, traffic[0].Topic), "sandbox.stop-traffic"
		if len(traffic) > 1 {
			key = "sandbox.stop-traffic-to"
		}
		move.Label = say(key, "client", name, "topic", topic)
		move.Command = "traffic " + name + " " + topic + " stop"
	case len(partitions) > 0 && !p.Client.Closed:
		move.Command = sendTo(w, p, partitions[0]) + s.oneRecord()
	}
	return move
}
