package assignor

import (
	"cmp"
	"math/bits"
	"slices"

	"highwater/text/sorting"
)

// Set is a set of partitions of one topic.
type Set uint64

// Has reports whether a partition is in the set.
func (s Set) Has(partition int32) bool { return s&(1<<partition) != 0 }

// Len returns the number of partitions.
func (s Set) Len() int { return bits.OnesCount64(uint64(s)) }

// lowest returns up to n partitions with the lowest numbers.
func (s Set) lowest(n int) Set {
	rest := s
	for range n {
		rest &= rest - 1
	}
	return s &^ rest
}

// Member is what an assignor knows of a member, and where it puts the result.
type Member struct {
	Name, InstanceID string
	Topic            int32
	// Owned are the partitions that it claims from a Generation.
	Owned, Target Set
	Generation    int32
}

// Assign sets the targets as a classic group's leader does. A partition that another member still
// owns is given to nobody: that member revokes it and rejoins, and the next rebalance assigns it.
func (s Strategy) Assign(members []Member, partitions func(topic int32) int) {
	assign := stickyAssignor(members)
	switch s {
	case Range:
		assign = assignRanges
	case RoundRobin:
		assign = assignRoundRobin
	}
	for i := range members {
		topic := members[i].Topic
		if slices.ContainsFunc(members[:i], func(m Member) bool { return m.Topic == topic }) {
			continue
		}
		var subscribers []*Member
		var owned Set
		for j := range members {
			if m := &members[j]; m.Topic == topic {
				m.Target, owned = m.Owned&^claimedLater(members, m), owned|m.Owned
				subscribers = append(subscribers, m)
			}
		}
		assign(subscribers, partitions(topic))
		for _, m := range subscribers {
			if s == CooperativeSticky {
				m.Target &^= owned &^ m.Owned
			}
		}
	}
}

// claimedLater returns the partitions that members of later generations own.
func claimedLater(members []Member, m *Member) (claimed Set) {
	for _, other := range members {
		if other.Topic == m.Topic && other.Generation > m.Generation {
			claimed |= other.Owned
		}
	}
	return claimed
}

// keepOwned cuts the targets of a topic's subscribers down to an equal share, or one partition more
// as long as the division leaves some over. It returns the partitions that nobody keeps.
func keepOwned(members []*Member, partitions int) (free Set) {
	quota, extra := partitions/len(members), partitions%len(members)
	free = Set(1)<<partitions - 1
	for _, s := range members {
		keep := quota
		s.Target &= free
		if s.Target.Len() > quota && extra > 0 {
			keep, extra = keep+1, extra-1
		}
		s.Target = s.Target.lowest(keep)
		free &^= s.Target
	}
	return free
}

// Uniform sets the targets of a topic's subscribers so that their sizes differ by at most
// one, and as few partitions as possible move.
func Uniform(members []*Member, partitions int) {
	quota, free := partitions/len(members), keepOwned(members, partitions)
	for _, size := range []int{quota, quota + 1} {
		for _, s := range members {
			s.Target |= free.lowest(size - s.Target.Len())
			free &^= s.Target
		}
	}
}

// assignRanges gives consecutive partitions to the subscribers of a topic. Static members come
// first, by instance ID; the others follow by member ID, which begins with the client's name.
func assignRanges(members []*Member, partitions int) {
	rank := func(s *Member) string {
		if s.InstanceID != "" {
			return "0" + s.InstanceID
		}
		return "1" + s.Name
	}
	sorting.Stable(members,
		func(a, b *Member) int { return cmp.Compare(rank(a), rank(b)) })
	free := Set(1)<<partitions - 1
	for i, s := range members {
		left := len(members) - i
		s.Target = free.lowest((free.Len() + left - 1) / left)
		free &^= s.Target
	}
}
