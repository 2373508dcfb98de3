package maintenance

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/metadata"
)

// Move is a partition's new assignment.
type Move struct {
	TP       api.TP
	Replicas []api.NodeID
}

// plan holds the assignments of some partitions while they are being changed.
type plan struct {
	image      *metadata.Image
	partitions []Move
}

// newPlan starts from the assignments of the internal topics, or of the others. The two kinds are
// balanced separately, since their partitions carry very different loads.
func newPlan(image *metadata.Image, internal bool) *plan {
	p := &plan{image: image}
	for t := range image.Topics {
		topic := &image.Topics[t]
		if topic.Internal() != internal {
			continue
		}
		for n, partition := range topic.Partitions() {
			tp := api.TP{Topic: int32(t), Partition: n}
			p.partitions = append(p.partitions, Move{tp, target(partition)})
		}
	}
	return p
}

// target is a partition's assignment once its reassignment, if any, has finished.
func target(p *metadata.Partition) []api.NodeID {
	return slices.DeleteFunc(slices.Clone(p.Replicas), func(id api.NodeID) bool {
		return slices.Contains(p.Removing, id)
	})
}

func (p *plan) moves() []Move {
	return slices.DeleteFunc(p.partitions, func(m Move) bool {
		return slices.Equal(m.Replicas, target(p.image.Partition(m.TP)))
	})
}

// load counts a broker's replicas, and the partitions that prefer it as their leader.
func (p *plan) load(id api.NodeID) (replicas, leaders int) {
	for _, m := range p.partitions {
		if slices.Contains(m.Replicas, id) {
			replicas++
		}
		if m.Replicas[0] == id {
			leaders++
		}
	}
	return replicas, leaders
}

// cost ranks a broker as the holder of a partition's i-th replica: first by the other replicas in
// its rack, then by the replicas that it has of other partitions.
func (p *plan) cost(m Move, i int, b *metadata.Registration) int {
	const rackWeight = 1 << 16
	cost, _ := p.load(b.ID)
	for j, id := range m.Replicas {
		if other := p.image.Broker(id); j != i && other != nil && other.Rack == b.Rack {
			cost += rackWeight
		}
	}
	if m.Replicas[i] == b.ID {
		cost--
	}
	return cost
}

// substitute is the best broker to take over a partition's i-th replica, or nil if there is none.
// It is fenced only if all are.
func (p *plan) substitute(m Move, i int) (best *metadata.Registration) {
	for n := range p.image.Brokers {
		switch b := &p.image.Brokers[n]; {
		case slices.Contains(m.Replicas, b.ID):
		case best == nil, b.Active() && !best.Active(),
			b.Active() == best.Active() && p.cost(m, i, b) < p.cost(m, i, best):
			best = b
		}
	}
	return best
}

// Drain moves every replica off a broker. If a topic has too many replicas for the other brokers,
// it returns that topic's name instead.
func Drain(image *metadata.Image, id api.NodeID) (moves []Move, blocking string) {
	for _, internal := range []bool{false, true} {
		p := newPlan(image, internal)
		for _, m := range p.partitions {
			i := slices.Index(m.Replicas, id)
			if i < 0 {
				continue
			}
			to := p.substitute(m, i)
			if to == nil {
				return nil, image.Topics[m.TP.Topic].Name
			}
			m.Replicas[i] = to.ID
		}
		moves = append(moves, p.moves()...)
	}
	return moves, ""
}

// Spread moves replicas among the active brokers as long as that spreads a partition over more
// racks or evens out the brokers, and then evens out the preferred leaders.
func Spread(image *metadata.Image) (moves []Move) {
	for _, internal := range []bool{false, true} {
		p := newPlan(image, internal)
		for p.moveReplica() {
		}
		for p.movePreference() {
		}
		moves = append(moves, p.moves()...)
	}
	return moves
}

// moveReplica makes the move that gains most, and reports whether any does. Of equal ones it takes
// a follower's.
func (p *plan) moveReplica() bool {
	var replica *api.NodeID
	var destination api.NodeID
	best := 0
	for _, m := range p.partitions {
		for i := range m.Replicas {
			from, to := p.image.Broker(m.Replicas[i]), p.substitute(m, i)
			if !from.Active() || !to.Active() {
				continue
			}
			gain := p.cost(m, i, from) - p.cost(m, i, to)
			if rank := 2*gain + min(i, 1); gain > 0 && rank > best {
				best, replica, destination = rank, &m.Replicas[i], to.ID
			}
		}
	}
	if replica != nil {
		*replica = destination
	}
	return replica != nil
}

// movePreference puts a replica first whose broker is preferred much less often than the present
// first one, and reports whether there was one.
func (p *plan) movePreference() bool {
	leaders := func(id api.NodeID) int {
		_, n := p.load(id)
		return n
	}
	for _, m := range p.partitions {
		least := slices.MinFunc(m.Replicas, func(a, b api.NodeID) int {
			return cmp.Compare(leaders(a), leaders(b))
		})
		if leaders(m.Replicas[0]) > leaders(least)+1 && p.image.Broker(least).Active() {
			i := slices.Index(m.Replicas, least)
			m.Replicas[0], m.Replicas[i] = least, m.Replicas[0]
			return true
		}
	}
	return false
}
