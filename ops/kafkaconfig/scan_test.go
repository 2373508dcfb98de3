package kafkaconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func scan(t *testing.T, text string) *Text {
	t.Helper()
	scanned, err := Scan([]byte(text))
	require.NoError(t, err, text)
	return scanned
}

func TestAStatedValueIsTakenWhole(t *testing.T) {
	for text, want := range map[string]string{
		"linger.ms=300,000":                       "300,000",
		"linger.ms = 2 hours # long":              "2 hours",
		"linger.ms=2 min.insync.replicas=3":       "2",
		"linger.ms 50":                            "50",
		`{"linger.ms": 5.0}`:                      "5",
		"We have linger.ms=5.":                    "5",
		`{ "queue.buffering.max.ms", 2 * 1000 },`: "2000",
		"LingerMs = settings.Linger,":             "settings.linger",
		"KAFKA_PRODUCER_LINGER_MS: ${LINGER}":     "${linger}",
		"linger.ms=1\nshare.append.linger.ms=9":   "1",
	} {
		s := scan(t, text).Select([]string{"linger.ms"})
		require.Len(t, s.Entries, 1, text)
		assert.Equal(t, want, s.Entries[0].Text, text)
		assert.Empty(t, s.Conflicts, text)
	}
}
