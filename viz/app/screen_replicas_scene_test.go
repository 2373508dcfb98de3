package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// replicaGroups are the things on the stage, by their paths.
func replicaGroups(s *Session) map[string]draw.Group {
	f, groups := s.Frame(900, 500), map[string]draw.Group{}
	for i := 1; i < len(f.Groups); i++ {
		groups[f.Path(i)] = f.Groups[i]
	}
	return groups
}

func TestTheSlowestReplicaHoldsTheTombstone(t *testing.T) {
	s := builtinLesson(t, "mcco-mtro")
	do(t, s, "seek stop=start") // as released
	assert.Empty(t, replicaGroups(s)["b1/cleaner"].Say, "it has not tried yet")
	do(t, s, "seek stop=held")
	assert.Equal(t, "the MTRO stops the cleaner", replicaGroups(s)["b1/cleaner"].Say)
	for stop, want := range map[string][2]string{
		"week-later": {"2", "Waiting does not help"},
		"let-go":     {"4", "Safely removed"},
	} {
		mcco, outcome := want[0], want[1]
		do(t, s, "seek stop="+stop)
		groups := replicaGroups(s)
		assert.Equal(t, "MCCO "+mcco, groups["b3/MCCO"].Say)
		assert.InDelta(t, groups["b3/MCCO"].Box.Right(), groups["MTRO"].Box.Mid().X, 0.1, mcco)
		assert.Equal(t, outcome, groups["b1/outcome"].Say, mcco)
	}
}

func TestALateAnnouncementWaitsAndIsThenIgnored(t *testing.T) {
	s := builtinLesson(t, "new-leader")
	textsOf := func(stop string) string {
		require.NoError(t, s.OpenLink("#ui=bare&lesson=new-leader&scene=late-message&at="+stop))
		return writtenIn(figureFrame(s, wideFigure))
	}
	assert.Contains(t, textsOf("inherited"), "MTRO not received")
	assert.NotContains(t, textsOf("resent"), "MTRO not received")
	assert.Contains(t, textsOf("advanced"), "stuck: MTRO 2 from broker 1")
	assert.Contains(t, textsOf("ignored"), "ignored: MTRO 2 from broker 1")
}

func TestALateAnnouncementIsDrawnWithoutTheReports(t *testing.T) {
	s := bareScene(t, "lesson=new-leader&scene=stale-message&at=untold")
	written := writtenIn(figureFrame(s, wideFigure))
	assert.Contains(t, written, "stuck: MTRO 2 from broker 1")
	assert.NotContains(t, written, "reported")
	assert.NotContains(t, written, "not expired", "a tombstone keeps its name in a close-up")
}

func TestAnAbortedTransactionsBarSparesAnOrdinaryRecord(t *testing.T) {
	s := builtinLesson(t, "committed-becomes-aborted")
	do(t, s, "variant overwritten", "seek stop=leads")
	groups := replicaGroups(s)
	before, after := groups["b3/transaction 1"].Box, groups["b3/transaction 4"].Box
	require.False(t, before.Empty())
	assert.Greater(t, after.X-before.Right(), before.W/3, "the column of offset 3")
}

func TestABrokerOutsideTheCastAppearsOnceTheLearnerChangesIt(t *testing.T) {
	s := builtinLesson(t, "mcco-mtro")
	do(t, s, "seek stop=held")
	assert.Equal(t, "Brokers 1, 2", replicaGroups(s)["b1"].Say)
	assert.Equal(t, "Brokers 1, 2 (leader: 1)",
		replicaGroups(builtinLesson(t, "stuck-lso"))["b1"].Say)
	assert.NotContains(t, replicaGroups(s), "b2")
	do(t, s, "kill b2", "end")
	assert.Contains(t, replicaGroups(s)["b2"].Say, "offline")
}

func TestAFutureReplicaAndConsumerHaveTheirPlaces(t *testing.T) {
	groups := replicaGroups(builtinLesson(t, "new-replica"))
	assert.Equal(t, draw.RoleBroker, groups["b3"].Role)
	assert.NotContains(t, groups, "b3/accounts-0")
	groups = replicaGroups(builtinLesson(t, "deleted-comes-back"))
	assert.Equal(t, draw.RoleClient, groups["billing"].Role)
}

func TestNamedRecordsOfReplicasHaveOneSize(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	first := replicaGroups(s)["b1/accounts-0/0"].Box
	require.False(t, first.Empty())
	do(t, s, "seek stop=back")
	for _, path := range strings.Fields("b1/accounts-0/0 b2/accounts-0/1 b3/accounts-0/2") {
		assert.InDelta(t, first.W, replicaGroups(s)[path].Box.W, 0.1, path)
	}
}

func TestAnMCCOGrowsOnlyAfterTheOldValueHasGone(t *testing.T) {
	const frames = 100
	s := open(t, Options{Chrome: Canvas, Lang: "en", Motion: "full"})
	do(t, s, "lesson mcco-mtro", "seek stop=held")
	from, to := s.playhead.Beat, s.run().StopBeat(s.run().FindStop("let-go"))
	held, grown := replicaGroups(s)["b3/MCCO"].Box.W, 0
	for frame := range frames {
		s.rest(draw.Lerp(from, to, float32(frame)/frames))
		if groups := replicaGroups(s); groups["b3/MCCO"].Box.W > held {
			grown++
			require.Contains(t, groups["b3/balances-0/0"].Say, "removed", "frame %d", frame)
		}
	}
	assert.Positive(t, grown)
}

func TestLargeRecordsEndACompactedLogAfterTheSubject(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	do(t, s, "seek stop=back")
	assert.Contains(t, replicaGroups(s), "b1/accounts-0/3")
	assert.NotContains(t, replicaGroups(s), "b1/accounts-0/4")
	assert.Contains(t, replicaGroups(s)["shop"].Say, "deleted alice", "though it wrote carol too")
	do(t, s, "produce shop accounts records=(fred=1)", "end")
	assert.Contains(t, replicaGroups(s), "b3/accounts-0/6", "the learner's record is in view")
}

func TestEachDayOfAnOutageAddsAPileOfTombstones(t *testing.T) {
	s := builtinLesson(t, "price-of-safety")
	for outage, want := range map[string]int{"1d": 1, "60h": 3, "4d": 4} {
		do(t, s, "set outage="+outage, "seek stop=piled")
		piles := 0
		for path, group := range replicaGroups(s) {
			if strings.HasPrefix(path, "b1/accounts-0/") && group.Say == "50 tombstones" {
				piles++
			}
		}
		assert.Equal(t, want, piles, outage)
		assert.Equal(t, "100 records", replicaGroups(s)["b3/accounts-0/0"].Say)
	}
}

func TestAManualAbortCarriesAnOlderEpochThanTheBatchBeforeIt(t *testing.T) {
	s := builtinLesson(t, "cure-lets-a-zombie-in")
	do(t, s, "seek stop=cured")
	written := map[string]int{}
	for _, op := range s.Frame(900, 500).Ops {
		written[op.Text]++
	}
	assert.Equal(t, 1, written["epoch 1"], "what is left of the first marker")
	assert.Equal(t, 3, written["epoch 0"], "the abort in both rows, and the old record")
}

func TestOnlyExpiredTombstonesCountAsTheCostOfAnOutage(t *testing.T) {
	s := builtinLesson(t, "price-of-safety")
	for outage, want := range map[string]string{
		"1d": "not expired",
		"2d": "50 expired, but held",
		"4d": "150 expired, but held",
	} {
		do(t, s, "set outage="+outage, "seek stop=piled")
		assert.Equal(t, want, replicaGroups(s)["b1/piles from 100"].Say, outage)
	}
}

func TestTheMXROKeepsTheMarkerWithoutStoppingTheCleaner(t *testing.T) {
	s := builtinLesson(t, "mxfo-mxro")
	do(t, s, "seek stop=expired")
	groups, ops := replicaGroups(s), s.Frame(900, 500).Ops
	assert.Contains(t, groups["protected"].Say, "markers stay")
	assert.False(t, slices.ContainsFunc(ops, func(op draw.Op) bool { return op.Text == "cleaner" }))
	label := slices.IndexFunc(ops,
		func(op draw.Op) bool { return strings.HasPrefix(op.Text, "Marker kept for broker 3") })
	require.NotEqual(t, -1, label)
	assert.Greater(t, ops[label].Box().X, groups["b1/accounts-0/3"].Box.Mid().X)
}

func TestARestartedLeaderIsDrawnWithTheLimitAndBothTransactions(t *testing.T) {
	s := builtinLesson(t, "mxfo-mxro")
	do(t, s, "seek stop=read")
	assert.Contains(t, replicaGroups(s)["MXRO"].Say, "MXRO 1")
	assert.Equal(t, "transaction committed", replicaGroups(s)["b3/transaction 4"].Say)
}

func TestAnLSOBeyondThePictureIsLeftOut(t *testing.T) {
	s := builtinLesson(t, "stuck-lso")
	do(t, s, "seek stop=stuck")
	assert.NotContains(t, replicaGroups(s), "b1/LSO")
	assert.Contains(t, replicaGroups(s), "b3/LSO")
}

func TestLargeRecordsLeaveOutAStretchOfOthers(t *testing.T) {
	s := builtinLesson(t, "committed-becomes-aborted")
	do(t, s, "seek stop=leads")
	assert.NotContains(t, replicaGroups(s), "b1/accounts-0/6")
	assert.Contains(t, replicaGroups(s), "b1/accounts-0/7")
}

func TestAProducerDoesNotPointAtAFormerLeader(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	do(t, s, "seek stop=hole")
	assert.Contains(t, replicaGroups(s), "shop request")
	do(t, s, "seek stop=back")
	assert.NotContains(t, replicaGroups(s), "shop request")
}
