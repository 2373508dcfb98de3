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

// Loss says why a tombstone will never reach a copy. It has the fields of the Gap that holds the
// tombstone, in a form that can be compared. The zero value says that the run has recorded none.
type Loss struct {
	Source            Place
	Removal, Obstacle string
	ByCleaner         bool
}

// lossOf is zero unless a log on the way to a place has removed a tombstone before it was copied.
func (t *Table) lossOf(tombstone *Row, at Place) Loss {
	if tombstone == nil {
		return Loss{}
	}
	for i, gap := range slices.Concat(t.Gaps, t.cleanerGaps) {
		if !slices.Contains(gap.Rows, tombstone) || t.hasReached(gap.Target, tombstone) {
			continue
		}
		isUpstream := t.upstreamOf(at)
		for _, way := range t.routes {
			if way.source == gap.Source && way.target.Cluster == gap.Target &&
				isUpstream[way.target] {
				return Loss{Source: gap.Source, Removal: gap.Removal, Obstacle: gap.Obstacle,
					ByCleaner: i >= len(t.Gaps)}
			}
		}
	}
	return Loss{}
}

// isUncopiedTombstone reports whether a write is a tombstone that some cluster has never had.
func (t *Table) isUncopiedTombstone(own *write, clusters int) bool {
	for cluster := range clusters {
		if own.row.Tombstone && !t.hasReached(cluster, own.row) {
			return true
		}
	}
	return false
}

// noteGaps adds to a list those of the writes that a leader has just removed which have not reached
// a mirror of its partition.
func (l *Ledger) noteGaps(list *[]Gap, w *world.World, r *replica, passed []*write) {
	leader, _ := w.ActiveLeader(r.broker.Cluster(), r.TP)
	if len(w.Clusters) < 2 || leader != r.broker || len(passed) == 0 {
		return
	}
	for _, m := range w.Mirroring() {
		for _, p := range m.Partitions {
			if Place(p.Source) == r.place() && p.Obstacle.Reason != "mirror-stopped" {
				l.table.addGap(list, Gap{Source: r.place(), Target: m.Target,
					Obstacle: string(p.Obstacle.Reason)}, passed)
			}
		}
	}
}

func (t *Table) addGap(list *[]Gap, next Gap, passed []*write) {
	for _, own := range passed {
		isData := own.row.Marker == "" && own.AbortedBy == "" && own.row.Step > 0
		if !isData || t.hasReached(next.Target, own.row) {
			continue
		}
		next.Removal = own.Reason()
		i := slices.IndexFunc(*list, func(old Gap) bool {
			return old.Source == next.Source && old.Target == next.Target &&
				old.Removal == next.Removal && old.Obstacle == next.Obstacle
		})
		if i < 0 {
			i, *list = len(*list), append(*list, next)
		}
		(*list)[i].Rows = append((*list)[i].Rows, own.row)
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
