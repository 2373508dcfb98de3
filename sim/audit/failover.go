package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// FailedOver makes a mirror's destination responsible for what was written so far.
func (a *Audit) FailedOver(tp api.TP, destination int) {
	for i := range a.written {
		if a.written[i].TP == tp {
			a.written[i].cluster, a.written[i].failedOver = destination, true
		}
	}
}

// MirrorRestarted undoes FailedOver: the destination may now truncate what it had copied, so the
// cluster that wrote those records is responsible for them again.
func (a *Audit) MirrorRestarted(tp api.TP, destination int) {
	for i := range a.written {
		if r := &a.written[i]; r.TP == tp && r.cluster == destination {
			r.cluster, r.failedOver = r.origin, false
		}
	}
}

// miss is records of one write that a mirror's destination lacked at a failover. Their source
// decides what they are: stranded once it is seen to serve them, and lost until then. The audit
// keeps a miss only while it counts as lost and its source has had no leader.
type miss struct {
	Range
	write       *Write
	destination int
	unanswered  bool
	foundAt     api.Time
}

func (m *miss) cause() Cause {
	return Cause{Reason: failover, Broker: api.Controller(m.write.Cluster), Acks: m.write.Acks}
}

// settle hands back to the source what it serves of a miss, and counts the rest as lost. The log is
// that of the source's leader, or nil.
func (a *Audit) settle(m miss, source *log.Log) {
	if source == nil {
		a.countLost(m.foundAt, m.destination, m.Range, m.write, m.cause())
		a.misses = append(a.misses, m)
		return
	}
	served, before, after := m.Range, m.Range, m.Range
	served.From, served.To = min(max(m.From, source.LogStart), m.To), m.keptTo(source)
	before.To, after.From = served.From, served.To
	a.countLost(m.foundAt, m.destination, before, m.write, m.cause())
	a.countLost(m.foundAt, m.destination, after, m.write, m.cause())
	if served.From < served.To {
		a.watch(writtenRange{Range: served, cluster: m.write.Cluster, origin: m.write.Cluster,
			unanswered: m.unanswered, leftBehind: true})
	}
}

// reopenMisses returns the misses whose source has a leader again. They no longer count as lost,
// and must be settled anew.
func (a *Audit) reopenMisses(leaderOf func(cluster int, tp api.TP) Leader) (reopened []miss) {
	a.misses = slices.DeleteFunc(a.misses, func(m miss) bool {
		hasReturned := leaderOf(m.write.Cluster, m.TP).Log != nil
		if hasReturned {
			reopened = append(reopened, m)
		}
		return hasReturned
	})
	for i := range reopened {
		a.withdrawDamage(&reopened[i])
	}
	if reopened != nil {
		a.withdrawRuns(reopened)
	}
	return reopened
}

// withdrawDamage takes a miss out of the total, and out of its entry if that is still remembered.
func (a *Audit) withdrawDamage(m *miss) {
	a.Lost -= m.To - m.From
	i := slices.IndexFunc(a.damage, func(d Damage) bool {
		isAlike := d.Cluster == m.destination && d.TP == m.TP && d.Cause == m.cause()
		return isAlike && d.At <= m.foundAt && m.foundAt <= d.grewAt
	})
	if i < 0 {
		return
	}
	entry := &a.damage[i]
	entry.Count -= m.To - m.From
	entry.Records = slices.DeleteFunc(slices.Clone(entry.Records), func(r Record) bool {
		return r.Epoch == m.Epoch && m.From <= r.Offset && r.Offset < m.To
	})
	if entry.Count == 0 {
		a.damage = slices.Delete(a.damage, i, i+1)
	}
}

// withdrawRuns rebuilds the list of runs, which clones share, without those of some misses.
func (a *Audit) withdrawRuns(misses []miss) {
	isWithdrawn := map[Range]bool{}
	for _, m := range misses {
		isWithdrawn[m.Range] = true
	}
	var kept []Run
	for r := a.latestRun; r != nil; r = r.previous {
		isMiss := r.Kind == Lost && r.Origin != r.Cluster
		if !isMiss || !isWithdrawn[r.Range] {
			kept = append(kept, *r)
		}
	}
	a.latestRun = nil
	for i := len(kept) - 1; i >= 0; i-- {
		kept[i].previous, a.latestRun = a.latestRun, &kept[i]
	}
}

// HasLeftBehind reports whether a source keeps records that were missing at a failover.
func (a *Audit) HasLeftBehind(source Place) bool {
	return slices.ContainsFunc(a.written, func(r writtenRange) bool {
		return r.leftBehind && r.origin == source.Cluster && r.TP == source.TP
	})
}
