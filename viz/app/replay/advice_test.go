package replay

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/configs"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/app/actionstest"
)

// CausesOf is set by the outer tests.
var CausesOf func(*world.World) []configs.Cause

func advise(w *world.World) []Advice { return Advise(w, CausesOf(w)) }

// advised is the measured list for a history.
func advised(p *trace.Player, order func(*Study, []Advice) []Advice) []Advice {
	var s Study
	advice := advise(p.World())
	s.Begin(historyOf(p), Changes(advice))
	finish(&s)
	return order(&s, advice)
}

func TestTheCauseChoosesTheChanges(t *testing.T) {
	for name, c := range map[string]struct{ moves, want string }{
		"a split with acks=1": {"restart p acks=1; 5s; split brokers=(b1); 20s",
			"acks-all"},
		"a split with acks=all": {"split brokers=(b1); 45s", "short-request"},
		"too few replicas": {"alter t min.insync.replicas=2; stop b2; stop b3; 30s",
			"lower-min-isr"},
		"only a stale replica": {"stop b2; stop b3; 5s; kill b1; 15s; start b2; 20s",
			"higher-min-isr unclean-election"},
		"a lost response": {"restart p enable.idempotence=false; 5s; drop-response p; 40s",
			"idempotence deduplicate"},
		"a killed broker": {"kill b1; 30s", "short-broker-session stop-cleanly"},
		"a crashed consumer": {"consumer d t group=g; 20s; crash c; 55s",
			"short-session supervise"},
		"a rebalance loop": {"restart-group g max.poll.interval.ms=10000; 10s; " +
			"processing-time c 5s; 100s", "faster-processing small-polls long-poll"},
		"a seek to the end": {"poll c pause; 5s; poll c skip; poll c resume; 10s", "rewind-group"},
		"a paused consumer": {"poll c pause; 20s", ""},
		"no consumer":       {"close c; 20s", "supervise"},
		"nothing":           {"alter t retention.ms=86400000; 10s", ""},
	} {
		t.Run(name, func(t *testing.T) {
			var listed []string
			for _, a := range advised(played(t, scene+"; "+c.moves), (*Study).Ordered) {
				listed = append(listed, a.ID)
			}
			want := strings.Fields(c.want)
			require.GreaterOrEqual(t, len(listed), len(want), listed)
			assert.Equal(t, c.want, strings.Join(listed[:len(want)], " "), listed)
			assert.Equal(t, len(want) == 0, len(listed) == 0)
		})
	}
}

func TestAWipedDiskIsNotCuredByPower(t *testing.T) {
	const moves = "; stop b2; stop b3; 5s; kill b1; wipe b1 t; start b2; 15s; start b1; 20s"
	var listed []string
	for _, a := range advise(played(t, scene+moves).World()) {
		listed = append(listed, a.ID)
	}
	assert.Contains(t, listed, "check-before-wipe")
	assert.NotContains(t, listed, "separate-power")
	assert.NotContains(t, listed, "flush")
}

func TestAWeakerGuaranteeNeverStandsAboveACure(t *testing.T) {
	writes := world.MeasureOf("writes")
	stalled := world.Outcome{Writes: world.Stall{Length: 30 * api.Second}}
	var s Study
	var advice []Advice
	for i, c := range []struct {
		change  string
		other   world.Outcome
		weakens bool
	}{
		{"acks=1", world.Outcome{Lost: 1}, true},
		{"retries=0", stalled, false},
		{"min.insync.replicas=1", world.Outcome{}, true},
		{"request.timeout.ms=5000", world.Outcome{}, false},
	} {
		e := judge([]Pair{{Own: stalled, Other: c.other}}, c.weakens)
		e.Change = change(c.change)
		s.effects = append(s.effects, e)
		advice = append(advice,
			Advice{ID: c.change, Change: e.Change, Measure: writes, cause: i, weakens: c.weakens})
	}
	var order []string
	for _, a := range s.Ranked(advice) {
		order = append(order, a.ID)
	}
	assert.Equal(t,
		[]string{"request.timeout.ms=5000", "min.insync.replicas=1", "retries=0", "acks=1"}, order)
	assert.Empty(t, s.Ranked(advice[:1]), "a change that loses records never comes first")
}

func TestAdviceIsRankedByWhatItDoesAndThenByItsCause(t *testing.T) {
	lost := world.MeasureOf("lost")
	measured := func(id string, cause int, weakens bool, others ...world.Outcome) Advice {
		var pairs []Pair
		for _, other := range others {
			pairs = append(pairs, Pair{Own: world.Outcome{Lost: 10}, Other: other})
		}
		effect := judge(pairs, weakens)
		return Advice{ID: id, Measure: lost, Effect: &effect, cause: cause, weakens: weakens}
	}
	none, same, more := world.Outcome{}, world.Outcome{Lost: 10}, world.Outcome{Lost: 30}
	want := []Advice{
		measured("cures the gravest cause", 0, false, none),
		measured("cures another", 1, false, none),
		measured("cures in one run of two", 0, false, none, same),
		measured("gives up a guarantee", 0, true, none),
		measured("changes nothing", 0, false, same),
		measured("harms", 0, false, more),
	}
	reversed := slices.Clone(want)
	slices.Reverse(reversed)
	assert.Equal(t, want, new(Study).Ranked(reversed))
	assert.Empty(t, new(Study).Ranked(want[len(want)-1:]), "harm alone is no advice")
}

var incidents = flag.Uint64("incidents", 6, "how many random incidents to advise on")

func TestNoFirstSuggestionLosesRecords(t *testing.T) {
	var measured int
	for seed := range *incidents {
		random, p := rand.New(rand.NewPCG(seed, 7)), played(t, scene)
		for actions := 0; actions < 3 || len(advise(p.World())) == 0 && actions < 12; actions++ {
			if p.Do(actionstest.Random(p.World(), random), trace.StepsMax) == nil {
				require.NoError(t, p.RunClock(api.Span(1+random.IntN(15_000))*api.Millisecond))
			}
		}
		list := advised(p, (*Study).Ranked)
		if len(list) == 0 || !list[0].Simulated() {
			continue
		}
		measured++
		r, err := new(Study).Replay(historyOf(p), list[0].Change, slice)
		require.NoError(t, err)
		assert.LessOrEqual(t, r.Other.Lost, r.Own.Lost, "seed %d: %s", seed, list[0].ID)
		assert.LessOrEqual(t, r.Other.Skipped, r.Own.Skipped, "seed %d: %s", seed, list[0].ID)
	}
	t.Logf("%d of %d first suggestions are simulated", measured, *incidents)
	assert.Positive(t, measured)
}

func TestWithoutAutoCommitTheApplicationCommitsWhatItHasProcessed(t *testing.T) {
	for pace, mostReread := range map[string]int64{"": 0, "processing-time c 1500ms; ": 10} {
		r := replayed(t, scene+"; "+pace+"24s; crash c; restart c; 60s", "enable.auto.commit=false")
		require.NotEqual(t, Impossible, r.Verdict)
		assert.Positive(t, r.Own.Reread+r.Own.Skipped, pace)
		assert.Zero(t, r.Other.Skipped, pace)
		assert.LessOrEqual(t, r.Other.Reread, mostReread, pace)
	}
}

func TestAChangeIsNotChargedWithARestartsBuffer(t *testing.T) {
	const busy = scene + "; traffic p t every=400ms keys=1; 2200ms; "
	const oneInFlight = "max.in.flight.requests.per.connection=1"
	assert.Positive(t, replayed(t, busy+"crash p; 5s", oneInFlight).Other.Dropped)
	assert.Zero(t, replayed(t, busy+"restart p acks=1; 5s", oneInFlight).Other.Dropped)
}

func TestSyncedOffsetsSaveAGroupThatMovesToMirrorMakersCopy(t *testing.T) {
	r := replayed(t, scene+"; 10s; cluster brokers=1; mirrormaker mm from=1 on=2 topics=(t); "+
		"70s; close c; 10s; consumer d A.t group=g on=2; 10s", "sync.group.offsets.enabled=true")
	assert.Positive(t, r.Own.Skipped)
	assert.Zero(t, r.Other.Skipped)
	assert.Equal(t, []string{"reread"}, ids(r.Prices))
}

func TestWaitingForTheMirrorIsAdvisedOnlyWhileItsSourceRuns(t *testing.T) {
	const mirrored = scene + "; add-mirror; 15s; network cut 1 2; 5s; "
	const failover = "mirror a-to-b stop topics=(t); 15s; restart p on=2; 10s"
	for moves, want := range map[string]bool{
		failover:                         true,
		failover + "; outage begin on=1": false,
	} {
		advised := slices.ContainsFunc(advise(played(t, mirrored+moves).World()),
			func(a Advice) bool { return a.ID == "drain-mirror" })
		assert.Equal(t, want, advised, moves)
	}
}
