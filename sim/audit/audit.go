package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
)

// Audit holds the totals, in records, and what is needed to continue them.
type Audit struct {
	Acknowledged, Lost, Duplicated, Reordered, Reread, Skipped int64
	// Discarded records were reported as written, and went with their topic.
	Discarded int64
	// Failed records were reported with an error, the latest with LastError. Expired is set if
	// that one had reached delivery.timeout.ms.
	Failed    int64
	LastError errcode.Code
	Expired   bool
	// Dropped records were in a producer's buffer, and in no log, when its process ended.
	Dropped int64
	// Unassigned is the sum of the gaps that have ended.
	Unassigned api.Span

	longestAnswer api.Span

	processes []process
	streams   []stream
	resends   []resend // sorted
	unwritten []unwritten
	written   []writtenRange
	misses    []miss
	groups    []groupReads
	readers   []reader
	resumes   []resume
	gaps      []gap
	histories []history
	damage    []Damage
	passes    []Pass

	routes       []route
	makerBatches []MakerBatch

	progress []progress
	fetches  []Fetch
	flows    []flowState
	// Clones share these lists.
	retries       []Retries
	subscriptions []subscription
	mirrors       []Mirror
	latestRun     *Run
	visits        []Visit
	usedGroups    []string
	movedGroups   []string
	closed        []api.NodeID // members whose last process has ended cleanly
	failedWrites  []*Write     // of batches that were reported as failed

	visit Visit // the one in progress
}

// Range is the records from offset From up to To, written in one leader epoch.
type Range struct {
	api.TP
	From, To int64
	Epoch    int32
}

// Clone returns an independent copy.
func (a Audit) Clone() Audit {
	a.processes, a.streams = slices.Clone(a.processes), slices.Clone(a.streams)
	a.unwritten, a.written = slices.Clone(a.unwritten), slices.Clone(a.written)
	a.routes, a.makerBatches = slices.Clone(a.routes), slices.Clone(a.makerBatches)
	a.passes, a.misses = slices.Clone(a.passes), slices.Clone(a.misses)
	a.groups, a.resends = slices.Clone(a.groups), slices.Clone(a.resends)
	for i := range a.groups {
		g := &a.groups[i]
		g.offsets = slices.Clone(g.offsets)
	}
	a.readers, a.damage = slices.Clone(a.readers), slices.Clone(a.damage)
	a.resumes, a.gaps = slices.Clone(a.resumes), slices.Clone(a.gaps)
	a.histories, a.flows = slices.Clone(a.histories), slices.Clone(a.flows)
	for i := range a.histories {
		h := &a.histories[i]
		h.commits = slices.Clone(h.commits)
		h.served = slices.Clone(h.served)
	}
	a.fetches, a.progress = slices.Clone(a.fetches), slices.Clone(a.progress)
	for i := range a.progress {
		a.progress[i] = a.progress[i].clone()
	}
	return a
}

// ListedEntries counts what Clone copies, in entries of a few numbers each.
func (a *Audit) ListedEntries() int {
	const perHistory = 4
	n := len(a.streams) + len(a.unwritten) + len(a.written) + len(a.misses) + len(a.passes) +
		len(a.resumes) + len(a.flows) + len(a.fetches) + len(a.progress) + len(a.resends)
	for i := range a.histories {
		n += perHistory + len(a.histories[i].commits) + len(a.histories[i].served)
	}
	return n
}
