package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim"
	"highwater/sim/world"
)

func worldAfter(t *testing.T, commands string) *world.World {
	r := sim.NewRun()
	endure(t, r, strings.Split(commands, "; ")...)
	return r.W
}

// The destination's own marker has the offset and the leader epoch of the source's first record.
func TestAMirrorThatStopsBeforeItCopiesStrandsEverything(t *testing.T) {
	const (
		sandbox = "cluster brokers=3 latency=300ms mirror.version=1 racks=(a, b, c) version=%s; " +
			"topic t partitions=2 replicas=3 segment.ms=4000; producer p acks=1 retries=0; " +
			"producer q; producer x transactional.id=x; consumer a t group=g; " +
			"traffic p t every=1500ms; txn x init async; wait 4s; "
		failover = "network cut 1 2; wait 5s; mirror a-to-b stop; wait 9s"
	)
	for name, c := range map[string]struct {
		commands string
		stranded int64
	}{
		"after an election": {"cluster brokers=3; topic t replicas=3; elect t next; wait 1s; " +
			"producer p; produce p t count=3 every=1s; add-mirror; ", 3},
		"after a reassignment (seed 18129339526209)": {fmt.Sprintf(sandbox, "3.9") +
			"reassign t replicas=(b1, b3); wait 7s; add-mirror; consumer c t group=h on=2; " +
			"wait 200ms; network cut b1; wait 700ms; alter t min.insync.replicas=2; wait 7s; ", 15},
		"after a crash (seed 16969168269519)": {fmt.Sprintf(sandbox, "4.2") +
			"kill b1 losing=3; wait 700ms; add-mirror; wait 5s; ", 16},
	} {
		o := worldAfter(t, c.commands+failover).Outcome()
		assert.Equal(t, c.stranded, o.Stranded, name)
		assert.Zero(t, o.Lost, name)
	}
}

const standby = "cluster brokers=1 mirror.version=1; topic t; producer p linger.ms=0; " +
	"consumer c t group=g; add-mirror; wait 10s; "

func TestTheLagOfADeadSourceIsWhatAFailoverLoses(t *testing.T) {
	const outage = standby + "traffic p t; wait 5s; network cut 1 2; wait 12500ms; " +
		"outage begin on=1; wait 15s"
	lag := worldAfter(t, outage).Mirroring()[0].Lag
	assert.InDelta(t, 12, lag, 1)
	assert.Equal(t, lag, worldAfter(t, outage+"; mirror a-to-b stop; wait 9s").Counters().Lost)
}

func TestAConsumerThatHasMovedHasNoCountdownOfItsOldSession(t *testing.T) {
	const crashed = standby + "crash c; wait 5s"
	counts := func(commands string) (n int) {
		for _, d := range worldAfter(t, commands).Deadlines() {
			if d.Kind == world.SessionTimeout {
				n++
			}
		}
		return n
	}
	assert.Equal(t, 1, counts(crashed))
	assert.Zero(t, counts(crashed+"; restart c on=2; wait 5s"))
}

func TestAMirrorsThrottleHoldsItsRate(t *testing.T) {
	const rate, seconds = 100, 120
	for _, size := range []int{10, 500} { // the second is more than a fetch may bring
		throttled := standby + fmt.Sprintf("configure on=2 mirror.replication.throttled.rate=%d; "+
			"produce p t for=%ds every=250ms size=%d", rate, seconds, size)
		w := worldAfter(t, throttled)
		copied := 0
		for _, b := range w.Clusters[1].LeaderReplica(0, 0).Log.ActiveSegment().Batches {
			copied += len(b.Bytes)
		}
		assert.InEpsilon(t, rate*seconds, copied, 0.06, size)
		require.EqualValues(t, "mirror-throttled", w.Outcome().Unmirrored.Obstacle.Reason)
	}
}

func TestAHigherRateEndsALongThrottle(t *testing.T) {
	const held = standby + "configure on=2 mirror.replication.throttled.rate=1; " +
		"produce p t count=2 every=1s size=5000; jump 1h"
	assert.EqualValues(t, 1, worldAfter(t, held).Mirroring()[0].Lag)
	raised := worldAfter(t, held+"; configure on=2 mirror.replication.throttled.rate=9000; wait 2s")
	assert.Zero(t, raised.Mirroring()[0].Lag)
}
