package compare_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/record"
	"highwater/ops/compare"
	"highwater/ops/inspect"
)

func TestABatchOfOverAMillionRecordsIsComparedToItsEnd(t *testing.T) {
	records := make([]record.Record, 1<<20+5)
	for i := range records {
		records[i].Offset = int64(i)
	}
	build := func(last string) compare.Replica {
		records[len(records)-1].Value = []byte(last)
		b := record.Build(record.NewSpec(record.None), records)
		return compare.Replica{Files: []inspect.File{{Name: "00000000000000000000.log",
			Size: int64(b.Size()), Data: bytes.NewReader(b.Bytes)}}}
	}
	r := compare.Replicas(build("a"), build("b"), compare.Options{Uncompacted: true})
	require.Len(t, r.Found, 1)
	require.EqualValues(t, len(records)-1, r.Found[0].Offset)
	require.EqualValues(t, 1, r.Others)
	require.Zero(t, r.Sides[0].Only+r.Sides[1].Only)
}
