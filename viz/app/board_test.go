package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func TestAMachinesPageAndReportHaveTheVerdictOfItsCard(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Start: "machine-cleanup"})
	assert.Equal(t, s.Status().Goals[0].ID, s.Status().Board.Dare)
	require.NoError(t, s.OpenLink("#lesson=machine-cleanup&moves="+cleanupMoves+"_4s"))
	assert.Empty(t, s.Status().Board.Dare, "the second dare waits for a press")
	for range 2 {
		assert.Equal(t, "bad", s.Status().Incident.Outcome.Tone)
		assert.Nil(t, s.Status().Incident.Again)
		assert.Contains(t, spaced(s.IncidentReport("")), "delete policy — Balances lost: 1.")
		assert.NotContains(t, s.IncidentReport(""), "Nothing was lost")
		perform(t, s, "picture")
	}
	perform(t, s, "motion none; machine world=2")
	assert.Equal(t, "good", s.Status().Incident.Outcome.Tone)
}

func TestAMachinesWindowHasOneTimeBarAndEachButtonOnce(t *testing.T) {
	sizes := []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 1024, Y: 530}, {X: 800, Y: 620},
		{X: 760, Y: 460}, {X: 390, Y: 844}}
	for _, name := range gameNames(t) {
		s := open(t, Options{Chrome: Full, Lang: "ru", Start: name})
		perform(t, s, "motion none")
		for range 2 {
			perform(t, s, "machine next")
			for _, size := range sizes {
				f, hits := s.Frame(size.X, size.Y), map[string]int{}
				for _, h := range f.Hits {
					hits[strings.TrimSuffix(h.Line, "=")]++
				}
				assert.Empty(t, draw.Check(f), "%s %v", name, size)
				assert.Equal(t, 1, hits["machine share"]+hits["seek beat"], "%s %v", name, size)
				assert.True(t, size.Y < 600 || hits["seek beat"] == 0, size)
				for _, line := range []string{s.board().Why.Line, s.board().Action.Line} {
					assert.True(t, line == "" || hits[line] == 1, "%s %v %s", name, size, line)
				}
			}
		}
	}
}
