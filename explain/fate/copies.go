package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/sim/world"
)

// Gap is records that a source partition has deleted before its mirror got them. No log can show
// that afterwards, so it is noted when the records are deleted.
type Gap struct {
	Source Place
	Target int
	Rows   []*Row
	// Removal is the Reason of their cells. Obstacle is what kept the mirror from copying them at
	// that time, if that is known.
	Removal, Obstacle string
}

// hasReached reports whether any log of a cluster has had a record.
func (t *Table) hasReached(cluster int, row *Row) bool {
	return slices.ContainsFunc(t.logs,
		func(r *replica) bool { return r.broker.Cluster() == cluster && r.of[row] != nil })
}

// noteGaps notes those of the writes that a leader has just deleted which have not reached a mirror
// of its partition.
func (l *Ledger) noteGaps(w *world.World, r *replica, passed []*write) {
	leader, _ := w.ActiveLeader(r.broker.Cluster(), r.TP)
	if len(w.Clusters) < 2 || leader != r.broker || len(passed) == 0 {
		return
	}
	for _, m := range w.Mirroring() {
		for _, p := range m.Partitions {
			if Place(p.Source) == r.place() && p.Obstacle.Reason != "mirror-stopped" {
				l.table.addGap(Gap{Source: r.place(), Target: m.Target,
					Obstacle: string(p.Obstacle.Reason)}, passed)
			}
		}
	}
}

func (t *Table) addGap(next Gap, passed []*write) {
	for _, own := range passed {
		isData := own.row.Marker == "" && own.AbortedBy == "" && own.row.Step > 0
		if !isData || t.hasReached(next.Target, own.row) {
			continue
		}
		next.Removal = own.Reason()
		i := slices.IndexFunc(t.Gaps, func(old Gap) bool {
			return old.Source == next.Source && old.Target == next.Target &&
				old.Removal == next.Removal && old.Obstacle == next.Obstacle
		})
		if i < 0 {
			i, t.Gaps = len(t.Gaps), append(t.Gaps, next)
		}
		t.Gaps[i].Rows = append(t.Gaps[i].Rows, own.row)
	}
}

// closeGaps leaves out the records that have reached the target after all, because they were on
// their way when the source deleted them. It lists a duplicated record once.
func (t *Table) closeGaps() {
	for i := range t.Gaps {
		gap, isListed := &t.Gaps[i], map[*Row]bool{}
		gap.Rows = slices.DeleteFunc(gap.Rows, func(row *Row) bool {
			wasListed := isListed[row]
			isListed[row] = true
			return wasListed || t.hasReached(gap.Target, row)
		})
	}
	t.Gaps = slices.DeleteFunc(t.Gaps, func(gap Gap) bool { return len(gap.Rows) == 0 })
}

// A throttle counts as a mirror's obstacle if it has held the mirror back within this time.
const throttledWithin = 10 * api.Second

// noteMirrorState keeps what was in the way of a mirror when its stop began.
func (l *Ledger) noteMirrorState(w *world.World, e *event.Event) {
	if mirror.State(e.To) != mirror.Stopping || e.From == e.To {
		return
	}
	image := w.Clusters[e.Node.Cluster()].Image()
	link := image.Mirror(image.Topics[e.Topic].Mirror)
	var obstacle string
	switch {
	case mirror.State(e.From) == mirror.Paused:
		obstacle = "mirror-paused"
	case link != nil && w.Net.IsCut(e.Node, w.Clusters[link.Source].Brokers[0].ID):
		obstacle = "clusters-cut"
	case w.Broker(e.Node).Throttled(w.Now.Add(-throttledWithin)):
		obstacle = "mirror-throttled"
	}
	l.table.stoppedBehind[Place{Cluster: e.Node.Cluster(), TP: partitionOf(e)}] = obstacle
}

// StoppedBehind is the obstacle that was in a mirror's way at the failover which has caused some
// damage. It is empty unless all the entries come from a failover and have the same obstacle.
func (t *Table) StoppedBehind(entries []world.Damage) string {
	var copies []Place
	for _, d := range entries {
		if d.Cause.Reason != "failover" {
			return ""
		}
		copies = append(copies, Place{Cluster: d.Cluster, TP: d.TP})
	}
	return t.commonObstacle(copies)
}

// StrandedBehind is the same for the partitions in which a mirror has left stranded records.
func StrandedBehind(t *Table, m *world.Mirroring) string {
	var copies []Place
	for _, p := range m.Partitions {
		if p.StrandedInSource > 0 {
			copies = append(copies, Place(p.Target))
		}
	}
	return t.commonObstacle(copies)
}

func (t *Table) commonObstacle(copies []Place) (obstacle string) {
	for i, at := range copies {
		if i > 0 && t.stoppedBehind[at] != obstacle {
			return ""
		}
		obstacle = t.stoppedBehind[at]
	}
	return obstacle
}
