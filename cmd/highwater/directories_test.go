package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"errors"
	"hash/crc32"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/ops/logdir"
)

// logDirWith creates a log directory from pairs of a directory name and a recorded sample.
func logDirWith(t *testing.T, pairs ...string) string {
	root := t.TempDir()
	put(t, root, cleanerCheckpoint, nil)
	for i := 0; i < len(pairs); i += 2 {
		require.NoError(t, os.CopyFS(filepath.Join(root, pairs[i]),
			os.DirFS(filepath.Join(segmentSamples, pairs[i+1]))))
	}
	return root
}

// expectRun runs a command and checks its status and output.
func expectRun(t *testing.T, status int, pattern string, args ...string) string {
	t.Helper()
	got, text := highwater(args...)
	require.Equal(t, status, got, text)
	require.Regexp(t, "(?s)"+pattern, text)
	return text
}

func TestInspectLogDirectory(t *testing.T) {
	root := logDirWith(t, "a-0", "plain-0", "b-0", "damaged/truncated-tail-0",
		"orders-0.bak", "plain-0", "c-0.5a64424f48a842bb-delete", "plain-0",
		"remote-log-index-cache", "plain-0")
	require.NoError(t, os.Mkdir(filepath.Join(root, "lost+found"), 0o700))
	expectRun(t, exitFailed, `error +lost\+found.*error +orders-0.bak.*will not start.*`+
		`warning +b-0.*ok +a-0 +1 +5597 +0..82.*2 with errors, 1 with warnings, 2 ok`,
		"inspect", root)
	var report jsonRoot
	require.NoError(t, json.Unmarshal(
		[]byte(expectRun(t, exitFailed, `"healthy": false`, "inspect", "-json", root)), &report))
	require.Equal(t, "directory-foreign", report.Partitions[1].Findings[0].Key)
	expectRun(t, exitFailed, "will not start", "inspect", root+"/orders-0.bak")
	expectRun(t, exitUsage, "specify one partition", "why", root)
	for _, out := range []string{"/cleaned", "/cleaned/a-0"} {
		expectRun(t, exitUsage, "broker from starting", "clean", root+"/a-0", "-o", root+out)
	}
	require.NoDirExists(t, root+"/cleaned")
	expectRun(t, exitOK, "1 ok", "inspect", logDirWith(t, "a-0", "plain-0"))

	source, err := logdir.Find(root)
	require.NoError(t, err)
	var progress bytes.Buffer
	summarize(source.Dirs, new(logdir.Checker), &progress)
	require.Contains(t, progress.String(), "Checked 4 of 5")
}

func TestArchivesGiveTheSameAnswers(t *testing.T) {
	dir := writeTopic(t)
	root := filepath.Dir(dir)
	put(t, root, cleanerCheckpoint, []byte("0\n1\norders 3 2\n"))
	var zipped, tarred bytes.Buffer
	z, gz := zip.NewWriter(&zipped), gzip.NewWriter(&tarred)
	tw := tar.NewWriter(gz)
	require.NoError(t, errors.Join(z.AddFS(os.DirFS(root)), z.Close(), tw.AddFS(os.DirFS(root)),
		tw.Close(), gz.Close()))
	for _, content := range [][]byte{zipped.Bytes(), tarred.Bytes()} {
		archive := put(t, t.TempDir(), "logs", content)
		for _, command := range []string{"inspect", "why", "clean"} {
			status, want := highwater(command, "-now", "1700000001000", dir)
			for _, path := range []string{archive, archive + "/orders-3"} {
				require.Equal(t, want, expectRun(t, status, "orders-3", command, "-now",
					"1700000001000", path))
			}
		}
		expectRun(t, exitOK, "replicas agree", "compare", archive, dir)
		expectRun(t, exitOK, "payload: never", "dump", archive)
		expectRun(t, exitUsage, "no such partition", "inspect", archive+"/orders-4")
		expectRun(t, exitUsage, "cannot unpack", "inspect",
			put(t, t.TempDir(), "half", content[:len(content)/2]))
	}
}

func TestOtherInputIsIdentified(t *testing.T) {
	_, dumped := highwater("dump", writeTopic(t))
	redpanda := make([]byte, 70)
	redpanda[4], redpanda[16] = 70, 1
	binary.LittleEndian.PutUint32(redpanda,
		crc32.Checksum(redpanda[4:61], crc32.MakeTable(crc32.Castagnoli)))
	for content, want := range map[string]string{
		dumped: "output of kafka-dump-log.sh", "\ufeff" + dumped: "output of kafka-dump-log.sh",
		"INFO started\r\n": "is a text file", "\xff\xfeh\x00i\x00": "is a text file",
		string(redpanda): "Redpanda segment", "7z\xbc\xaf\x27\x1c": "unpack it first",
	} {
		for _, name := range []string{"0-1-v1.log", log.FilePrefix(0) + ".log"} {
			for _, command := range []string{"inspect", "dump", "why", "clean"} {
				expectRun(t, exitUsage, want, command, put(t, t.TempDir(), name, []byte(content)))
			}
		}
	}
	dir := t.TempDir()
	expectRun(t, exitUsage, "not a Kafka segment", "inspect", put(t, dir, "x", []byte{1, 2, 3}))
	put(t, dir, "0-1-v1.log", redpanda)
	expectRun(t, exitUsage, "Redpanda segment", "inspect", dir)
	segment, err := os.ReadFile(segmentSamples + "/plain-0/" + log.FilePrefix(0) + ".log")
	require.NoError(t, err)
	expectRun(t, exitOK, "83 records", "inspect", put(t, dir, "renamed.txt", segment))
}

func TestStaleHighWatermarkCheckpoint(t *testing.T) {
	dir := writeTopic(t)
	path := put(t, filepath.Dir(dir), hwCheckpoint, []byte("0\n1\norders 3 2\n"))
	touch := func(path string, ms int64) {
		require.NoError(t, os.Chtimes(path, time.Time{}, time.UnixMilli(ms)))
	}
	touch(path, began-3000)
	require.NotContains(t, expectRun(t, exitOK, "lower bound", "why", dir), "followers")

	// A minute after the roll, the high watermark was still in the old segment.
	touch(path, began+60_000)
	touch(filepath.Join(dir, log.FilePrefix(6)+".log"), began+63_000)
	expectRun(t, exitFailed, `followers\s+may\s+lag.*lower bound`, "why", dir)
	require.NotContains(t, expectRun(t, exitFailed, `with\s+-hw`, "why", dir), "catch")
}

func TestCompareDifferentPartitions(t *testing.T) {
	root := logDirWith(t, "orders-0", "plain-0", "orders-1", "plain-0")
	args := []string{"compare", root + "/orders-0", root + "/orders-1"}
	expectRun(t, exitUsage, "are different partitions", args...)
	require.NoError(t, os.Remove(filepath.Join(root, cleanerCheckpoint)))
	expectRun(t, exitOK, "Warning: .* are named like different partitions", args...)
}

func TestCompareAfterALostSegment(t *testing.T) {
	for lost := range 2 {
		replica := func() string { return logDirWith(t, "t-0", "multi-segment-0") + "/t-0" }
		a, b, c := replica(), replica(), replica()
		for _, dir := range []string{a, b, c} { // undo the sample's DeleteRecords
			put(t, dir, log.EpochCheckpointFile, []byte("0\n1\n0 0\n"))
		}
		logs, err := filepath.Glob(c + "/*.log")
		require.NoError(t, err)
		require.NoError(t, os.Remove(logs[lost]))
		_, text := highwater("compare", a, c)
		require.NotContains(t, text, "Rebuild", "cleanup.policy is unknown")
		args := []string{"compare", a, b, c, "-set", "cleanup.policy=delete", "-limit", "999"}
		expectRun(t, exitFailed, "A and B: same records.*record-missing in C.*Rebuild C", args...)
		expectRun(t, exitFailed, `"same": false.*"a": 1,\s+"b": 2`, append(args, "-json")...)
		if lost == 0 {
			expectRun(t, exitOK, "were not compared", append(args, "-set",
				"remote.storage.enable=true")...)
		}
	}
}
