package layout

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"highwater/core/metadata"
	"highwater/sim/line"
)

// What the sandbox has room for.
const (
	sandboxBrokers    = 7
	sandboxPartitions = 12
)

// partitionRef is the index of a topic and of one of its partitions.
type partitionRef struct{ topic, number int }

// reduction is a choice of partitions and brokers that fits into the sandbox.
type reduction struct {
	from    *Layout
	brokers map[int]bool
	// chosen are the partitions to show. offsets is the one that holds the sandbox's groups.
	chosen, offsets []partitionRef
}

func newReduction(l *Layout) *reduction {
	r := &reduction{from: l, brokers: map[int]bool{}}
	if len(l.Brokers) <= sandboxBrokers {
		for _, b := range l.Brokers {
			r.brokers[b.ID] = true
		}
	}
	return r
}

func (l *Layout) partition(ref partitionRef) *Partition {
	return &l.Topics[ref.topic].Partitions[ref.number]
}

func (l *Layout) partitionsOf(topic int) (refs []partitionRef) {
	for n := range l.Topics[topic].Partitions {
		refs = append(refs, partitionRef{topic, n})
	}
	return refs
}

// cost is how many brokers a partition would add.
func (r *reduction) cost(ref partitionRef) (n int) {
	for _, id := range r.from.partition(ref).Replicas {
		if !r.brokers[id] {
			n++
		}
	}
	return n
}

func (r *reduction) cheapest(refs []partitionRef) partitionRef {
	return slices.MinFunc(refs, func(a, b partitionRef) int { return r.cost(a) - r.cost(b) })
}

// take adds a partition to a list, unless the brokers would exceed a number.
func (r *reduction) take(list *[]partitionRef, ref partitionRef, brokers int) {
	replicas := r.from.partition(ref).Replicas
	clashes := func(other partitionRef) bool { // the topic command takes one replication factor
		return other == ref ||
			other.topic == ref.topic && len(r.from.partition(other).Replicas) != len(replicas)
	}
	if len(*list) == sandboxPartitions || slices.ContainsFunc(*list, clashes) ||
		r.cost(ref) > 0 && len(r.brokers)+r.cost(ref) > brokers {
		return
	}
	*list = append(*list, ref)
	for _, id := range replicas {
		r.brokers[id] = true
	}
}

// wholeLayout keeps every application partition if they all fit, and otherwise one of each kind,
// the rarest kinds first.
func wholeLayout(l *Layout) *reduction {
	r := newReduction(l)
	var all []partitionRef
	for topic := range l.Topics {
		if !l.Topics[topic].coordinated() {
			all = append(all, l.partitionsOf(topic)...)
		}
	}
	if len(all) > sandboxPartitions || len(l.Brokers) > sandboxBrokers {
		for _, group := range l.groupByShape(all) {
			r.take(&r.chosen, r.cheapest(group), r.room())
		}
	} else {
		for _, ref := range all {
			r.take(&r.chosen, ref, sandboxBrokers)
		}
	}
	offsets := l.partitionsOf(l.topicIndex(metadata.ConsumerOffsets))
	r.take(&r.offsets, r.cheapest(offsets), r.room())
	return r
}

// room is how many brokers may be shown. The first partition gets in whatever it needs.
func (r *reduction) room() int {
	if len(r.chosen) == 0 {
		return line.BrokersMax
	}
	return sandboxBrokers
}

// groupByShape groups partitions with equal configs, replica counts and numbers of racks.
func (l *Layout) groupByShape(refs []partitionRef) [][]partitionRef {
	return slices.SortedStableFunc(slices.Values(groupBy(refs, func(ref partitionRef) [5]int {
		t, p := &l.Topics[ref.topic], l.partition(ref)
		var racks []string
		for _, id := range p.Replicas {
			racks = append(racks, l.broker(id).Rack)
		}
		slices.Sort(racks)
		shape := [5]int{len(p.Replicas), len(p.ISR), len(slices.Compact(racks)), t.MinISR}
		if t.Unclean {
			shape[4] = 1
		}
		return shape
	})), func(a, b []partitionRef) int { return len(a) - len(b) })
}

// groupBy groups items with equal keys, in the order of their first appearance.
func groupBy[T any, K comparable](items []T, key func(T) K) (groups [][]T) {
	index := map[K]int{}
	for _, item := range items {
		k := key(item)
		i, seen := index[k]
		if !seen {
			i, index[k], groups = len(groups), len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], item)
	}
	return groups
}

// layout returns the choice as a layout, with names that the simulator accepts. Its first
// topic is that of the first partition chosen.
func (r *reduction) layout() *Layout {
	l := &Layout{}
	racks, _ := r.from.racks()
	for _, id := range slices.Sorted(maps.Keys(r.brokers)) {
		b := *r.from.broker(id)
		if len(b.Rack) > 0 && !isPlainName(b.Rack) {
			b.Rack = fmt.Sprint("rack.", slices.Index(racks, b.Rack))
		}
		l.Brokers = append(l.Brokers, b)
	}
	for _, refs := range groupBy(r.chosen, func(ref partitionRef) int { return ref.topic }) {
		t := r.topic(refs)
		// A producer may not write to an internal topic, so an ordinary one stands in for it.
		if (&metadata.Topic{Name: t.Name}).Internal() || !isPlainName(t.Name) {
			t.Name = fmt.Sprint(cmp.Or(strings.Trim(t.Name[:min(len(t.Name), 80)], "_."), "topic"),
				".", refs[0].topic)
		}
		l.Topics = append(l.Topics, t)
	}
	if len(r.offsets) > 0 {
		l.Topics = append(l.Topics, r.topic(r.offsets))
	}
	return l
}

// topic returns a topic with only some of its partitions, in their order.
func (r *reduction) topic(refs []partitionRef) Topic {
	t := r.from.Topics[refs[0].topic]
	t.Partitions = nil
	for _, ref := range refs {
		t.Partitions = append(t.Partitions, *r.from.partition(ref))
	}
	slices.SortFunc(t.Partitions, func(a, b Partition) int { return a.Number - b.Number })
	return t
}

func isPlainName(name string) bool {
	return len(name) <= 100 && strings.Trim(name, ".") != "" &&
		!strings.ContainsFunc(name, illegalInName)
}
