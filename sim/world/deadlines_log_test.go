package world_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/trace"
	"highwater/sim/world"
)

func TestALogAnnouncesItsEarliestDeadlineOfAKind(t *testing.T) {
	// Each producer writes one record, a second after the one before.
	for writers, wantOffset := range map[string]int64{"abc": 0, "abca": 1, "abcab": 2} {
		p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
		lines := []string{"cluster", "topic t", "producer a", "producer b", "producer c"}
		for _, name := range writers {
			lines = append(lines, "produce "+string(name)+" t", "wait 1s")
		}
		for _, text := range lines {
			require.NoError(t, p.Do(text, trace.StepsMax))
		}
		var offsets []int64
		for _, d := range p.World().Deadlines() {
			if d.Kind == world.ProducerIDExpiry {
				offsets = append(offsets, d.Offset)
			}
		}
		assert.Equal(t, []int64{wantOffset}, offsets, writers)
	}
}

func TestAProducerWhoseLastBatchIsAMarkerExpiresToo(t *testing.T) {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for _, text := range []string{"cluster brokers=3", "topic t replicas=1",
		"producer p transactional.id=p", "txn p init", "txn p begin", "produce p t", "txn p abort",
		"wait 1s"} {
		require.NoError(t, p.Do(text, trace.StepsMax))
	}
	var kinds []world.DeadlineKind
	for _, d := range p.World().Deadlines() {
		kinds = append(kinds, d.Kind)
		if d.Kind == world.ProducerIDExpiry {
			assert.EqualValues(t, 1, d.Offset, "the marker")
		}
	}
	assert.Contains(t, kinds, world.ProducerIDExpiry)
}
