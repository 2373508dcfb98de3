package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim"
)

// The verdicts on broker settings are those of KafkaConfig in Kafka 4.2.0.
func TestSettingsAreAcceptedWithAWarning(t *testing.T) {
	for lines, want := range map[string][]why.Why{
		"cluster; topic t producer.id.expiration.ms=5":               {why.ConfigBrokerOnly},
		"cluster; topic t; alter t transaction.max.timeout.ms=5":     {why.ConfigBrokerOnly},
		"cluster; topic t leader.replication.throttled.replicas=0:1": {why.ConfigIgnored},
		"cluster; topic t follower.replication.throttled.replicas=*": {why.ConfigIgnored},
		"cluster; producer p client.id=a compression.zstd.level=9":   {why.ConfigIgnored},
		"cluster replica.fetch.wait.max.ms=40000":                    {why.ConfigFetchWait},
		"cluster replica.lag.time.max.ms=100":                        {why.ConfigFetchWait},
		"cluster replica.fetch.wait.max.ms=30000":                    nil,
		"cluster; configure log.cleaner.dedupe.buffer.size=1000":     {why.ConfigSmallBuffer},
		"cluster producer.id.expiration.ms=2147483648":               {why.ConfigAboveInt},
		"cluster producer.id.expiration.ms=2147483647":               nil,
		"cluster version=4.4; topic t remote.copy.lag.ms=5":          {why.ConfigIgnored},
		"cluster version=3.9 transaction.version=2":                  {why.ConfigTooNew},
	} {
		var got []why.Why
		for _, e := range mustRun(t, sim.NewRun(), strings.Split(lines, "; ")...) {
			if e.Kind == event.ConfigWarning {
				got = append(got, e.Why)
			}
		}
		require.Equal(t, want, got, lines)
	}
}

func TestRejectedSettingsNameTheLimit(t *testing.T) {
	r := sim.NewRun()
	require.ErrorContains(t, give(r, "cluster offsets.topic.num.partitions=100"),
		"Highwater supports at most 50")
	require.ErrorContains(t, give(r, "cluster", "producer p compression.lz4.level=99"), "17")
	step, err := begin(r, "topic t leader.replication.throttled.replicas=x")
	require.NoError(t, err)
	require.Contains(t, step.Words, "must be the literal '*' or a list of replicas")
}

func TestDefaultsFollowTheVersion(t *testing.T) {
	for version, want := range map[string]struct{ limitsTime, bumpsEpoch, emptiesISR bool }{
		"2.6": {}, "3.9": {}, "4.0": {true, true, false}, "4.1": {true, true, true},
	} {
		r := sim.NewRun()
		mustRun(t, r, "cluster version="+version, "topic t", "producer p transactional.id=p",
			"txn p init", "txn p begin", "produce p t", "txn p commit", "kill b1", "wait 1m")
		require.Equal(t, want.limitsTime, r.W.Topics()[0].Config.TimestampAfterMaxMs == 3_600_000)
		require.Equal(t, want.bumpsEpoch, r.W.Producer("p").Client.ProducerID.Epoch > 0, version)
		require.Equal(t, want.emptiesISR, len(r.W.Partition(0, 0).ISR) == 0, version)
	}
}

func TestLeadershipReturnsAtTheNextImbalanceCheck(t *testing.T) {
	for setting, leader := range map[string]api.NodeID{
		"": 1, " auto.leader.rebalance.enable=false": 2,
	} {
		r := sim.NewRun()
		mustRun(t, r, "cluster brokers=3"+setting, "topic t replicas=3", "stop b1", "wait 62m",
			"start b1", "wait 170s")
		require.EqualValues(t, 2, r.W.Partition(0, 0).Leader)
		mustRun(t, r, "wait 11s")
		require.Equal(t, leader, r.W.Partition(0, 0).Leader)
	}
}

func TestMirrorFiltersTakeThePrototypesNames(t *testing.T) {
	r := sim.NewRun()
	mustRun(t, r, "cluster", "cluster mirror.version=1", "topic orders", "topic other",
		"mirror m create from=1 on=2 topics.include=orders groups.include=billing", "wait 2m")
	image := r.W.Clusters[1].Image()
	require.GreaterOrEqual(t, image.TopicIndex("orders"), int32(0))
	require.Negative(t, image.TopicIndex("other"))
	require.True(t, image.Mirror("m").Groups.Takes("billing"))
	require.False(t, image.Mirror("m").Groups.Takes("audit"))
}
