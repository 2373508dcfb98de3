package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/sim"
	"highwater/tests/support/tally"
)

var lossMoves = []string{"send p t key=a", "send p t count=3 key=k%d", "send p t records=(a)",
	"produce p t records=(a=1, b=1, a=2) every=400ms", "wait 2ms", "wait 150ms", "wait 2s",
	"kill NODE losing=2", "stop NODE", "wipe NODE t", "start NODE", "start NODE", "start NODE",
	"cut NODE ctl", "heal NODE ctl", "suspend NODE", "resume NODE", "elect t next",
	"elect t unclean"}

// TestLegalLossesBreakNoInvariant mixes compaction with power loss, deleted directories and unclean
// elections. The durability invariants stay on throughout.
func TestLegalLossesBreakNoInvariant(t *testing.T) {
	cleaned := tally.AtLeast(t, 20, "histories with compaction and a failover")
	rapid.Check(t, func(t *rapid.T) {
		w := playLosses(t, rapid.Uint64().Draw(t, "seed"))
		leader := w.run.W.LeaderReplica(0, 0)
		cleaned.If(leader != nil && leader.LeaderEpoch > 0 && leader.Log.CleanerCheckpoint > 0)
	})
}

// In this history, a leader that an unclean election has replaced acknowledges five records, learns
// of the election and truncates them, all in one step.
func TestADeposedLeaderMayLoseWhatItAcknowledges(t *testing.T) {
	w := playLosses(t, 0x1595f94a)
	require.Contains(t, w.lines, "elect t unclean")
}

// playLosses makes random moves, and requires that none breaks an invariant.
func playLosses(t require.TestingT, seed uint64) *weather {
	draw := api.Rand(seed)
	pick := func(from ...string) string { return from[draw.Below(int64(len(from)))] }
	w := newLossyCluster(t, pick("3.9", "4.2"), pick("1", "2"))
	for range 40 {
		w.say(strings.Replace(pick(lossMoves...), "NODE", pick("b1", "b2", "b3"), 1))
	}
	return w
}

func newLossyCluster(t require.TestingT, version, minISR string) *weather {
	w := &weather{t: t, run: sim.NewRun(), lines: []string{
		"cluster brokers=3 log.cleaner.backoff.ms=200 version=" + version + short,
		"topic t replicas=3 cleanup.policy=compact segment.ms=300 delete.retention.ms=500 " +
			"min.cleanable.dirty.ratio=0 min.insync.replicas=" + minISR,
		"producer p linger.ms=0 delivery.timeout.ms=1000 request.timeout.ms=500 max.block.ms=500",
		"produce p t records=(a=0)"}}
	mustRun(t, w.run, w.lines...)
	return w
}
