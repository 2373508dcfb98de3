//go:build full

package layout

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// Every failing cell has a cause. With its cure, the partition survives the cell's failures by
// Kafka's rules, without a simulation.
func TestCuresHold(t *testing.T) {
	random, cured := rand.New(rand.NewPCG(9, 10)), 0
	for i := range 12 {
		r := check(t, randomLayout(random), []string{"all", "1"}[i%2])
		for row, topics := range r.rows {
			for n, faults := range r.faults[row] {
				failures := r.columns[n].failures
				require.Equal(t, r.union(topics, failures) != 0,
					faults.quorum != nil || len(faults.partitions) > 0)
				for _, fault := range faults.partitions {
					require.NotNil(t, fault.cure, "%+v", r.Layout.partition(fault.partitionRef))
					after := r.changed(fault.partitionRef, fault.cure)
					for _, f := range slices.Concat([]int{0}, failures) {
						failure := r.Failures[f]
						failure.NoQuorum = false
						p := after.Layout.partition(partitionRef{})
						require.Zero(t, predict(after.kindOf(0, p, &failure)))
					}
					cured++
				}
			}
		}
	}
	require.Greater(t, cured, 50)
}
