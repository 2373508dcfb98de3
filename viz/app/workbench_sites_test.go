package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func siteButtons(s *Session) (labels []string) {
	for _, c := range s.Status().TaskActions {
		labels = append(labels, spaced(c.Label))
	}
	return labels
}

func pressUnderSites(t *testing.T, s *Session, place int) {
	do(t, s, s.Status().TaskActions[place].Line, "do wait 5s")
}

func TestTheButtonsUnderTwoSitesFailOverWithoutLoss(t *testing.T) {
	const write, move = 0, 1
	s := atWorkbench(t)
	require.NoError(t, s.OpenLink("#lesson=sandbox&variant=challenge-failover"))
	require.Equal(t, []string{"Stop shop's traffic", "Move shop to B"}, siteButtons(s))
	pressUnderSites(t, s, write)
	do(t, s, "do mirror a-to-b stop topics=(orders)", "do wait 10s")
	pressUnderSites(t, s, move)
	require.Equal(t, []string{"Send from shop", "Move shop to A"}, siteButtons(s))
	require.False(t, s.Status().Solved)
	pressUnderSites(t, s, write)
	assert.True(t, s.Status().Solved)
}

func TestOneSiteHasNoButtonsUnderItAndADrillOnlyItsOwn(t *testing.T) {
	s, _ := inChallenge(t)
	assert.Empty(t, siteButtons(s))
	require.NoError(t, s.OpenLink("#lesson=sandbox&variant=drill"))
	assert.Equal(t, s.drillControls(), s.Status().TaskActions)
}
