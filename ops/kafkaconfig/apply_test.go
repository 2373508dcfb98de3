package kafkaconfig

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Kafka gives each cleaner thread an equal share of the buffer, and at most 2 GiB.
func TestDedupeBufferIsDividedAmongCleanerThreads(t *testing.T) {
	for settings, want := range map[string]int64{
		"log.cleaner.threads=1": 128 << 20,
		"log.cleaner.threads=4": 32 << 20,
		"log.cleaner.threads=3\nlog.cleaner.dedupe.buffer.size=1000":       333,
		"log.cleaner.threads=0\nlog.cleaner.dedupe.buffer.size=1000":       1000,
		"log.cleaner.threads=2\nlog.cleaner.dedupe.buffer.size=8589934592": math.MaxInt32,
		"log.cleaner.threads=8\nlog.cleaner.dedupe.buffer.size=8589934592": 1 << 30,
	} {
		got, err := resolve("orders", settings)
		require.NoError(t, err, settings)
		assert.Equal(t, want, got.MapBytes, settings)
	}
}
