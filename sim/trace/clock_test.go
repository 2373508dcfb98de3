package trace

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
)

func busyCluster(t *testing.T) *Player {
	p := NewPlayer(Empty(Journal{}), 0)
	for _, command := range []string{"cluster brokers=3 latency=300ms",
		"topic orders partitions=2 replicas=3", "producer app acks=1",
		"consumer reader orders group=billing", "traffic app orders every=700ms"} {
		require.NoError(t, p.Do(command, StepsMax))
	}
	return p
}

func TestFoldedJournalReplaysToTheSameWorld(t *testing.T) {
	commands := []string{"cut b1 b2", "kill b1", "crash reader", "heal b1 b2", "start b1",
		"jump 1h", "restart reader", "cut app b2"}
	for seed := range uint64(4) {
		random, p := rand.New(rand.NewPCG(seed, 0)), busyCluster(t)
		entries := len(p.Timeline().Journal().Lines)
		for _, command := range commands {
			require.NoError(t, p.Do(command, StepsMax))
			for range 1 + random.IntN(100) {
				advance := []func(api.Span) error{p.RunClock, p.RunClockToEvent}[random.IntN(2)]
				require.NoError(t, advance(api.Span(1+random.IntN(400))*api.Millisecond))
			}
			partly := p.Timeline().FoldClock(p.Len(), 20)
			require.Equal(t, p.World().Hash(), partly.World(partly.Len()).Hash())
			folded := partly.FoldClock(partly.Len(), 0)
			p = NewPlayer(folded, folded.Len())
		}
		journal, err := ParseLink(p.Timeline().Journal().Link())
		require.NoError(t, err)
		assert.Len(t, journal.Lines, entries+2*len(commands))
		replayed, err := Play(journal)
		require.NoError(t, err)
		assert.Equal(t, p.World().Hash(), replayed.World(replayed.Len()).Hash(), "seed %d", seed)
		assert.Equal(t, p.World().Counters(), replayed.World(replayed.Len()).Counters())
	}
}

func TestClockStopsAtItsLimit(t *testing.T) {
	p := busyCluster(t)
	p.t.clockWork = clockWorkMax - 1000
	require.ErrorIs(t, p.RunClock(1000*api.Day), ErrClockLimit)
	assert.Less(t, p.World().Now.Since(), api.Minute)
	assert.ErrorIs(t, p.RunClock(api.Second), ErrClockLimit)
	assert.ErrorContains(t, p.Again(Entry{RunOn: true, Text: "0s"}, StepsMax), "positive duration")
}

func TestShutdownIsPromptWheneverItFallsBetweenHeartbeats(t *testing.T) {
	for tenths := range api.Span(20) {
		p := busyCluster(t)
		require.NoError(t, p.RunClock(5*api.Second+tenths*100*api.Millisecond))
		start := p.World().Now
		require.NoError(t, p.Do("stop b2", StepsMax))
		assert.Less(t, api.Span(p.World().Now-start), 10*api.Second)
	}
}

func TestSplitClockKeepsTheHistory(t *testing.T) {
	p := NewPlayer(Empty(Journal{}), 0)
	for _, command := range []string{"cluster brokers=3", "topic t replicas=3", "producer p",
		"traffic p t every=1s", "kill b1", "start b1"} {
		require.NoError(t, p.Do(command, StepsMax))
		require.NoError(t, p.RunClock(20*api.Second))
	}
	whole, at := p.Timeline(), api.Start.Add(87500*api.Millisecond)
	split := whole.SplitClock(at)
	require.Equal(t, whole.Len()+1, split.Len())
	require.Equal(t, at, split.World(split.StepAt(at)).Now)
	require.Same(t, split, split.SplitClock(at))

	replayed, err := Play(split.Journal())
	require.NoError(t, err)
	for n := range split.Len() + 1 {
		require.Equal(t, replayed.World(n).Hash(), split.World(n).Hash(), n)
	}
	end, other := whole.World(whole.Len()), replayed.World(split.Len())
	require.Equal(t, end.Hash(), other.Hash())
	require.Equal(t, end.Notables(), other.Notables())
	require.Equal(t, end.Samples(), other.Samples())
}

func TestFoldingStopsAtABoundary(t *testing.T) {
	const tick = 100 * api.Millisecond
	p := NewPlayer(Empty(Journal{}), 0)
	require.NoError(t, p.Do("cluster brokers=3", StepsMax))
	start := p.Len()
	for range 10 {
		require.NoError(t, p.RunClock(tick))
	}
	whole := p.Timeline().WithBoundary(start + 3)
	spans := func(tl *Timeline) (list []api.Span) {
		for n := start + 1; n <= tl.Len(); n++ {
			list = append(list, tl.ClockSpan(n))
		}
		return list
	}

	folded := whole.FoldClock(whole.Len(), 1)
	require.Equal(t, []api.Span{3 * tick, 6 * tick, tick}, spans(folded))
	require.Equal(t, whole.World(start+3).Hash(), folded.World(start+1).Hash())
	require.Equal(t, whole.World(whole.Len()).Hash(), folded.World(folded.Len()).Hash())
	require.Equal(t, []api.Span{3 * tick, 7 * tick}, spans(folded.FoldClock(folded.Len(), 0)))

	other := NewPlayer(whole, start+2) // a history that leaves before the boundary
	for range 2 {
		require.NoError(t, other.RunClock(tick))
	}
	require.Equal(t, []api.Span{4 * tick}, spans(other.Timeline().FoldClock(other.Len(), 0)))
}
