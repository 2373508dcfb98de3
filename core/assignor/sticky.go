package assignor

import (
	"cmp"
	"slices"

	"highwater/text/sorting"
)

// stickyAssignor returns the algorithm of CooperativeStickyAssignor for the group. It has one for
// members that all subscribe to the same topics, and one for other groups (AbstractStickyAssignor).
// Both start from the partitions that the members own, which are their targets.
func stickyAssignor(members []Member) func(members []*Member, partitions int) {
	for i := range members {
		if members[i].Topic != members[0].Topic {
			return assignToLeastLoaded
		}
	}
	return assignByQuota
}

// byMemberID sorts a copy of the members. A classic member's ID is its instance ID or else its
// client ID, then a hyphen and a random suffix.
func byMemberID(members []*Member) []*Member {
	prefix := func(s *Member) string { return cmp.Or(s.InstanceID, s.Name) + "-" }
	return sorting.Sorted(slices.Values(members), func(a, b *Member) int {
		return cmp.Compare(prefix(a), prefix(b))
	})
}

// assignByQuota lets each member keep its lowest partitions up to an equal share, and deals out the
// others in turn (ConstrainedAssignmentBuilder). If only some members can keep one partition more,
// the earliest to join do; in Kafka the hashes of the member IDs decide.
func assignByQuota(members []*Member, partitions int) {
	quota := partitions / len(members)
	free := keepOwned(members, partitions)
	var below, full []*Member
	for _, s := range byMemberID(members) {
		if s.Target.Len() < quota {
			below = append(below, s)
		} else if s.Target.Len() == quota {
			full = append(full, s)
		}
	}
	for len(below) > 0 {
		s := below[0]
		below = below[1:]
		s.Target |= free.lowest(1)
		free &^= s.Target
		if s.Target.Len() < quota {
			below = append(below, s)
		} else {
			full = append(full, s)
		}
	}
	for _, s := range full {
		s.Target |= free.lowest(1)
		free &^= s.Target
	}
}

// assignToLeastLoaded gives each free partition to the member that has the fewest, and then moves
// to it the partitions of members that have at least two more (GeneralAssignmentBuilder).
func assignToLeastLoaded(members []*Member, partitions int) {
	members = byMemberID(members)
	leastLoaded := func() *Member {
		return slices.MinFunc(members, func(a, b *Member) int {
			return cmp.Compare(a.Target.Len(), b.Target.Len())
		})
	}
	free := Set(1)<<partitions - 1
	for _, s := range members {
		s.Target &= free
		free &^= s.Target
	}
	for free != 0 {
		next := free.lowest(1)
		leastLoaded().Target |= next
		free &^= next
	}
	for partition := range int32(partitions) {
		to := leastLoaded()
		for _, owner := range members {
			if owner.Target.Has(partition) && owner.Target.Len() > to.Target.Len()+1 {
				owner.Target &^= 1 << partition
				to.Target |= 1 << partition
			}
		}
	}
}
