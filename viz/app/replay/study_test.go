package replay

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/rerun"
	"highwater/sim/trace"
)

const (
	scene = "cluster brokers=3 latency=300ms mirror.version=1; topic t partitions=3 replicas=3; " +
		"producer p; consumer c t group=g; traffic p t; 10s"
	tick = 100 * api.Millisecond
)

// played runs commands and durations, which are separated by semicolons.
func played(t *testing.T, moves string) *trace.Player {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for move := range strings.SplitSeq(moves, "; ") {
		if span, err := api.ParseSpan(move); err == nil {
			require.NoError(t, p.RunClock(span))
		} else if kind, isAwaited := strings.CutPrefix(move, "until a response to "); isAwaited {
			awaitResponse(t, p, kind)
		} else {
			require.NoError(t, p.Do(move, trace.StepsMax), move)
		}
	}
	return p
}

// historyOf takes everything after the scene for the user's.
func historyOf(p *trace.Player) rerun.History {
	return rerun.HistoryOf(p.Timeline(), strings.Count(scene, ";")+1)
}

func change(text string) Change {
	key, value, _ := strings.Cut(text, "=")
	return Change{Setting: Find(key), Value: value}
}

func replayed(t *testing.T, moves, with string) *Replay {
	r, err := new(Study).Replay(historyOf(played(t, moves)), change(with), tick)
	require.NoError(t, err)
	return r
}

func ids(differences []Difference) (list []string) {
	for _, d := range differences {
		list = append(list, d.Measure.ID)
	}
	return list
}

func finish(s *Study) {
	for s.Working() {
		s.Work()
	}
}

func TestRetriesSettleBeforeTheVerdict(t *testing.T) {
	r := replayed(t, scene+"; restart p acks=1; 5s; split brokers=(b1); 20s", "acks=all")
	assert.Positive(t, r.Own.Lost)
	assert.Equal(t, Better, r.Verdict)
	assert.Equal(t, []string{"writes"}, ids(r.Prices))
	assert.Zero(t, r.Other.Lost+r.Other.Failed+r.Other.Pending)
	assert.Equal(t, r.Own.Acknowledged, r.Other.Acknowledged, "the same records were sent")

	assert.Zero(t, r.Original.World(r.Parting-1).Counters().Lost)
	assert.Positive(t, r.Original.World(r.Parting).Counters().Lost)
	assert.Equal(t, r.Original.Step(r.Parting).At, r.Changed.Step(r.Aligned(r.Parting)).At)
}

func TestTrafficEndsWhateverHasBecomeOfItsProducerAndTopic(t *testing.T) {
	for _, moves := range []string{"crash p", "delete-topic t", "quorum down",
		"cluster brokers=1; restart p on=2", "add-mirror; 20s; delete-topic t; restart p on=2"} {
		r := replayed(t, scene+"; "+moves+"; 5s", "min.insync.replicas=2")
		assert.Positive(t, r.Other.Acknowledged, moves)
	}
}

func TestGivingUpAGuaranteeIsATradeOff(t *testing.T) {
	r := replayed(t, scene+"; alter t min.insync.replicas=3; stop b3; 30s", "min.insync.replicas=2")
	assert.Empty(t, r.Prices)
	assert.Equal(t, TradeOff, r.Verdict)
}

func TestACommandThatNoLongerAppliesIsNamed(t *testing.T) {
	r := replayed(t, scene+"; stop b3; wipe b3 t; start b3; 9s", "replication.factor=2")
	assert.Equal(t, []string{"wipe b3 t"}, r.Skipped)
	assert.NotEqual(t, Impossible, r.Verdict)
}

func TestEveryValueOfEverySettingTakesEffect(t *testing.T) {
	const moves = "cluster brokers=5; topic t assignment=(b2:b3, b5:b1) cleanup.policy=compact; " +
		"producer p acks=all enable.idempotence=true; consumer c t group=g; 1s; " +
		"restart c enable.auto.commit=false; restart p enable.idempotence=true linger.ms=1; " +
		"cluster brokers=1; mirrormaker mm from=1 on=2 topics=(none); " +
		"alter t min.insync.replicas=2; restart-group g group.protocol=classic; 1s"
	for _, s := range advisable() {
		history := moves
		if s.Key == "transaction.timeout.ms" {
			history += "; producer bank transactional.id=bank"
		}
		p := played(t, history)
		for _, value := range valuesIn(p.World(), s) {
			c := Change{Setting: s, Value: value}
			r, err := new(Study).Replay(historyOf(p), c, tick)
			require.NoError(t, err)
			assert.Empty(t, r.Skipped, "%s=%s", s.Key, value)
			end := r.Changed.World(r.Changed.Len())
			assert.Equal(t, []string{value}, inEffect(end, s, subject.Cast{}), s.Key)
		}
	}
}

func TestABlockingCommandDoesNotMoveLaterActions(t *testing.T) {
	const cutOff = scene + "; restart p acks=1; 5s; cut b1 b2; cut b1 b3; "
	blocking := replayed(t, cutOff+"produce p t partition=0; 3s; kill b1; 22s", "acks=all")
	assert.Positive(t, blocking.Own.Lost)
	assert.Zero(t, blocking.Other.Lost+blocking.Other.Failed)
	assert.False(t, blocking.Other.Writes.Open, "broker 1 died before it was alone in the ISR")

	killedAt := func(tl *trace.Timeline) api.Time {
		entries := tl.Journal().Lines
		i := slices.IndexFunc(entries, func(e trace.Entry) bool { return e.Text == "kill b1" })
		return tl.Step(entries[i].At + 1).At
	}
	assert.Equal(t, killedAt(blocking.Original), killedAt(blocking.Changed))
}

func TestAChangeNamesTheConfigsThatItImplies(t *testing.T) {
	const weak = scene + "; restart p acks=1; 5s"
	assert.Equal(t, []string{"acks=all"}, replayed(t, weak, "enable.idempotence=true").Implied)
	assert.Equal(t, []string{"enable.idempotence=false"}, replayed(t, scene, "acks=1").Implied)
	assert.Empty(t, replayed(t, weak, "min.insync.replicas=2").Implied)
}

func TestATransactionalProducerKeepsItsAcks(t *testing.T) {
	l, err := line.Parse("producer bank transactional.id=bank")
	require.NoError(t, err)
	assert.Equal(t, l.String(), change("acks=1").apply(played(t, scene).World(), l).String())
}

func TestWithOnlyTransactionalProducersKafkaRefusesAnotherAcks(t *testing.T) {
	p := played(t, "cluster; topic t; producer bank transactional.id=bank; 1s")
	weaker, err := Read(p.World(), "acks", "1")
	require.NoError(t, err)
	_, err = new(Study).Replay(rerun.HistoryOf(p.Timeline(), 0), weaker, tick)
	assert.ErrorContains(t, err, "Cannot set a transactional.id")
}

func TestRoundsAreSpacedOutWhileTheClockRuns(t *testing.T) {
	p := played(t, scene+"; kill b1; 1m")
	var s Study
	s.Begin(historyOf(p), []Change{change("acks=1")})
	finish(&s)
	require.NoError(t, p.RunClock(5*api.Second))
	later := historyOf(p)
	assert.False(t, s.Outdated(&later, true))
	assert.True(t, s.Outdated(&later, false), "at a pause, the list is of that moment")
	require.NoError(t, p.Do("start b1", trace.StepsMax))
	acted := historyOf(p)
	assert.True(t, s.Outdated(&acted, true))
}
