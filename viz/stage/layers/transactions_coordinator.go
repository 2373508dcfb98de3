package layers

import "highwater/viz/cluster"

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
func (s *partition) seatsCoordinator() bool {
	parts := &s.in.Cue.Parts
	return s.in.InSteps && parts.Shows(partCoordinator) ||
		s.stepsImply(partCoordinator) && parts.Shows(partTransactions)
}

// entries are those of the coordinators in a seat's running brokers.
func (s *partition) entries(seat *seat) (list []entry) {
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

func (s *partition) entryLabels(e entry) []string {
	if e == (entry{}) {
		return []string{s.in.Say("replicas.coordinator-idle")}
	}
	if key := stateTexts[e.state]; key != "" {
		e.state = s.in.Say(key)
	}
	return []string{s.in.Say("replicas.coordinator", "id", e.id, "state", e.state),
		s.in.Say("replicas.coordinator-short", "id", e.id, "state", e.state), e.state}
}
