package app

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// labelsAt lists the texts of a phone's figure that match a pattern, after some commands.
func labelsAt(t *testing.T, keys, pattern string, commands ...string) []string {
	s := open(t, Options{Lang: "en"})
	require.NoError(t, s.OpenLink("#ui=bare&lesson="+keys))
	do(t, s, commands...)
	return labelsLike(figureFrame(s, 358), pattern)
}

func TestRedpandasBadgeNeverStandsOverApacheKafka(t *testing.T) {
	for keys, want := range map[string]string{
		"mxfo-mxro&scene=saved-transfer&set.mode=coordinated": "Redpanda's rule",
		"mxfo-mxro&scene=saved-transfer&set.mode=kafka":       "Coordinated",
		"price-of-safety&scene=freed-disk":                    "Coordinated",
	} {
		labels := labelsAt(t, keys+"&hide=notice", `Redpanda's rule|Coordinated.*`)
		require.Len(t, labels, 1, keys)
		assert.Contains(t, labels[0], want, keys)
	}
}

func TestAKeptMarkerKeepsItsWordsAndHasTheOnlyTimer(t *testing.T) {
	states := changesOf(t, "mxfo-mxro&scene=saved-transfer", "expired", `Marker kept.*|24 h`)
	kept := slices.Index(states, "Marker kept for broker 3")
	assert.Equal(t, len(states)-1, kept, states)
}

func TestACleanerReadsUpToTheTombstoneWhoseTimerIsThenNamed(t *testing.T) {
	var reach, tombstone float32
	var names []string
	filmTo(t, "tombstones-and-markers&scene=clean-delete", "compacted", func(f *draw.Frame) {
		names = labelsLike(f, `delete.retention.ms`)
		for _, op := range f.Ops {
			switch op.Text {
			case "cleaner":
				reach = max(reach, op.Box().Right())
			case "tombstone":
				tombstone = op.Box().X
			}
		}
	})
	assert.Greater(t, reach, tombstone)
	assert.Len(t, names, 3)
}

func TestAStopDrawsTheCauseOfWhatItShows(t *testing.T) {
	assert.Len(t, labelsAt(t, "mcco-mtro&scene=lowest-mcco&set.reach=2", "awaits a pass",
		"seek stop=swept"), 1)
	assert.Len(t, labelsAt(t, "failover&scene=blackout", ".*bookmark", "seek stop=billed"), 1)
}

func TestAThreadStopsBetweenTheTwoWritesOfAPause(t *testing.T) {
	states := changesOf(t, "first-mirror&scene=in-the-broker", "noted", `Thread: .*|PAUS.*|--pause`)
	assert.Contains(t, states, "Thread: copies batches, PAUSING, --pause")
	for _, state := range states {
		assert.Equal(t, strings.Contains(state, "PAUSED"), strings.Contains(state, "off"), state)
	}
}

func TestAPileGrowsBeforeTheCleanerComes(t *testing.T) {
	states := changesOf(t, "compaction&variant=close-up&scene=experiment", "count-506",
		`×(1\d\d|206)|cleaner.*`)
	swept := slices.IndexFunc(states, func(s string) bool { return strings.Contains(s, "cleaner") })
	require.Greater(t, swept, 3, states)
	assert.Contains(t, states[swept], "×206")
}

func TestALevelKeepsTheRecordsOfItsPromisesInView(t *testing.T) {
	assert.Len(t, labelsAt(t, "level-orders", `\+3`, "machine design=(all, 3, 2, false)",
		"machine attack", "machine next"), 2, "those that have no room")
	assert.Len(t, labelsAt(t, "level-erasure", "alice", "machine dial=retain:4d",
		"machine attack", "machine next"), 2, "the outlines of the tombstone")

	s := open(t, Options{Lang: "en", Motion: "full"})
	require.NoError(t, s.OpenLink("#ui=bare&lesson=level-orders"))
	perform(t, s, "machine attack; play")
	for range 30 {
		s.Tick(100 * time.Millisecond)
	}
	assert.Equal(t, []string{"#4", "lost"}, labelsLike(figureFrame(s, 358), "#4|lost|leader"))
}
