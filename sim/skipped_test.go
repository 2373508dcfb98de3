package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim"
)

// The causes of skips have their scenarios in viz/words/damage. These are the edges.
func TestWhatCountsAsSkipped(t *testing.T) {
	const (
		// slow has processed offsets 0 to 3, and is at work on 4 and 5.
		slow = " processing=10s max.poll.records=3;wait 5s;produce p t count=6;wait 45s;"
		// idle has a position at offset 0, and no committed offset.
		idle = "consumer a t group=g enable.auto.commit=false" + kip848 + ";wait 5s;close a;"
		txn  = "producer x transactional.id=x;txn x init;txn x begin;produce x t count=2;"
	)
	for _, c := range []struct {
		name, lines          string
		skipped, unprocessed int64
	}{
		{"a new group", "produce p t count=3;consumer a t group=g", 0, 0},
		{"a group that has only had a position", idle + "produce p t count=3;restart a", 3, 0},
		{"a committed batch in progress",
			"consumer a t group=g" + kip848 + slow + "wait 1ms", 0, 2},
		{"a batch that the lag includes",
			"consumer a t group=g" + classic + slow + "wait 1ms", 0, 0},
		{"a crash in a committed batch",
			"consumer a t group=g" + kip848 + slow + "crash a", 2, 0},
		{"a crash after it", "consumer a t group=g" + kip848 + slow + "wait 20s;crash a", 0, 0},
		{"a crash in an uncommitted batch",
			"consumer a t group=g" + classic + slow + "crash a;consumer b t group=g" + classic +
				";wait 60s", 0, 0},
		{"a reset that is taken back",
			idle + "produce p t count=3;reset-offsets g t to=3;reset-offsets g t to=0;restart a", 0, 0},
		{"a marker", idle + txn + "txn x commit;wait 1s;restart a", 2, 0},
		{"aborted records",
			idle + txn + "txn x abort;wait 1s;restart a isolation.level=read_committed", 0, 0},
		{"compacted records", idle + "alter t cleanup.policy=compact segment.ms=1000;" +
			"produce p t count=3 key=k;wait 2s;produce p t key=x;wait 40s;restart a", 2, 0},
		{"an unrelated topic of the same name", idle + "cluster brokers=1;topic t on=2;" +
			"producer q on=2;produce q t count=3;restart a on=2", 0, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := sim.NewRun()
			endure(t, r, "cluster brokers=1", "topic t", "producer p")
			endure(t, r, strings.Split(c.lines+";wait 1s", ";")...)
			require.Equal(t, c.skipped, r.W.Counters().Skipped)
			require.Equal(t, c.unprocessed, r.W.DescribeGroups()[0].Unprocessed)
		})
	}
}

// After a failover, both clusters can write different records at one offset and leader epoch.
func TestEqualEpochsOfTwoClustersHoldDifferentRecords(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=2 mirror.version=1", "topic t replicas=2", "producer p",
		"add-mirror", "wait 5s", "network cut 1 2", "mirror a-to-b stop", "wait 20s",
		"producer q on=2", "produce q t count=5")
	epochIn := func(cluster int) int32 {
		return r.W.Clusters[cluster].LeaderReplica(0, 0).LeaderEpoch
	}
	for epochIn(0) < epochIn(1) {
		endure(t, r, "elect t next", "wait 1s")
	}
	endure(t, r, "produce p t count=5",
		"consumer a t group=g auto.offset.reset=earliest enable.auto.commit=false", "wait 5s")
	require.Equal(t, epochIn(0), epochIn(1))
	earliest, latest := r, r.Clone()
	endure(t, earliest, "restart a on=2", "wait 5s")
	require.EqualValues(t, 10, earliest.W.Member("a").Records)
	require.Zero(t, earliest.W.Counters().Reread)
	endure(t, latest, "restart a on=2 auto.offset.reset=latest", "wait 5s")
	require.EqualValues(t, 5, latest.W.Counters().Skipped)
}
