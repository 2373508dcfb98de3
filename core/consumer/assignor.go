package consumer

import (
	"cmp"
	"math/bits"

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

// keepOwned cuts the targets of a topic's subscribers down to an equal share, or one partition more
// as long as the division leaves some over. It returns the partitions that nobody keeps.
func keepOwned(sessions []*Session, partitions int) (free Set) {
	quota, extra := partitions/len(sessions), partitions%len(sessions)
	free = Set(1)<<partitions - 1
	for _, s := range sessions {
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

// assignUniformly sets the targets of a topic's subscribers so that their sizes differ by at most
// one, and as few partitions as possible move.
func assignUniformly(sessions []*Session, partitions int) {
	quota, free := partitions/len(sessions), keepOwned(sessions, partitions)
	for _, size := range []int{quota, quota + 1} {
		for _, s := range sessions {
			s.Target |= free.lowest(size - s.Target.Len())
			free &^= s.Target
		}
	}
}

// assignRanges gives consecutive partitions to the subscribers of a topic. Static members come
// first, by instance ID; the others follow by member ID, which begins with the client's name.
func assignRanges(sessions []*Session, partitions int) {
	rank := func(s *Session) string {
		if s.Config.InstanceID != "" {
			return "0" + s.Config.InstanceID
		}
		return "1" + s.Name
	}
	sorting.Stable(sessions,
		func(a, b *Session) int { return cmp.Compare(rank(a), rank(b)) })
	free := Set(1)<<partitions - 1
	for i, s := range sessions {
		left := len(sessions) - i
		s.Target = free.lowest((free.Len() + left - 1) / left)
		free &^= s.Target
	}
}
