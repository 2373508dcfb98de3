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
	const write, move, stop = 0, 1, 2
	s := atSandbox(t)
	require.NoError(t, s.OpenLink("#lesson=sandbox&variant=challenge-failover"))
	require.Equal(t, []string{"Stop shop's traffic", "Move shop to B", "Stop the mirror"},
		siteButtons(s))
	pressUnderSites(t, s, write)
	pressUnderSites(t, s, stop)
	assert.True(t, s.Status().TaskActions[stop].Off)
	assert.Equal(t, "Stop the mirror", s.timeBar().Bar(s.say).Moves[0].Verb)
	pressUnderSites(t, s, move)
	require.Equal(t, []string{"Send from shop", "Move shop to A", "Stop the mirror"},
		siteButtons(s))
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

func TestAProducersButtonKeepsItsPlaceAndSaysWhatItDoes(t *testing.T) {
	const twoSites = "cluster brokers=3\ntopic orders\ncluster brokers=3\n"
	for _, c := range []struct{ lines, label, line string }{
		{"topic pay on=2\nproducer shop on=2", "Send from shop",
			"do send shop pay customers=(bob)"},
		{"producer shop on=2", "Send from shop", ""},
		{"producer shop\ncrash shop", "Send from shop", ""},
		{"topic pay\nproducer shop\ntraffic shop pay\ntraffic shop orders",
			"Stop shop's traffic to pay", "do traffic shop pay stop"},
	} {
		s := atSandbox(t)
		edit(t, s, twoSites+c.lines)
		require.Len(t, siteButtons(s), 2, c.lines)
		assert.Equal(t, c.label, siteButtons(s)[0])
		button := s.Status().TaskActions[0]
		require.Equal(t, c.line == "", button.Off, c.lines)
		if !button.Off {
			assert.Equal(t, c.line, button.Line)
			assert.NoError(t, s.Do(button.Line))
		}
	}
}
