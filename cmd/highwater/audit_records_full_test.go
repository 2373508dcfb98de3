//go:build full

package main

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/record"
)

func TestAuditKeepsFindingsBesideAnOversizedBatch(t *testing.T) {
	huge := record.Build(record.NewSpec(record.Zstd),
		[]record.Record{{Key: []byte("H"), Value: make([]byte, 257<<20)}}).WithOffset(2)
	m := newMockCluster(t, []record.Batch{huge}, append(auditLog("K=1"), huge))
	out := m.expect(exitFailed, "the batch at offset 2 was not compared")
	assert.Contains(t, out, `at offset 0, key "K"`)
}
