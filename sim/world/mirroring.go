package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/audit"
)

// Mirroring compares the logs of two clusters that a mirror (KIP-1279) or MirrorMaker 2 joins. For
// example, if the mirror is stopped while B lacks three acknowledged records that A still serves,
// those three are stranded.
//
// The picture, the verdict and the advice all read this one comparison. It sees the disks of a
// cluster that is down, which no real tool can.
type Mirroring struct {
	Name        string
	MirrorMaker bool
	// Source and Target are clusters. Of a reversed mirror, only the latest direction counts.
	Source, Target int
	// Stopped is set if a mirror has been stopped for all its partitions.
	Stopped bool
	// StoppedEarly is set if records that are stranded in the source were acknowledged before that.
	StoppedEarly bool
	// Loops is set while two running MirrorMakers copy a topic into each other, without end.
	Loops bool
	// CanFailOver is set while clients wait for a partition that is offline in the source, and has
	// a leader in the target.
	CanFailOver bool
	// Uncounted are the groups that have moved to the target's own topic of the source's name, and
	// do not read MirrorMaker's copy. What they miss is in none of the counts.
	Uncounted []string
	// StrandedBy is the obstacle of the records that are stranded in the source.
	StrandedBy Obstacle
	// MirrorCounts is the sum over the Partitions.
	MirrorCounts
	Partitions []MirroredPartition
	Clients    []ClientSite
}

// MirrorCounts are numbers of records, without markers and aborted records. An offline partition
// counts by the most advanced log on its disks.
type MirrorCounts struct {
	// OnlyInSource and OnlyInTarget are in one log and missing from the other, unless retention or
	// compaction has removed them there. Under MirrorMaker 2, OnlyInTarget includes the target's
	// own topic of the source's name.
	OnlyInSource, OnlyInTarget int64
	// TwiceInTarget are the further copies of records that had been copied before.
	TwiceInTarget int64
	// Lag is OnlyInSource without what a running leader has not committed, and 0 after a stop.
	Lag int64
	// StrandedInSource is what a stopped mirror has left there, or what cannot follow the clients
	// to the target. StrandedInTarget is what the clients have left there. Both have only records
	// that were reported as written, and do not count as lost.
	StrandedInSource, StrandedInTarget int64
	// Skipped and Reread count what groups have suffered so far, in either cluster.
	Skipped, Reread int64
}

// MirroredPartition is a partition and its copy.
type MirroredPartition struct {
	// Target's topic is -1 until MirrorMaker 2 has created it.
	Source, Target audit.Place
	MirrorCounts
	// Unfetched is the lag that a mirror can see. It leaves out the records at whose offsets the
	// target has others.
	Unfetched int64
	// Age is that of the first record that is only in the source.
	Age api.Span
	// Obstacle is what keeps records from being copied, if anything does.
	Obstacle Obstacle
}

// ClientSite is a producer or a group member that uses a mirrored topic, and its cluster.
type ClientSite struct {
	Name string
	// Group is empty for a producer.
	Group   string
	Cluster int
	Running bool
}

// Mirroring compares the clusters as they are now: one entry for each mirror, and then one for each
// MirrorMaker 2 that has a topic to copy.
func (w *World) Mirroring() (list []Mirroring) {
	for _, r := range w.routes() {
		i := slices.IndexFunc(list, func(m Mirroring) bool {
			return m.Name == r.name && m.MirrorMaker == (r.maker != nil) &&
				m.Source == r.source.cluster && m.Target == r.target.cluster
		})
		if i < 0 {
			i = len(list)
			list = append(list, Mirroring{Name: r.name, MirrorMaker: r.maker != nil,
				Source: r.source.cluster, Target: r.target.cluster, Stopped: true})
		}
		w.addRoute(&list[i], &r)
	}
	return list
}

func (w *World) addRoute(m *Mirroring, r *route) {
	clients := w.clientsOf(r)
	m.Loops = m.Loops || r.loops
	for _, c := range clients {
		if !slices.Contains(m.Clients, c.ClientSite) {
			m.Clients = append(m.Clients, c.ClientSite)
		}
		if w.bypassesCopy(r, clients, c) && !slices.Contains(m.Uncounted, c.Group) {
			m.Uncounted = append(m.Uncounted, c.Group)
		}
	}
	for n := range max(w.partitionsOf(r.source), w.partitionsOf(r.target), w.partitionsOf(r.own)) {
		p := w.comparePartition(r, n, clients)
		m.Partitions = append(m.Partitions, p)
		m.add(p.MirrorCounts)
		m.Stopped = m.Stopped && p.Obstacle.Reason == mirrorStopped
		if p.StrandedInSource > 0 {
			m.StrandedBy = p.Obstacle
			m.StoppedEarly = m.StoppedEarly || w.isStoppedEarly(&p)
		}
		if w.isOffline(p.Source) && w.leaderOf(p.Target) != 0 && clients.runIn(r.source.cluster) {
			m.CanFailOver = true
		}
	}
}

func (w *World) isStoppedEarly(p *MirroredPartition) bool {
	return p.Obstacle.Reason == mirrorStopped && w.observed.audit.HasLeftBehind(p.Source)
}

func (c *MirrorCounts) add(more MirrorCounts) {
	c.OnlyInSource += more.OnlyInSource
	c.OnlyInTarget += more.OnlyInTarget
	c.TwiceInTarget += more.TwiceInTarget
	c.Lag += more.Lag
	c.StrandedInSource += more.StrandedInSource
	c.StrandedInTarget += more.StrandedInTarget
	c.Skipped += more.Skipped
	c.Reread += more.Reread
}

func (w *World) comparePartition(r *route, n int32, clients routeClients) MirroredPartition {
	a := &w.observed.audit
	source, target := w.side(r.source, n), w.side(r.target, n)
	ahead := a.Surplus(source, target)
	p := MirroredPartition{Source: source.Place, Target: target.Place}
	p.OnlyInSource = ahead.Records
	p.TwiceInTarget = a.Repeated(source.Place, target)
	p.Skipped = a.Damaged(audit.Skipped, source.Place, target.Place)
	p.Reread = a.Damaged(audit.Reread, source.Place, target.Place)
	if ahead.Records > 0 {
		p.Age = api.Span(w.Now - ahead.Since)
	}
	p.Obstacle = w.copyObstacle(r, &p, ahead.First)
	switch {
	case p.Obstacle.Reason == mirrorStopped:
		p.StrandedInSource = ahead.Promised
	case w.leaderOf(source.Place) != 0:
		p.Lag = ahead.Records - ahead.Uncommitted
	default:
		p.Lag = ahead.Records
	}
	p.Unfetched = p.Lag
	if r.maker == nil {
		p.Unfetched = max(p.Lag-ahead.Displaced, 0)
	}
	if p.Lag > 0 && p.Obstacle.Reason != "" && !endsByItself(p.Obstacle) &&
		clients.haveLeft(r.source) {
		p.StrandedInSource = ahead.Promised
	}
	for _, at := range []clusterTopic{r.target, r.own} {
		extra := a.Surplus(w.side(at, n), source)
		p.OnlyInTarget += extra.Records
		if clients.haveLeft(at) && !r.returns {
			p.StrandedInTarget += extra.Promised
		}
	}
	return p
}

func (w *World) side(t clusterTopic, partition int32) audit.Side {
	tp := api.TP{Topic: t.topic, Partition: partition}
	return audit.Side{Place: audit.Place{Cluster: t.cluster, TP: tp},
		Log: w.Clusters[t.cluster].BestLog(tp)}
}

// BestLog is the log of a partition's leader or, if there is none, the most advanced one on any
// disk. It is nil if the cluster lacks the partition.
func (c *Cluster) BestLog(tp api.TP) (best *log.Log) {
	if c.Partition(tp.Topic, tp.Partition) == nil {
		return nil
	}
	if r := c.LeaderReplica(tp.Topic, tp.Partition); r != nil {
		return r.Log
	}
	for _, b := range c.Brokers {
		r := b.Replica(tp.Topic, tp.Partition)
		if r != nil && (best == nil || isAhead(r.Log, best)) {
			best = r.Log
		}
	}
	return best
}

// isAhead compares the last records of two replicas, by leader epoch and then by offset.
func isAhead(l, other *log.Log) bool {
	epoch, _ := l.Epochs.EpochAt(l.EndOffset - 1)
	otherEpoch, _ := other.Epochs.EpochAt(other.EndOffset - 1)
	return epoch > otherEpoch || epoch == otherEpoch && l.EndOffset > other.EndOffset
}
