package trace

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Links number their commands by step, so these counts are those of release 7b9989c3. The marker
// of committed offsets emits no event.
func TestACommitKeepsItsNumberOfSteps(t *testing.T) {
	var counts []int
	for _, work := range []string{"produce q t count=1", "txn q offsets of=c"} {
		p := NewPlayer(Empty(Journal{}), 0)
		for _, l := range []string{"cluster brokers=3", "topic t replicas=3", "consume c t group=g",
			"producer q transactional.id=q", "txn q init", "txn q begin", work,
			"txn q commit async"} {
			require.NoError(t, p.Do(l, StepsMax), l)
		}
		require.NoError(t, p.RunOn(StepsMax))
		counts = append(counts, p.Len())
		require.NoError(t, p.Do("wait 1s", StepsMax))
		counts = append(counts, p.Len())
	}
	require.Equal(t, []int{12, 17, 11, 14}, counts)
}
