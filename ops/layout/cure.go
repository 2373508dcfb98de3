package layout

import (
	"cmp"
	"fmt"
	"slices"
)

// change is something that an operator can do to one partition, its topic or its producers.
type change struct {
	// rejoin are replicas that return to the ISR, and added are new ones.
	rejoin, added []int
	moved         []replicaMove
	acksAll       bool
	// minISR is 0 if min.insync.replicas stays.
	minISR int
}

type replicaMove struct{ from, to int }

// The sizes of a change's steps.
const (
	sizeRejoin    = 1
	sizeAcks      = 1
	sizeMinISR    = 2
	sizeMove      = 3
	sizeAdd       = 4
	sizeNewBroker = 10
)

const (
	// placementMax is how many replicas a change may move, and how many it may add.
	placementMax = 2
	// safeMinISR is the lowest value that a change sets: with 1, a second failure loses records.
	safeMinISR = 2
)

// targets lists the brokers that get a replica.
func (c *change) targets() []int {
	targets := slices.Clone(c.added)
	for _, move := range c.moved {
		targets = append(targets, move.to)
	}
	return targets
}

// newBrokers lists the targets that a layout does not have.
func (c *change) newBrokers(l *Layout) []int { return slices.DeleteFunc(c.targets(), l.isBroker) }

func (c *change) size(l *Layout) int {
	size := sizeRejoin*len(c.rejoin) + sizeMove*len(c.moved) + sizeAdd*len(c.added) +
		sizeNewBroker*len(c.newBrokers(l))
	if c.acksAll {
		size += sizeAcks
	}
	if c.minISR > 0 {
		size += sizeMinISR
	}
	return size
}

// grown is the layout's brokers and some new ones. If there are zones, each has a new one.
func (l *Layout) grown() *Layout {
	grown := &Layout{Brokers: slices.Clone(l.Brokers)}
	zoned := slices.ContainsFunc(l.Brokers, func(b Broker) bool { return b.Rack != "" })
	for i := range placementMax {
		b := Broker{ID: l.Brokers[len(l.Brokers)-1].ID + 1 + i}
		if zoned {
			b.Rack = fmt.Sprint("\n", i) // no real rack has this name
		}
		grown.Brokers = append(grown.Brokers, b)
	}
	return grown
}

// smallestCure simulates changes in order of size. It returns the first with which a partition
// survives the failures of a column, and suffers nothing new from any other.
func (d *diagnosis) smallestCure(ref partitionRef, c column) *change {
	changes := d.changes(ref)
	slices.SortStableFunc(changes, func(a, b change) int {
		return a.size(d.Layout) - b.size(d.Layout)
	})
	for _, candidate := range changes {
		if len(d.simulated) > d.cases+kindsMax {
			return nil
		}
		if d.cures(&candidate, ref, c) {
			return &candidate
		}
	}
	return nil
}

func (d *diagnosis) cures(candidate *change, ref partitionRef, c column) bool {
	// A replica that returns can be lost again, which is nothing new.
	restored := d.changed(ref, &change{rejoin: candidate.rejoin})
	changed := d.changed(ref, candidate)
	before := restored.Layout.partition(partitionRef{})
	after := changed.Layout.partition(partitionRef{})
	for _, f := range d.touching(nil, after.Replicas) {
		var allowed Outcome
		if !c.covers(f) {
			allowed = d.outcome(restored, 0, before, &d.Failures[f])
		}
		if d.outcome(changed, 0, after, &d.Failures[f])&^allowed&^ConsumersStall != 0 {
			return false
		}
	}
	return !slices.ContainsFunc(candidate.newBrokers(d.Layout), func(id int) bool {
		return d.outcome(changed, 0, after, &Failure{Type: BrokerLoss, Brokers: []int{id}}) != 0
	})
}

// changed is a result whose layout has only one partition, after a change.
func (r *Result) changed(ref partitionRef, c *change) *Result {
	changed := &Result{Layout: r.Layout.grown(), Acks: r.Acks, offsets: -1}
	if c.acksAll {
		changed.Acks = "all"
	}
	if ref.topic == r.offsets {
		changed.offsets = 0
	}
	t := r.Layout.Topics[ref.topic]
	t.MinISR = cmp.Or(c.minISR, t.MinISR)
	t.Partitions = []Partition{c.apply(t.Partitions[ref.number])}
	changed.Layout.Topics = []Topic{t}
	for _, id := range c.rejoin {
		changed.Layout.broker(id).Down = false
	}
	return changed
}

// apply returns a partition once its new replicas have caught up.
func (c *change) apply(p Partition) Partition {
	if p.Leader == noLeader {
		p.ISR = nil
	}
	joining := c.targets()
	var leaving []int
	for _, move := range c.moved {
		leaving = append(leaving, move.from)
	}
	p.Replicas = without(slices.Concat(p.Replicas, joining), leaving)
	p.ISR = without(slices.Concat(p.ISR, c.rejoin, joining), leaving)
	p.ELR = nil
	if len(p.ISR) > 0 && !slices.Contains(p.ISR, p.Leader) {
		p.Leader = p.ISR[0]
	}
	return p
}

// missing lists the replicas that should be in the ISR, and are not.
func (l *Layout) missing(p *Partition) []int {
	return slices.DeleteFunc(without(p.Replicas, p.Observers), func(id int) bool {
		return l.stateOf(p, id) <= inSync
	})
}

// changes lists the combinations of steps that are worth simulating.
func (r *Result) changes(ref partitionRef) (list []change) {
	t, p := &r.Layout.Topics[ref.topic], r.Layout.partition(ref)
	missing := r.Layout.missing(p)
	var rejoins [][]int
	if p.Leader != noLeader { // otherwise all must return: any one may have the last records
		rejoins = append(rejoins, nil)
		for i := range len(missing) - 1 {
			rejoins = append(rejoins, missing[:i+1])
		}
	}
	if len(missing) > 0 {
		rejoins = append(rejoins, missing)
	}
	for _, rejoin := range rejoins {
		list = slices.Concat(list, r.Layout.placements(p, change{rejoin: rejoin}),
			r.Layout.grown().placements(p, change{rejoin: rejoin}))
	}
	for _, c := range list {
		for c.minISR = min(t.MinISR-1, replicasMax); c.minISR >= safeMinISR; c.minISR-- {
			list = append(list, c)
		}
	}
	if r.Acks != "all" && !t.coordinated() {
		for _, c := range list {
			c.acksAll = true
			list = append(list, c)
		}
	}
	return list
}

// placements extends a change by moved and added replicas, each time towards an even spread.
func (l *Layout) placements(p *Partition, c change) (list []change) {
	for {
		list = append(list, c)
		wider := c
		for len(wider.added) < placementMax && len(p.Replicas)+len(wider.added) < replicasMax {
			to, found := l.bestTarget(p, &wider)
			if !found {
				break
			}
			wider.added = append(slices.Clone(wider.added), to)
			list = append(list, wider)
		}
		to, found := l.bestTarget(p, &c)
		if !found || len(c.moved) == placementMax {
			return list
		}
		now := c.apply(*p)
		movable := slices.DeleteFunc(without(p.Replicas, c.rejoin), func(id int) bool {
			return !slices.Contains(now.Replicas, id) || slices.Contains(p.Observers, id)
		})
		if len(movable) == 0 {
			return list
		}
		slices.Reverse(movable) // the preferred leader stays if it can
		from := slices.MaxFunc(movable, func(a, b int) int {
			return l.redundancy(&now, a) - l.redundancy(&now, b)
		})
		c.moved = append(slices.Clone(c.moved), replicaMove{from: from, to: to})
	}
}

// bestTarget is a running broker without the partition, in the zone with the fewest of its ISR.
func (l *Layout) bestTarget(p *Partition, c *change) (id int, found bool) {
	now := c.apply(*p)
	free := l.brokerIDs(func(b Broker) bool {
		return !b.Down && !slices.Contains(p.Replicas, b.ID) && !slices.Contains(now.Replicas, b.ID)
	})
	if len(free) == 0 {
		return 0, false
	}
	crowding := func(id int) int {
		if l.broker(id).Rack == "" { // it may be in any zone
			return replicasMax
		}
		return l.inZoneOf(id, now.ISR)
	}
	return slices.MinFunc(free, func(a, b int) int { return crowding(a) - crowding(b) }), true
}

// redundancy is highest for the replica that a partition needs least.
func (l *Layout) redundancy(p *Partition, id int) int {
	if !slices.Contains(p.ISR, id) {
		return replicasMax + 1
	}
	return l.inZoneOf(id, p.ISR)
}

// inZoneOf counts those of some brokers that have a broker's rack.
func (l *Layout) inZoneOf(id int, brokers []int) (n int) {
	for _, other := range brokers {
		if l.broker(other).Rack == l.broker(id).Rack {
			n++
		}
	}
	return n
}
