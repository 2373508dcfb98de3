//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestASlowFollowerSaysSoUnderItsName(t *testing.T) {
	texts := textsAt(t, wideStage, "high-watermark", "held")
	assert.Equal(t, 1, timesWritten(texts, "slow"))
	assert.Equal(t, 1, timesWritten(texts, "Broker 3"), "and not in a line of its own")
}

func TestAFlowMarksOnlyAnAcknowledgedRecordAsLost(t *testing.T) {
	assert.Contains(t, textsAt(t, wideStage, "leader-change", "replaced"), "lost")
	assert.NotContains(t, textsAt(t, wideStage, "leader-change", "replaced", "set acks=all"),
		"lost")
}

func TestAnOutageSaysInWordsWhetherItEndedInTime(t *testing.T) {
	for size, inTime := range map[draw.Pt]string{wideStage: "back in time",
		draw.P(360, 640): "(back in time)"} {
		assert.Contains(t, textsAt(t, size, "deleted-comes-back", "back"), "too late")
		assert.Contains(t, textsAt(t, size, "deleted-comes-back", "back", "set outage=12h"), inTime)
	}
}

func TestOffsetsThatAreLeftOutHaveTheirRange(t *testing.T) {
	assert.Contains(t, textsAt(t, wideStage, "committed-becomes-aborted", "leads"), "4–6")
}

func TestADelayedTransactionalBatchBelongsToItsProducer(t *testing.T) {
	s := builtinLesson(t, "cure-lets-a-zombie-in")
	do(t, s, "seek stop=fenced")
	assert.Contains(t, replicaGroups(s)["old-shop"].Say, "INVALID_PRODUCER_EPOCH")
}
