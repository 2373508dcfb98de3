package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/cluster"
	"highwater/viz/words/incident"
)

func unfoldedLines(choices []incident.Choice) (lines []string) {
	for _, c := range choices {
		if !c.Folded {
			lines = append(lines, c.Line)
		}
	}
	return lines
}

func TestARepairIsOneButtonAndOneUndo(t *testing.T) {
	s := operate(t, "incident min-isr; pause")
	s.Study(1)
	broken, panel := s.playhead.World().Hash(), s.Status().Incident
	require.Equal(t, []string{"do repair start-brokers"}, unfoldedLines(panel.Repairs))
	require.NotEmpty(t, panel.Again.Choices)
	assert.Empty(t, unfoldedLines(panel.Again.Choices), "a weaker guarantee is no rival to it")

	perform(t, s, panel.Repairs[0].Line+"; pause")
	assert.True(t, cluster.Up(s.playhead.World(), 2) && cluster.Up(s.playhead.World(), 3))
	assert.Empty(t, requireLinkReopens(t, s).Status().Incident.Repairs)
	assert.ErrorContains(t, s.Do(panel.Repairs[0].Line), "No such repair")
	perform(t, s, "undo")
	assert.Equal(t, broken, s.playhead.World().Hash())
}

func TestOneSuggestionIsShownAndTheRestFolded(t *testing.T) {
	s := operate(t, "incident lose-writes; poll billing-1 pause; pause")
	s.Study(1)
	panel := s.Status().Incident
	assert.Equal(t, []string{"again acks=all"}, unfoldedLines(panel.Again.Choices))
	assert.Equal(t, []string{"do repair heal-network"}, unfoldedLines(panel.Repairs))

	perform(t, s, panel.Again.Buttons[0].Line)
	panel = s.Status().Incident
	assert.Len(t, unfoldedLines(panel.Again.Choices), len(panel.Again.Choices))
	assert.Len(t, unfoldedLines(panel.Repairs), 2)
}
