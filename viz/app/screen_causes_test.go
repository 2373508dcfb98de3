package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func TestAProducersCardTellsWhetherItRunsAndMayWrite(t *testing.T) {
	s := open(t, Options{Start: "transactions", Chrome: Canvas, Lang: "en", Motion: "none"})
	for _, c := range []struct{ stop, shown, hidden string }{
		{"hung", "not started", "epoch 1, outdated"},
		{"hung", "epoch 1", "bank, epoch 1"},
		{"taken", "epoch 3", "not started"},
		{"taken", "epoch 1, outdated", "epoch 1"},
	} {
		do(t, s, "seek stop="+c.stop)
		texts := stageTexts(s, draw.P(760, 460))
		assert.Contains(t, texts, c.shown, c.stop)
		assert.NotContains(t, texts, c.hidden, c.stop)
	}
}

func TestAKeysHashIsDividedByThePartitionsThatItsProducerKnowsOf(t *testing.T) {
	s := open(t, Options{Start: "partitions", Chrome: Canvas, Lang: "en", Motion: "none"})
	for stop, want := range map[string]string{"added": "mod 3 = 0", "order": "mod 4 = 2"} {
		do(t, s, "seek stop="+stop)
		assert.Contains(t, stageTexts(s, draw.P(760, 560)), want, stop)
	}
}

func TestTheHighWatermarkStopsTheCleanerOnlyWhileItHoldsItBack(t *testing.T) {
	s := open(t, Options{Start: "in-sync-is-safe", Chrome: Canvas, Lang: "en", Motion: "none"})
	for _, c := range []struct {
		pause, stop string
		isStopped   bool
	}{
		{"1s", "behind", false}, {"1s", "waits", true}, {"1s", "caught", false},
		{"30s", "waits", false},
	} {
		do(t, s, "set pause="+c.pause, "seek stop="+c.stop)
		texts := stageTexts(s, draw.P(760, 560))
		assert.Contains(t, texts, "cleaner", c)
		assert.Equal(t, c.isStopped, slices.Contains(texts, "may not pass the HW"), c)
	}
}

func TestAPictureNamesTheStateThatDecidesItsOutcome(t *testing.T) {
	for link, want := range map[string][]string{
		"in-sync-is-safe&at=waits": {"stalled, in ISR", "Broker 3 stays in the ISR"},
		"in-sync-is-safe&at=waits&set.pause=15s": {
			"stalled, out of ISR", "Broker 3 was in the ISR"},
		"rolling&at=idle":           {"The segment is active"},
		"rolling&at=closed":         {"The segment was active"},
		"partitions&at=behind":      {"paused · partitions 0, 1", "partition 2"},
		"transactions&at=fenced":    {"transactional.id=bank", "epoch 1, outdated", "epoch 3"},
		"why-not-compacted&at=half": {"compacted: 7 records", "not compacted yet: 7 records"},
		"why-not-compacted&at=pass": {"compacted: 7 records", "compacted: 3 records"},
	} {
		assert.Subset(t, bareTexts(t, link), want, link)
	}
}

func TestHidingTheTimersHidesTheTimeUntilABrokerIsFenced(t *testing.T) {
	assert.NotContains(t, bareTexts(t, "in-sync-is-safe&at=waits&hide=timers"),
		"Broker 3 stays in the ISR")
}

func bareTexts(t *testing.T, link string) (texts []string) {
	s := open(t, Options{Motion: "none"})
	require.NoError(t, s.OpenLink("#ui=bare&lang=en&lesson="+link))
	for _, op := range s.Frame(760, s.FigureHeight(760)).Ops {
		if op.Text != "" {
			texts = append(texts, op.Text)
		}
	}
	return texts
}
