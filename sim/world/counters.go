package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/audit"
)

// Counters are totals over all applications, in records.
type Counters struct {
	// Acknowledged records were confirmed by a broker, which excludes acks=0. Lost records were
	// reported as written, under any acks, but reached no log, or a later leader lacked them, or a
	// mirror's destination at failover while their source does not serve them.
	Acknowledged, Lost int64
	// Duplicated records are a further copy of one send, made by a retry, a resend, an outbox or
	// MirrorMaker 2. Reordered ones were appended behind a record that the producer sent later.
	Duplicated, Reordered int64
	// Reread records were delivered to a group again. Lag is the sum over all groups.
	Reread, Lag int64
	// Skipped records were passed by a group that had been reading, and not processed.
	Skipped int64
}

// Metrics are a cluster's alerting metrics, as the controller's metadata implies them. They include
// internal topics.
type Metrics struct {
	UnderReplicatedPartitions, UnderMinIsrPartitionCount, OfflinePartitionsCount int64
	// IsrShrinks and UncleanLeaderElections are the Count attributes of their meters. IsrShrinks is
	// the sum over the running brokers, each of which counts from its own start.
	IsrShrinks, UncleanLeaderElections int64
	// LastStableOffsetLag is the maximum over all partitions.
	LastStableOffsetLag int64
}

// Metric is a value under its JMX name.
type Metric struct {
	Name  string
	Value int64
}

// brokersMax is how many brokers a cluster may have: a broker's name has one digit.
const brokersMax = 9

// observed is the history behind the counters. It does not affect behaviour or the state key.
type observed struct {
	audit audit.Audit
	// all counts every topic, and internal only the internal ones.
	all, internal [clustersMax]meters
	// lastShrink is the latest change that was counted. It has an event for each removed follower.
	lastShrink isrChange
	sites      siteHistory
	inboxes    []inbox
}

// meters are the events that a cluster has counted.
type meters struct {
	shrinks          [brokersMax]int32
	uncleanElections int64
}

type isrChange struct {
	leader         api.NodeID
	tp             api.TP
	partitionEpoch int32
}

// EditAudit returns the record audit for the simulator to update.
func (w *World) EditAudit() *audit.Audit {
	if !w.owned.audit {
		w.observed.audit, w.owned.audit = w.observed.audit.Clone(), true
	}
	return &w.observed.audit
}

// Meter counts an event in the metrics. As in Kafka, only a shrink that the leader asked for
// counts, and not the controller's removal of a fenced broker. An unclean election counts only if
// it marks the partition as recovering (TopicDelta.updateElectionStats).
func (w *World) Meter(e *event.Event) {
	o, cluster := &w.observed, e.Node.Cluster()
	count := func(add func(*meters)) {
		add(&o.all[cluster])
		if w.Topics()[e.Topic].Internal() {
			add(&o.internal[cluster])
		}
	}
	switch {
	case e.Kind == event.ISRChanged && e.Why == why.FollowerLags:
		p := w.Clusters[cluster].Partition(e.Topic, e.Part)
		change := isrChange{p.Leader, api.TP{Topic: e.Topic, Partition: e.Part}, p.Epoch}
		if b := w.Broker(p.Leader); change != o.lastShrink && b != nil && b.Up {
			count(func(m *meters) { m.shrinks[p.Leader.Local()-1]++ })
		}
		o.lastShrink = change
	case e.Kind == event.BrokerDown:
		o.all[cluster].shrinks[e.Node.Local()-1] = 0
		o.internal[cluster].shrinks[e.Node.Local()-1] = 0
	case e.Kind == event.LeaderChanged && !eventview.LeaderChanged(e).WasRecovering &&
		(e.Why == why.ElectedUnclean || e.Why == why.ElectedLastKnown):
		count(func(m *meters) { m.uncleanElections++ })
	}
}

// Counters returns the totals so far. A group that has moved to another cluster counts only there.
func (w *World) Counters() Counters {
	a := &w.observed.audit
	c := Counters{Acknowledged: a.Acknowledged, Lost: a.Lost, Duplicated: a.Duplicated,
		Reordered: a.Reordered, Reread: a.Reread, Skipped: a.Skipped}
	for _, g := range w.DescribeGroups() {
		if slices.ContainsFunc(w.Members, func(m Member) bool {
			return m.Group == g.Name && m.Cluster == g.Cluster
		}) {
			c.Lag += g.Lag
		}
	}
	return c
}

// Metrics returns the metrics of a cluster, counted from 0. They are zero if it does not exist.
func (w *World) Metrics(cluster int) Metrics { return w.metrics(cluster, false) }

// InternalMetrics returns the share of internal topics in the sums among the Metrics.
func (w *World) InternalMetrics(cluster int) Metrics {
	m := w.metrics(cluster, true)
	m.LastStableOffsetLag = 0 // a maximum has no shares
	return m
}

func (w *World) metrics(cluster int, onlyInternal bool) Metrics {
	if cluster < 0 || cluster >= len(w.Clusters) {
		return Metrics{}
	}
	counted := &w.observed.all[cluster]
	if onlyInternal {
		counted = &w.observed.internal[cluster]
	}
	m := Metrics{UncleanLeaderElections: counted.uncleanElections}
	for _, n := range counted.shrinks {
		m.IsrShrinks += int64(n)
	}
	c := &w.Clusters[cluster]
	for t, topic := range c.Image().Topics {
		if onlyInternal && !topic.Internal() {
			continue
		}
		for i, p := range topic.Partitions() {
			if p.Leader == 0 {
				m.OfflinePartitionsCount++
				continue
			}
			if len(p.ISR) < len(p.Replicas)-len(p.Adding) {
				m.UnderReplicatedPartitions++
			}
			if len(p.ISR) < p.MinISR(topic.Config) {
				m.UnderMinIsrPartitionCount++
			}
			if r := c.LeaderReplica(int32(t), int32(i)); r != nil {
				lag := r.Log.HW - r.Log.LastStableOffset()
				m.LastStableOffsetLag = max(m.LastStableOffsetLag, lag)
			}
		}
	}
	return m
}

// Named lists the metrics under their JMX names.
func (m Metrics) Named() []Metric {
	return []Metric{
		{"UnderReplicatedPartitions", m.UnderReplicatedPartitions},
		{"UnderMinIsrPartitionCount", m.UnderMinIsrPartitionCount},
		{"OfflinePartitionsCount", m.OfflinePartitionsCount},
		{"IsrShrinksPerSec", m.IsrShrinks},
		{"UncleanLeaderElectionsPerSec", m.UncleanLeaderElections},
		{"LastStableOffsetLag", m.LastStableOffsetLag},
	}
}
