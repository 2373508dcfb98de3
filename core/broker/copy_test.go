package broker

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/metadata"
	"highwater/core/mirror"
)

func throttled(t *testing.T, rate int64) *rig {
	r := newRig(t, "1")
	config := *r.b.Config
	config.Mirror.Rate, config.FetchMaxBytes = rate, 1000
	r.b.Config = config.Frozen()
	r.b.Own(0).Mirror = &mirror.Partition{}
	return r
}

func TestACopyWaitsUntilItsBytesArePaidFor(t *testing.T) {
	for bytes, seconds := range map[int64]api.Span{99: 0, 100: 1, 199: 1, 200: 2, 550: 5} {
		r := throttled(t, 100)
		r.call(func(e *effect.Effects) { r.b.charge(r.now, r.r(), bytes, e) })
		paid := r.now.Add(seconds * api.Second)
		assert.Equal(t, paid, max(r.r().DelayedTo, r.now), bytes)
		assert.Equal(t, seconds > 0, r.b.Throttled(paid-1), bytes)
		assert.False(t, r.b.Throttled(paid), bytes)
	}
}

func TestAThrottledCopyFetchesTwoSecondsAtATime(t *testing.T) {
	for rate, want := range map[int64]int64{499: 998, 501: 1000} {
		r := throttled(t, rate)
		assert.Equal(t, want, r.b.mirrorFetchBytes())
		r.learn(true, func(p *metadata.Partition) { p.Leader = 2 })
		_, fetch := r.b.ask(r.now, 2)
		assert.EqualValues(t, 1000, fetch.Parts[0].MaxBytes, "a follower is not throttled")
	}
}

func TestANewRateDecidesHowLongACopyStillWaits(t *testing.T) {
	for rate, seconds := range map[int64]api.Span{50: 10, 1000: 1} {
		r := throttled(t, 100)
		r.call(func(e *effect.Effects) { r.b.charge(r.now, r.r(), 500, e) })
		config := *r.b.Config
		config.Mirror.Rate = rate
		r.b.Image = &metadata.Image{Overrides: []metadata.Overrides{{Config: config.Frozen()}}}
		r.b.configure(r.now)
		assert.Equal(t, r.now.Add(seconds*api.Second), r.r().DelayedTo, rate)
	}
}
