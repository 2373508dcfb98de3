package audit

import (
	"slices"

	"highwater/core/api"
)

// groupPartition names a partition as one group reads it.
type groupPartition struct {
	cluster int
	group   string
	tp      api.TP
}

// gap is the time for which no member of a group had a partition.
type gap struct {
	groupPartition
	// changedAt is when the partition last lost its owner, if open, or else when it got one.
	changedAt api.Time
	open      bool
	// total is the length of the closed gaps of the group's latest series of rebalances, and last
	// that of the one that ended at changedAt.
	total, last api.Span
}

const (
	// seriesEnd is for how long all partitions must have owners for a series of rebalances to end.
	seriesEnd = 30 * api.Second
	// seriesKept is for how long its gaps are reported after that.
	seriesKept = 2 * api.Minute
)

// Unowned notes that no running member has a partition any more. It counts only once the group has
// received records.
func (a *Audit) Unowned(now api.Time, cluster int, group string, tp api.TP) {
	if !slices.ContainsFunc(a.readers, func(r reader) bool { return r.Group == group }) {
		return
	}
	if !a.gapWithin(seriesEnd, now, cluster, group) {
		a.gaps = slices.DeleteFunc(a.gaps,
			func(g gap) bool { return g.cluster == cluster && g.group == group })
	}
	if g := a.gap(cluster, group, tp); g == nil {
		a.gaps = append(a.gaps, gap{groupPartition: groupPartition{cluster, group, tp},
			changedAt: now, open: true})
	} else if !g.open {
		g.changedAt, g.open = now, true
	}
}

// Owned notes that a partition has an owner. It was not without one while the group read it in
// another cluster.
func (a *Audit) Owned(now api.Time, cluster int, group string, tp api.TP) {
	if g := a.gap(cluster, group, tp); g != nil && g.open {
		for _, other := range a.gaps {
			if other.open && a.isOtherEnd(g.groupPartition, other.groupPartition) {
				g.changedAt = max(g.changedAt, other.changedAt)
			}
		}
		g.last = api.Span(now - g.changedAt)
		g.changedAt, g.open, g.total = now, false, g.total+g.last
		a.Unassigned += g.last
	}
	here := groupPartition{cluster: cluster, group: group, tp: tp}
	a.gaps = slices.DeleteFunc(a.gaps,
		func(g gap) bool { return g.open && a.isOtherEnd(here, g.groupPartition) })
}

// JustUnread returns the length of a gap that has ended at this instant, or 0.
func (a *Audit) JustUnread(now api.Time, cluster int, group string, tp api.TP) api.Span {
	if g := a.gap(cluster, group, tp); g != nil && !g.open && g.changedAt == now {
		return g.last
	}
	return 0
}

func (a *Audit) gapWithin(span api.Span, now api.Time, cluster int, group string) bool {
	return slices.ContainsFunc(a.gaps, func(g gap) bool {
		return g.cluster == cluster && g.group == group &&
			(g.open || now < g.changedAt.Add(span))
	})
}

// Unread returns for how long a partition had no owner in its group's latest series of rebalances.
func (a *Audit) Unread(now api.Time, cluster int, group string, tp api.TP) api.Span {
	g := a.gap(cluster, group, tp)
	switch {
	case g == nil || !a.gapWithin(seriesKept, now, cluster, group):
		return 0
	case g.open:
		return g.total + api.Span(now-g.changedAt)
	}
	return g.total
}

func (a *Audit) gap(cluster int, group string, tp api.TP) *gap {
	for i := range a.gaps {
		if a.gaps[i].groupPartition == (groupPartition{cluster, group, tp}) {
			return &a.gaps[i]
		}
	}
	return nil
}
