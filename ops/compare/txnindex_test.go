package compare_test

import (
	"bytes"
	"encoding/binary"
	"io"
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/compare"
	"highwater/ops/inspect"
)

var compacted = compare.Options{Compacted: true}

// abortedWrite has K=v0 at offset 0, K=poison at 1 and its ABORT at 2, on two replicas.
func abortedWrite(t *testing.T) *cluster {
	c := newCluster(t, 2, true)
	c.version = 2
	c.produce("K", "v0")
	c.produceInTransaction(0, "K", "poison")
	c.endTransaction(0, false)
	c.replicate(1)
	return c
}

func without(r compare.Replica, extensions ...string) compare.Replica {
	r.Files = slices.DeleteFunc(slices.Clone(r.Files), func(f inspect.File) bool {
		return slices.Contains(extensions, path.Ext(f.Name))
	})
	return r
}

func requireWrongIndex(t *testing.T, r *compare.Report, kind compare.Kind, key string) {
	t.Helper()
	require.Len(t, r.Found, 1, "%q", r.Lines())
	d := r.Found[0]
	require.Equal(t, []any{kind, 1, key, false},
		[]any{d.Kind, d.Replica, string(d.Key), d.Ambiguous()})
	require.Equal(t, compare.WrongTxnIndex, d.Causes()[0])
}

func TestALostTransactionIndexServesAbortedRecords(t *testing.T) {
	c := abortedWrite(t)
	compareLost := func() *compare.Report {
		both := c.replicas()
		return compare.Replicas(both[0], without(both[1], ".txnindex"), compacted)
	}
	requireWrongIndex(t, compareLost(), compare.AbortedBecomesCommitted, "K")
	require.False(t, compareLost().Found[0].Overwritten)

	c.produce("K", "v2")
	c.produce("roll", "1")
	c.replicate(1)
	requireWrongIndex(t, compareLost(), compare.AbortedBecomesCommitted, "K")
	require.True(t, compareLost().Found[0].Overwritten)
	c.compact(0)
	requireWrongIndex(t, compareLost(), compare.AbortedBecomesCommitted, "K")
}

func TestAnIndexEntryThatBeginsTooEarlyHidesCommittedRecords(t *testing.T) {
	c := newCluster(t, 2, true)
	c.version = 1
	c.produceInTransaction(0, "K", "committed")
	c.endTransaction(0, true)
	c.produceInTransaction(0, "L", "aborted")
	c.endTransaction(0, false)
	c.replicate(1)
	both := c.replicas()
	for i, f := range both[1].Files {
		if path.Ext(f.Name) == ".txnindex" && f.Size > 0 {
			entry, err := io.ReadAll(io.NewSectionReader(f.Data, 0, f.Size))
			require.NoError(t, err)
			binary.BigEndian.PutUint64(entry[10:], 0)
			both[1].Files[i].Data = bytes.NewReader(entry)
		}
	}
	requireWrongIndex(t, compare.Replicas(both[0], both[1], compacted),
		compare.CommittedBecomesAborted, "K")
}

func TestAnIndexThatCannotBeJudgedIsNoDifference(t *testing.T) {
	both := abortedWrite(t).replicas()
	denied := without(both[1])
	for i, f := range denied.Files {
		denied.Files[i].Denied = path.Ext(f.Name) == ".txnindex"
	}
	for name, b := range map[string]compare.Replica{
		"only .log files": without(both[1], ".txnindex", ".index", ".timeindex"),
		"no permission":   denied,
	} {
		r := compare.Replicas(both[0], b, compacted)
		require.True(t, r.Agree() && r.SameRecords(), "%s: %q", name, r.Lines())
		require.True(t, r.Sides[1].MarkersOnly, name)
	}
	r := compare.Replicas(without(both[0], ".txnindex"), without(both[1], ".txnindex"), compacted)
	require.True(t, r.Agree())
	require.EqualValues(t, 1, r.Sides[0].Misindexed)
}

func TestNoReplicaIsRebuiltFromOneWithAWrongIndex(t *testing.T) {
	c := abortedWrite(t)
	c.produce("L", "old")
	c.produce("L", "new")
	c.produce("roll", "1")
	c.replicate(1)
	c.loseSegment(1, 4)
	rebuildB := compare.Step{Action: compare.Rebuild, Replica: 1}
	both := c.replicas()
	require.Contains(t, compare.Replicas(both[0], both[1], compacted).Advice(), rebuildB)
	r := compare.Replicas(without(both[0], ".txnindex"), without(both[1], ".txnindex"), compacted)
	require.Len(t, r.Found, 1)
	require.NotContains(t, r.Advice(), rebuildB)
}
