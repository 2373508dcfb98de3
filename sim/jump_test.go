package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim"
)

// liveCluster has three brokers, three partitions, steady traffic and a group of two.
func liveCluster(t require.TestingT) *sim.Run {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=3 latency=250ms mirror.version=1",
		"topic t partitions=3 replicas=3", "producer p", "traffic p t",
		"consumer a t group=g auto.offset.reset=earliest",
		"consumer b t group=g auto.offset.reset=earliest", "wait 20s")
	return r
}

const withMirror = "cluster brokers=3 mirror.version=1;mirror m start from=1 on=2 topics=(t);" +
	"wait 20s;"

var jumpFaults = []struct{ name, lines string }{
	{"healthy", "wait 1s"},
	{"dead", "kill b1"},
	{"all-dead", "kill b1;kill b2;kill b3"},
	{"suspended", "suspend b1"},
	{"replica-cut", "cut b1 b2"},
	{"controller-cut", "cut b1 ctl"},
	{"clients-cut", "cut p b1;cut a b1"},
	{"stale-follower", "topic u replicas=3;cut b3 ctl;delete-topic u"},
	{"isolated", "cut b1 ctl;cut b1 b2;cut b1 b3"},
	{"transaction", "producer x transactional.id=x;txn x init;txn x begin;" +
		"produce x t partition=1;cut b1 b2"},
	{"mirrormaker-cut", "cluster brokers=3;mirrormaker mm from=1 on=2;wait 20s;cut mm 2b1"},
	{"mirror-cut", withMirror + "cut 2b1 b1"},
	{"mirror-dead", withMirror + "kill b1;kill b2;kill b3"},
}

func TestJumpEndsWhereWaitingDoes(t *testing.T) {
	for _, fault := range jumpFaults {
		t.Run(fault.name, func(t *testing.T) {
			jumped := liveCluster(t)
			endure(t, jumped, "alter t retention.ms=1800000")
			endure(t, jumped, strings.Split(fault.lines+";wait 3s;traffic p t stop", ";")...)
			waited := jumped.Clone()
			endure(t, jumped, "jump 50m")
			endure(t, waited, "wait 50m")
			require.Equal(t, lesson.Known(waited.W), lesson.Known(jumped.W))
			require.Equal(t, waited.W.Counters(), jumped.W.Counters())
			require.Equal(t, waited.W.Metrics(0), jumped.W.Metrics(0))
			requireCheapJump(t, jumped)
		})
	}
}

func TestJumpSendsSteadyTrafficAsWaitingDoes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		brokers := rapid.IntRange(1, 3).Draw(t, "brokers")
		jumped := sim.NewRun()
		endure(t, jumped, fmt.Sprint("cluster brokers=", brokers),
			fmt.Sprint("topic t segment.ms=7200000 retention.ms=10800000 replicas=", brokers),
			"producer p acks="+rapid.SampledFrom([]string{"1", "all"}).Draw(t, "acks")+
				" linger.ms="+rapid.SampledFrom([]string{"0", "5", "20000"}).Draw(t, "linger"),
			fmt.Sprintf("traffic p t every=%dm steady", rapid.IntRange(60, 150).Draw(t, "every")))
		waited, span := jumped.Clone(), fmt.Sprint(rapid.IntRange(3, 9).Draw(t, "hours"), "h")
		endure(t, jumped, "jump "+span)
		endure(t, waited, "wait "+span)
		require.Positive(t, waited.W.Counters().Acknowledged)
		require.Equal(t, waited.W.Counters(), jumped.W.Counters())
		require.Equal(t, lesson.Known(waited.W), lesson.Known(jumped.W))
	})
}

// requireCheapJump bounds the work of a day, at two units per message or timer.
func requireCheapJump(t require.TestingT, r *sim.Run, broken ...string) {
	work, start := r.Work, r.W.Now
	endureWith(t, r, broken, "jump 1d")
	require.Equal(t, api.Day, api.Span(r.W.Now-start))
	require.Less(t, r.Work-work, int64(80_000))
}

// endure runs commands during which requests may fail, but invariants must hold.
func endure(t require.TestingT, r *sim.Run, lines ...string) { endureWith(t, r, nil, lines...) }

// endureWith is endure for a world in which some invariants are broken already.
func endureWith(t require.TestingT, r *sim.Run, broken []string, lines ...string) {
	for _, text := range lines {
		step, err := begin(r, text)
		require.NoError(t, err, text)
		for more := true; more; step, more = sim.Next(r) {
			for _, violation := range step.Broken {
				require.Contains(t, broken, violation.Name, "%s: %v", text, violation)
			}
		}
		require.NoError(t, r.Err, text)
	}
}

func TestAThinnedJumpKeepsTheTrafficOnAndEndsAtItsUsualPace(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=1", "topic t", "producer p", "traffic p t every=2s", "wait 1s")
	sent := func() int64 { return r.W.Traffic[0].Sent }
	endure(t, r, "jump 1h thin=1m")
	require.EqualValues(t, 1+60+4, sent(), "the first, one a minute, and the last few")
	endure(t, r, "wait 10s")
	require.EqualValues(t, 65+5, sent())
}

func TestAJumpThatThinsNothingEndsWhereWaitingDoes(t *testing.T) {
	for _, fault := range jumpFaults {
		t.Run(fault.name, func(t *testing.T) {
			jumped := liveCluster(t)
			endure(t, jumped, strings.Split(fault.lines+";traffic p t every=15s;wait 3s", ";")...)
			waited := jumped.Clone()
			endure(t, jumped, "jump 20m thin=15s")
			endure(t, waited, "wait 20m")
			require.Equal(t, lesson.Known(waited.W), lesson.Known(jumped.W))
			require.Equal(t, waited.W.Counters(), jumped.W.Counters())
		})
	}
}

func TestAJumpThatIsThinnedToNoTimeKeepsAllTheTraffic(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=1", "topic t", "producer p", "traffic p t every=2s", "wait 1s",
		"jump 1m thin=0s")
	require.EqualValues(t, 1+30, r.W.Traffic[0].Sent)
}

// A fetcher that retries once a second may do so at every turn of isr-expiration.
func TestARetryAtTheSameMomentDoesNotSkipTheCheckOfTheISR(t *testing.T) {
	for phase := range 4 {
		r := sim.NewRun()
		endure(t, r, "cluster brokers=3 latency=250ms", "topic t assignment=(b2:b1:b3, b1:b2:b3)",
			"producer p acks=1", fmt.Sprintf("wait %dms", 5000+250*phase), "cut b2 ctl", "kill b1",
			"produce p t partition=0 records=(a=1)", "wait 1m")
		leader := r.W.Broker(2).Replica(r.W.Clusters[0].Image().TopicIndex("t"), 0)
		require.NotEmpty(t, leader.Proposed.ISR, "phase %d", phase)
	}
}
