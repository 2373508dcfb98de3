package lesson

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
)

func TestThroughputAgreesWithTheBurstThatWasPlayed(t *testing.T) {
	const script = "cluster\ntopic orders\n" +
		"producer shop enable.idempotence=false linger.ms=0 batch.size=0 " +
		"max.in.flight.requests.per.connection=%d\nproduce shop orders count=%d size=100\n"
	for _, burst := range []struct{ inFlight, requests int }{{1, 8}, {5, 8}, {5, 20}} {
		l, err := ParseLines("burst", fmt.Appendf(nil, script, burst.inFlight, burst.requests))
		require.NoError(t, err)
		timeline, _, err := l.Run("")
		require.NoError(t, err)
		end := timeline.World(timeline.Len())
		elapsed := int(end.Now - timeline.World(0).Now)
		fact, err := Fact(end, "shop.throughput")
		require.NoError(t, err)
		stated, err := strconv.Atoi(fact)
		require.NoError(t, err)
		assert.InDelta(t, burst.requests*int(api.Second)/elapsed, stated, 1, "%+v", burst)
	}
}
