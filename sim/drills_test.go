package sim_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const drillCostFormat = "lost=%d reread=%d skipped=%d"

type drillCost struct{ lost, reread, skipped int64 }

func parseDrillCost(t *testing.T, text string) (c drillCost) {
	_, err := fmt.Sscanf(text, drillCostFormat, &c.lost, &c.reread, &c.skipped)
	require.NoError(t, err, text)
	return c
}

// drillLines reads a file without its comments.
func drillLines(t *testing.T, path string) (lines []string) {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	for text := range strings.Lines(string(data)) {
		if !strings.HasPrefix(text, "#") {
			lines = append(lines, strings.TrimSpace(text))
		}
	}
	return lines
}

func simulateDrill(t *testing.T, commands []string) (costs []drillCost) {
	s := newSites(t)
	for _, command := range commands {
		if command != "measure" {
			s.do(command)
			continue
		}
		counters := s.W.Counters()
		c := drillCost{lost: s.W.AtRisk(1 - s.W.WritingSite()).Records, reread: counters.Reread,
			skipped: counters.Skipped}
		t.Logf(drillCostFormat, c.lost, c.reread, c.skipped)
		costs = append(costs, c)
	}
	return costs
}

// testdata/drills/README.md describes the recordings.
func TestDrillsMatchRealMirrorMaker(t *testing.T) {
	for _, file := range []string{"sync-off.drill", "sync-on.drill", "failback.drill",
		"traffic.replay"} {
		t.Run(file, func(t *testing.T) {
			path := filepath.Join("testdata", "drills", file)
			script := drillLines(t, path)
			tolerance := parseDrillCost(t, strings.TrimPrefix(script[0], "tolerance "))
			simulated := simulateDrill(t, script[1:])
			recorded := drillLines(t, strings.TrimSuffix(path, filepath.Ext(path))+".recorded")
			require.Len(t, recorded, len(simulated))
			for i, got := range simulated {
				want := parseDrillCost(t, recorded[i])
				assert.InDelta(t, want.lost, got.lost, float64(tolerance.lost), "lost")
				assert.InDelta(t, want.reread, got.reread, float64(tolerance.reread), "reread")
				assert.InDelta(t, want.skipped, got.skipped, float64(tolerance.skipped), "skipped")
			}
		})
	}
}
