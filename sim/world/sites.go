package world

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/sim/audit"
)

// RecordRun is consecutive records that one site first took, and that have a copy or have none.
type RecordRun = audit.RecordRun

// RecordRuns divides a replica's log from an offset on, leaving out markers and gaps. Without a
// log, it takes the leader's, or the most advanced one of an offline partition.
func (w *World) RecordRuns(cluster int, tp api.TP, l *log.Log, from int64) []RecordRun {
	topic := clusterTopic{cluster: cluster, topic: tp.Topic}
	here := w.side(topic, tp.Partition)
	here.Log = cmp.Or(l, here.Log)
	if here.Log == nil {
		return nil
	}
	var others []audit.Side
	for _, r := range w.routes() {
		switch topic {
		case r.source:
			others = append(others, w.side(r.target, tp.Partition))
		case r.target:
			others = append(others, w.side(r.source, tp.Partition))
		}
	}
	return w.observed.audit.RecordRuns(here, others, from)
}

// Risk is the records of mirrored topics that only one cluster has.
type Risk struct {
	Records int64
	// Since is the timestamp of the oldest one. Span is its age now or, in a cluster that is down,
	// at the failure.
	Since api.Time
	Span  api.Span
}

// AtRisk is what the loss of a cluster would cost now. A topic that is copied in several ways
// counts by the first of Mirroring.
func (w *World) AtRisk(cluster int) (risk Risk) {
	var counted []clusterTopic
	compare := func(here, there clusterTopic) {
		if here.cluster != cluster || slices.Contains(counted, here) {
			return
		}
		counted = append(counted, here)
		for n := range w.partitionsOf(here) {
			only := w.observed.audit.Surplus(w.side(here, n), w.side(there, n))
			if only.Records > 0 && (risk.Records == 0 || only.Since < risk.Since) {
				risk.Since = only.Since
			}
			risk.Records += only.Records
		}
	}
	for _, r := range w.routes() {
		compare(r.source, r.target)
		compare(r.target, r.source)
		compare(r.own, r.source)
	}
	if risk.Records > 0 {
		until := w.Now
		if w.IsDark(cluster) {
			until = w.observed.sites.darkAt[cluster]
		}
		risk.Span = max(api.Span(until-risk.Since), 0)
	}
	return risk
}

// IsDark reports whether all brokers of a cluster are down.
func (w *World) IsDark(cluster int) bool {
	return !slices.ContainsFunc(w.Clusters[cluster].Brokers,
		func(b *broker.Broker) bool { return b.Up })
}

// Deletion is the offsets from one up to another that a truncation removes. Of their Records, the
// Lost ones are in no other cluster.
type Deletion struct{ From, To, Records, Lost int64 }

// MirrorWouldDelete is what the start of a mirror would truncate in its target, once it reaches
// its source. The mirror need not exist. Nothing is truncated while either side is still a copy.
func (w *World) MirrorWouldDelete(source, target int, tp api.TP) Deletion {
	from, to := &w.Clusters[source], &w.Clusters[target]
	l := to.BestLog(tp)
	if l == nil || from.BestLog(tp) == nil || copies(to.Image().Topics[tp.Topic].Desired) {
		return Deletion{}
	}
	last, topic := mirror.Nowhere, &from.Image().Topics[tp.Topic]
	if back := from.Image().Mirror(topic.Mirror); back != nil && back.Source == target {
		if copies(topic.Desired) {
			return Deletion{}
		}
		last = from.lastMirrored(tp)
	}
	d := Deletion{From: min(max(mirror.Target(l, last), l.LogStart), l.EndOffset), To: l.EndOffset}
	for _, run := range w.RecordRuns(target, tp, l, d.From) {
		d.Records += run.To - run.From
		if run.Only {
			d.Lost += run.To - run.From
		}
	}
	return d
}

// lastMirrored is where a mirror was stopped, or is about to be. The cluster may be down.
func (c *Cluster) lastMirrored(tp api.TP) mirror.Position {
	topic, states := &c.Image().Topics[tp.Topic], c.Image().TopicIndex(mirror.Topic)
	key := mirror.Key{Mirror: topic.Mirror, Topic: topic.Name, Partition: tp.Partition}
	for n := range c.Image().Topics[states].Parts {
		if l := c.BestLog(api.TP{Topic: states, Partition: int32(n)}); l != nil {
			if e := mirror.Find(l, key); e.State == mirror.Stopped || e.Last != mirror.Nowhere {
				return e.Last
			}
		}
	}
	return mirror.Ends(c.BestLog(tp))
}

// NextGroupSync is when groups' offsets are next due in the target, or api.Never if they are not.
func (w *World) NextGroupSync(m *Mirroring) api.Time {
	if m.MirrorMaker {
		if maker := w.Maker(m.Name); maker.Up && !maker.IsStarting() {
			return maker.Worker.NextGroupSync(w.Now)
		}
		return api.Never
	}
	at := api.Never
	for _, b := range w.Clusters[m.Target].Brokers {
		if b.Up && !m.Stopped {
			every := api.Span(b.Config.Mirror.RefreshMS) * api.Millisecond
			at = min(at, w.Now.Add(every-api.Span(w.Now-b.Tasks.Started)%every))
		}
	}
	return at
}
