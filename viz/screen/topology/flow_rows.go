package topology

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/planner"
	"highwater/viz/view"
)

// host is a box that contains logs: one broker or, with the ID 0, all of them.
type host struct {
	broker api.NodeID
	owners []string // the names whose outcome it holds
	rows   []logRow

	*planner.Broker
	others draw.Box // the line that lists the partitions without a row
}

// logRow is the place of one log.
type logRow struct {
	// choices has one partition, or several that the scene adds. Of those it shows the longest.
	choices []api.TP
	quiet   bool // it has no record of the subject, and is drawn low
	first   bool // of its partition: it has the offsets or the LSO's flag
	read    bool // it leads at some stop, and so has room for pointers

	box, above, segments, cleaner, pointers draw.Box
}

// leaderHosts is one box with the leaders' logs, in a limited number of rows.
func (c *cast) leaderHosts(rowsMost int) []host {
	all := host{}
	for _, id := range cluster.Brokers(c.stops[0].After) {
		all.owners = append(all.owners, id.String())
	}
	aside := !c.stops[0].Cue.Subject.HasAll() &&
		slices.ContainsFunc(c.partitions, func(p castPartition) bool { return p.named > 0 })
	added := logRow{choices: c.takingTurns(), quiet: aside}
	var pointedAt []api.TP
	for _, p := range c.partitions {
		all.owners = append(all.owners, p.topic)
		if p.pointedAt {
			pointedAt = append(pointedAt, p.tp)
		}
		if slices.Contains(added.choices, p.tp) {
			added.quiet = added.quiet && p.named == 0
			continue
		}
		all.rows = append(all.rows,
			logRow{choices: []api.TP{p.tp}, quiet: aside && p.named == 0, first: true, read: true})
	}
	if len(added.choices) > 0 {
		all.rows = append(all.rows, added)
	}
	for i := len(all.rows) - 1; i >= 0 && len(all.rows) > rowsMost; i-- {
		if !slices.ContainsFunc(pointedAt, all.rows[i].mayShow) {
			all.rows = slices.Delete(all.rows, i, i+1)
		}
	}
	all.rows = all.rows[:min(len(all.rows), rowsMost)]
	return []host{all}
}

// takingTurns lists the partitions that the scene adds, if they are many and can share one row: at
// no stop do two of them have records.
func (c *cast) takingTurns() (added []api.TP) {
	const ownRowsMost = 2
	for _, p := range c.partitions {
		if len(p.leaders) < len(c.stops) {
			added = append(added, p.tp)
		}
	}
	twoHaveRecords := func(stop *view.Input) bool {
		isEmpty := func(tp api.TP) bool { return endOffset(stop.After, tp) == 0 }
		return len(slices.DeleteFunc(slices.Clone(added), isEmpty)) > 1
	}
	if len(added) <= ownRowsMost || c.anyStop(twoHaveRecords) {
		return nil
	}
	return added
}

// replicaHosts is a box for each broker with its replicas, or nil if those are too many.
func (c *cast) replicaHosts() (hosts []host) {
	const replicaRowsMost = 6
	rows := 0
	for _, p := range c.partitions {
		for _, id := range p.replicas {
			h := findOrAdd(&hosts, host{broker: id, owners: []string{id.String()}},
				func(h host) bool { return h.broker == id })
			h.rows = append(h.rows, logRow{choices: []api.TP{p.tp},
				first: id == slices.Min(p.replicas), read: slices.Contains(p.leaders, id)})
			rows++
		}
	}
	if rows > replicaRowsMost && !c.live {
		return nil
	}
	sorting.Stable(hosts, func(a, b host) int { return cmp.Compare(a.broker, b.broker) })
	return hosts
}

// sharedRow stands for the logs of a host that are side by side.
func (h *host) sharedRow() (shared logRow) {
	for _, row := range h.rows {
		shared.first, shared.read = shared.first || row.first, shared.read || row.read
	}
	return shared
}

// columnOf is a partition's part of a row that spans the logs. Unless they are side by side, that
// is all of it.
func (l *flowLayout) columnOf(tp api.TP, row draw.Box) draw.Box {
	if l.sideBySide {
		pitch := (row.W + flowGap) / float32(len(l.partitions))
		row.X += float32(pitch * float32(slices.Index(l.partitions, tp)))
		row.W = pitch - flowGap
	}
	return row
}

func (r *logRow) mayShow(tp api.TP) bool { return slices.Contains(r.choices, tp) }

// partitionAt is the partition that the row shows on the way to a stop.
func (r *logRow) partitionAt(stop *world.World) api.TP {
	return slices.MaxFunc(r.choices, func(a, b api.TP) int {
		return cmp.Compare(endOffset(stop, a), endOffset(stop, b))
	})
}

// rowOn finds the row of a broker's own box that shows a partition, or returns nil.
func (l *flowLayout) rowOn(tp api.TP, broker api.NodeID) *logRow {
	for _, h := range l.hosts {
		for i := range h.rows {
			if h.broker == broker && h.rows[i].mayShow(tp) {
				return &h.rows[i]
			}
		}
	}
	return nil
}

// countRows counts the rows that pass a test.
func (l *flowLayout) countRows(test func(logRow) bool) (n int) {
	for _, h := range l.hosts {
		for _, row := range h.rows {
			if test(row) {
				n++
			}
		}
	}
	return n
}

// byBroker reports whether each broker has a box of its own.
func (l *flowLayout) byBroker() bool { return l.hosts[0].broker != 0 }
