package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/producer"
	"highwater/sim/audit"
	"highwater/sim/maintenance"
	"highwater/text/sorting"
)

// Stall is at least 4 seconds in which a producer had records for a partition and got no
// acknowledgement, or for which a record waited for its own, or in which something kept a group
// from reading. Those of reads are measured in whole seconds.
type Stall = audit.Stall

// Period is a stretch of time.
type Period = audit.Period

// Obstacle is why records do not move. Its Reason is a stable key, and is empty if nothing waits.
type Obstacle = audit.Obstacle

// Backlog is records that are in a log and do not get to where they are needed.
type Backlog struct {
	Records    int64
	Partitions []api.TP
	Obstacle   Obstacle
}

// Outcome is what a history has cost the applications so far. Numbers are in records. For example,
// if a leader acknowledges three records with acks=1 and crashes before a follower has the last,
// the election makes Lost 1, and Writes has the wait for that election.
//
// It is derived from the world alone, so every verdict and report of one moment agrees. It
// describes this history, and is no guarantee for another.
type Outcome struct {
	Acknowledged, Lost, Duplicated, Reordered, Reread, Skipped, Resurrected int64
	// Deleted records were reported as written, and went with their topic.
	Deleted int64
	// Failed records were reported to the application with an error, the latest with Error. Pending
	// ones are still with a producer, and Abandoned ones were when its process ended.
	Failed, Pending, Abandoned int64
	Error                      errcode.Code
	// FailedYetWritten are the Failed records that a leader has in its log. Dropped are the
	// Abandoned ones that were still in the buffer, and in no log.
	FailedYetWritten, Dropped int64
	// Unread records were deleted before a group had read them. They become Skipped when it
	// returns.
	Unread int64
	// Expired is set if the latest failure came at delivery.timeout.ms.
	Expired bool
	// Aborted counts the producers whose transaction has failed.
	Aborted int64
	// Writes and Reads are the worst stalls: an open one, or else the longest.
	Writes, Reads Stall
	// Unassigned is for how long partitions were between two owners, summed over the partitions.
	Unassigned api.Span
	// Unreadable records were acknowledged, and have long been above the high watermark or behind
	// an open transaction.
	Unreadable Backlog
	// Behind is what a group with a slow member has not processed.
	Behind Backlog
	// Unmirrored is what a mirror or MirrorMaker 2 cannot copy, or has long failed to. Stranded
	// records are in one cluster, and nothing brings them to the other. Both sum up Mirroring.
	Unmirrored Backlog
	Stranded   int64
	Mirroring  []Mirroring
	// Fragile partitions have lost replicas from their ISR, and stop at the next failure. NoQuorum
	// is set while a cluster cannot answer any failure.
	Fragile  []api.TP
	NoQuorum bool
	// SingleCopy are the Fragile partitions whose running leader is their only in-sync replica.
	SingleCopy []api.TP
	// Final is set if nothing is under way that can change the outcome without a command.
	Final bool
}

const (
	// quietTime is how long after the last damage or notable event an outcome can be final.
	quietTime = 8 * api.Second
	// unmirroredAfter is the age from which a record that a mirror lacks counts.
	unmirroredAfter = 10 * api.Second
	// A member is slow if a batch takes it longBatch. Fewer than backlogLeast records in a
	// partition are no backlog.
	longBatch    = 20 * api.Second
	backlogLeast = 5
)

// Outcome sums up the whole history.
func (w *World) Outcome() Outcome {
	a := &w.observed.audit
	o := Outcome{Acknowledged: a.Acknowledged, Lost: a.Lost, Duplicated: a.Duplicated,
		Reordered: a.Reordered, Reread: a.Reread, Skipped: a.Skipped, Failed: a.Failed,
		Deleted: a.Discarded, Error: a.LastError, Expired: a.Expired,
		Unassigned: a.Unassigned, Behind: w.behind(),
		Writes: a.WorstStall(w.Now, false, w.hindered),
		Reads:  a.WorstStall(w.Now, true, w.hindered)}
	w.alignWithDowntime(&o.Writes)
	for _, p := range w.Producers {
		o.Pending += p.Pending()
		o.Abandoned += p.Abandoned()
		if state := p.Client.Txn.State; p.Client.Config.TransactionalID != "" &&
			(state == producer.FatalError || state == producer.AbortableError) {
			o.Aborted++
		}
	}
	for _, d := range w.Damage() {
		switch d.Kind {
		case audit.Resurrected:
			o.Resurrected += d.Count
		case audit.Blocked:
			o.Unreadable.add(d.TP, d.Count, Obstacle{Reason: audit.OpenTransaction})
		}
	}
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			if id, _ := w.ActiveLeader(b.ID.Cluster(), r.TP()); id == b.ID {
				w.addUnreadable(&o, id, r)
			}
		}
	}
	w.addUnconfirmed(&o)
	w.addRisks(&o)
	w.addMirroring(&o)
	growing := o.Unreadable.Records+o.Behind.Records+o.Unmirrored.Records > 0 ||
		o.Stranded > 0 && len(w.Traffic) > 0
	o.Final = !growing && !w.continues(o.Writes) && !w.continues(o.Reads) && w.isQuiet()
	return o
}

// addUnconfirmed counts the records whose fate their application does not know.
func (w *World) addUnconfirmed(o *Outcome) {
	a := &w.observed.audit
	logOf := func(cluster int, tp api.TP) *log.Log {
		if _, r := w.ActiveLeader(cluster, tp); r != nil {
			return r.Log
		}
		return nil
	}
	o.Dropped, o.FailedYetWritten = a.Dropped, a.FailedYetWritten(logOf)
	for _, d := range w.Unread() {
		o.Unread += d.Count
	}
}

// Unread lists the records that were deleted before a group had read them, without their Records.
// Once the group returns, they are in Damage and Counters instead.
func (w *World) Unread() (list []Damage) {
	for i := range w.Groups {
		g := &w.Groups[i]
		for _, o := range g.Offsets {
			if _, r := w.ActiveLeader(g.Cluster, o.TP); r != nil && w.subscribes(g, o.TP) {
				list = append(list,
					w.observed.audit.DeletedUnread(g.Cluster, g.Name, o.TP, r.Log.LogStart)...)
			}
		}
	}
	return list
}

// addRisks finds what would not survive the next failure.
func (w *World) addRisks(o *Outcome) {
	for i := range w.Clusters {
		c := &w.Clusters[i]
		o.NoQuorum = o.NoQuorum || c.Controller.NoQuorum
		for t, topic := range c.Image().Topics {
			for index := 0; index < len(topic.Parts) && !topic.Internal(); index++ {
				p, tp := &topic.Parts[index], api.TP{Topic: int32(t), Partition: int32(index)}
				isServed := p.Leader != 0 && !w.IsDark(i)
				hasShrunkToMinimum := isServed && len(p.ISR) != len(p.Replicas) &&
					len(p.ISR) == p.MinISR(topic.Config)
				if !hasShrunkToMinimum || slices.Contains(o.Fragile, tp) {
					continue
				}
				o.Fragile = append(o.Fragile, tp)
				if len(p.ISR) == 1 && w.Broker(p.Leader).Up {
					o.SingleCopy = append(o.SingleCopy, tp)
				}
			}
		}
	}
}

func (b *Backlog) add(tp api.TP, records int64, o Obstacle) {
	if records <= 0 {
		return
	}
	b.Records += records
	b.Obstacle = o
	if !slices.Contains(b.Partitions, tp) {
		b.Partitions = append(b.Partitions, tp)
		sorting.Stable(b.Partitions, api.TP.Compare)
	}
}

// addUnreadable counts what is stuck in a leader's log.
func (w *World) addUnreadable(o *Outcome, leader api.NodeID, r *broker.Replica) {
	tp := r.TP()
	if w.Topics()[tp.Topic].Internal() {
		return
	}
	if w.ageFrom(r.Log, r.Log.HW) >= audit.StallLeast {
		o.Unreadable.add(tp, w.observed.audit.WrittenFrom(leader.Cluster(), tp, r.Log.HW),
			w.watermarkObstacle(leader, r))
	}
}

// addMirroring counts what has not reached the other cluster.
func (w *World) addMirroring(o *Outcome) {
	o.Mirroring = w.Mirroring()
	for _, m := range o.Mirroring {
		o.Stranded += m.StrandedInSource + m.StrandedInTarget
		for _, p := range m.Partitions {
			if p.StrandedInSource == 0 && (p.Obstacle.Reason != "" || p.Age >= unmirroredAfter) {
				o.Unmirrored.add(p.Source.TP, p.Lag, p.Obstacle)
			}
		}
	}
}

// Stranded returns a source's log, and the offsets of the records that are StrandedInSource.
func (w *World) Stranded(p *MirroredPartition) (source *log.Log, offsets []int64) {
	if p.StrandedInSource == 0 {
		return nil, nil
	}
	side := func(at audit.Place) audit.Side {
		return audit.Side{Place: at, Log: w.Clusters[at.Cluster].BestLog(at.TP)}
	}
	return side(p.Source).Log, w.observed.audit.Stranded(side(p.Source), side(p.Target))
}

// ageFrom is the age of a log's first batch from an offset on, or 0 if there is none.
func (w *World) ageFrom(l *log.Log, offset int64) api.Span {
	for i := max(l.SegmentIndex(offset), 0); i < len(l.Segments); i++ {
		s := &l.Segments[i]
		if next := s.Find(offset); next < s.BatchCount() {
			return api.Span(w.Now - api.FromMS(s.Batch(next).MaxTimestamp))
		}
	}
	return 0
}

// behind is the backlog of the groups that have a slow member.
func (w *World) behind() (b Backlog) {
	for i := range w.Groups {
		g := &w.Groups[i]
		at := slices.IndexFunc(w.Members, func(m Member) bool {
			return m.Cluster == g.Cluster && m.Group == g.Name && isSlow(&m)
		})
		if at < 0 {
			continue
		}
		m := &w.Members[at]
		o := Obstacle{Reason: "slow-consumer", Value: m.Processing.MS()}
		if slices.ContainsFunc(w.Traffic,
			func(t Traffic) bool { return t.Topic == m.Topic && t.HotPercent > 0 }) {
			o.Reason = "hot-key"
		}
		for _, offset := range g.Offsets {
			if !w.subscribes(g, offset.TP) {
				continue
			}
			position, _ := w.readObstacle(g, offset)
			backlog := w.Clusters[g.Cluster].highWatermark(offset.TP) - max(position, 0) +
				w.observed.audit.Unprocessed(w.Now, g.Cluster, g.Name, offset.TP, position)
			if backlog >= backlogLeast {
				b.add(offset.TP, backlog, o)
			}
		}
	}
	return b
}

// isSlow reports whether a member's lag grows, or it is in the middle of a long batch.
func isSlow(m *Member) bool {
	long := m.Busy() && api.Span(m.Batch.End-m.Batch.Start) >= longBatch
	return m.Running && m.Processing > 0 && (m.Behind || long)
}

// mayFallBehind reports whether a member takes longer over a record than its topic's traffic takes
// to bring the next one.
func (w *World) mayFallBehind(m *Member) bool {
	return m.Running && slices.ContainsFunc(w.Traffic,
		func(t Traffic) bool { return t.Topic == m.Topic && m.Processing > t.Every })
}

// continues reports whether a client is still waiting in a stall.
func (w *World) continues(s Stall) bool {
	return s.Open && w.Now < s.From.Add(s.Length+quietTime)
}

// isQuiet reports whether nothing notable has happened lately, and no timeout that follows a fault
// is running.
func (w *World) isQuiet() bool {
	latest := w.observed.audit.DamageGrewAt()
	if list := w.notables.List; len(list) > 0 {
		latest = max(latest, list[len(list)-1].At)
	}
	if latest != 0 && w.Now < latest.Add(quietTime) {
		return false
	}
	for i := range w.Clusters {
		if w.Clusters[i].Maintenance.Phase != maintenance.Idle {
			return false
		}
	}
	for b := range w.AllBrokers() {
		if b.Up && b.Life.Phase != broker.Running { // a start or a shutdown is under way
			return false
		}
	}
	if slices.ContainsFunc(w.Members,
		func(m Member) bool { return m.StartsAt != 0 || w.mayFallBehind(&m) }) {
		return false
	}
	return !slices.ContainsFunc(w.Deadlines(), func(d Deadline) bool {
		switch d.Kind {
		case BrokerFencing, ISRShrink, SessionTimeout, RequestTimeout, RebalanceTimeout,
			OffsetExpiry, RegistrationTimeout, UncleanElection:
			return true
		case PollTimeout:
			m := w.MemberByID(d.Node)
			return m.Hung || m.Batch.End > d.At
		}
		return false
	})
}
