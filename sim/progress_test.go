package sim_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/record"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/tests/support/fixedseed"
	"highwater/tests/support/tally"
)

var faultMoves = append(slices.Clone(sandboxMoves), "jump 1h", "produce p t count=3",
	"alter t cleanup.policy=compact delete.retention.ms=5000", "traffic x t every=2s",
	"restart p highwater.cold=true", "add-mirror", "add-mirror", "network cut 1 2",
	"kill 2BROKER", "restart MEMBER on=2", "restart q on=2", "mirror a-to-b stop topic=t on=2",
	"zone RACK down", "zone RACK up", "add-broker rack=RACK", "add-broker rack=RACK",
	"rolling-restart async", "rolling-restart", "remove-broker BROKER async", "spread-replicas",
	"remove-broker BROKER", "elect-preferred", "slow BROKER by=2s", "slow BROKER by=50s",
	"split brokers=(BROKER, BROKER)", "split brokers=()", "quorum down", "quorum up",
	"quorum down on=2")

// waitMoves more often leave a consumer with a reason to wait.
var waitMoves = slices.Concat(faultMoves, slices.Repeat([]string{"poll MEMBER pause",
	"txn x begin async; wait 2s; send x t", "restart MEMBER auto.offset.reset=none"}, 3))

// Once every fault is healed and the timeouts have passed, nothing hangs.
func TestHealedSandboxMakesProgress(t *testing.T) {
	caughtUp := tally.AtLeast(t, 100, "positions at the end of the log")
	waiting := tally.AtLeast(t, 8, "positions with a reason to wait")
	mirrored := tally.AtLeast(t, 10, "mirror partitions that have caught up")
	rapid.Check(t, func(t *rapid.T) {
		partitions, positions := newRandomSandbox(t).requireProgress(waitMoves)
		for _, mirrors := range partitions {
			mirrored.If(mirrors)
		}
		for _, waits := range positions {
			caughtUp.If(!waiting.If(waits))
		}
	})
}

// A deposed leader returns after retention has deleted all that it diverged from, and leads again.
func TestExpiredRecordsAreNotPromisedAnyMore(t *testing.T) {
	fixedseed.Replay(t, "5998749302745", func(t *rapid.T) {
		newRandomSandbox(t).requireProgress(faultMoves)
	})
}

func TestAProducerWithoutRetriesWritesOnceItKnowsTheLeader(t *testing.T) {
	fixedseed.Replay(t, "2284045318486", func(t *rapid.T) {
		newRandomSandbox(t).requireProgress(waitMoves)
	})
}

// In this history, a consumer is in a batch of 17 minutes when the faults are healed.
func TestAConsumerRejoinsAfterALongBatch(t *testing.T) {
	_, positions := seededSandbox(t, 0xaf).requireProgress(faultMoves)
	require.Contains(t, positions, false, "a consumer has caught up")
}

// requireProgress makes faults, heals them and requires that nothing hangs. It reports which
// partitions are mirroring, and which consumers' positions have a reason to wait.
func (s *randomSandbox) requireProgress(moves []string) (mirrored, waiting []bool) {
	s.play(moves)
	s.heal()
	w := s.run.W
	for i := range w.Clusters {
		require.Zero(s, w.Clusters[i].Maintenance, "a restart or a removal hangs")
		for index, topic := range w.Clusters[i].Image().Topics {
			for n := range topic.Partitions() {
				tp := api.TP{Topic: int32(index), Partition: n}
				requireWholeISR(s, w, &w.Clusters[i], tp)
				mirrored = append(mirrored, requireMirrorCaughtUp(s, w, &w.Clusters[i], tp))
			}
		}
	}
	for i := range w.Members {
		m := &w.Members[i]
		if !m.Polling() || m.Rejected {
			require.Nil(s, w.Group(m.Cluster, m.Group).Session(m), m.Name)
			continue
		}
		requireInGroup(s, w, m)
		for _, p := range m.Owned {
			waiting = append(waiting, requireCaughtUpOrWaiting(s, w, m, p))
		}
	}
	for _, name := range placeholders["PRODUCER"] {
		s.requireProducerWorks(name)
	}
	return mirrored, waiting
}

// requireWholeISR allows one exception, which Kafka has too. If a diverged follower ends at the
// leader's log start, and that lies inside a batch, it cannot append the batch and stops fetching
// (Partition.appendRecordsToFollowerOrFutureReplica).
func requireWholeISR(t rapid.TB, w *world.World, c *world.Cluster, tp api.TP) {
	p, name := c.Partition(tp.Topic, tp.Partition), w.PartName(tp.Topic, tp.Partition)
	require.NotZero(t, p.Leader, "%s has no leader", name)
	leader := c.LeaderReplica(tp.Topic, tp.Partition).Log
	for _, id := range p.Replicas {
		r := w.Broker(id).Replica(tp.Topic, tp.Partition)
		straddled := r.Failed && r.Log.EndOffset == leader.LogStart &&
			slices.ContainsFunc(leader.Segments[0].Batches, func(b record.Batch) bool {
				return b.BaseOffset < leader.LogStart && leader.LogStart <= b.LastOffset()
			})
		require.True(t, p.InISR(id) || straddled, "%s is not in the ISR of %s", id, name)
	}
}

// requireMirrorCaughtUp reports whether a partition is mirroring. One that is not has stopped, or
// has failed for a stated reason that no retry cures.
func requireMirrorCaughtUp(t rapid.TB, w *world.World, c *world.Cluster, tp api.TP) bool {
	r := c.LeaderReplica(tp.Topic, tp.Partition)
	switch m := r.Mirror; {
	case m == nil || m.State == mirror.Stopped:
		return false
	case m.State == mirror.Failed:
		require.NotEqual(t, why.None, m.Why)
		require.Equal(t, api.Never, m.RetryAt)
		return false
	}
	require.Equal(t, mirror.Mirroring, r.Mirror.State)
	require.Equal(t, w.LeaderReplica(tp.Topic, tp.Partition).Log.HW, r.Log.HW)
	return true
}

func (s *randomSandbox) requireProducerWorks(name string) {
	p := s.run.W.Producer(name)
	require.Zero(s, p.Client.Pending(), "%s has records without a result", name)
	require.False(s, p.Client.InTxnCall(), "%s is blocked in a transactional call", name)
	if p.Client.Closed || p.Client.Config.TransactionalID != "" || p.Cluster > 0 {
		return
	}
	// Without retries, the first records to a partition may fail on stale metadata.
	send := s.send(name)
	s.must(send, "wait 2m")
	acked := s.run.W.Producer(name).Acked
	s.must(send, "wait 2m")
	require.Greater(s, s.run.W.Producer(name).Acked, acked, "%s cannot write", name)
}

func requireInGroup(t rapid.TB, w *world.World, m *world.Member) {
	g := w.Group(m.Cluster, m.Group)
	require.NotNil(t, g.Session(m), m.Name)
	require.Equal(t, "Stable", g.State())
	require.Equal(t, g.Session(m).Target, m.Partitions(), m.Name)
}

// requireCaughtUpOrWaiting reports whether a reason is stated, and checks it against the logs.
func requireCaughtUpOrWaiting(t rapid.TB, w *world.World, m *world.Member, p world.Position) bool {
	c := &w.Clusters[m.Cluster]
	leader := c.LeaderReplica(m.Topic, p.Partition)
	topic := c.Image().TopicIndex(metadata.ConsumerOffsets)
	parts := int32(len(c.Image().Topics[topic].Parts))
	offsets := c.LeaderReplica(topic, txn.PartitionFor(m.Group, parts)).Log
	committed, stable := group.Committed(offsets, m.Group, "t", p.Partition)
	wait := w.PositionWait(m, p)
	if m.Throws() {
		wait = w.MemberWait(m)
	}
	if m.Denied { // the mirror has copied the ACL, or the member has moved with it
		require.Contains(t, c.Image().Topics[m.Topic].Denied, m.ID)
		return true
	}
	holds := map[consumer.Wait]bool{
		"": p.Offset == leader.Log.HW &&
			(!m.Config.AutoCommit || committed.Offset == p.Offset),
		consumer.PartitionPaused:  m.Paused,
		consumer.PollThrows:       m.Config.Reset == consumer.NoReset,
		consumer.StaleLeaderEpoch: max(p.Epoch, committed.Epoch) > leader.LeaderEpoch,
		consumer.UnstableOffset:   !stable,
		consumer.OpenTransaction:  m.Config.ReadCommitted && leader.Log.Producers.Open() != nil,
	}
	require.True(t, holds[wait], "%s waits for %q at %+v; HW %d, committed %d", m.Name, wait, p,
		leader.Log.HW, committed.Offset)
	return wait != ""
}
