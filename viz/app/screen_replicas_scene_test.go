package app

import (
	"slices"
	"strconv"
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
	do(t, s, "seek stop=behind")
	assert.Empty(t, replicaGroups(s)["b1/cleaner"].Say, "it has not tried yet")
	do(t, s, "seek stop=overdue")
	assert.Equal(t, "the MTRO stops the cleaner", replicaGroups(s)["b1/cleaner"].Say)
	for attempt, want := range map[string][2]string{
		"wait":  {"1", "The tombstone stays"},
		"start": {"4", "Safely removed"},
	} {
		mcco, outcome := want[0], want[1]
		do(t, s, "set attempt="+attempt, "seek stop=settled")
		groups := replicaGroups(s)
		assert.Equal(t, "MCCO "+mcco, groups["b3/MCCO"].Say)
		assert.InDelta(t, groups["b3/MCCO"].Box.Right(), groups["MTRO"].Box.Mid().X, 0.1, mcco)
		assert.Equal(t, outcome, groups["b1/outcome"].Say, mcco)
	}
}

func TestALateAnnouncementWaitsAndIsThenIgnored(t *testing.T) {
	s := builtinLesson(t, "new-leader")
	textsOf := func(stop string) string {
		require.NoError(t, s.OpenLink("#ui=bare&scene=stale-message&show=reports&at="+stop))
		return writtenIn(figureFrame(s, wideFigure))
	}
	assert.Contains(t, textsOf("untold"), "stuck: MTRO 2 from broker 1")
	assert.Contains(t, textsOf("told"), "stuck: MTRO 2 from broker 1")
	assert.Contains(t, textsOf("discarded"), "ignored: MTRO 2 from broker 1")
}

func TestAFollowerSaysThatItLacksTheMTROUntilItIsAnnounced(t *testing.T) {
	s := builtinLesson(t, "mcco-mtro")
	do(t, s, "seek stop=collected")
	assert.Contains(t, sitesText(s), "MTRO not received")
	do(t, s, "seek stop=announced")
	assert.NotContains(t, sitesText(s), "MTRO not received")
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
	assert.Equal(t, "Brokers 1, 2 (leader: 1)", replicaGroups(s)["b1"].Say)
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
	do(t, s, "lesson mcco-mtro", "seek stop=overdue")
	from, to := s.playhead.Beat, s.run().StopBeat(s.run().FindStop("settled"))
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

// afterAnOutage deletes 50 keys before broker 3 stops, and 50 more on each day that it is away.
func afterAnOutage(t *testing.T, days int) map[string]draw.Group {
	commands := `cluster brokers=3 compaction=coordinated
topic accounts replicas=3 min.insync.replicas=1 cleanup.policy=compact segment.ms=600000
alter accounts min.cleanable.dirty.ratio=0.01
producer shop enable.idempotence=false
produce shop accounts key=%03d count=100 value=100
wait 20m
`
	deletes := func(first int) string {
		keys := "produce shop accounts key=%03d count=50 first=" + strconv.Itoa(first)
		return keys + " value=100\n" + keys + " tombstone\n"
	}
	commands += deletes(100) + "wait 1h\nstop b3\n"
	for day := range days {
		commands += "wait 1d\n" + deletes(200+100*day)
	}
	return replicaGroups(atTheEnd(t, "replicas", commands+"wait 5m",
		"subject=(segment:0) show=(mtro, tombstones) hide=(clients, leader)"))
}

func TestEachDayOfAnOutageAddsAPileOfTombstones(t *testing.T) {
	for _, days := range []int{1, 3, 4} {
		groups, piles := afterAnOutage(t, days), 0
		for path, group := range groups {
			if strings.HasPrefix(path, "b1/accounts-0/") && group.Say == "50 tombstones" {
				piles++
			}
		}
		assert.Equal(t, days, piles)
		assert.Equal(t, "100 records", groups["b3/accounts-0/0"].Say)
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
	short := afterAnOutage(t, 2)
	assert.Equal(t, "50 expired, but held", short["b1/piles from 100"].Say)
	assert.Equal(t, "not expired", short["b1/piles from 200"].Say)
	assert.Equal(t, "150 expired, but held", afterAnOutage(t, 4)["b1/piles from 100"].Say)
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
