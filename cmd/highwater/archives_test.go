//go:build full

package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
	"github.com/stretchr/testify/require"
	"github.com/ulikunitz/xz"

	"highwater/core/log"
)

const errorLine = "[2025-06-15 10:00:00,000] ERROR NOT_ENOUGH_REPLICAS\n"

// packed returns a tar or zip archive of the files.
func packed(t *testing.T, format string, files fs.FS) []byte {
	var out bytes.Buffer
	var w interface {
		AddFS(fs.FS) error
		Close() error
	} = tar.NewWriter(&out)
	if format == "zip" {
		w = zip.NewWriter(&out)
	}
	require.NoError(t, w.AddFS(files))
	require.NoError(t, w.Close())
	return out.Bytes()
}

func compressed(t *testing.T, format string, data []byte) []byte {
	var out bytes.Buffer
	var w io.WriteCloser
	var err error
	switch format {
	case "gz":
		w = gzip.NewWriter(&out)
	case "xz":
		w, err = xz.NewWriter(&out)
	case "zst":
		w, err = zstd.NewWriter(&out)
	case "lz4":
		w = lz4.NewWriter(&out)
	}
	require.NoError(t, err)
	_, err = w.Write(data)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return out.Bytes()
}

func plainSegment(t *testing.T) (name string, data []byte) {
	name = log.FilePrefix(0) + ".log"
	data, err := os.ReadFile(filepath.Join(segmentSamples, "plain-0", name))
	require.NoError(t, err)
	return name, data
}

func TestInspectAndExplainOpenTheSameArchives(t *testing.T) {
	name := log.FilePrefix(0) + ".log"
	files := fstest.MapFS{"server.log.1.gz": {Data: compressed(t, "gz", []byte(errorLine))}}
	entries, err := os.ReadDir(filepath.Join(segmentSamples, "plain-0"))
	require.NoError(t, err)
	for _, e := range entries {
		data, err := os.ReadFile(filepath.Join(segmentSamples, "plain-0", e.Name()))
		require.NoError(t, err)
		files["orders-0/"+e.Name()] = &fstest.MapFile{Data: data}
	}
	tarred := packed(t, "tar", files)
	archives := map[string][]byte{"tar": tarred, "zip": packed(t, "zip", files),
		"nested": packed(t, "zip", fstest.MapFS{"b1.tgz": {Data: compressed(t, "gz", tarred)}})}
	for _, format := range []string{"gz", "xz", "zst", "lz4"} {
		archives[format] = compressed(t, format, tarred)
	}
	for format, data := range archives {
		path := put(t, t.TempDir(), "bundle."+format, data)
		expectRun(t, exitOK, "83 records", "inspect", path)
		expectRun(t, exitOK, `not text: \S+`+name+`.*min.insync.replicas`, "explain", path)
		half := put(t, t.TempDir(), "half."+format, data[:len(data)/3+1])
		expectRun(t, exitUsage, "cannot unpack", "inspect", half)
	}
}

func TestACompressedSegmentIsRead(t *testing.T) {
	name, segment := plainSegment(t)
	dir := t.TempDir()
	status, want := highwater("inspect", put(t, t.TempDir(), name, segment))
	require.Equal(t, want, expectRun(t, status, "83 records", "inspect",
		put(t, dir, name+".gz", compressed(t, "gz", segment))))
	expectRun(t, exitUsage, "unpack it first", "inspect",
		put(t, dir, "server.log.gz", compressed(t, "gz", []byte(errorLine))))
}

func TestExplainDoesNotTakeSegmentsForText(t *testing.T) {
	segments, err := filepath.Glob(segmentSamples + "/*-0/*.log")
	require.NoError(t, err)
	require.NotEmpty(t, segments)
	for _, path := range segments {
		if info, err := os.Stat(path); err != nil || info.Size() > 0 {
			expectRun(t, exitUsage, "not a text log", "explain", path)
		}
	}
}

func TestADamagedLogDoesNotHideTheOthers(t *testing.T) {
	whole := compressed(t, "gz", []byte(strings.Repeat("INFO all is well\n", 1000)))
	files := fstest.MapFS{"old/server.log.1.gz": {Data: whole[:len(whole)-12]},
		"server.log": {Data: []byte(errorLine)}}
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, files))
	for _, args := range [][]string{
		{dir},
		{filepath.Join(dir, "old", "server.log.1.gz"), filepath.Join(dir, "server.log")},
		{filepath.Join(dir, "*")},
		{put(t, t.TempDir(), "logs.zip", packed(t, "zip", files))},
		{put(t, t.TempDir(), "logs.tar", packed(t, "tar", files))},
	} {
		args = append([]string{"explain"}, args...)
		expectRun(t, exitOK, `Not read to its end: \S+server.log.1.gz: the file is cut short.*`+
			`min.insync.replicas`, args...)
		expectRun(t, exitOK, `"incomplete": \[\s+\{\s+"file": "\S+server.log.1.gz"`,
			append(args, "-json")...)
	}
	expectRun(t, exitUsage, "cut short", "explain", put(t, t.TempDir(), "log.gz", whole[:20]))
}

func TestExplainStopsAtEndlessRepetition(t *testing.T) {
	mebibyte := compressed(t, "zst", bytes.Repeat([]byte(strings.Repeat(" ", 1023)+"\n"), 1024))
	data := append(compressed(t, "zst", []byte(errorLine)), bytes.Repeat(mebibyte, 10_000)...)
	expectRun(t, exitOK, "exceeds 128 MiB and 500 times.*min.insync.replicas", "explain",
		put(t, t.TempDir(), "log.zst", data))
}

func TestExplainReadsALogWithAStrayZero(t *testing.T) {
	expectRun(t, exitOK, "3 × directory-failed.*checkpoint-beyond", "explain",
		"testdata/reports/explain-consumer-groups/one-nul.log")
}

func TestWildcardsNeedNoShell(t *testing.T) {
	name, segment := plainSegment(t)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{"broker-1/orders-0/" + name: {Data: segment},
		"broker-2/orders-0/" + name: {Data: segment}}))
	expectRun(t, exitOK, "replicas agree", "compare", filepath.Join(dir, "*", "orders-0"))
	put(t, dir, "topic.properties", []byte("cleanup.policy=delete\n"))
	expectRun(t, exitOK, "every committed record", "compare", filepath.Join(dir, "broker-?"),
		"-config", filepath.Join(dir, "*.properties"))
	expectRun(t, exitUsage, "no file or directory matches", "compare",
		filepath.Join(dir, "*", "users-0"))
}
