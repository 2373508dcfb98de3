package consumer

import (
	"cmp"
	"slices"

	"highwater/text/sorting"
)

// stickyAssignor returns the algorithm of CooperativeStickyAssignor for the group. It has one for
// members that all subscribe to the same topics, and one for other groups (AbstractStickyAssignor).
// Both start from the partitions that the members own, which are their targets.
func (g *Group) stickyAssignor() func(sessions []*Session, partitions int) {
	for i := range g.Sessions {
		if g.Sessions[i].Topic != g.Sessions[0].Topic {
			return assignToLeastLoaded
		}
	}
	return assignByQuota
}

// byMemberID sorts a copy of the sessions. A classic member's ID is its instance ID or else its
// client ID, then a hyphen and a random suffix.
func byMemberID(sessions []*Session) []*Session {
	prefix := func(s *Session) string { return cmp.Or(s.Config.InstanceID, s.Name) + "-" }
	return sorting.Sorted(slices.Values(sessions), func(a, b *Session) int {
		return cmp.Compare(prefix(a), prefix(b))
	})
}

// assignByQuota lets each member keep its lowest partitions up to an equal share, and deals out the
// others in turn (ConstrainedAssignmentBuilder). If only some members can keep one partition more,
// the earliest to join do; in Kafka the hashes of the member IDs decide.
func assignByQuota(sessions []*Session, partitions int) {
	quota := partitions / len(sessions)
	free := keepOwned(sessions, partitions)
	var below, full []*Session
	for _, s := range byMemberID(sessions) {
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
func assignToLeastLoaded(sessions []*Session, partitions int) {
	sessions = byMemberID(sessions)
	leastLoaded := func() *Session {
		return slices.MinFunc(sessions, func(a, b *Session) int {
			return cmp.Compare(a.Target.Len(), b.Target.Len())
		})
	}
	free := Set(1)<<partitions - 1
	for _, s := range sessions {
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
		for _, owner := range sessions {
			if owner.Target.Has(partition) && owner.Target.Len() > to.Target.Len()+1 {
				owner.Target &^= 1 << partition
				to.Target |= 1 << partition
			}
		}
	}
}
