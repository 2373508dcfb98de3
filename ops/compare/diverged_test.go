package compare_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/compare"
)

// withRecords appends a record for each key. Its value names the writer and the offset.
func withRecords(records []record.Record, writer string, keys ...string) []record.Record {
	records = slices.Clone(records)
	for _, key := range keys {
		offset := int64(len(records))
		records = append(records, record.Record{Offset: offset, Timestamp: start,
			Key: []byte(key), Value: fmt.Appendf(nil, "%s-%d", writer, offset)})
	}
	return records
}

// batchedReplica stores records in batches of the sizes that nextSize returns.
func batchedReplica(t require.TestingT, records []record.Record,
	nextSize func() int) compare.Replica {
	l := log.New("t-0", log.DefaultConfig(), start)
	for len(records) > 0 {
		size := min(nextSize(), len(records))
		spec := record.Spec{BaseOffset: records[0].Offset, ProducerID: -1, ProducerEpoch: -1,
			BaseSequence: -1}
		_, code := l.AppendFollower([]record.Batch{record.Build(spec, records[:size])}, 0, start)
		require.Zero(t, code)
		records = records[size:]
	}
	return replica("t-0", l)
}

func TestDivergedReplicasReturnOnlyTheirOwnRecords(t *testing.T) {
	keys := rapid.SliceOfN(rapid.SampledFrom([]string{"alice", "bob", "carol", "dave"}), 1, 8)
	rapid.Check(t, func(t *rapid.T) {
		shared := withRecords(nil, "both", keys.Draw(t, "shared")...)
		logs := [2][]record.Record{
			withRecords(shared, "a", keys.Draw(t, "only in A")...),
			withRecords(shared, "b", keys.Draw(t, "only in B")...),
		}
		overlap := min(len(logs[0]), len(logs[1])) - len(shared)
		size := func() int { return rapid.IntRange(1, 6).Draw(t, "batch size") }
		a := batchedReplica(t, logs[0], size)
		b := batchedReplica(t, logs[1], size)
		for _, uncompacted := range []bool{false, true} {
			report := compare.Replicas(a, b, compare.Options{Uncompacted: uncompacted})
			require.EqualValues(t, overlap, report.Others)
			require.Zero(t, report.Sides[0].Only+report.Sides[1].Only, "neither log has a gap")
			require.Len(t, report.Found, 1, "the batches' boundaries are no difference")
			text := strings.Join(report.Lines(), "\n")
			require.NotContains(t, text, " returns ")
			for side, records := range logs {
				first := records[len(shared)]
				require.Contains(t, text, fmt.Sprintf("%s has key %q, %q", report.Label(side),
					first.Key, first.Value))
			}
		}
	})
}

func TestABatchAcrossTheShorterLogsEndIsNotLentWhole(t *testing.T) {
	shared := withRecords(nil, "both", "alice")
	oneBatch := func() int { return 3 }
	report := compare.Replicas(
		batchedReplica(t, withRecords(shared, "a", "bob"), oneBatch),
		batchedReplica(t, withRecords(shared, "b", "carol", "dave"), oneBatch),
		compare.Options{Uncompacted: true})
	text := strings.Join(report.Lines(), "\n")
	require.Contains(t, text, `A has key "bob", "a-1" (offset 1)`)
	require.NotContains(t, text, "A returns")
}
