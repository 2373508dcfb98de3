package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
)

// loseWrites lets the leader of orders-0 acknowledge records alone, and kills it.
const loseWrites = "cut b1 b2; cut b1 b3; wait 5s; kill b1; wait 20s"

// requireFixHelps demands that the caption says that the worst damage is gone.
func requireFixHelps(t *testing.T, s *Session) {
	both := s.comparison.Replay()
	require.NotEmpty(t, both.Gains)
	worst := both.Worst()
	require.Equal(t, worst, both.Gains[0].Measure)
	if worst.Stall == nil {
		require.Contains(t, s.caption(), s.say("outcome."+worst.ID+"-none"))
	}
}

func TestFixReplacesConflictingSettings(t *testing.T) {
	const (
		ownProducer = "traffic shop orders stop; producer p acks=1 "
		ownTraffic  = "; traffic p orders every=500ms partition=0; " + loseWrites
		inFlight    = "enable.idempotence=false max.in.flight.requests.per.connection=9"
	)
	for name, moves := range map[string]string{
		"retries":   ownProducer + "retries=0" + ownTraffic,
		"in flight": ownProducer + inFlight + ownTraffic,
		"restart":   "restart shop retries=0 acks=1; " + loseWrites,
		"restart of a consumer": "variant challenge-loss; " +
			"restart billing-1 enable.auto.commit=false; " + loseWrites,
		"restart before duplicates": "variant challenge-duplicate; restart shop " + inFlight +
			"; wait 4s; stall shop b1 for=35s; wait 50s",
		"restart that omits the timeout": "variant challenge-lso; " +
			"restart bank transactional.id=bank; txn bank init; " + solutions["lso"],
	} {
		t.Run(name, func(t *testing.T) {
			s := operate(t, moves+"; fix; end")
			assert.Empty(t, s.comparison.Replay().Skipped)
			requireFixHelps(t, s)
		})
	}
}

func TestLaterCommandsCannotSwitchTheFixOff(t *testing.T) {
	s := operate(t, "variant challenge-loss; "+
		"alter orders min.insync.replicas=1 retention.ms=60000; "+
		"alter orders delete=(min.insync.replicas); alter orders partitions=2; restart shop; "+
		loseWrites+"; fix; end")
	w := s.comparison.Beside().World(s.comparison.Beside().Timeline.Len())
	topic := w.Topics()[0]
	assert.EqualValues(t, 2, topic.Config.MinInSyncReplicas)
	assert.EqualValues(t, 60000, topic.Config.RetentionMs)
	assert.Len(t, topic.Parts, 2)
	assert.True(t, w.Producer("shop").Client.Config.EnableIdempotence)
}

func TestFixThatPreventsWritesNamesThatPrice(t *testing.T) {
	for name, c := range map[string]struct {
		moves   string
		records int
	}{
		"too few replicas": {"variant challenge-loss; traffic shop orders stop; wait 3s; " +
			"stop b2; stop b3; send shop orders count=3; wait 3s; kill b1; start b2; wait 15s; " +
			"elect orders unclean to=b2; wait 5s", 3},
		"one topic of two": {"variant challenge-loss; topic rare assignment=(b2:b3); stop b3; " +
			"send shop rare; wait 3s; kill b2; start b3; wait 15s; " +
			"elect rare unclean to=b3; wait 5s", 1},
		"slow transaction": {"variant challenge-lso; txn bank begin; send bank orders; wait 30s; " +
			"send bank orders count=2; wait 3s", 2},
	} {
		t.Run(name, func(t *testing.T) {
			s := operate(t, c.moves+"; fix; end")
			assert.Contains(t, s.caption(), s.say("outcome.failed", "n", c.records))
		})
	}
}

func TestAFixThatKafkaRejectsIsRefusedInItsWords(t *testing.T) {
	s := operate(t, "variant challenge-loss; "+loseWrites)
	remedy := s.remedy()
	defer func(declared lesson.Remedy) { *remedy = declared }(*remedy) // other tests share it
	remedy.Producer = []lesson.Setting{{Name: "acks", Value: "2"}}     // Kafka rejects it
	assert.ErrorContains(t, s.Do("fix"), "Invalid value 2 for configuration acks")
	assert.False(t, s.replaying())
}

func TestFixThatAbortsAGoodTransactionIsNoSuccess(t *testing.T) {
	s := operate(t, "variant challenge-lso; producer slow transactional.id=slow; txn slow init; "+
		"txn slow begin; send slow orders; wait 30s; txn slow commit async; wait 5s; "+
		solutions["lso"]+"; fix; end")
	assert.Contains(t, s.caption(), "but 1 transaction failed")
}

// The damage comes 30 seconds after the last command, long after the replay's detailed ticks.
func TestReplayFindsTheFirstDamageInALongWait(t *testing.T) {
	s := operate(t, "restart shop enable.idempotence=false; wait 4s; drop-response shop; wait 3m; "+
		"fix; 13s")
	checkParting(t, s, "twice")
}

func TestReplayThatNeverPartsPlaysToTheVerdict(t *testing.T) {
	s := operate(t, "stop b3; wait 10s; kill b1; kill b2; start b3; wait 20s; "+
		"elect orders unclean to=b3; wait 5s; fix; 13s")
	assert.Equal(t, s.comparison.Replay().Own.Lost, s.comparison.Replay().Other.Lost)
	assert.NotContains(t, s.caption(), "lost", "no setting survives a forced unclean election")

	s = operate(t, "add broker; wait 10s; again min.insync.replicas=2; 13s")
	assert.True(t, s.playhead.AtEnd())
	assert.Contains(t, s.caption(), s.say("again.same"))
}
