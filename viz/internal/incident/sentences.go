package incident

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/viz/cluster"
)

// Tones of entries.
const (
	toneAction  = "action"
	toneEvent   = "event"
	toneWarning = "warning"
	toneDamage  = "damage"
)

// wording is the text happened.KEY for the events of a kind that match.
type wording struct {
	matches func(*world.Notable) bool // nil matches all
	key     string
	tone    string
}

func because(reason why.Why) func(*world.Notable) bool {
	return func(n *world.Notable) bool { return n.Event.Why == reason }
}

func becomes[State mirror.State | txn.State](s State) func(*world.Notable) bool {
	return func(n *world.Notable) bool { return n.Event.To == int64(s) }
}

func joinedISR(n *world.Notable) bool  { return n.Event.A == 1 }
func noLeader(n *world.Notable) bool   { return n.Event.To == 0 }
func logGrew(n *world.Notable) bool    { return n.Event.To > n.Event.From }
func wasUnread(n *world.Notable) bool  { return n.Limit > 0 }
func isResponse(n *world.Notable) bool { return n.Event.D == 1 }

// sameLeader matches a write that failed because its leader began a new epoch.
func sameLeader(n *world.Notable) bool {
	return n.Event.Why == why.LeaderMoved && n.Event.A == n.Event.B
}

// wordings has a list for every kind of notable event. The first match applies.
var wordings = map[event.Kind][]wording{
	event.Fenced:     {{nil, "fenced", toneWarning}},
	event.Unfenced:   {{nil, "unfenced", toneEvent}},
	event.Registered: {{nil, "not-registered", toneWarning}},
	event.LeaderChanged: {
		{noLeader, "no-leader", toneWarning},
		{because(why.ElectedUnclean), "leader-unclean", toneWarning},
		{because(why.ElectedLastKnown), "leader-last-known", toneWarning},
		{because(why.ElectedFromELR), "leader-eligible", toneEvent},
		{nil, "leader", toneEvent}},
	event.ISRChanged: {
		{joinedISR, "isr-joined", toneEvent},
		{because(why.FollowerLags), "isr-lagged", toneWarning},
		{nil, "isr-left", toneWarning}},
	event.Truncated: {
		{logGrew, "log-restarted", toneEvent},
		{because(why.PowerLost), "truncated-unflushed", toneWarning},
		{because(why.Diverged), "truncated-diverged", toneWarning},
		{because(why.AssignedToOthers), "replica-removed", toneEvent},
		{nil, "truncated", toneWarning}},
	event.Reassigned: {{nil, "reassigned", toneEvent}},
	event.Refused: {
		{because(why.TooFewInSync), "too-few", toneWarning},
		{because(why.TooFewAfterAppend), "too-few-after", toneWarning},
		{because(why.ReplicasTooSlow), "replicas-slow", toneWarning},
		{because(why.NotTheLeader), "not-leader", toneEvent},
		{sameLeader, "epoch-changed", toneEvent},
		{because(why.LeaderMoved), "leader-moved", toneEvent},
		{because(why.MirrorReadOnly), "read-only", toneWarning},
		{because(why.NotAuthorized), "not-authorized", toneWarning},
		{nil, "rejected", toneWarning}},
	event.Duplicate: {{nil, "deduplicated", toneEvent}},
	event.Lost: {
		{isResponse, "response-lost", toneWarning},
		{nil, "request-lost", toneWarning}},
	event.ClientTimeout: {{nil, "request-timeout", toneWarning}},
	event.ClientFailed: {
		{because(why.FailDeadline), "delivery-timeout", toneWarning},
		{nil, "batch-failed", toneWarning}},
	event.SendDone:       {{nil, "send-failed", toneWarning}},
	event.TrafficStopped: {{nil, "traffic-ended", toneEvent}},
	event.TxnCallDone:    {{nil, "call-failed", toneWarning}},
	event.TxnState: {
		{because(why.TxnTimedOut), "txn-timed-out", toneWarning},
		{because(why.TxnFencing), "txn-fenced", toneWarning},
		{becomes(txn.PrepareCommit), "txn-committed", toneEvent},
		{nil, "txn-aborted", toneEvent}},
	event.HighWatermarkMoved: {{nil, "lso-stuck", toneDamage}},
	event.MemberJoined: {
		{because(why.StaticReturned), "static-returned", toneEvent},
		{because(why.AssignmentSkipped), "assignment-skipped", toneWarning},
		{nil, "member-joined", toneEvent}},
	event.MemberLeft: {
		{because(why.MemberTimedOut), "session-expired", toneWarning},
		{expiredWhileJoining, "expired-while-joining", toneWarning},
		{because(why.ClassicTimedOut), "classic-session-expired", toneWarning},
		{because(why.RebalanceTimedOut), "rebalance-timed-out", toneWarning},
		{because(why.PollIntervalExceeded), "poll-overdue", toneWarning},
		{because(why.BatchTooSlow), "batch-overdue", toneWarning},
		{nil, "member-left", toneEvent}},
	event.PartitionAssigned: {
		{wasUnread, "assigned-unread", toneEvent},
		{nil, "assigned", toneEvent}},
	event.PartitionRevoked: {
		{because(why.EagerRebalance), "revoked-eager", toneWarning},
		{because(why.BatchTooSlow), "revoked-overdue", toneWarning},
		{nil, "revoked-cooperative", toneEvent}},
	event.RebalanceStarted: {
		{because(why.PartitionsRevoked), "rebalance-second", toneEvent},
		{because(why.MetadataChanged), "rebalance-metadata", toneEvent},
		{nil, "rebalance", toneEvent}},
	event.MemberBehind: {
		{because(why.SlowOnOnePartition), "behind-on-one", toneWarning},
		{nil, "behind", toneWarning}},
	event.OffsetExpired: {{nil, "offsets-expired", toneWarning}},
	event.PositionReset: {
		{because(why.PositionTruncated), "position-truncated", toneWarning},
		{nil, "position-reset", toneWarning}},
	event.PollFailed: {
		{because(why.NotAuthorized), "poll-denied", toneWarning},
		{because(why.InstanceUnreleased), "instance-unreleased", toneWarning},
		{because(why.InstanceFenced), "instance-fenced", toneWarning},
		{because(why.NoCommonAssignor), "no-common-assignor", toneWarning},
		{nil, "poll-failed", toneWarning}},
	event.GroupBlocked: {
		{because(why.OffsetsOffline), "group-offline", toneWarning},
		{nil, "group-blocked", toneWarning}},
	event.MetadataRefused: {{nil, "stale-metadata", toneWarning}},
	event.MirrorState: {
		{becomes(mirror.Mirroring), "mirroring", toneEvent},
		{becomes(mirror.Paused), "mirror-paused", toneEvent},
		{becomes(mirror.Stopping), "mirror-stopping", toneEvent},
		{becomes(mirror.Stopped), "mirror-stopped", toneEvent},
		{nil, "mirror-failed", toneWarning}},
	event.SegmentRemoved: {
		{because(why.RetentionMs), "retention-ms", toneEvent},
		{because(why.RetentionBytes), "retention-bytes", toneEvent},
		{nil, "segment-deleted", toneEvent}},
	event.RecordKept:    {{nil, "tombstone-timed", toneEvent}},
	event.RecordRemoved: {{nil, "tombstone-removed", toneWarning}},
	event.CleanFailed:   {{nil, "compaction-failed", toneWarning}},
	event.Maintenance: {
		{because(why.RestartStopsBroker), "restart-stops", toneEvent},
		{because(why.RestartStartsBroker), "restart-starts", toneEvent},
		{because(why.RestartFinished), "restart-finished", toneEvent},
		{abandonedForReplica(why.RestartAbandoned), "restart-abandoned-replica", toneWarning},
		{because(why.RestartAbandoned), "restart-abandoned", toneWarning},
		{abandonedForReplica(why.RemovalAbandoned), "removal-abandoned-replica", toneWarning},
		{because(why.RemovalStopsBroker), "removal-stops", toneEvent},
		{because(why.RemovalFinished), "removal-finished", toneEvent},
		{nil, "removal-abandoned", toneWarning}},
	event.QuorumMissed: {
		{because(why.NoQuorumFencing), "no-quorum-fencing", toneWarning},
		{because(why.NoQuorumISR), "no-quorum-isr", toneWarning},
		{because(why.NoQuorumRegistration), "no-quorum-registration", toneWarning},
		{because(why.NoQuorumShutdown), "no-quorum-shutdown", toneWarning},
		{because(why.RegistrationTimedOut), "registration-timed-out", toneWarning},
		{nil, "shutdown-timed-out", toneWarning}},
}

func expiredWhileJoining(n *world.Notable) bool {
	return n.Event.Why == why.ClassicTimedOut && n.Event.C == 1
}

// abandonedForReplica matches an abandoned task that names a partition.
func abandonedForReplica(reason why.Why) func(*world.Notable) bool {
	return func(n *world.Notable) bool { return n.Event.Why == reason && n.Event.Topic >= 0 }
}

func wordingOf(n *world.Notable) wording {
	for _, w := range wordings[n.Event.Kind] {
		if w.matches == nil || w.matches(n) {
			return w
		}
	}
	panic("no wording for the notable event " + n.Event.Kind.String())
}

// Notable describes an event by the facts of its moment, so the sentence never changes.
func (w Words) Notable(n *world.Notable) (text, tone string) {
	e, wording := &n.Event, wordingOf(n)
	cut := w.say("noun.offsets", "from", e.To, "to", e.From-1)
	if e.From == e.To+1 {
		cut = w.say("noun.offset", "from", e.To)
	}
	text = w.sentence("happened."+wording.key,
		"node", w.node(e.Node, "", n.Clusters), "node-gen", w.node(e.Node, "-gen", n.Clusters),
		"peer", w.node(e.Peer, "", n.Clusters), "peer-gen", w.node(e.Peer, "-gen", n.Clusters),
		"client-gen", w.node(n.Client, "-gen", n.Clusters), "parts", w.placed(n),
		"topic", cluster.TopicName(w.World, e.Topic), "group", e.Group, "cut", cut,
		"cluster", cluster.Letter(e.Node.Cluster()), "code", e.Code.String(),
		"call", world.Call(*e), "limit", n.Limit, "from", e.From, "to", e.To,
		"a", e.A, "b", e.B, "c", e.C, "d", e.D)
	if e.Kind == event.ISRChanged && e.B < n.Limit {
		text += " " + w.say("happened.under-min-isr", "limit", n.Limit)
	}
	return text, wording.tone
}

// placed names the partitions of an event, with their cluster if no broker's name gives it.
func (w Words) placed(n *world.Notable) string {
	names := w.partitions(n.Partitions)
	if n.Event.Kind == event.LeaderChanged && noLeader(n) && n.Clusters > 1 {
		return w.say("noun.in-cluster", "node", names,
			"cluster", cluster.Letter(api.NodeID(n.Event.From).Cluster()))
	}
	return names
}
