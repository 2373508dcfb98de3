//go:build full

package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestBatchesUpToTheLimitAreRead(t *testing.T) {
	large := partitionOf(t, keyedBatch(0, "K", "old"), zeroBatch(1, "K", 255),
		keyedBatch(2, "L", strings.Repeat("v", 9<<20)))
	_, out := highwater("inspect", large)
	assert.Contains(t, out, "4 batches with 4 records")
	cleaned := filepath.Join(t.TempDir(), "t-0")
	expectRun(t, exitOK, ``, "clean", large, policyCompact, "-o", cleaned)
	out = expectRun(t, exitOK, `The replicas agree`, "compare", large, cleaned, policyCompact)
	assert.Contains(t, out, "1 committed record is only in A")
}

func TestABatchPastTheLimitIsRefusedAlone(t *testing.T) {
	const limit = `limit\s+of\s+256\s+MiB`
	huge := zeroBatch(1, "K", 257)
	a := partitionOf(t, huge, keyedBatch(2, "L", "v"))
	_, out := highwater("inspect", a)
	assert.Regexp(t, limit, out)
	assert.Contains(t, out, "3 batches with 2 records")

	status, out, errs := runWith("dump", a)
	assert.Equal(t, exitFailed, status)
	assert.Regexp(t, limit, errs)
	assert.Contains(t, out, "key: L payload: v")
	_, out = highwater("clean", a, policyCompact)
	assert.Regexp(t, limit, out)

	// The other replica has compacted the batch away, or kept what it overwrites.
	healthy := partitionOf(t, keyedBatch(0, "K", "old"), keyedBatch(1, "K", "small"),
		keyedBatch(2, "L", "v"))
	out = expectRun(t, exitFailed, limit, "compare", a, healthy, policyCompact)
	assert.Contains(t, out, "No differences in the data that could be read")

	diverged := partitionOf(t, keyedBatch(0, "K", "old"), huge, keyedBatch(2, "L", "v"),
		keyedBatch(3, "deleted", "v"))
	out = expectRun(t, exitFailed, limit, "compare", a, diverged, policyCompact)
	assert.Regexp(t, `key "K"\n.*\n.*\n +Unconfirmed`, out)
	assert.Regexp(t, `key "deleted"\n.*\n.*\n\n`, out)
	assert.NotRegexp(t, "damage|Rebuild", out)
}
