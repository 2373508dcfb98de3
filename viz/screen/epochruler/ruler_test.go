package epochruler

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/mirror"
	"highwater/viz/cluster"
)

// The epoch of the source that it names is the first one at which the rule asks for more.
func TestTheRulerTellsWhenAnEpochIsRaised(t *testing.T) {
	link := &cluster.Mirror{Fenced: true}
	for own := range int32(50) {
		r := raceOf(link, 0, own)
		assert.True(t, mirror.Near(r.raise, own), own)
		assert.False(t, r.raise > 0 && mirror.Near(r.raise-1, own), own)
	}
	assert.EqualValues(t, -1, raceOf(&cluster.Mirror{}, 0, 10).raise, "without fencing")
}
