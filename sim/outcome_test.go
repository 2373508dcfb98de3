package sim_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim"
	"highwater/sim/world"
)

func outcomeAfter(t *testing.T, moves string) world.Outcome {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=3 latency=250ms mirror.version=1",
		"topic t partitions=3 replicas=3", "producer p", "consumer a t group=g",
		"consumer b t group=g", "wait 10s", "traffic p t", "wait 20s")
	endure(t, r, strings.Split(moves, "; ")...)
	return r.W.Outcome()
}

// stalled describes a stall by its obstacle.
func stalled(s world.Stall) string {
	if s.Length == 0 {
		return ""
	}
	text := strings.TrimSpace(string(s.Obstacle.Reason) + " " + s.Obstacle.Config)
	if s.Open {
		return "open: " + text
	}
	return text
}

func TestStallsNameWhatDecidedThem(t *testing.T) {
	const fencing = "unfenced broker.session.timeout.ms"
	for _, c := range []struct{ moves, writes, reads string }{
		{"wait 1m", "", ""},
		{"stop b1; wait 10s; start b1; wait 30s", "", ""},
		{"kill b1; wait 30s", fencing, fencing},
		{"traffic p t stop; wait 3s; alter t min.insync.replicas=3; stop b3; traffic p t; wait 30s",
			"open: min-isr min.insync.replicas", ""},
		{"cut b1 b2; wait 70s", "follower-cut replica.lag.time.max.ms", ""},
		{"slow b3 by=6s; wait 30s; slow b3 by=0s; wait 30s",
			"follower-slow replica.lag.time.max.ms", ""},
		{"cut p b1; wait 30s", "open: cut", ""},
		{"drop-response p; wait 50s", "no-response request.timeout.ms", ""},
		{"quorum down; kill b1; wait 30s", "open: no-quorum", "open: no-quorum"},
		{"stop b2; stop b3; wait 5s; kill b1; wait 15s; start b2; wait 10s",
			"open: no-clean-replica", "open: no-clean-replica"},
		{"outage begin; wait 7s", "open: no-broker", "open: no-broker"},
		{"outage begin; wait 40s", "open: no-broker", "open: no-broker"},
		{"reassign t replicas=(b1); wait 20s; kill b1; wait 40s",
			"open: no-replica replication.factor", "open: no-replica replication.factor"},
		{"crash a; wait 70s", "", "session session.timeout.ms"},
		{"poll a hang; wait 30s", "", "open: hung max.poll.interval.ms"},
		{"restart-group g max.poll.interval.ms=10000; processing-time g 5s whole-group; " +
			"traffic p t every=250ms; wait 1m", "followers-late", // the requests queue up
			"open: overdue max.poll.interval.ms"},
		{"close a; close b; wait 30s", "", "open: no-members"},
		// A partition that gets no record for a while has not stalled.
		{"restart p acks=1; traffic p t every=10s; wait 1m", "", ""},
		{"restart p retries=0; traffic p t every=10s partition=0; wait 10200ms; " +
			"disconnect p b1; wait 1m", "", ""},
		// Nobody has tried since the outage ended.
		{"cut p b1; wait 10s; traffic p t stop; wait 3m", "open: cut", ""},
		{"cut p b1; wait 10s; traffic p t stop; wait 3m; heal p b1", "cut", ""},
	} {
		o := outcomeAfter(t, c.moves)
		assert.Equal(t, c.writes, stalled(o.Writes), "writes after %s", c.moves)
		assert.Equal(t, c.reads, stalled(o.Reads), "reads after %s", c.moves)
	}
}

func TestAStallLastsAsLongAsItsCause(t *testing.T) {
	const outage = "alter t min.insync.replicas=3; stop b3; wait %ds; start b3; wait 30s"
	for _, seconds := range []api.Span{20, 200} {
		o := outcomeAfter(t, fmt.Sprintf(outage, seconds))
		assert.GreaterOrEqual(t, o.Writes.Length, seconds*api.Second)
		assert.Less(t, o.Writes.Length, (seconds+12)*api.Second, "a broker takes seconds to rejoin")
		assert.Len(t, o.Writes.Partitions, 3)
		assert.Equal(t, seconds > 120, o.Failed > 0, "delivery.timeout.ms is two minutes")
		assert.Equal(t, o.Failed > 0, o.Expired)
		assert.True(t, o.Final)
	}
}

func TestSlowWritesAreASeriesOfStalls(t *testing.T) {
	r := liveCluster(t)
	endure(t, r, "slow b3 by=3s", "wait 1m")
	for range 10 {
		endure(t, r, "wait 1s")
		writes := r.W.Outcome().Writes
		assert.False(t, writes.Open)
		assert.Greater(t, writes.Times, 3)
		assert.Len(t, writes.Partitions, 2, "broker 3 leads the third")
	}
}

func TestFailuresWithoutRetriesAreOneStall(t *testing.T) {
	o := outcomeAfter(t, "restart p retries=0; alter t min.insync.replicas=3; stop b3; wait 1m")
	assert.Greater(t, o.Writes.Length, 50*api.Second)
	assert.Equal(t, "NOT_ENOUGH_REPLICAS", o.Error.String())
}

func TestAnOutcomeIsFinalOnlyWhenNothingIsUnderWay(t *testing.T) {
	for moves, final := range map[string]bool{
		"kill b1; wait 2s":                      false,
		"kill b1; wait 30s":                     true,
		"traffic p t stop; crash a; wait 30s":   false, // the session has not expired
		"rolling-restart async; wait 20s":       false,
		"restart a after=1m; wait 30s":          false,
		"add-mirror; network cut 1 2; wait 30s": false,
	} {
		assert.Equal(t, final, outcomeAfter(t, moves).Final, moves)
	}
}

func TestBacklogs(t *testing.T) {
	o := outcomeAfter(t, "alter t min.insync.replicas=3; restart p acks=1; stop b3; wait 40s")
	assert.InDelta(t, 40, o.Unreadable.Records, 3)
	assert.Equal(t, "min.insync.replicas", o.Unreadable.Obstacle.Config)
	assert.Zero(t, o.Writes.Length)

	o = outcomeAfter(t, "delete-topic t")
	assert.Equal(t, o.Acknowledged, o.Deleted)

	o = outcomeAfter(t, "processing-time g 4s whole-group; wait 2m")
	assert.InDelta(t, 120-2*120/4, o.Behind.Records, 12, "two members take 4 s for a record")
}

func TestOnlyAMirrorThatRunsHasABacklog(t *testing.T) {
	for moves, records := range map[string]int{
		"wait 40s":                     0,
		"network cut 1 2; wait 40s":    40,
		"mirror a-to-b stop; wait 40s": 0,
	} {
		o := outcomeAfter(t, "add-mirror; wait 20s; "+moves)
		assert.InDelta(t, records, o.Unmirrored.Records, float64(records)/12, moves)
	}
}

// Where real Kafka gave a new producer no acknowledgement, or hid its record, the outcome says so.
func TestOutcomeMatchesKafkaWithoutAQuorum(t *testing.T) {
	files, err := filepath.Glob("testdata/kafka-failures/*.rec")
	require.NoError(t, err)
	stalls, hidden := 0, 0
	for _, file := range files {
		r := sim.NewRun()
		for i, l := range recordedLines(t, file) {
			if !strings.HasPrefix(l, "observe") {
				endure(t, r, strings.Replace(l, "term ", "stop ", 1))
				continue
			}
			if !strings.Contains(l, "running=") {
				continue
			}
			with := func(acks string) world.Outcome {
				other := r.Clone()
				for _, earlier := range r.W.Producers {
					endure(t, other, "crash "+earlier.Client.Name)
				}
				endure(t, other, "producer new enable.idempotence=false acks="+acks, "send new t",
					"wait 6s")
				return other.W.Outcome()
			}
			if strings.Contains(l, "acks1=true") {
				stalled, unreadable := with("all").Writes, with("1").Unreadable.Records > 0
				assert.Equal(t, strings.Contains(l, "acksAll=false"), stalled.Open, file+l)
				assert.Equal(t, strings.Contains(l, "readable=false"), unreadable, file+l)
				if stalled.Open {
					stalls++
				}
				if unreadable {
					hidden++
				}
			}
			probe(t, r, fmt.Sprint(i)) // it takes time, as the recorder's did
		}
	}
	assert.Positive(t, stalls)
	assert.Positive(t, hidden)
}
