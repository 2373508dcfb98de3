package layout

import "slices"

// replicaState is how a replica stands before the failure.
type replicaState uint8

const (
	leading replicaState = iota
	inSync
	lagging  // running, outside the ISR
	down     // outside the ISR
	eligible // running, outside the ISR, in the ELR
)

type replica struct {
	state replicaState
	lost  bool // the failure takes its broker
}

// kind is all that decides what a failure does to a partition. Broker IDs and the order of the
// followers do not, so thousands of partitions come down to a few kinds.
type kind struct {
	replicas      [replicasMax]replica
	count, minISR int
	unclean       bool
	rolling       bool // the lost brokers restart in turn instead
	noQuorum      bool // the controllers lose their majority at the same moment
	acks          string
	offsets       bool // a partition of __consumer_offsets
}

func (l *Layout) stateOf(p *Partition, id int) replicaState {
	switch {
	case p.Leader == noLeader || l.broker(id).Down:
		return down
	case id == p.Leader:
		return leading
	case slices.Contains(p.ISR, id):
		return inSync
	case slices.Contains(p.ELR, id):
		return eligible
	}
	return lagging
}

func (r *Result) kindOf(topic int, p *Partition, f *Failure) kind {
	t := &r.Layout.Topics[topic]
	k := kind{count: len(p.Replicas), minISR: min(t.MinISR, len(p.Replicas)), unclean: t.Unclean,
		rolling: f.Type == RollingRestart, acks: r.Acks, offsets: topic == r.offsets}
	if t.coordinated() {
		k.acks = "all"
	}
	for i, id := range p.Replicas {
		state := r.Layout.stateOf(p, id)
		_, hit := slices.BinarySearch(f.Brokers, id)
		k.replicas[i] = replica{state, hit && state != down || k.rolling && state <= inSync}
		k.noQuorum = k.noQuorum || f.NoQuorum && hit && state <= inSync
	}
	slices.SortFunc(k.replicas[:k.count], func(a, b replica) int { return a.rank() - b.rank() })
	return k
}

// inSyncCount is the size of the ISR before the failure.
func (k kind) inSyncCount() (n int) {
	for _, r := range k.replicas[:k.count] {
		if r.state <= inSync {
			n++
		}
	}
	return n
}

// rank orders the replicas of a kind. They leave the ISR in this order, which Kafka's output does
// not show, so a lagging replica that survives is the one that misses most.
func (r replica) rank() int {
	if r.lost {
		return 2*int(r.state) + 1
	}
	return 2 * int(r.state)
}

// layout is a cluster with one partition of the kind, on brokers 1 to count. One more broker, which
// never fails, holds the other topic that a consumer needs.
func (k kind) layout(name, other string) *Layout {
	l, p := &Layout{}, Partition{Leader: noLeader}
	for i, r := range k.replicas[:k.count] {
		id := i + 1
		l.Brokers = append(l.Brokers, Broker{ID: id, Down: r.state == down})
		p.Replicas = append(p.Replicas, id)
		switch r.state {
		case leading, inSync:
			p.Leader, p.ISR = 1, append(p.ISR, id)
		case eligible:
			p.ELR = append(p.ELR, id)
		}
	}
	spare := []int{k.count + 1}
	l.Brokers = append(l.Brokers, Broker{ID: spare[0]})
	l.Topics = []Topic{
		{Name: name, Partitions: []Partition{p}, MinISR: k.minISR, Unclean: k.unclean},
		{Name: other, Partitions: []Partition{{Leader: spare[0], Replicas: spare, ISR: spare}},
			MinISR: 1}}
	return l
}
