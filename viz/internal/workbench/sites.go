package workbench

import (
	"fmt"

	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/internal/topology"
)

// SiteMove is a button under the picture of two sites, whose cards are too small for one. Its ID
// names its place in the row, which it keeps when its label and its command change.
type SiteMove struct{ ID, Label, Command string }

// SiteMoves are the usual moves of the clients of two sites: a producer stops its traffic or sends
// a record, and any client moves to the other site. With more clients, the menus have them.
func SiteMoves(w *world.World, say Say) (moves []SiteMove) {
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
		if write, isPossible := writeOf(w, p, say); isPossible {
			moves = append(moves, write)
		}
		addMove(p.Client.Name, p.Cluster)
	}
	for i := range w.Members {
		addMove(w.Members[i].Name, w.Members[i].Cluster)
	}
	return moves
}

// writeOf stops a producer's traffic or, if it has none, sends one record to the first topic.
func writeOf(w *world.World, p *world.Producer, say Say) (move SiteMove, isPossible bool) {
	name, partitions := p.Client.Name, topology.Partitions(w)
	if p.Client.Closed || p.Client.Config.TransactionalID != "" || len(partitions) == 0 {
		return move, false
	}
	move.ID = "write-" + name
	for _, traffic := range w.Traffic {
		if traffic.Producer == p.ID {
			move.Label = say("workbench.stop-traffic", "client", name)
			move.Command = "traffic " + name + " " + cluster.TopicName(w, traffic.Topic) + " stop"
			return move, true
		}
	}
	move.Label = say("workbench.send-from", "client", name)
	move.Command = sendTo(w, p, partitions[0]) + oneRecord
	return move, true
}
