package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
)

func TestATimeoutIsNotInterruptedByAMetadataExchange(t *testing.T) {
	s := open(t, Options{})
	do(t, s, "lesson lost-response")
	r := s.run()
	stop := r.FindStop("timeout")
	var clock, metadata float32
	for n := r.Steps[stop-1] + 1; n <= r.Steps[stop]; n++ {
		beat, first := r.Plan.Beats[n-1], r.Timeline.Step(n).Events[0]
		clock += beat.Clock
		request := api.RequestKind(eventview.Message(&first).APIKey)
		if first.Kind == event.Arrived && request == api.FetchMetadata {
			metadata += beat.Dur
		}
	}
	require.Positive(t, metadata)
	assert.Less(t, metadata, float32(0.1))
	assert.Greater(t, clock, float32(0.5))
}

func TestActingKeepsThePaceOfTheStepsBefore(t *testing.T) {
	s := open(t, Options{})
	do(t, s, "lesson deleted-comes-back", "seek stop=hole")
	beat, step := s.playhead.Beat, s.playhead.Told()
	do(t, s, "wait 10s")
	assert.InDelta(t, beat, s.run().Plan.Beat(step), 1e-3)
	assert.Greater(t, s.run().Plan.Total-beat, float32(0.2))
}
