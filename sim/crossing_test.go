package sim

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/sim/world"
)

// overLink is a step at 1 s, with a link on which a record takes 100 ms.
func overLink(distance api.Span) *step {
	w := NewRun().W
	w.Now = w.Now.Add(api.Second)
	w.Net.Distance = distance
	w.Link = world.Link{Bandwidth: 10, RecordBytes: 1}
	return &step{w: w}
}

func TestWhenRecordsHaveCrossedTheLink(t *testing.T) {
	const ms = api.Millisecond
	for _, c := range []struct {
		rule            string
		distance, queue api.Span
		want            api.Span
	}{
		{"three records take their time", 0, 0, 300 * ms},
		{"behind those that are crossing", 0, 500 * ms, 800 * ms},
		{"the request's journey counts as used", 50 * ms, -api.Second, 250 * ms},
		{"none is faster than the distance", 400 * ms, -api.Second, 400 * ms},
	} {
		s := overLink(c.distance)
		s.w.Link.BusyUntil[0] = s.w.Now.Add(c.queue)
		assert.Equal(t, c.want, api.Span(s.cross(0, 3)-s.w.Now), c.rule)
		assert.Zero(t, s.w.Link.BusyUntil[1], "the other direction is free")
	}
}

func TestAFetchFillsItsWindowOrItsRoundTrip(t *testing.T) {
	assert.EqualValues(t, 3, overLink(0).fetchLimit(), "for 250 ms")
	assert.EqualValues(t, 7, overLink(325*api.Millisecond).fetchLimit(), "for 650 ms")
}
