package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestASlowFollowerSaysSoUnderItsName(t *testing.T) {
	texts := textsAt(t, wideStage, "high-watermark", "held")
	assert.Equal(t, 1, timesWritten(texts, "slow"))
	assert.Equal(t, 1, timesWritten(texts, "Broker 3"), "and not in a line of its own")
}

func TestAFlowMarksOnlyAnAcknowledgedRecordAsLost(t *testing.T) {
	assert.Contains(t, textsAt(t, wideStage, "leader-change", "replaced"), "lost")
	assert.NotContains(t, textsAt(t, wideStage, "leader-change", "replaced", "set acks=all"), "lost")
}
