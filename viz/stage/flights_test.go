package stage

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestARecordFliesClearOfThoseInTheLog(t *testing.T) {
	from, to := draw.B(40, 70, 90, 70), draw.B(510, 60, 90, 70)
	earlier := draw.B(230, 61, 270, 69)
	for progress := float32(0); progress < 1; progress += 0.01 {
		assert.True(t, overLog(from, to, 5, progress).Meet(earlier).Empty(), "at %v", progress)
	}
	assert.Equal(t, from, overLog(from, to, 5, 0))
	assert.Equal(t, to, overLog(from, to, 5, 1))
}
