package sim_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/mirror"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
)

type sites struct {
	*sim.Run
	t *testing.T
}

func newSites(t *testing.T) sites { return sites{Run: &sim.Run{W: world.New()}, t: t} }

func (s sites) try(command string) error {
	parsed, err := line.Parse(command)
	require.NoError(s.t, err, command)
	c, err := parsed.Command()
	require.NoError(s.t, err, command)
	step, err := sim.Do(s.Run, c)
	for more := err == nil; more; step, more = sim.Next(s.Run) {
		require.Empty(s.t, step.Broken, command)
	}
	return err
}

func (s sites) do(commands ...string) {
	for _, command := range commands {
		require.NoError(s.t, s.try(command), command)
	}
}

func (s sites) tp(cluster int, topic string) api.TP {
	return api.TP{Topic: s.W.Clusters[cluster].Image().TopicIndex(topic)}
}

var copyTools = map[string][]string{
	"mirror":      {"mirror a-to-b start from=1 on=2"},
	"mirrormaker": {"topic orders on=2", "mirrormaker mm from=1 on=2 topics=(orders)"},
}

func shopWith(t *testing.T, tool string) sites {
	s := newSites(t)
	s.do("cluster mirror.version=1", "cluster mirror.version=1", "topic orders", "producer shop")
	s.do(copyTools[tool]...)
	s.do("wait 5s")
	return s
}

func TestAPeakAboveTheBandwidthBuildsALagThatDrains(t *testing.T) {
	for tool := range copyTools {
		s := shopWith(t, tool)
		// The link carries 5 records a second: 100 of the peak's 200, and then 3 to spare.
		s.do("bandwidth 1000000 size=200 scale=1000",
			"traffic shop orders every=500ms peak=100ms for=20s", "wait 20s")
		assert.InDelta(t, 100, s.W.AtRisk(0).Records, 3, tool)
		assert.InDelta(t, 10_000, s.W.AtRisk(0).Span.MS(), 400, tool)
		s.do("wait 20s")
		assert.InDelta(t, 40, s.W.AtRisk(0).Records, 3, tool)
		s.do("wait 20s")
		assert.LessOrEqual(t, s.W.AtRisk(0).Records, int64(1), tool)
	}
}

func TestARecordThatIsCrossingGoesDownWithItsSite(t *testing.T) {
	for tool := range copyTools {
		s := shopWith(t, tool)
		s.do("bandwidth 20", "produce shop orders count=1", "wait 40s", "outage begin", "wait 1m")
		assert.EqualValues(t, 1, s.W.AtRisk(0).Records, tool)
		assert.InDelta(t, 40_000, s.W.AtRisk(0).Span.MS(), 200, tool)
		s.do("outage end", "wait 3m")
		assert.Zero(t, s.W.AtRisk(0).Records, tool)
	}
}

func TestLinkAndPeakRejectBadValues(t *testing.T) {
	s := shopWith(t, "mirror")
	assert.ErrorContains(t, s.try("bandwidth 11 scale=1000"), "bandwidth >= 12")
	assert.ErrorContains(t, s.try("traffic shop orders peak=1ms for=1s"), "peak >= 10ms")
	assert.ErrorContains(t, s.try("traffic shop orders peak=1s"), "for=")
}

func TestAFailoverIsMeasuredAndItsFailbackForeseen(t *testing.T) {
	s := shopWith(t, "mirror")
	orders := s.tp(0, "orders")
	s.do("produce shop orders count=3", "wait 2s", "network cut 1 2",
		"produce shop orders count=2", "wait 4s")
	assert.Empty(t, s.W.Switchovers())
	s.do("outage begin", "wait 10s", "restart shop on=2", "produce shop orders count=1")
	assert.EqualValues(t, 1, s.W.Outcome().Failed)
	s.do("mirror a-to-b stop", "wait 5s", "produce shop orders count=4", "outage end",
		"network heal 1 2", "wait 20s")
	assert.EqualValues(t, 1, s.W.Outcome().Failed)
	require.Len(t, s.W.Switchovers(), 1)
	failover := s.W.Switchovers()[0]
	assert.Equal(t, 1, failover.To)
	assert.EqualValues(t, 2, failover.Missing)
	assert.InDelta(t, 4000, failover.MissingFor.MS(), 300)
	assert.InDelta(t, 15_000, failover.Downtime.MS(), 500)

	assert.Equal(t, world.Deletion{From: 0, To: 8, Records: 7, Lost: 4},
		s.W.MirrorWouldDelete(0, 1, orders))
	assert.Equal(t, world.Deletion{From: 3, To: 5, Records: 2, Lost: 2},
		s.W.MirrorWouldDelete(1, 0, orders))
	wrongWay := sites{Run: s.Clone(), t: t}
	wrongWay.do("mirror a-to-b start", "wait 10s")
	assert.Equal(t, []world.RecordRun{{From: 0, To: 5, SourceOffset: -1}},
		wrongWay.W.RecordRuns(1, orders, nil, 0))
	s.do("mirror b-to-a start from=2 on=1", "wait 10s")
	assert.Equal(t, []world.RecordRun{{From: 0, To: 3, SourceOffset: -1},
		{From: 4, To: 8, Site: 1, SourceOffset: -1}}, s.W.RecordRuns(0, orders, nil, 0))
}

func TestThePrototypeCannotStopAFailedMirror(t *testing.T) {
	for without, want := range map[string]mirror.Desired{
		"nothing": mirror.Ended, "stop-anytime": mirror.Started} {
		s := newSites(t)
		s.do("cluster", "cluster mirror.version=1 without=("+without+")", "topic orders",
			"mirror a-to-b start from=1 on=2", "wait 5s", "outage begin", "wait 10s",
			"mirror a-to-b stop")
		assert.Equal(t, want, s.W.Clusters[1].Image().Topics[0].Desired, without)
	}
}

func TestAnApplicationReadsBothSitesRecordsThereAndBack(t *testing.T) {
	s := shopWith(t, "mirrormaker")
	s.do("consumer billing orders group=billing copies auto.offset.reset=earliest",
		"traffic shop orders", "wait 9500ms", "restart shop on=2", "restart billing on=2",
		"wait 10s")
	assert.EqualValues(t, 10, s.W.Counters().Reread)
	assert.Equal(t, []world.RecordRun{{From: 4, To: 10, SourceOffset: 4}},
		s.W.RecordRuns(1, s.tp(1, "A.orders"), nil, 4))
	assert.Equal(t, []world.RecordRun{{To: 10, Site: 1, Only: true, SourceOffset: -1}},
		s.W.RecordRuns(1, s.tp(1, "orders"), nil, 0))

	s.do("restart shop on=1", "restart billing on=1", "wait 5s")
	assert.False(t, s.W.Member("billing.copy").Running, "A has no copy yet")
	s.do("mirrormaker back from=2 on=1 topics=(orders)", "wait 10s")
	assert.EqualValues(t, 20, s.W.Counters().Reread)
	assert.EqualValues(t, 35, s.W.Counters().Acknowledged)
	assert.Len(t, s.W.Switchovers(), 2)
	s.do("crash billing")
	assert.False(t, s.W.Member("billing.copy").Running)
}

func TestACopyKeepsItsSiteBesideAThirdCluster(t *testing.T) {
	s := shopWith(t, "mirror")
	s.do("produce shop orders count=2", "cluster", "topic orders on=3", "producer other on=3",
		"produce other orders count=2", "wait 2s")
	assert.Equal(t, []world.RecordRun{{To: 2, SourceOffset: -1}},
		s.W.RecordRuns(1, s.tp(1, "orders"), nil, 0))
}

func TestTheArticleAndThePrototypeBumpDifferently(t *testing.T) {
	for without, want := range map[string][]int32{ // started, copying, stopped
		"nothing":               {10, 10, 11},
		"bump-by-ten":           {11, 11, 12},
		"bump-on-stop":          {10, 10, 10},
		"bump-first":            {0, 10, 11},
		"bump-on-stop, fencing": {0, 0, 1},
	} {
		s := newSites(t)
		s.do("cluster", "cluster mirror.version=1 without=("+without+")", "topic orders",
			"producer shop")
		var epochs []int32
		for _, command := range []string{"mirror a-to-b start from=1 on=2",
			"produce shop orders count=1", "mirror a-to-b stop"} {
			s.do(command, "wait 5s")
			epochs = append(epochs,
				s.W.Clusters[1].Image().Partition(s.tp(1, "orders")).LeaderEpoch)
		}
		assert.Equal(t, want, epochs, without)
	}
}

func TestACommandIsRefusedOnlyIfItAppliesToNeitherTopic(t *testing.T) {
	s := shopWith(t, "mirrormaker")
	s.do("consumer first orders group=billing on=2"+kip848, "wait 10s",
		"consumer billing orders group=billing copies on=2"+kip848, "wait 10s",
		"produce shop orders count=3", "wait 5s")
	require.Empty(t, s.W.Member("billing").Owned)
	s.do("poll billing rewind", "wait 5s")
	assert.EqualValues(t, 3, s.W.Counters().Reread)
	assert.Error(t, s.try("poll billing resume"))
}

// Kafka 4.2's MirrorMaker exits with "Failed to connect to and describe Kafka cluster".
func TestMirrorMakerCannotStartWithoutItsTarget(t *testing.T) {
	for _, startup := range []string{"wait 1ms", "wait 30s"} {
		s := newSites(t)
		s.do("cluster brokers=3", "cluster brokers=3", "topic orders replicas=3 on=2",
			"producer shop on=2", "produce shop orders count=5", "outage begin on=1", "wait 20s",
			"mirrormaker back from=2 on=1 topics=(orders)", "wait 70s", "outage end on=1", startup)
		assert.False(t, s.W.Maker("back").Up)
		assert.Negative(t, s.tp(0, "B.orders").Topic, "it has created nothing")

		s.do("restart back", "wait 1m")
		copied := s.W.Clusters[0].LeaderReplica(s.tp(0, "B.orders").Topic, 0)
		require.NotNil(t, copied, startup)
		assert.EqualValues(t, 5, copied.Log.HW, startup)
	}
}

func TestALoopsRecordsAreDuplicatesFromTheSiteThatFirstTookThem(t *testing.T) {
	const identity = " topics=(orders) " +
		"replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy"
	s := newSites(t)
	s.do("cluster", "cluster", "topic orders", "producer shop", "produce shop orders count=2",
		"mirrormaker there from=1 on=2"+identity, "wait 5s")
	assert.False(t, s.W.Mirroring()[0].Loops)

	s.do("mirrormaker back from=2 on=1"+identity, "wait 3s")
	assert.True(t, s.W.Mirroring()[0].Loops)
	for cluster := range s.W.Clusters {
		runs := s.W.RecordRuns(cluster, s.tp(cluster, "orders"), nil, 0)
		require.Greater(t, len(runs), 1)
		for _, run := range runs {
			assert.Zero(t, run.Site, "no client has written to B")
			assert.Equal(t, run.From >= 2, run.Duplicate)
		}
	}
	s.do("crash back")
	assert.False(t, s.W.Mirroring()[0].Loops)
}
