package mirrormaker

import "slices"

// rungs is how many syncs are kept of a partition (OffsetSyncStore.SYNCS_PER_PARTITION).
const rungs = 64

// Partition is a partition by the name of its topic: each cluster numbers its topics by itself.
type Partition struct {
	Topic  string
	Number int32
}

// Sync says that the record at Upstream of a source partition has gone to Downstream at the target.
type Sync struct {
	Partition
	Upstream, Downstream int64
}

// syncStore is what the checkpoint task keeps of the syncs that the source task has written
// (OffsetSyncStore).
type syncStore struct{ parts []ladder }

// ladder holds syncs of one partition, the newest on rung 0. They stand close together near the end
// of the log and ever farther apart behind it: two rungs i and i+1 with different syncs are between
// 2^(i-2) and 2^i offsets apart.
type ladder [rungs]rung

// rung is a sync with its offset in the topic of syncs, which tells it from an equal one.
type rung struct {
	Sync
	at int64
}

func (s *syncStore) ladder(p Partition) *ladder {
	i := slices.IndexFunc(s.parts, func(l ladder) bool { return l[0].Partition == p })
	if i < 0 {
		return nil
	}
	return &s.parts[i]
}

// Syncs returns the offset syncs kept for a partition, oldest first.
func (w *Worker) Syncs(p Partition) (syncs []Sync) {
	if l := w.groups.syncs.ladder(p); l != nil {
		for _, r := range slices.Backward(l[:]) {
			syncs = append(syncs, r.Sync)
		}
	}
	return slices.Compact(syncs)
}

// add takes in the next sync of the topic. After a step back upstream everything older is
// worthless.
func (s *syncStore) add(next rung) {
	l := s.ladder(next.Partition)
	if l == nil {
		s.parts = append(s.parts, ladder{})
		l = &s.parts[len(s.parts)-1]
	} else if next.Upstream >= l[0].Upstream {
		l.push(next)
		return
	}
	for i := range l {
		l[i] = next
	}
}

// push puts a sync on rung 0 and mends the rungs above it until one is found in order. A rung gets
// the next of the old syncs that keeps its distance from both neighbours, or else what the rung
// below it got.
func (l *ladder) push(next rung) {
	old, given := *l, next
	l[0] = next
	taken := 0 // of the old ones
	for i := 1; i < rungs && !l[i-1].near(&l[i], i-1); i++ {
		for taken < i {
			o := &old[taken]
			far := l[i-1].apart(o, i-1)
			fits := far && l[i-1].near(o, i-1) && (i+1 == rungs || o.apart(&l[i+1], i))
			if fits {
				given = *o
			}
			again := taken+1 < rungs && old[taken+1] == *o
			if fits || !far || again {
				taken++
			}
			if far && !again {
				break
			}
		}
		l[i] = given
	}
}

// near tells whether an older sync is close enough for the rung above rung i.
func (r *rung) near(older *rung, i int) bool {
	return *r == *older || r.Upstream-older.Upstream <= 1<<i
}

// apart tells whether an older sync is far enough from the one on rung i to be worth a rung.
func (r *rung) apart(older *rung, i int) bool {
	return *r == *older || r.Upstream-older.Upstream >= 1<<max(i-2, 0)
}

// translate finds where at the target a group goes on that has committed an offset at the source.
// From the closest sync before it only one step is sure: how many of the records after that one
// were copied is not known. It finds nothing for an offset before all syncs that are left. The
// second offset is the one of the source that has become the first.
func (s *syncStore) translate(p Partition, upstream int64) (downstream, since int64, ok bool) {
	l := s.ladder(p)
	if l == nil {
		return 0, 0, false
	}
	for i := range l {
		switch r := &l[i]; {
		case r.Upstream == upstream:
			return r.Downstream, upstream, true
		case r.Upstream < upstream:
			return r.Downstream + 1, r.Upstream + 1, true
		}
	}
	return 0, 0, false
}
