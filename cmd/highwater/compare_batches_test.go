package main

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/record"
)

const (
	policyCompact = "-set=cleanup.policy=compact"
	policyDelete  = "-set=cleanup.policy=delete"
	firstLog      = "00000000000000000000.log"
)

func reportArchive(name string) string { return "testdata/reports/" + name + "/t.tgz" }

func TestABatchOf9MBIsRead(t *testing.T) {
	archive := reportArchive("batch-over-8mib")
	expectRun(t, exitOK, `1 batch with 1 record`, "inspect", archive+"/a/reports-0")
	status, out, _ := runWith("dump", archive+"/a/reports-0")
	assert.Equal(t, exitOK, status)
	assert.Greater(t, len(out), 9_000_000)
	expectRun(t, exitFailed, `other-record at offset 0`, "compare", archive, policyDelete)

	out = expectRun(t, exitFailed, `deleted-comes-back in B .* key "K"`, "compare",
		reportArchive("audit-large-batch"), policyCompact, "-limit", "1")
	assert.NotRegexp(t, "could not be read|not compared", out)
}

func TestACompressedMessageSetAgreesWithItsCleanedCopy(t *testing.T) {
	archive := reportArchive("audit-old-format")
	expectRun(t, exitOK, `The replicas agree`, "compare", archive, policyCompact)

	// A's first batch is what Kafka's cleaner made of B's message set.
	cleaned := filepath.Join(t.TempDir(), "settings-0")
	expectRun(t, exitOK, ``, "clean", archive+"/b/settings-0", policyCompact, "-o", cleaned)
	firstBatch := func(dir string) string {
		_, out, _ := runWith("dump", dir)
		_, rest, found := strings.Cut(out, "baseOffset:")
		require.True(t, found, out)
		lines := strings.Split(rest, "\n")
		header, _, _ := strings.Cut(lines[0], " size:") // the gzip encoders differ
		return header + lines[1]
	}
	assert.Equal(t, firstBatch(archive+"/a/settings-0"), firstBatch(cleaned))
}

func keyedBatch(offset int64, key, value string) []byte {
	spec := record.NewSpec(record.None)
	spec.BaseOffset, spec.LeaderEpoch = offset, 0
	return record.Build(spec, []record.Record{
		{Offset: offset, Timestamp: 1000, Key: []byte(key), Value: []byte(value)}}).Bytes
}

// zeroBatch is a zstd batch with one record, whose value is so many MiB of zeros.
func zeroBatch(offset int64, key string, mib int) []byte {
	const blockSize, raw, run = 128 << 10, 0, 2
	block := func(kind, size int, last bool, data ...byte) []byte {
		word := uint32(size<<3 | kind)
		if last {
			word |= 1
		}
		return append(binary.LittleEndian.AppendUint32(nil, word)[:3], data...)
	}
	head := append(binary.AppendVarint([]byte{0, 0, 0}, int64(len(key))), key...)
	head = binary.AppendVarint(head, int64(mib)<<20)
	head = append(binary.AppendVarint(nil, int64(len(head)+mib<<20+1)), head...)
	p := slices.Concat(keyedBatch(offset, key, "")[:record.HeaderSize],
		[]byte("\x28\xb5\x2f\xfd\x00\x58"), block(raw, len(head), false, head...),
		bytes.Repeat(block(run, blockSize, false, 0), mib<<20/blockSize), block(raw, 1, true, 0))
	p[22] = byte(record.Zstd)
	binary.BigEndian.PutUint32(p[8:], uint32(len(p)-record.LogOverhead))
	binary.BigEndian.PutUint32(p[17:], crc32.Checksum(p[21:], crc32.MakeTable(crc32.Castagnoli)))
	return p
}

// partitionOf writes a partition with one closed segment.
func partitionOf(t *testing.T, batches ...[]byte) string {
	dir := filepath.Join(t.TempDir(), "t-0")
	require.NoError(t, os.Mkdir(dir, 0o755))
	put(t, dir, firstLog, slices.Concat(batches...))
	put(t, dir, "00000000000000000009.log", keyedBatch(9, "last", "v"))
	return dir
}

func TestCleanTakesALargeBatchAmongSmallOnes(t *testing.T) {
	dir := partitionOf(t, keyedBatch(0, "K", "old"), keyedBatch(1, "L", "old"),
		zeroBatch(2, "K", 65), zeroBatch(3, "M", 65), keyedBatch(4, "M", "new"))
	cleaned := filepath.Join(t.TempDir(), "t-0")
	expectRun(t, exitOK, ``, "clean", dir, policyCompact, "-o", cleaned)
	got, err := os.ReadFile(filepath.Join(cleaned, firstLog))
	require.NoError(t, err)
	assert.Equal(t, slices.Concat(keyedBatch(1, "L", "old"), zeroBatch(2, "K", 65),
		keyedBatch(4, "M", "new")), got)
}
