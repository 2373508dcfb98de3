package lesson

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// playRetention plays a lesson whose one record expires after 8 s.
func playRetention(t *testing.T, configs, wait string) *Run {
	t.Helper()
	l, err := Load("expiry.lesson", fmt.Appendf(nil, `lesson id=expiry screen=stage
en: Expiry

param interval is=2s values=(2s, 5m) unit=ms
en: Interval

param size is=1MiB values=(1MiB, 1GiB) unit=bytes
en: Size

cluster log.retention.check.interval.ms=$interval %s
topic demo retention.ms=8000 segment.bytes=$size
producer app
produce app demo records=(a=1)
wait $interval
wait %s
say at=later why=none
en: Later.

say at=again why=none
en: Again.
`, configs, wait))
	require.NoError(t, err)
	run, err := l.Play("", nil)
	require.NoError(t, err)
	return run
}

func TestAConfigGetsAListedValueAsANumber(t *testing.T) {
	journal := playRetention(t, "", "1s").Timeline.Journal().String()
	assert.Contains(t, journal, "log.retention.check.interval.ms=2000")
	assert.Contains(t, journal, "segment.bytes=1048576")
	assert.Contains(t, journal, "wait 2s")
}

func TestARecordThatWaitsForTheFirstRetentionCheckIsAWarning(t *testing.T) {
	warnings := playRetention(t, "", "18s").Warnings
	require.Len(t, warnings, 1)
	assert.ErrorContains(t, warnings[0], "first retention check comes 30s after its start")
	assert.Empty(t, playRetention(t, "", "1s").Warnings, "nothing has expired")
	assert.Empty(t, playRetention(t, "", "31s").Warnings, "the check has run")
	assert.Empty(t, playRetention(t, "log.initial.task.delay.ms=30000", "18s").Warnings)
}
