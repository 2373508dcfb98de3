package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim"
)

func TestALossUnderOlderRecordsCountsInACompactedTopic(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=2", "topic t assignment=(b1:b2) cleanup.policy=compact",
		"producer p acks=1", "producer q", "produce p t key=a", "wait 1s",
		"cut b1 b2", "produce p t count=3 key=b", "kill b1", "heal b1 b2", "wait 15s",
		"produce q t count=2 key=c")
	require.EqualValues(t, 3, r.W.Counters().Lost)
	endure(t, r, "kill b2", "wait 15s", "start b1", "wait 5s", "elect t unclean", "wait 5s")
	require.EqualValues(t, 3+2, r.W.Counters().Lost)
}
