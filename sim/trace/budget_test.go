//go:build full

package trace

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/line"
)

func playerAfter(t *testing.T, commands ...string) *Player {
	p := NewPlayer(Empty(Journal{}), 0)
	for _, command := range commands {
		require.NoError(t, p.Do(command, StepsMax), command)
	}
	return p
}

// Every write copies the lists of segments, so each snapshot of this history takes megabytes.
func TestLargeWorldsAreStoredMoreRarely(t *testing.T) {
	const writes = 900
	p := playerAfter(t, "cluster brokers=3", "topic t replicas=3 segment.ms=1",
		"producer p linger.ms=0", "produce p t count=10000 every=2ms")
	var middle int
	var hash uint64
	for i := range writes {
		require.NoError(t, p.Do("produce p t", StepsMax))
		if i == writes/2 {
			middle, hash = p.Len(), p.World().Hash()
		}
	}
	tl := p.Timeline()
	require.Less(t, len(tl.snaps), writes/snapEvery)
	require.LessOrEqual(t, bytesOf(tl.snaps), int64(snapshotBytesMax))
	require.Equal(t, hash, tl.World(middle).Hash())
}

func TestAHistoryEndsBeforeItsMetadataFillsTheMemory(t *testing.T) {
	p := playerAfter(t, "cluster brokers=3")
	for i := range 16 {
		require.NoError(t, p.Do(fmt.Sprintf("topic t%d partitions=24 replicas=3", i), StepsMax))
	}
	var err error
	for err == nil {
		for _, command := range []string{"stop b1", "start b1", "wait 1s"} {
			err = p.Do(command, StepsMax)
		}
	}
	require.Equal(t, &line.Error{Key: line.ErrManyChanges}, err)
	require.InDelta(t, 15_000, p.World().Clusters[0].Image().Offset, 2000,
		"docs/reference/commands.md gives this number")
}
