package pastedtopic

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/forecast"
	"highwater/sim/line"
	"highwater/text/amount"
	"highwater/viz/form"
)

func TestCommandAddsTheConfigsWithTheirNotes(t *testing.T) {
	command, note, err := Command("cleanup.policy=compact,delete\nretention.bytes=26843545601\n"+
		"min.cleanable.dirty.ratio=0.05\nsegment.jitter.ms=5\nnum.io.threads=t\n",
		amount.EN)
	require.NoError(t, err)
	assert.Contains(t, note, "cleanup.policy=compact,delete")
	ln, err := line.Parse(command)
	require.NoError(t, err)
	before, err := forecast.Parse("rate:5/s,segment.ms:1h")
	require.NoError(t, err)
	after, err := form.Edit(&form.Topic{Topic: before}, form.Entries(ln.Extra()))
	require.NoError(t, err)
	want, err := forecast.Parse("rate:5/s,segment.ms:1h,cleanup.policy:compact_delete," +
		"retention.bytes:26843545601,min.cleanable.dirty.ratio:0.05,segment.jitter.ms:5")
	require.NoError(t, err)
	assert.Equal(t, want, after.Topic)
	answer := after.Answer(amount.EN)
	assert.Contains(t, answer.Warnings[0], "Not modelled: segment.jitter.ms=5")
	assert.Equal(t, []string{"Not used for this answer: num.io.threads."}, answer.Remarks)
}

func TestCommandRefusesATextWithoutStorageConfigs(t *testing.T) {
	_, _, err := Command("num.io.threads=8\n", amount.RU)
	assert.ErrorContains(t, err, "В тексте нет настроек")
}
