//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCompareRunsBothClocks(t *testing.T) {
	s := operate(t, "variant restart-eager; 5s")
	for _, moves := range []string{"compare restart-cooperative; 2s", "wait 10s", "50s", "back 7"} {
		perform(t, s, moves+"; pause")
		other, beat := s.comparison.Moment(&s.playhead)
		require.Equal(t, s.playhead.World().Now, other.World(other.Complete(beat)).Now, moves)
	}
	require.Equal(t, "restart-cooperative", requireLinkReopens(t, s).comparison.Beside().Variant)

	perform(t, s, "variant defaults")
	require.Nil(t, s.comparison.Beside())
}

func TestLagChallenges(t *testing.T) {
	const more = "; add consumer; add consumer; 2s"
	s := operate(t, "variant challenge-lag; add consumer; wait 2m; 2s")
	require.NotContains(t, openGoal(t, s).Feedback, rightNowWait)
	waitUntilSolved(t, operate(t, "variant challenge-lag"+more))
	s = operate(t, "variant challenge-lag"+more+"; processing-time billing 2s whole-group; 1s")
	require.Empty(t, openGoal(t, s).Feedback)

	const uniform = "traffic shop orders every=500ms keys=1000"
	s = operate(t, "variant challenge-hot-key; "+uniform+"; 1s")
	require.Contains(t, openGoal(t, s).Feedback, "second step")
	s = operate(t, "variant challenge-hot-key"+more+"; wait 2m; 2s; "+
		"processing-time billing 500ms whole-group; 1s")
	require.Contains(t, openGoal(t, s).Feedback, "barely keeps up")
	for _, answer := range []string{uniform, "processing-time billing 0s whole-group"} {
		s = operate(t, "variant challenge-hot-key"+more)
		require.Contains(t, openGoal(t, s).Feedback, rightNowWait)
		perform(t, s, "wait 2m; 2s")
		entryAbout(t, s, "More members cannot help")
		require.Contains(t, cardOf(s), "a hot key")
		require.Empty(t, openGoal(t, s).Feedback)
		perform(t, s, answer+"; 1s")
		waitUntilSolved(t, s)
	}
}
