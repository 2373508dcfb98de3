package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/record"
)

func (at groupPartition) place() Place { return Place{Cluster: at.cluster, TP: at.tp} }

// elsewhere returns the partitions that MirrorMaker 2 copies this one to or from, and that the
// group has read. Under a mirror, both clusters share one progress instead.
func (a *Audit) elsewhere(at groupPartition) (list []groupPartition) {
	for i := range a.routes {
		r := &a.routes[i]
		other := r.source
		if other == at.place() {
			other = r.target
		} else if r.target != at.place() {
			continue
		}
		there := groupPartition{cluster: other.Cluster, group: at.group, tp: other.TP}
		if r.translates && a.progressOf(there) != nil {
			list = append(list, there)
		}
	}
	return list
}

// receivedElsewhere finds a record that a group has received in another cluster.
func (a *Audit) receivedElsewhere(at groupPartition,
	x Origin) (there Place, offset int64, ok bool) {
	for _, other := range a.elsewhere(at) {
		for _, twin := range a.twins(at.place(), other.place(), x) {
			epoch := a.epochID(other.cluster, other.tp, twin.Epoch)
			if a.reads(at.group, other.tp, epoch).has(twin.Offset) {
				return other.place(), twin.Offset, true
			}
		}
	}
	return there, 0, false
}

// SyncLookup says why a group's offset has not been carried from another cluster past a record,
// which has one offset there and one here. Both are noRecord if it is asked of any offset.
type SyncLookup = func(from Place, there, here int64) Cause

const noRecord = -1

func syncCause(lookup SyncLookup, from Place, there, here int64) (c Cause) {
	if lookup != nil {
		c = lookup(from, there, here)
	}
	c.Broker = api.Controller(from.Cluster)
	return c
}

// settledElsewhere reports whether a group that has moved has dealt with a record in the other
// cluster, or with another copy of it in this one.
func (a *Audit) settledElsewhere(p *progress, x Origin) bool {
	for _, other := range a.elsewhere(p.groupPartition) {
		for _, twin := range a.twins(p.place(), other.place(), x) {
			if a.isSettled(other, twin) ||
				slices.ContainsFunc(a.twins(other.place(), p.place(), twin), func(y Origin) bool {
					return y.Offset != x.Offset && a.isSettled(p.groupPartition, y)
				}) {
				return true
			}
		}
	}
	return false
}

// isSettled reports whether a record was processed or counted, is in a batch, or precedes a group.
func (a *Audit) isSettled(at groupPartition, x Origin) bool {
	p := a.progressOf(at)
	r := epochRange{interval{x.Offset, x.Offset + 1}, a.epochID(at.cluster, at.tp, x.Epoch)}
	return !p.hidden.has(x.Offset) && len(a.openIn(p, p.sinceOrigin(r))) == 0
}

// noteHidden finds the aborted copies that a group passes unseen, up to an offset. They are no
// skips, but neither do they stand for the records, which MirrorMaker 2 copies again.
func (a *Audit) noteHidden(p *progress, at *Position, to int64) {
	isCopy := func(r route) bool { return r.translates && r.target == p.place() }
	if !slices.ContainsFunc(a.routes, isCopy) {
		return
	}
	aborted := abortedIn(at.Log)
	for b := range batchesIn(at.Log, p.checked, to) {
		if !aborted.has(b) {
			continue
		}
		visible := false
		at.Read(b.BaseOffset, func(x *record.Record) bool {
			visible = x.Offset <= b.LastOffset()
			return false
		})
		if !visible {
			p.hidden.add(b.BaseOffset, b.LastOffset()+1)
		}
	}
}

// isOtherEnd reports whether a group reads the same records in two partitions.
func (a *Audit) isOtherEnd(x, y groupPartition) bool {
	return x.group == y.group && (a.copies(x.place(), y.place()) || a.copies(y.place(), x.place()))
}

// GroupMoved notes that a group which reads the records of both clusters has changed its cluster.
// From now on, no record of a topic that is new to it precedes it.
func (a *Audit) GroupMoved(group string) {
	if !slices.Contains(a.movedGroups, group) {
		a.movedGroups = append(slices.Clip(a.movedGroups), group)
	}
}
