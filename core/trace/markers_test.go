package trace

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Links number their commands by step, so these counts are those of release 7b9989c3.
func TestACommitKeepsItsNumberOfSteps(t *testing.T) {
	var counts []int
	for _, last := range []string{"wait 1s", "txn q offsets of=c", "suspend b1", "kill b1"} {
		p := NewPlayer(Empty(Journal{}), 0)
		for _, l := range []string{"cluster brokers=4 transaction.state.log.num.partitions=1",
			"topic t assignment=(b1)", "producer q transactional.id=q", "txn q init",
			"reassign __transaction_state replicas=(b2, b3, b4)", "wait 5s", "txn q begin",
			"produce q t count=1", "consume c t group=g", last, "txn q commit async"} {
			require.NoError(t, p.Do(l, StepsMax), l)
		}
		require.NoError(t, p.RunOn(StepsMax))
		counts = append(counts, p.Len())
		require.NoError(t, p.Do("wait 1s", StepsMax))
		counts = append(counts, p.Len())
	}
	require.Equal(t, []int{16, 17, 16, 17, 28, 29, 22, 23}, counts)
}
