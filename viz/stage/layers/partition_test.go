package layers

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/viewtest"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// tape plays a story of sim.
func tape(t testing.TB, name string) *viewtest.Tape {
	list, err := viewtest.Tapes("replication/" + name)
	require.NoError(t, err)
	return list[0]
}

// sceneOf is the scene after a step, without a picture.
func sceneOf(t testing.TB, p *viewtest.Tape, step int) *partition {
	in := p.After(step)
	in.Copies = p.Copies()
	s := read(in, 0, Chosen(in))
	require.NotEmpty(t, s.lanes)
	return s
}

// TestAReplicaThatWasAwayTooLong: exactly b3 misses the tombstone for good, its old value is
// marked, and the tables differ in that key alone.
func TestAReplicaThatWasAwayTooLong(t *testing.T) {
	p := tape(t, "deleted-comes-back")
	misses := p.Copies().Misses
	require.Len(t, misses, 1)
	m := misses[0]
	assert.Equal(t, api.Broker(0, 3), m.Node)
	assert.Equal(t, view.KindTombstone, m.Kind)
	s := sceneOf(t, p, p.Run.Len())
	assert.Equal(t, map[string]bool{m.Key: true}, truths(s.disputed))
	marked := 0
	for i := range s.lanes {
		l := &s.lanes[i]
		assert.Equal(t, l.Node == m.Node, s.misses(l, m.Offset, &m), "b%d", l.Node)
		for _, r := range l.Has {
			if l.isStale(r) {
				assert.Equal(t, m.Key, r.Key)
				marked++
			}
		}
	}
	assert.Equal(t, 1, marked)
	before := sceneOf(t, p, m.Step-1)
	for i := range before.lanes {
		assert.False(t, before.misses(&before.lanes[i], m.Offset, &m), "told too early")
	}
}

// TestEqualReplicasMissNothing: an election alone makes no replica miss anything.
func TestEqualReplicasMissNothing(t *testing.T) {
	p := tape(t, "equal-after-an-election")
	assert.Empty(t, p.Copies().Misses)
	assert.Empty(t, truths(sceneOf(t, p, p.Run.Len()).disputed))
}

func truths(m map[string]bool) map[string]bool {
	out := map[string]bool{}
	for k, v := range m {
		if v {
			out[k] = true
		}
	}
	return out
}

// TestTablesEndAtTheHighWatermark: a table has the last value of each key below the high watermark
// that the replica knows, and nothing else.
func TestTablesEndAtTheHighWatermark(t *testing.T) {
	hidden := 0
	for _, name := range []string{"deleted-comes-back", "unclean-election", "hw-below-min-isr"} {
		p := tape(t, name)
		for n := 1; n <= p.Run.Len(); n++ {
			if cluster.Topics(p.After(n).After) == 0 {
				continue
			}
			for _, l := range sceneOf(t, p, n).lanes {
				want := map[string]string{}
				for _, r := range l.Has {
					if r.Offset >= l.After.HW {
						hidden++
					} else if r.Kind == view.KindTombstone {
						delete(want, r.Key)
					} else if !r.NoKey {
						want[r.Key] = r.Value
					}
				}
				got := map[string]string{}
				for _, row := range l.reads.Rows {
					got[row.Key] = row.Value
				}
				assert.Equal(t, want, got, "%s step %d b%d", name, n, l.Node)
			}
		}
	}
	assert.Positive(t, hidden, "no record was above a high watermark")
}

// TestTransactionsAreThoseOfTheLog: the bars that have no end are the transactions that the replica
// itself holds open, at every step, and they begin where it says.
func TestTransactionsAreThoseOfTheLog(t *testing.T) {
	open := 0
	for _, name := range []string{"commit-and-abort", "fencing", "exactly-once"} {
		list, err := viewtest.Tapes("transactions/" + name)
		require.NoError(t, err)
		p := list[0]
		for n := 1; n <= p.Run.Len(); n++ {
			if cluster.Topics(p.After(n).After) == 0 {
				continue
			}
			for _, l := range sceneOf(t, p, n).lanes {
				want, got := map[int64]int64{}, map[int64]int64{}
				for _, x := range l.After.Producers.Ongoing {
					want[x.ProducerID] = x.FirstOffset
				}
				for _, x := range txnsOf(l.Has) {
					if x.end == nil {
						got[x.pid] = x.records[0].Offset
						open++
					}
				}
				assert.Equal(t, want, got, "%s step %d b%d", name, n, l.Node)
			}
		}
	}
	assert.Positive(t, open, "no transaction was ever open")
}

// TestStepsSeatTheCoordinator: its broker has each state of a transaction, but only in the steps.
func TestStepsSeatTheCoordinator(t *testing.T) {
	list, err := viewtest.Tapes("transactions/commit-and-abort")
	require.NoError(t, err)
	var states []string
	for p, n := list[0], 1; n <= p.Run.Len(); n++ {
		s, all := &partition{in: p.After(n)}, &seat{}
		for b := range s.in.After.AllBrokers() {
			all.nodes = append(all.nodes, b.ID)
		}
		assert.Empty(t, s.entries(all))
		s.in.InSteps = true
		for _, e := range s.entries(all) {
			states = append(states, e.state)
		}
		s.in.Cue.Parts.Hidden = []string{partCoordinator}
		assert.Empty(t, s.entries(all))
	}
	assert.Subset(t, slices.Compact(states), []string{"Ongoing", "CompleteCommit", "CompleteAbort"})
}

// TestProducerTimerIsTheWorlds: it runs out when the replica may forget a producer.
func TestProducerTimerIsTheWorlds(t *testing.T) {
	list, err := viewtest.Tapes("transactions/commit-and-abort")
	require.NoError(t, err)
	s := sceneOf(t, list[0], list[0].Run.Len())
	deadlines := s.in.After.Deadlines()
	i := slices.IndexFunc(deadlines, func(d world.Deadline) bool {
		return d.Kind == world.ProducerIDExpiry && d.Node == s.leader && d.TP.Topic == s.topic
	})
	require.GreaterOrEqual(t, i, 0)
	left, runs := s.producerTimeLeft(s.leading())
	assert.True(t, runs)
	assert.Equal(t, deadlines[i].At.MS(), s.in.Clock().MS()+left)
}

// TestStepsKeepEqualReplicasApart: what happens to one of them between two stops has a place.
func TestStepsKeepEqualReplicasApart(t *testing.T) {
	p := tape(t, "deleted-comes-back")
	s := sceneOf(t, p, p.Run.Len())
	s.in.Bare, s.in.Cue.To = true, p.Run.Len()
	s.copies.Outline = view.NewOutline(p.Run, []int{p.Run.Len()})
	assert.Less(t, len(seatsOf([]*partition{s}, nil, true)), len(s.lanes))
	s.in.InSteps = true
	assert.Len(t, seatsOf([]*partition{s}, nil, true), len(s.lanes))
}

func TestBrokersShareACardOnlyWhileTheyAgree(t *testing.T) {
	p := tape(t, "deleted-comes-back")
	stop, now := sceneOf(t, p, p.Run.Len()), sceneOf(t, p, p.Run.Len())
	stop.in.Cue.To = p.Run.Len()
	stop.copies.Outline = view.NewOutline(p.Run, []int{p.Run.Len()})
	seats := seatsOf([]*partition{stop}, nil, true)
	pair := &seats[0]
	require.Len(t, pair.nodes, 2)
	assert.Empty(t, now.disagreeing(seats))
	first, second := &now.lanes[now.laneAt(pair.nodes[0])], &now.lanes[now.laneAt(pair.nodes[1])]

	second.Has = second.Has[1:]
	assert.Len(t, now.shownIn(pair), 2, "a scene plays through a lag")
	now.in.InSteps = true
	assert.Len(t, now.shownIn(pair), 1, "a step rests on it")

	second.Has, first.status.Condition = first.Has, down
	assert.Len(t, now.shownIn(pair), 1)
	assert.Len(t, seatsOf([]*partition{stop}, now.disagreeing(seats), true), len(seats)+1)

	second.status.Condition, first.state, second.state, now.in.Lang = down, down, down, "ru"
	assert.Equal(t, []string{"выключены"}, now.label(pair).State)
}
