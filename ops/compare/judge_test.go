package compare_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/compare"
)

func (c *cluster) onlyFinding() compare.Divergence {
	r := c.compare(compare.Options{Compacted: true})
	require.Len(c.t, r.Found, 1, "%v", r.Lines())
	return r.Found[0]
}

func TestAnOpenTransactionDoesNotHideADifference(t *testing.T) {
	c := newCluster(t, 2, true)
	c.produce("K", "old")
	c.produce("K", "new")
	c.produceInTransaction(0, "K", "undecided")
	c.replicate(1)
	c.loseSegment(1, 1)
	d := c.onlyFinding()
	require.Equal(t, []any{compare.RecordMissing, 1, false},
		[]any{d.Kind, d.Replica, d.Ambiguous()})
}

func TestAnOpenTransactionThatOneReplicaLostMayNotBeStuck(t *testing.T) {
	c := newCluster(t, 2, true)
	c.produce("A", "1")
	c.produceInTransaction(0, "K", "undecided")
	c.produce("B", "2")
	c.replicate(1)
	c.loseSegment(1, 1)
	d := c.onlyFinding()
	require.True(t, d.Ambiguous())
}

// B's files look as if it had missed a COMMIT and a tombstone, but it holds the last copy of K.
func TestAMissedMarkerDoesNotProveAnOlderValueStale(t *testing.T) {
	c := newCluster(t, 2, true)
	c.version = 2
	c.produce("A", "1")
	c.produce("K", "live")
	c.produceInTransaction(0, "K", "aborted")
	c.replicate(1)
	c.endTransaction(0, false)
	c.produce("roll", "2")
	c.produce("roll", "3")
	c.age(0, true)
	c.produceInTransaction(0, "Z", "aborted too")
	c.endTransaction(0, false)
	c.replicate(1)
	c.loseSegment(0, 1)
	d := c.onlyFinding()
	require.Equal(t, []any{compare.CommittedBecomesAborted, 1, true},
		[]any{d.Kind, d.Replica, d.Ambiguous()})
}
