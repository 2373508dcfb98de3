package sim_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/consumer"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/sim"
)

// staleHighWatermark elects broker 2, which has five records and knows that two are committed.
// Below min.insync.replicas, its high watermark cannot rise. Before that, it runs some commands.
func staleHighWatermark(t *testing.T, before ...string) *sim.Run {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=3", "topic t assignment=(b1:b2) min.insync.replicas=2",
		"topic __consumer_offsets assignment=(b3) cleanup.policy=compact", "producer p",
		"produce p t count=2", "wait 2s")
	endure(t, r, before...)
	endure(t, r, "produce p t count=3", "kill b1", "wait 15s")
	l := r.W.Clusters[0].LeaderReplica(0, 0).Log
	require.Equal(t, []int64{2, 5}, []int64{l.HW, l.EndOffset})
	return r
}

func TestAMemberWaitsForTheLatestOffset(t *testing.T) {
	const member = "consumer a t group=g auto.offset.reset="
	for _, c := range []struct {
		name, before, after string
		waits               bool
		records             int64
	}{
		{"no committed offset", "wait 1s", member + "latest", true, 0},
		{"read_committed", "wait 1s", member + "latest isolation.level=read_committed", true, 0},
		{"out of range", "reset-offsets g t to=0;delete-records t before=1", member + "latest",
			true, 0},
		{"seek to the end", "wait 1s", member + "earliest;wait 5s;poll a skip", true, 2},
		{"earliest", "wait 1s", member + "earliest", false, 5},
		{"a valid committed offset", "reset-offsets g t to=1", member + "latest", false, 4},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := staleHighWatermark(t, strings.Split(c.before, ";")...)
			endure(t, r, strings.Split(c.after+";wait 20s", ";")...)
			require.Equal(t, c.waits, r.W.MemberWait(r.W.Member("a")) == consumer.NoLatestOffset)
			endure(t, r, "start b1", "wait 20s")
			require.Equal(t, c.records, r.W.Member("a").Records)
			require.EqualValues(t, 5, r.W.Member("a").Owned[0].Offset)
		})
	}
}

func TestLookupsBeyondAStaleHighWatermarkAreRejected(t *testing.T) {
	rejected := func(r *sim.Run, text string) bool {
		step, err := begin(r, text)
		require.NoError(t, err)
		return slices.ContainsFunc(step.Events,
			func(e event.Event) bool { return e.Code == errcode.OffsetNotAvailable })
	}
	r := staleHighWatermark(t)
	lookups := map[string]bool{"offsets t": true, "lookup t time=0s": false,
		"lookup t time=1s": true, "lookup t time=1h": true, "lookup t offset=1": false,
		"consume c t": false}
	for text, want := range lookups {
		require.Equal(t, want, rejected(r, text), text)
	}
	endure(t, r, "start b1", "wait 20s")
	for text := range lookups {
		require.False(t, rejected(r, text), text)
	}
}
