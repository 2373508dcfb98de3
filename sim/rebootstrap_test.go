package sim_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// A record that is sent while the producer has its metadata outlasts an outage of 80 s more. One
// that is sent after a rebootstrap fails after max.block.ms.
func TestASendInAnOutageHasKafkasUsualResult(t *testing.T) {
	result := func(w *world.World) string {
		if p := w.Producer("shop"); p.Failed == 0 && p.Client.Idle() {
			return "delivered"
		}
		return fmt.Sprint(w.Producer("shop").Failed, " failed")
	}
	const (
		busy  = "outage begin; send shop orders records=(b=2); "
		idle  = "outage begin; "
		probe = "; send shop orders records=(c=3); wait 80s; outage end; wait 1m"
	)
	for brokers, rows := range map[int][]scenario.Row{
		1: {
			{Rule: "one broker is forgotten at once", Commands: busy + "wait 500ms" + probe,
				Want: "1 failed"},
			{Rule: "an idle producer forgets it too", Commands: idle + "wait 2s" + probe,
				Want: "1 failed"},
		},
		2: {
			{Rule: "two are kept for a moment", Commands: busy + "wait 500ms" + probe,
				Want: "delivered"},
			{Rule: "but not for seconds", Commands: busy + "wait 2s" + probe, Want: "1 failed"},
		},
		3: {
			{Rule: "three are kept for seconds", Commands: busy + "wait 2s" + probe,
				Want: "delivered"},
			{Rule: "but not for 20 s", Commands: busy + "wait 20s" + probe, Want: "1 failed"},
			{Rule: "an idle producer keeps them longer", Commands: idle + "wait 40s" + probe,
				Want: "delivered"},
			{Rule: "but not for 70 s", Commands: idle + "wait 70s" + probe, Want: "1 failed"},
			{Rule: "an earlier outage does not count", Want: "delivered",
				Commands: idle + "wait 2m; outage end; wait 1m; " + idle + "wait 2s" + probe},
			{Rule: "nor does it once a broker is back", Want: "delivered",
				Commands: idle + "wait 2m; outage end; wait 1m; " +
					"cut shop b1; cut shop b2; cut shop b3; send shop orders records=(b=2); " +
					"wait 2s; send shop orders records=(c=3); wait 70s; " +
					"heal shop b1; heal shop b2; heal shop b3; wait 45s"},
		},
		5: {
			{Rule: "five are kept for minutes", Commands: idle + "wait 290s" + probe,
				Want: "delivered"},
			{Rule: "until the trigger", Commands: idle + "wait 301s" + probe, Want: "1 failed"},
			{Rule: "which outlives an expired batch", Commands: busy + "wait 302s" + probe,
				Want: "2 failed"},
		},
	} {
		scenario.Check(t, fmt.Sprintf("cluster brokers=%d; topic orders replicas=%d; ", brokers,
			min(brokers, 3))+"producer shop; produce shop orders records=(a=1)", result, rows)
	}
}

// Attempts to connect that only time out leave some broker out of its backoff at any moment.
func TestAProducerThatIsCutOffRebootstrapsAtTheTrigger(t *testing.T) {
	r := runOf(t, "cluster brokers=3; topic t replicas=3; producer p; produce p t; "+
		"cut p b1; cut p b2; cut p b3; traffic p t every=20s; wait 325s")
	assert.False(t, r.W.Producer("p").HasDroppedMetadata(0))
	assert.True(t, scenario.Play(t, r, "wait 10s").Producer("p").HasDroppedMetadata(0))
}
