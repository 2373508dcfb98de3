package layers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/filestest"
	"highwater/tests/support/viewtest"
)

func TestGaugesFollowTheRecordsThroughAStepThatRollsTwice(t *testing.T) {
	const frames = 400
	p, err := viewtest.Commands("cluster; topic t internal.segment.bytes=2000; producer p; " +
		"produce p t count=1; produce p t count=70 every=10ms")
	require.NoError(t, err)
	from := p.Plan.Beat(p.Run.Len() - 1)
	var filled, rolled, rolls int64
	for frame := range frames + 1 {
		s := filestest.First(p.At(from + (p.Plan.Total-from)*float32(frame)/frames))
		g := fillLevel(s)
		if g.Amounts[0] < filled {
			assert.Greater(t, filled, g.Limit*9/10, "frame %d: it empties before it is full", frame)
			rolled += int64(s.After.Segments[rolls].Size)
			rolls++
		}
		filled = g.Amounts[0]
		var sum int64
		for _, size := range retainedSize(s).Amounts {
			sum += size
		}
		assert.Equal(t, rolled+filled, sum, "frame %d: the two gauges disagree", frame)
	}
	assert.EqualValues(t, 2, rolls)
}
