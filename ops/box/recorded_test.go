package box

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/form"
)

// tests/record/cluster made the recording with Kafka 4.2.0.
func TestRealProducersStartAndLastAsWeSay(t *testing.T) {
	data, err := os.ReadFile("testdata/real-producers.txt")
	require.NoError(t, err)
	seen := map[string]int{}
	for line := range strings.Lines(string(data)) {
		columns := strings.Split(strings.TrimSpace(line), " | ")
		trial, settings, _ := strings.Cut(columns[0], " ")
		b := paste(t, "key.serializer=S\n"+strings.ReplaceAll(settings, " ", "\n"))
		seen[trial]++
		if trial == "start" {
			isRefused := strings.Contains(said(b), "does not start")
			assert.Equal(t, columns[1] != "starts", isRefused, line)
			continue
		}
		lasted, err := strconv.ParseInt(columns[1], 10, 64)
		require.NoError(t, err)
		answer := b.setup.Values.(form.Producer).Settings.Answer()
		promised := map[string]int64{"leader": answer.Survives,
			"cluster": answer.SurvivesUnreachable}
		assert.Positive(t, promised[trial], line)
		assert.GreaterOrEqual(t, lasted, promised[trial], line)
		if !strings.Contains(columns[2], "not present in metadata") {
			assert.InDelta(t, answer.Survives, lasted, 10_000, "the deadline ended it: %s", line)
		}
	}
	assert.Equal(t, map[string]int{"start": 10, "leader": 48, "cluster": 48}, seen)
}
