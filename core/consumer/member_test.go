package consumer

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
)

func TestARecordIsUnprocessedUntilItsProcessingHasEnded(t *testing.T) {
	m := Member{}
	m.Batch = Batch{Records: 3, Start: 1000, PerRecord: 100}
	m.Processing = 1 // applies from the next poll
	left := map[api.Time]int64{1000: 3, 1099: 3, 1100: 2, 1299: 1, 1300: 0, 9000: 0}
	for now, want := range left {
		assert.Equal(t, want, m.Unprocessed(now), "at %d", now)
	}
}
