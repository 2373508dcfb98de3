package replicas

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
)

// entry is what a transaction coordinator knows of one transactional ID. The zero entry stands
// for a coordinator that knows of none.
type entry struct{ id, state string }

// stateTexts word the states at rest. The others keep Kafka's names, by which the steps call them.
var stateTexts = map[string]string{
	"Empty": "replicas.coordinator-empty", "Ongoing": "replicas.coordinator-open",
	"CompleteCommit": "replicas.coordinator-committed",
	"CompleteAbort":  "replicas.coordinator-aborted",
}

// seatsCoordinator reports whether a coordinator is drawn inside its broker, and not as a card.
// That is where the messages of the steps go.
func (s *scene) seatsCoordinator() bool {
	parts := &s.in.Cue.Parts
	return s.in.InSteps && parts.Shows(partCoordinator) ||
		s.stepsImply(partCoordinator) && parts.Shows(partTransactions)
}

// entries are those of the coordinators in a seat's running brokers.
func (s *scene) entries(seat *seat) (list []entry) {
	w, coordinates := s.in.Current(), false
	for _, id := range seat.nodes {
		if !s.seatsCoordinator() || !cluster.HasBroker(w, id) || !cluster.Up(w, id) ||
			w.Broker(id).Txn == nil {
			continue
		}
		for _, shard := range w.Broker(id).Txn.Shards {
			coordinates = coordinates || !shard.Loading
			for _, t := range shard.Txns {
				list = append(list, entry{id: t.ID, state: t.State.String()})
			}
		}
	}
	if list == nil && coordinates {
		return []entry{{}}
	}
	return list
}

// coordinatorHeight has a line for each transactional ID that a seat has at some stop.
func (n *needs) coordinatorHeight(seat *seat) (height float32) {
	for _, s := range n.stops {
		if list := s.entries(seat); !slices.Contains(list, entry{}) {
			height = max(height, float32(len(list))*barRow)
		}
	}
	return height
}

func (s *scene) entryLabels(e entry) []string {
	if e == (entry{}) {
		return []string{s.in.Say("replicas.coordinator-idle")}
	}
	if key := stateTexts[e.state]; key != "" {
		e.state = s.in.Say(key)
	}
	return []string{s.in.Say("replicas.coordinator", "id", e.id, "state", e.state),
		s.in.Say("replicas.coordinator-short", "id", e.id, "state", e.state), e.state}
}

func (b *broker) drawCoordinator(rows draw.Box) {
	for _, e := range b.entries(b.seat) {
		if rows.H < barRowLeast {
			return
		}
		var row draw.Box
		row, rows = rows.CutTop(min(barRow, rows.H), 0)
		bar := logview.Bar{ID: partCoordinator + " " + e.id, Tint: b.T.Active(),
			Names: subject.PartPrefix + partCoordinator, Labels: b.entryLabels(e)}
		bar.Draw(b.Kit, barBox(row, row.X, row.X+min(row.W, statusWidth)))
	}
}
