//go:build full

package replay

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/viz/app/actionstest"
)

// The study follows a history that grows and is taken back. Without a change, it must arrive where
// the user did, and with one where a study that starts afresh does.
func TestFollowingARandomHistoryEqualsReplayingIt(t *testing.T) {
	changes := []Change{change("acks=1")}
	for seed := range uint64(3) {
		random, p := rand.New(rand.NewPCG(seed, 0)), played(t, scene)
		var following Study
		for range 6 {
			if random.IntN(4) == 0 { // as Undo does
				p = trace.NewPlayer(p.Timeline(), p.Timeline().ClockStart(p.Len()))
			}
			if p.Do(actionstest.Random(p.World(), random), trace.StepsMax) == nil {
				require.NoError(t, p.RunClock(api.Span(1+random.IntN(40_000))*api.Millisecond))
			}
			following.Begin(historyOf(p), changes)
			finish(&following)
			own := following.trial(Change{}, 0)
			require.NoError(t, own.err)
			require.Equal(t, p.World().Hash(), own.following.Player().World().Hash(), seed)
			require.Equal(t, p.World().Outcome(), *own.result.last, seed)
		}
		var fresh Study
		fresh.Begin(historyOf(p), changes)
		finish(&fresh)
		require.Equal(t, fresh.effects, following.effects, seed)
	}
}
