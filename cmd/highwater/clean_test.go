package main

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/tests/support/suite"
)

const began = 1_700_000_000_000

// writeTopic writes a small compacted topic: an overwritten key, a tombstone, an aborted
// transaction and an active segment.
func writeTopic(t testing.TB) string {
	c := log.DefaultConfig()
	c.Compact, c.Delete, c.IndexIntervalBytes = true, false, 0
	l := log.New("orders-3", c, began)
	put := func(pid int64, seq int32, key string, value []byte) {
		spec := record.NewSpec(record.None)
		if pid >= 0 {
			spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = pid, 0, seq
			spec.Transactional = true
		}
		b := record.Build(spec, []record.Record{
			{Timestamp: began, Key: []byte(key), Value: value}})
		_, code := l.AppendLeader(b, 0, began)
		require.Equal(t, errcode.None, code)
	}
	put(-1, -1, "a", []byte("1"))
	put(-1, -1, "b", []byte("1"))
	put(-1, -1, "a", []byte("2"))
	put(-1, -1, "b", nil)
	put(7, 0, "c", []byte("never"))
	_, code := l.AppendMarker(log.Marker{ProducerID: 7}, 0, began)
	require.Equal(t, errcode.None, code)
	l.SetHW(l.EndOffset)
	l.Roll(began)
	put(-1, -1, "a", []byte("3"))
	_, err := l.Restart(true, l.EndOffset, began)
	require.NoError(t, err)
	dir := filepath.Join(t.TempDir(), "orders-3")
	require.NoError(t, writeDirectory(dir, l.Files()))
	return dir
}

// highwater runs a command line and gives its status and all that it wrote.
func highwater(args ...string) (int, string) {
	var out, errs bytes.Buffer
	status := run(args, &out, &errs)
	return status, out.String() + errs.String()
}

func TestCleanListsEveryRecordWithItsReason(t *testing.T) {
	dir := writeTopic(t)
	before := listing(t, dir)
	status, text := highwater("clean", dir, "-now", "1700000001000",
		"-set", "delete.retention.ms=50")
	require.Equal(t, exitOK, status, text)
	for _, want := range []string{
		"orders-3: 2 segments, 501 bytes, offsets 0..6, high watermark 7, last stable offset 7",
		"dirty from 0, cleanable up to 6: 0 clean and 431 dirty bytes",
		"  eligible for compaction",
		"  0..0 drop 70 -> 0 bytes",
		"    0 drop a=1@1700000000000: The cleaner removes this record. " +
			"A newer record with the same key exists at offset 2.",
		"    2 keep a=2@1700000000000: The cleaner keeps this record because it is the latest",
		"    3 keep b@1700000000000: The tombstone is kept, and its delete horizon is set " +
			"to 2023-11-14 22:13:21.050 UTC.",
		"    4 drop c=never@1700000000000: The record belongs to an aborted transaction " +
			"(offsets 4–5)",
		"    5 keep ABORT: The cleaner keeps this marker because its transaction " +
			"still has a batch in the log, at offset 4",
		"segment 6 is unchanged (70 bytes): The active segment still receives writes",
		"before: 1 segment, 6 batches, 6 records, 431 bytes",
		"after:  1 segment, 4 batches (1 empty), 3 records, 279 bytes",
		"next dirty offset: 6",
	} {
		require.Contains(t, text, want)
	}
	require.Equal(t, before, listing(t, dir), "a dry run touches nothing")
}

// listing gives names, sizes and times of a directory.
func listing(t *testing.T, dir string) (list []string) {
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, e := range entries {
		info, err := e.Info()
		require.NoError(t, err)
		list = append(list, e.Name()+" "+info.ModTime().String())
	}
	return list
}

func TestCleanWritesWhatABrokerWouldLeave(t *testing.T) {
	dir := writeTopic(t)
	out := filepath.Join(t.TempDir(), "out", "orders-3")
	status, text := highwater("clean", "-o", out, "-now", "1700000001000", dir)
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "cleaner-offset-checkpoint: orders 3 6")
	require.NotContains(t, text, "drop")
	info, err := os.Stat(filepath.Join(out, "00000000000000000000.log"))
	require.NoError(t, err)
	require.Equal(t, int64(281), info.Size(), "70 + 72 + 61 + 78: the empty batch holds a sequence")
	require.Equal(t, int64(began), info.ModTime().UnixMilli(), "the time of the last source")

	status, text = highwater("clean", "-o", out, dir)
	require.Equal(t, exitUsage, status)
	require.Contains(t, text, "is not empty")

	status, text = highwater("clean", out, "-dirty", "6", "-now", "1700000001000")
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "not eligible for compaction")
	require.Contains(t, text, "it compacts only whole, rolled segments")
	status, text = highwater("clean", out, "-dirty", "6", "-roll", "-map", "40", "-hw", "7")
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "next dirty offset: 7")
}

func TestCleanNeedsOneGoodDirectory(t *testing.T) {
	dir := writeTopic(t)
	empty := t.TempDir()
	for _, c := range []struct {
		args []string
		want string
	}{
		{nil, "specify one partition directory"},
		{[]string{dir, dir}, "specify one partition directory"},
		{[]string{dir + "-nope"}, "no such file or directory"},
		{[]string{empty}, "has no segment files"},
		{[]string{filepath.Join(dir, "00000000000000000000.log")}, "not a partition directory"},
		{[]string{dir, "-now", "soon"}, `invalid value "soon" for flag -now`},
		{[]string{dir, "-colour"}, "flag provided but not defined: -colour"},
		{[]string{dir, "-set", "compact"}, "expected key=value"},
		{[]string{dir, "-set", "segment.bytes=12"}, "-set segment.bytes=12: "},
		{[]string{dir, "-set", "colour=red"}, "-set colour=red: "},
		{[]string{dir, "-map", "1"}, "at least 2 slots"},
		{[]string{dir, "-kafka", "4.9"}, "unsupported version"},
		{[]string{dir, "-hw", "-2"}, "must not be negative"},
	} {
		status, text := highwater(append([]string{"clean"}, c.args...)...)
		require.Equal(t, exitUsage, status, "%v: %s", c.args, text)
		require.Contains(t, text, c.want)
		require.Equal(t, 1, strings.Count(text, "\n"), "one sentence: %s", text)
	}
}

// TestCleanSurvivesEveryDamagedByte changes each byte of the directory, one at a time.
func TestCleanSurvivesEveryDamagedByte(t *testing.T) {
	dir := writeTopic(t)
	files, err := readDirectory(dir)
	require.NoError(t, err)
	tried, stride := 0, 1
	if !suite.Full {
		stride = 11
	}
	for _, f := range files {
		path := filepath.Join(dir, f.Name)
		for i := 0; i < len(f.Data); i += stride {
			damaged := bytes.Clone(f.Data)
			damaged[i] ^= 0xff
			require.NoError(t, os.WriteFile(path, damaged, 0o600))
			for _, mode := range []string{"-recover=false", "-recover"} {
				status := run([]string{"clean", dir, mode, "-roll"}, io.Discard, io.Discard)
				require.LessOrEqual(t, status, exitUsage)
				tried++
			}
		}
		require.NoError(t, os.WriteFile(path, f.Data, 0o600))
	}
	require.Greater(t, tried*stride, 1000)
}

// TestCleanReadsTheCheckpointsBeside: what a broker knows of a partition lies beside its directory,
// and a flag goes before it.
func TestCleanReadsTheCheckpointsBeside(t *testing.T) {
	dir := writeTopic(t)
	at := []string{"clean", dir, "-now", "1700000900000", "-set", "min.cleanable.dirty.ratio=0.01"}
	status, text := highwater(at...)
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "no cleaner-offset-checkpoint in the parent directory")
	require.Contains(t, text, "  eligible for compaction")

	put := func(name, text string) {
		require.NoError(
			t,
			os.WriteFile(filepath.Join(filepath.Dir(dir), name), []byte(text), 0o644),
		)
	}
	put("cleaner-offset-checkpoint", "0\n2\norders 33 1\norders 3 6\n")
	put("replication-offset-checkpoint", "0\n1\norders 3 6\n")
	put("log-start-offset-checkpoint", "0\n1\norders 3 1\n")
	status, text = highwater(at...)
	require.Equal(t, exitOK, status, text)
	for _, want := range []string{"-dirty 6 from cleaner-offset-checkpoint",
		"-hw 6 from replication-offset-checkpoint", "-start 1 from log-start-offset-checkpoint",
		"not eligible for compaction"} {
		require.Contains(t, text, want)
	}
	status, text = highwater(append(at, "-dirty", "-1", "-hw", "7", "-start", "0")...)
	require.Equal(t, exitOK, status, text)
	require.NotContains(t, text, "offset-checkpoint in the parent")
	require.NotContains(t, text, " from cleaner-offset-checkpoint")
	require.Contains(t, text, "  eligible for compaction")

	for _, bad := range []string{"\x00\x00", "0\n2\norders 3 6\n", "1\n0\n", "0\n1\norders " +
		"3\n", "0\n1\norders 3 x\n"} {
		put("cleaner-offset-checkpoint", bad)
		status, text = highwater(at...)
		require.Equal(t, exitUsage, status, text)
		require.Contains(t, text, "pass -dirty to skip this file")
	}
	put("cleaner-offset-checkpoint", "0\n1\nothers 3 6\n")
	status, text = highwater(at...)
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "The partition has no entry")
}

// TestCleanTellsItsOwnLimit: a batch that decodes to more than this program takes kills no pass of
// Kafka's, and nothing is written.
func TestCleanTellsItsOwnLimit(t *testing.T) {
	c := log.DefaultConfig()
	c.Compact, c.Delete = true, false
	l := log.New("big-0", c, began)
	big, err := record.Parse(zeroBatch(0, "a", record.BatchLimit>>20))
	require.NoError(t, err)
	_, code := l.AppendFollower([]record.Batch{big}, 0, began)
	require.Equal(t, errcode.None, code)
	l.SetHW(l.EndOffset)
	l.Roll(began)
	_, err = l.Restart(true, l.EndOffset, began)
	require.NoError(t, err)
	dir, out := filepath.Join(t.TempDir(), "big-0"), filepath.Join(t.TempDir(), "out")
	require.NoError(t, writeDirectory(dir, l.Files()))
	status, text := highwater("clean", dir, "-now", "1700000900000", "-o", out)
	require.Equal(t, exitFailed, status, text)
	require.Contains(
		t,
		text,
		"no result: the batch at offset 0 in segment 0 exceeds a Highwater limit",
	)
	require.NotContains(t, text, "compaction fails")
	require.NotContains(t, text, "next dirty")
	require.NoDirExists(t, out)
}

// TestCleanTellsWhichLimitItAssumed: the topic's segment.bytes decides which segments become one.
func TestCleanTellsWhichLimitItAssumed(t *testing.T) {
	dir := writeTopic(t)
	const assumed = "segments are merged up to 1073741824 bytes, assuming Kafka's default"
	_, text := highwater("clean", dir, "-roll", "-now", "1700000900000")
	require.Contains(t, text, assumed)
	_, text = highwater("clean", dir, "-roll", "-now", "1700000900000", "-set",
		"segment.bytes=1073741824")
	require.NotContains(t, text, assumed)
	_, text = highwater("clean", dir, "-now", "1700000900000")
	require.NotContains(t, text, assumed, "one segment is merged with none")
}

// TestCleanSaysWhatItDoesNotKnow: without a producer snapshot an open transaction is overlooked, as
// a broker overlooks it that starts after a clean shutdown.
func TestCleanSaysWhatItDoesNotKnow(t *testing.T) {
	dir := writeTopic(t)
	at := []string{"clean", dir, "-now", "1700000001000"}
	_, text := highwater(at...)
	require.NotContains(t, text, "producer snapshot")
	snapshots, err := filepath.Glob(filepath.Join(dir, "*.snapshot"))
	require.NoError(t, err)
	require.NotEmpty(t, snapshots)
	for _, path := range snapshots {
		require.NoError(t, os.Remove(path))
	}
	_, text = highwater(at...)
	require.Contains(t, text, "no producer snapshot")
	_, text = highwater(append(at, "-recover")...)
	require.NotContains(t, text, "producer snapshot")
}

// The offset map's hash has a new seed in each run, and nothing in the report may depend on it.
func TestCleanPrintsTheSameInEveryRun(t *testing.T) {
	config := log.DefaultConfig()
	config.Compact, config.Delete = true, false
	l := log.New("orders-3", config, began)
	records := make([]record.Record, 1000)
	for i := range records {
		records[i] = record.Record{Offset: int64(i), Timestamp: began,
			Key: []byte(strconv.Itoa(i)), Value: []byte("placed")}
	}
	_, code := l.AppendLeader(record.Build(record.NewSpec(record.None), records), 0, began)
	require.Equal(t, errcode.None, code)
	l.SetHW(l.EndOffset)
	l.Roll(began)
	dir := filepath.Join(t.TempDir(), "orders-3")
	require.NoError(t, writeDirectory(dir, l.Files()))

	args := []string{"clean", dir, "-now", "1700000001000"}
	first := expectRun(t, exitOK, "offset map: 1000 keys", args...)
	for range 3 {
		_, again := highwater(args...)
		require.Equal(t, first, again)
	}
	require.Contains(t, first, ", 24000 bytes,", "Kafka stores an MD5 and an offset for each key")
}
