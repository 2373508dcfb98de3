package loupe

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/tests/support/filestest"
	"highwater/viz/parts/inset"
)

// TestTheLoupeShowsWhatDidNotFit: after a roll by size it shows the end of the closed file and the
// batch that began the next one, which is as much too long as the broker counted.
func TestTheLoupeShowsWhatDidNotFit(t *testing.T) {
	rolls := 0
	for _, p := range filestest.Lessons(t, "segments") {
		for n := 1; n <= p.Run.Len(); n++ {
			for _, e := range p.Run.Step(n).Events {
				in := p.After(n)
				s := filestest.First(in)
				if s == nil || e.Kind != event.Rolled || e.Why != why.SegmentFull ||
					s.After.EndOffset != e.From+1 {
					continue
				}
				v, ok := lensOf(inset.Unpainted(s, in.W), in.After, s.After)
				require.True(t, ok)
				require.Equal(t, e.To, v.seg.BaseOffset)
				full := eventview.SegmentFull(&e)
				assert.Equal(t, full.Size+full.Incoming-full.SegmentBytes,
					int64(v.seg.Size)+int64(v.next.Size())-v.limit)
				rolls++
			}
		}
	}
	assert.Positive(t, rolls)
}
