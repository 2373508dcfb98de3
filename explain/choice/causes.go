package choice

import (
	"slices"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// OfHarm is the layer that shows how a harm has come about in one cluster.
func OfHarm(harm *world.Damage) *Layer {
	if harm.Cause.Reason == audit.Retention {
		return Retention
	}
	return ofHarm[harm.Kind]
}

var ofHarm = map[audit.Kind]*Layer{
	audit.Lost: Epochs, audit.Duplicated: Retries, audit.Reordered: Retries,
	audit.Reread: Offsets, audit.Skipped: Offsets, audit.Resurrected: Tombstones,
	audit.Blocked: Transactions,
}

// decision is a kind of event, or a reason for one, with the layer that shows its operands.
type decision struct {
	kind   event.Kind
	reason why.Why
	layer  *Layer
}

// decisions has first those that say most about a run. A reason can be all of its answer.
var decisions = []decision{
	{reason: why.SequenceDuplicate, layer: Retries},
	{reason: why.StoreFails, layer: Tiers},
	{reason: why.TotalRetentionMs, layer: Tiers},
	{reason: why.TotalRetentionBytes, layer: Tiers},
	{reason: why.LocalRetentionMs, layer: Tiers},
	{reason: why.LocalRetentionBytes, layer: Tiers},
	{reason: why.RetentionBytes, layer: Quota},
	{kind: event.LimitHeld, layer: Bounds},
	{kind: event.LimitsRaised, layer: Bounds},
	{reason: why.TombstoneExpired, layer: Cleaner},
	{reason: why.RecordSuperseded, layer: Cleaner},
	{reason: why.RecordAborted, layer: Cleaner},
	{kind: event.RecordRemoved, layer: Cleaner},
	{reason: why.RetentionMs, layer: Retention},
	{reason: why.SegmentFull, layer: Sizes},
	{reason: why.SegmentOld, layer: Ages},
	{kind: event.RemoteCopied, layer: Tiers},
	{kind: event.SegmentRemoved, layer: Segments},
	{kind: event.Rolled, layer: Segments},
	{kind: event.TxnState, layer: Transactions},
	{kind: event.ISRChanged, layer: Replication},
	{kind: event.BrokerDown, layer: Replication},
	{kind: event.Truncated, layer: Epochs},
	{kind: event.MirrorState, layer: Epochs},
	{kind: event.ClientRetry, layer: Retries},
	{kind: event.MemberFetched, layer: Offsets},
}

// OfReason is the layer of a reason that can explain a run without harm, or nil.
func OfReason(reason why.Why) *Layer {
	for _, d := range decisions {
		if d.reason == reason && reason != why.None {
			return d.layer
		}
	}
	return nil
}

// Decided collects the layers of the decisions in a run, since no world keeps those.
type Decided struct {
	first [32]*event.Event // by the index in decisions
}

// Add notes the events of a step. Those of Kafka's internal topics decide nothing that is drawn,
// except the state of a transaction.
func (d *Decided) Add(w *world.World, events []event.Event) {
	topics := w.Topics()
	for i := range events {
		e := &events[i]
		isInternal := e.Topic >= 0 && int(e.Topic) < len(topics) && topics[e.Topic].Internal()
		if isInternal && e.Kind != event.TxnState {
			continue
		}
		for n, known := range decisions {
			fits := known.kind == e.Kind || known.reason == e.Why && e.Why != why.None
			if fits && d.first[n] == nil {
				d.first[n] = e
			}
		}
	}
}

// Layers lists them, the one that says most first.
func (d *Decided) Layers() (layers []*Layer) {
	for n, known := range decisions {
		if d.first[n] != nil && !slices.Contains(layers, known.layer) {
			layers = append(layers, known.layer)
		}
	}
	return layers
}

// Foremost is the first event of the decision that says most, or nil.
func (d *Decided) Foremost() *event.Event {
	for _, e := range d.first {
		if e != nil {
			return e
		}
	}
	return nil
}

// RollsSoon reports whether a log's segments end or expire sooner than by default.
func RollsSoon(l *log.Log) bool {
	const week, defaultSegmentBytes = 7 * 24 * 3_600_000, 1 << 30 // of segment.ms and retention.ms
	c := l.Config
	return c.SegmentMs < week || c.SegmentSize() < defaultSegmentBytes ||
		c.RetentionMs > 0 && c.RetentionMs < week
}

// OfSetUp is the layer of what a log and its clients are set up to decide, before anything has
// happened.
func OfSetUp(w *world.World, l *log.Log, replicas int) *Layer {
	isTransactional := func(p *world.Producer) bool { return p.Client.Config.TransactionalID != "" }
	switch c := l.Config; {
	case c.Compact && replicas == 1: // more would need the room of its segments
		return Cleaner
	case c.Compact:
		return Tombstones
	case RollsSoon(l):
		return Segments
	case slices.ContainsFunc(w.Producers, isTransactional):
		return Transactions
	}
	return Replication
}
