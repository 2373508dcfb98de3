package chain

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// owner tells whose configuration a setting is.
type owner uint8

const (
	ofTopic owner = iota
	ofClient
	ofCluster
)

// rules names the setting that each reason compares with.
var rules = [...]struct {
	why   why.Why
	owner owner
	key   string
}{
	{why.TooFewInSync, ofTopic, "min.insync.replicas"},
	{why.TooFewAfterAppend, ofTopic, "min.insync.replicas"},
	{why.HeldByMinISR, ofTopic, "min.insync.replicas"},
	{why.ReplicasTooSlow, ofClient, "request.timeout.ms"},
	{why.BatchTooLarge, ofTopic, "max.message.bytes"},
	{why.AppendTooLarge, ofTopic, "segment.bytes"},
	{why.KeyMissing, ofTopic, "cleanup.policy"},
	{why.TimestampTooOld, ofTopic, "message.timestamp.before.max.ms"},
	{why.TimestampTooNew, ofTopic, "message.timestamp.after.max.ms"},
	{why.FollowerLags, ofCluster, "replica.lag.time.max.ms"},
	{why.ProducerExpired, ofTopic, "producer.id.expiration.ms"},
	{why.SessionExpired, ofCluster, "broker.session.timeout.ms"},
	{why.SessionStillValid, ofCluster, "broker.session.timeout.ms"},
	{why.ElectedUnclean, ofTopic, "unclean.leader.election.enable"},
	{why.ElectedFromELR, ofTopic, "min.insync.replicas"},

	{why.RequestOverdue, ofClient, "request.timeout.ms"},
	{why.RetryError, ofClient, "retry.backoff.ms"},
	{why.RetryPredecessor, ofClient, "retry.backoff.ms"},
	{why.RetryTimeout, ofClient, "retry.backoff.ms"},
	{why.RetryDisconnect, ofClient, "retry.backoff.ms"},
	{why.ConnectionRefused, ofClient, "reconnect.backoff.ms"},
	{why.FailDeadline, ofClient, "delivery.timeout.ms"},
	{why.ExpiredInRetry, ofClient, "delivery.timeout.ms"},
	{why.ExpiredFirstFlight, ofClient, "delivery.timeout.ms"},
	{why.FailRetries, ofClient, "retries"},
	{why.DoneNoResponse, ofClient, "acks"},
	{why.NoProducer, ofClient, "enable.idempotence"},
	{why.HoldMuted, ofClient, "max.in.flight.requests.per.connection"},
	{why.HoldInFlight, ofClient, "max.in.flight.requests.per.connection"},
	{why.HoldLinger, ofClient, "linger.ms"},
	{why.HoldBackoff, ofClient, "retry.backoff.ms"},
	{why.HoldConnection, ofClient, "reconnect.backoff.ms"},
	{why.ReadyLinger, ofClient, "linger.ms"},
	{why.BatchTakesNoMore, ofClient, "batch.size"},
	{why.StickySwitch, ofClient, "batch.size"},
	{why.WaitMemory, ofClient, "buffer.memory"},
	{why.MaxBlockMemory, ofClient, "max.block.ms"},
	{why.WaitMetadata, ofClient, "max.block.ms"},
	{why.MaxBlockMetadata, ofClient, "max.block.ms"},
	{why.RecordOverRequestSize, ofClient, "max.request.size"},
	{why.RecordOverBuffer, ofClient, "buffer.memory"},
	{why.IdempotenceOffRetries, ofClient, "retries"},
	{why.IdempotenceOffAcks, ofClient, "acks"},

	{why.SegmentFull, ofTopic, "segment.bytes"},
	{why.SegmentOld, ofTopic, "segment.ms"},
	{why.SegmentOldByClock, ofTopic, "segment.ms"},
	{why.SegmentJittered, ofTopic, "segment.jitter.ms"},
	{why.OffsetIndexFull, ofTopic, "segment.index.bytes"},
	{why.TimeIndexFull, ofTopic, "segment.index.bytes"},
	{why.RetentionBytes, ofTopic, "retention.bytes"},
	{why.SizeWithin, ofTopic, "retention.bytes"},
	{why.RetentionMs, ofTopic, "retention.ms"},
	{why.TooYoung, ofTopic, "retention.ms"},
	{why.LocalRetentionBytes, ofTopic, "local.retention.bytes"},
	{why.LocalSizeWithin, ofTopic, "local.retention.bytes"},
	{why.LocalRetentionMs, ofTopic, "local.retention.ms"},
	{why.LocalTooYoung, ofTopic, "local.retention.ms"},
	{why.TotalRetentionMs, ofTopic, "retention.ms"},
	{why.TotalRetentionBytes, ofTopic, "retention.bytes"},
	{why.TieringTurnedOff, ofTopic, "remote.storage.enable"},
	{why.LostBetweenTiers, ofTopic, "remote.storage.enable"},
	{why.UndeletedCounted, ofTopic, "retention.bytes"},
	{why.StoreTooSlow, ofCluster, "remote.fetch.max.wait.ms"},
	{why.LogDeleteDelay, ofCluster, "log.segment.delete.delay.ms"},
	{why.MirrorThrottled, ofCluster, "mirror.replication.throttled.rate"},
	{why.PolicyKeeps, ofTopic, "cleanup.policy"},
	{why.PolicyWithoutDelete, ofTopic, "cleanup.policy"},
	{why.FileDeleteDelay, ofTopic, "file.delete.delay.ms"},
	{why.NotCompacted, ofTopic, "cleanup.policy"},
	{why.CleanerDisabled, ofCluster, "log.cleaner.enable"},
	{why.DirtyRatioTooLow, ofTopic, "min.cleanable.dirty.ratio"},
	{why.DirtyRatioReached, ofTopic, "min.cleanable.dirty.ratio"},
	{why.MaxCompactionLagPassed, ofTopic, "max.compaction.lag.ms"},
	{why.BoundByMinCompactionLag, ofTopic, "min.compaction.lag.ms"},
	{why.TombstoneGetsHorizon, ofTopic, "delete.retention.ms"},
	{why.MarkerGetsHorizon, ofTopic, "delete.retention.ms"},
	{why.BatchGetsHorizon, ofTopic, "delete.retention.ms"},
	{why.EvidenceTooYoung, ofTopic, "delete.retention.ms"},
}

// setting is what the rule of an event's reason compares with, and who gave it.
func (f *finder) setting(e *event.Event) Setting {
	for i := range rules {
		if rules[i].why == e.Why {
			return f.valueOf(rules[i].owner, rules[i].key, e)
		}
	}
	return Setting{}
}

func (f *finder) valueOf(o owner, key string, e *event.Event) Setting {
	w := f.t.World(f.at.Step)
	s := Setting{Key: key}
	switch o {
	case ofTopic:
		if e.Topic < 0 || int(e.Topic) >= len(w.Topics()) {
			return Setting{}
		}
		t := &w.Topics()[e.Topic]
		switch {
		case key == "segment.bytes" && t.Config.HasInternalSegmentBytes:
			s.Key = "internal.segment.bytes"
		case key == "segment.ms" && t.Config.MaxSegmentMs() < t.Config.SegmentMs:
			s.Key = "max.compaction.lag.ms"
		}
		return f.among(s.Key, t, e.Node)
	case ofCluster:
		return f.among(key, nil, e.Node)
	}
	id := e.Node
	if !isClient(id) {
		id = e.Peer
	}
	for i := range w.Producers {
		if p := w.Producers[i]; p.ID == id {
			var known bool
			if s.Value, known = p.Client.Config.Get(key); known {
				s.Step, s.Line = f.given(key, func(c *world.Command) bool {
					return (c.Verb == world.MakeProducer || c.Verb == world.RestartClient) &&
						c.Who == p.Client.Name
				})
				return s
			}
		}
	}
	return Setting{}
}

// among finds the value that counts among all that a setting was given: for a topic, all brokers,
// one of them, or in their files.
func (f *finder) among(key string, t *metadata.Topic, node api.NodeID) Setting {
	home := f.t.World(f.at.Step).Of(node)
	s := Setting{Key: key}
	known := false
	if s.Value, known = home.ConfigOf(node).Get(key); t != nil {
		s.Value, known = t.Over(&home.ConfigOf(node).Log).Get(key)
	}
	if !known {
		return Setting{}
	}
	list := home.Image().Given(home.Config, t, node, key)
	if len(list) == 0 {
		return s
	}
	s.Step, s.Line = f.given(list[0].Key, func(c *world.Command) bool {
		switch list[0].Source {
		case metadata.OfTopic:
			return (c.Verb == world.MakeTopic || c.Verb == world.Alter) && c.Topic == t.Name
		case metadata.OfBroker:
			return c.Verb == world.Configure && c.Node == node
		case metadata.OfAll:
			return c.Verb == world.Configure && c.Node == 0
		default:
			return c.Verb == world.MakeCluster
		}
	})
	return s
}

// given finds the latest line of those that may have given a setting its value.
func (f *finder) given(key string, may func(c *world.Command) bool) (int, string) {
	for n := f.at.Step; n > 0; n-- {
		cause := f.t.Step(n).Cause
		if cause.Kind != event.CauseLine {
			continue
		}
		c, err := line.ParseCommand(cause.Line)
		if err == nil && may(&c) && slices.ContainsFunc(c.Settings, func(s metadata.Setting) bool {
			return s.Key == key && !s.Gone
		}) {
			return n, cause.Line
		}
	}
	return 0, ""
}
