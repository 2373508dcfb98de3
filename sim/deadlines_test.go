package sim_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/world"
)

func hasReason(w why.Why) func(event.Event) bool {
	return func(e event.Event) bool { return e.Why == w }
}

const asKIP848 = "restart c" + kip848 + ";wait 6s;"

// What a deadline announces does not happen before it, and happens by the next periodic check.
func TestDeadlinesComeTrue(t *testing.T) {
	const (
		compacted = "alter t cleanup.policy=compact segment.ms=1000 delete.retention.ms=60000 " +
			"min.cleanable.dirty.ratio=0;"
		roll        = "wait 2s;produce p t key=z;"
		transaction = "producer x transactional.id=x;txn x init;txn x begin;produce x t key=a;"
	)
	kind := func(k event.Kind) func(event.Event) bool {
		return func(e event.Event) bool { return e.Kind == k }
	}
	for _, c := range []struct {
		kind    world.DeadlineKind
		lines   string
		happens func(event.Event) bool
		check   api.Span
	}{
		{world.BrokerFencing, "kill b2", hasReason(why.SessionExpired), 0},
		{world.ISRShrink, "cut b1 b2;send p t;wait 1s",
			hasReason(why.FollowerLags), 15 * api.Second},
		{world.ISRShrink, "slow b2 by=50s;send p t;wait 1s", hasReason(why.FollowerLags),
			15 * api.Second},
		{world.RegistrationTimeout, "stop b2;quorum down;start b2;wait 1s",
			hasReason(why.RegistrationTimedOut), 5 * api.Second},
		{world.PreferredElection, "cluster brokers=2 auto.leader.rebalance.enable=true;" +
			"topic u replicas=2 on=2;elect u next on=2", hasReason(why.ElectedPreferred), 0},
		{world.SessionTimeout, "crash c", hasReason(why.ClassicTimedOut), 0},
		{world.SessionTimeout, asKIP848 + "crash c", hasReason(why.MemberTimedOut), 0},
		{world.PollTimeout, "poll c hang", hasReason(why.PollIntervalExceeded), 0},
		{world.MetadataRefresh, "restart c group.protocol=classic;wait 5s;alter t partitions=2",
			hasReason(why.MetadataChanged), 0},
		{world.MetadataRefresh, "traffic p t every=7s;alter t partitions=2",
			learnsLeaders, 7 * api.Second},
		{world.UncleanElection, "stop b2;kill b1;wait 12s;start b2;wait 5s;" +
			"alter t unclean.leader.election.enable=true", hasReason(why.ElectedUnclean), 0},
		{world.RebalanceTimeout, "restart c group.protocol=classic max.poll.interval.ms=9000;" +
			"wait 5s;crash c;restart c;wait 1s", hasReason(why.RebalanceTimedOut), 0},
		{world.OffsetExpiry, "cluster offsets.retention.minutes=60;topic u on=2;" +
			"consumer d u group=h on=2;wait 594s;close d;wait 10m", kind(event.OffsetExpired), 0},
		{world.RequestTimeout, "cut p b1;send p t;wait 10ms", kind(event.ClientTimeout), 0},
		{world.DeliveryTimeout, "cut p b1;send p t", kind(event.ClientExpired), 0},
		{world.TransactionTimeout, transaction + "wait 1s", kind(event.TxnState), 10 * api.Second},
		{world.ProducerIDExpiry, "wait 1s", kind(event.ProducerExpired), 10 * api.Minute},
		{world.SegmentRetention, "wait 1s", kind(event.SegmentRemoved), 5 * api.Minute},
		{world.TombstoneRemoval, compacted + "produce p t records=(a);" + roll + "wait 40s;" +
			"traffic p t every=2s", hasReason(why.TombstoneExpired), 30 * api.Second},
		{world.MirrorRetry, "cluster mirror.version=1;mirror m start from=1 on=2 topics=(t);" +
			"wait 20s;outage begin;wait 10s", kind(event.MirrorState), api.Second},
	} {
		t.Run(string(c.kind), func(t *testing.T) {
			r := sim.NewRun()
			endure(t, r, "cluster brokers=2", "topic t replicas=2", "producer p",
				"produce p t key=a", "consumer c t group=g", "wait 6s")
			endure(t, r, strings.Split(c.lines, ";")...)
			all := r.W.Deadlines()
			i := slices.IndexFunc(all, func(d world.Deadline) bool { return d.Kind == c.kind })
			require.GreaterOrEqual(t, i, 0, "%+v", all)
			require.Greater(t, all[i].At, r.W.Now)
			require.LessOrEqual(t, api.Span(all[i].At-r.W.Now), all[i].Length)
			step, err := begin(r, "wait 8d")
			require.NoError(t, err)
			for !slices.ContainsFunc(step.Events, c.happens) {
				var more bool
				step, more = sim.Next(r)
				require.True(t, more, "it never happened")
			}
			require.GreaterOrEqual(t, step.At, all[i].At)
			require.LessOrEqual(t, step.At, all[i].At.Add(c.check+10*api.Millisecond))
		})
	}
}

func learnsLeaders(e event.Event) bool {
	return e.Kind == event.ClientMetadata && eventview.ClientMetadata(&e).ChangedLeaders > 0
}

func TestAHealthyClusterHasNoFaultDeadlines(t *testing.T) {
	r := liveCluster(t)
	for range 50 {
		endure(t, r, "wait 130ms")
		for _, d := range r.W.Deadlines() {
			require.Contains(t, []world.DeadlineKind{world.DeliveryTimeout, world.ProducerIDExpiry,
				world.SegmentRetention}, d.Kind)
		}
	}
}

func TestAFencedFollowerHasNoDeadlineToLeaveTheISR(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=2 latency=400ms", "topic t replicas=2", "producer p acks=1",
		"produce p t", "kill b2", "send p t")
	for len(r.W.Clusters[0].Image().Topics[0].Parts[0].ISR) > 1 {
		endure(t, r, "wait 100ms")
	}
	require.Len(t, r.W.Clusters[0].LeaderReplica(0, 0).ISR, 2, "the leader has not heard yet")
	for _, d := range r.W.Deadlines() {
		require.NotEqual(t, world.ISRShrink, d.Kind)
	}
}
