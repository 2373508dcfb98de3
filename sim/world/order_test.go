package world_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func TestAMissedMarkerLeavesOnlyItsOwnTransactionStale(t *testing.T) {
	run := sim.NewRun()
	logAfter := func(commands string) *log.Log {
		return scenario.Play(t, run.Clone(), commands+"; wait 1s").Broker(1).Replica(0, 0).Log
	}
	scenario.Play(t, run, "cluster brokers=3; topic t replicas=3; producer p transactional.id=x; "+
		"txn p init; txn p begin; produce p t count=1; txn p commit; wait 1s; "+
		"txn p begin; produce p t count=1")
	open, committed, aborted := logAfter(""), logAfter("txn p commit"), logAfter("txn p abort")
	abort := world.Ending{Offset: 3, Marker: true, ProducerID: open.Producers.Open().ID}
	commit := abort
	commit.Commits = true

	assert.True(t, abort.MissedBy(open, []*log.Log{open}))
	assert.False(t, abort.MissedBy(open, []*log.Log{open, aborted}), "it can still be copied")
	for _, stale := range [][]int64{abort.Stale(open), abort.Stale(committed),
		commit.Stale(open), commit.Stale(aborted)} {
		assert.Equal(t, []int64{2}, stale)
	}
	assert.Empty(t, abort.Stale(aborted))
	assert.Empty(t, commit.Stale(committed))
}

func TestARememberedRecordKnowsWhatItsLabelLeavesOut(t *testing.T) {
	long := strings.Repeat("x", 70)
	w := scenario.Play(t, sim.NewRun(),
		"cluster; topic t; producer p; produce p t records=("+long+"k="+long+"v)")
	r, known := w.Cleanup(1, api.TP{}).Written(0)
	require.True(t, known)
	key, value := r.Whole()
	assert.Equal(t, r.Key, r.Value)
	assert.Equal(t, []string{long + "k", long + "v"}, []string{key, value})
}
