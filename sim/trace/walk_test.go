package trace

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestAWalkSeesWhatATimelineTells, forwards, backwards and in leaps, whoever changes what he got.
func TestAWalkSeesWhatATimelineTells(t *testing.T) {
	p := NewPlayer(Empty(Journal{}), 0)
	for _, l := range []string{"cluster brokers=3", "topic t replicas=3", "producer app",
		"send app t count=200 size=900", "wait 1s", "kill b1", "wait 1m"} {
		require.NoError(t, p.Do(l, StepsMax))
	}
	tl := p.Timeline()
	w := tl.Walk()
	for _, n := range []int{0, 1, 2, 3, 5, 8, tl.Len(), tl.Len() - 1, 4, 4, 5, tl.Len() / 2} {
		got := w.World(n)
		require.Equal(t, tl.World(n).Hash(), got.Hash(), "step %d", n)
		require.Equal(t, got.Hash(), w.Peek(n).Hash(), "step %d", n)
		if n > 0 {
			got.EditBroker(2).Replicas = nil
		}
	}
}
