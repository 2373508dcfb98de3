package audit

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// Place is a partition of one cluster.
type Place struct {
	Cluster int
	api.TP
}

// Origin is where a copied record is in its source's log.
type Origin struct {
	Offset int64
	Epoch  int32
}

// route is what a mirror or MirrorMaker 2 has copied from one partition to another.
type route struct {
	source, target Place
	// translates is set for MirrorMaker 2, whose copies have offsets of their own.
	translates bool
	// sourceEnd is the offset after the highest one that was copied.
	sourceEnd int64
	// comparedTo is the sourceEnd up to which the copy was searched for deleted keys.
	comparedTo int64
	latest     *copyRun // clones share the immutable list
}

// copyRun is consecutive records, as the source and the target have them.
type copyRun struct {
	source, target Range
	// repeated is set if the target already had them.
	repeated bool
	// firstSite is the cluster that first took the records that MirrorMaker 2 has copied.
	firstSite int
	previous  *copyRun
}

// routeOf is nil if nothing was ever copied that way.
func (a *Audit) routeOf(source, target Place) *route {
	for i := range a.routes {
		if r := &a.routes[i]; r.source == source && r.target == target {
			return r
		}
	}
	return nil
}

func (a *Audit) route(source, target Place, translates bool) *route {
	if r := a.routeOf(source, target); r != nil {
		return r
	}
	a.routes = append(a.routes, route{source: source, target: target, translates: translates})
	return &a.routes[len(a.routes)-1]
}

func (r *route) add(run copyRun) {
	run.previous = r.latest
	if last := r.latest; last != nil && run.continues(last) {
		run.source.From = last.source.From
		run.target.From = last.target.From
		run.previous = last.previous
	}
	r.latest = &run
	r.sourceEnd = max(r.sourceEnd, run.source.To)
}

func (run *copyRun) continues(last *copyRun) bool {
	isAlike := last.repeated == run.repeated && last.firstSite == run.firstSite
	return isAlike && last.source.precedes(run.source) && last.target.precedes(run.target)
}

func (r *Range) precedes(next Range) bool { return r.Epoch == next.Epoch && r.To == next.From }

// pairs calls a function with each run of records that two partitions have in common, whichever of
// them was the source.
func (a *Audit) pairs(here, there Place, visit func(here, there Range)) {
	for i := range a.routes {
		r := &a.routes[i]
		forward := r.source == here && r.target == there
		backward := r.source == there && r.target == here
		for run := r.latest; run != nil && (forward || backward); run = run.previous {
			if forward {
				visit(run.source, run.target)
			} else {
				visit(run.target, run.source)
			}
		}
	}
}

// twins returns where another partition has had a record, the latest copy first. The epoch of a
// deleted record is log.UndefinedEpoch.
func (a *Audit) twins(here, there Place, x Origin) (list []Origin) {
	a.pairs(here, there, func(own, other Range) {
		if own.From <= x.Offset && x.Offset < own.To &&
			(x.Epoch == own.Epoch || x.Epoch == log.UndefinedEpoch) {
			list = append(list,
				Origin{Offset: other.From + x.Offset - own.From, Epoch: other.Epoch})
		}
	})
	return list
}

// MirrorFetched notes that a mirror has appended some offsets of another cluster to its log.
func (a *Audit) MirrorFetched(source int, target Place, l *log.Log, from, to int64) {
	r := a.route(Place{Cluster: source, TP: target.TP}, target, false)
	for b := range batchesIn(l, from, to) {
		same := Range{TP: target.TP, From: b.BaseOffset, To: b.LastOffset() + 1,
			Epoch: b.LeaderEpoch}
		r.add(copyRun{source: same, target: same})
		a.copiedEpoch(source, target, b.LeaderEpoch)
	}
}

// Mirror is the direction in which a topic was last mirrored between two clusters.
type Mirror struct {
	Name           string
	Topic          int32
	Source, Target int
}

// Replacing returns a new list, with the mirror in place of any other between its clusters.
func (m Mirror) Replacing(list []Mirror) []Mirror {
	return append(slices.DeleteFunc(slices.Clone(list), func(old Mirror) bool {
		isSameWay := old.Source == m.Source && old.Target == m.Target
		isReverse := old.Source == m.Target && old.Target == m.Source
		return old.Topic == m.Topic && (isSameWay || isReverse)
	}), m)
}

// MirrorStarted notes that a topic has the same offsets and leader epochs in two clusters.
func (a *Audit) MirrorStarted(m Mirror) { a.mirrors = m.Replacing(a.mirrors) }

// Mirrors includes those that were stopped or deleted. The list must not be changed.
func (a *Audit) Mirrors() []Mirror { return a.mirrors }

func (a *Audit) isMirrored(topic int32) bool {
	return slices.ContainsFunc(a.mirrors, func(m Mirror) bool { return m.Topic == topic })
}

// MakerBatch is a batch of copies in a request of MirrorMaker 2, which can outlive that process.
type MakerBatch struct {
	Message        int64
	Maker          string
	Source, Target Place
	Origins        []Origin
	Data           []byte
	// Retry is set if its producer has sent it before.
	Retry bool
}

// MakerAssigned notes that MirrorMaker 2 copies one partition to another, though it may be empty.
func (a *Audit) MakerAssigned(source, target Place) { a.route(source, target, true) }

// MakerSent notes a batch that is on its way.
func (a *Audit) MakerSent(b MakerBatch) { a.makerBatches = append(a.makerBatches, b) }

// makerBatch finds a batch, or returns nil. A long burst keeps them all, in the order of their
// messages.
func (a *Audit) makerBatch(message int64, tp api.TP) *MakerBatch {
	i, _ := slices.BinarySearchFunc(a.makerBatches, message,
		func(b MakerBatch, message int64) int { return cmp.Compare(b.Message, message) })
	for ; i < len(a.makerBatches) && a.makerBatches[i].Message == message; i++ {
		if a.makerBatches[i].Target.TP == tp {
			return &a.makerBatches[i]
		}
	}
	return nil
}

// MakerAppended notes that a request of MirrorMaker 2 has reached a leader's log. A record is a
// duplicate if that log has it already, outside an aborted transaction.
func (a *Audit) MakerAppended(now api.Time, message int64, at Range, l *log.Log) {
	b := a.makerBatch(message, at.TP)
	if b == nil {
		return // it is for one of MirrorMaker's own topics
	}
	a.WroteIn(b.Target.Cluster, at.TP, at.Epoch)
	r := a.route(b.Source, b.Target, true)
	for n, x := range b.Origins {
		written := Origin{Offset: at.From + int64(n), Epoch: at.Epoch}
		run := copyRun{source: x.in(b.Source.TP), target: written.in(at.TP),
			firstSite: a.firstSite(b.Source, x)}
		if first := a.firstCopy(r, x, l); first >= 0 {
			run.repeated = true
			a.reportCopy(now, b, n, written, first)
		}
		r.add(run)
	}
}

func (x Origin) in(tp api.TP) Range {
	return Range{TP: tp, From: x.Offset, To: x.Offset + 1, Epoch: x.Epoch}
}

// firstCopy returns the offset at which the target's log has a record of the source, or -1.
func (a *Audit) firstCopy(r *route, x Origin, l *log.Log) int64 {
	if x.Offset >= r.sourceEnd && !a.copies(r.target, r.source) {
		return -1
	}
	for _, twin := range slices.Backward(a.twins(r.source, r.target, x)) {
		if at := twin.in(r.target.TP); at.keptTo(l) == at.To && !abortedIn(l).at(at.From) {
			return at.From
		}
	}
	return -1
}

// copies reports whether one partition is copied to another, or has been.
func (a *Audit) copies(source, target Place) bool { return a.routeOf(source, target) != nil }

// reportCopy counts record n of a batch as a duplicate of the one at the offset first.
func (a *Audit) reportCopy(now api.Time, b *MakerBatch, n int, at Origin, first int64) {
	cause := Cause{Reason: makerRestarted, Client: b.Maker}
	switch {
	case a.copies(b.Target, b.Source):
		cause.Reason = makerLoop
	case b.Retry:
		cause.Reason = makerRetried
	}
	a.report(Damage{Kind: Duplicated, Cluster: b.Target.Cluster, TP: b.Target.TP, Cause: cause,
		At: now, Count: 1, From: at.Offset, To: at.Offset + 1}, at.Epoch, func(int64) []Record {
		r := Describe(&decode(b.Data)[n], at.Epoch)
		r.Offset, r.Related = at.Offset, first
		return []Record{r}
	})
}
