//go:build full

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/log"
)

func TestExportWritesWhatABrokerOpens(t *testing.T) {
	for _, name := range assets.LessonNames() {
		out := filepath.Join(t.TempDir(), "logs")
		args := []string{"export", name, "-o", out}
		if name == "when-it-fails" { // it ends by deleting the topic
			args = append(args, "-at", "ladder")
		}
		status, text := highwater(args...)
		require.Equal(t, exitOK, status, text)
		dirs, err := filepath.Glob(filepath.Join(out, "*-[0-9]*"))
		require.NoError(t, err)
		require.NotEmpty(t, dirs, name)
		for _, dir := range dirs {
			files, err := readDirectory(dir)
			require.NoError(t, err)
			for _, clean := range []bool{true, false} {
				l, report, err := log.Load(files, log.LoadOptions{Name: filepath.Base(dir),
					Config: log.DefaultConfig(), Clean: clean, HW: -1, CleanerCheckpoint: -1})
				require.NoError(t, err, "%s clean=%v", dir, clean)
				require.Empty(t, report.Deleted)
				require.NotZero(t, l.TopicID)
				require.Contains(t, text, filepath.Base(dir))
			}
		}
		hw, err := os.ReadFile(filepath.Join(out, "replication-offset-checkpoint"))
		require.NoError(t, err)
		require.Equal(t, len(dirs)+2, strings.Count(string(hw), "\n"))
	}
}

func TestExportStopsAtAMoment(t *testing.T) {
	dir := t.TempDir()
	status, text := highwater("export", "segments", "-at", "0", "-o", filepath.Join(dir, "a"))
	require.Equal(t, exitUsage, status, text)
	id := "AAECAwQFBgcICQoLDA0ODw"
	out := filepath.Join(dir, "b")
	status, text = highwater("export", "segments", "-topic-id", id, "-o", out, "-broker", "1")
	require.Equal(t, exitOK, status, text)
	found, err := filepath.Glob(filepath.Join(out, "*-0", "partition.metadata"))
	require.NoError(t, err)
	require.Len(t, found, 1)
	meta, err := os.ReadFile(found[0])
	require.NoError(t, err)
	require.Equal(t, "version: 0\ntopic_id: "+id, string(meta))
}

func TestExportNeedsALessonAndANewDirectory(t *testing.T) {
	dir := t.TempDir()
	full := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(full, "x"), nil, 0o600))
	out := filepath.Join(dir, "new")
	for _, c := range []struct {
		args []string
		want string
	}{
		{nil, "specify one lesson"},
		{[]string{"segments"}, "specify the output directory"},
		{[]string{"segments", "-o", full}, "is not empty"},
		{[]string{"nonsense", "-o", out}, `unknown lesson "nonsense"; available:`},
		{[]string{"segments", "-o", out, "-at", "nowhere"}, `has no stop "nowhere"; it has`},
		{[]string{"segments", "-o", out, "-at", "99999"}, "the lesson has steps 0 to"},
		{[]string{"segments", "-o", out, "-broker", "9"}, "there is only broker 1"},
		{[]string{"segments", "-o", out, "-at", "0"}, "there is no broker yet"},
		{[]string{"segments", "-o", out, "-topic-id", "short"}, "expected 16 bytes in " +
			"URL-safe base64"},
		{[]string{"segments", "-o", out, "-topic-id", strings.Repeat("A", 22)},
			"this ID is reserved"},
		{[]string{"segments", "-o", out, "-variant", "none-such"}, `"none-such"; it has `},
	} {
		status, text := highwater(append([]string{"export"}, c.args...)...)
		require.Equal(t, exitUsage, status, "%v: %s", c.args, text)
		require.Contains(t, text, c.want)
		require.Equal(t, 1, strings.Count(text, "\n"), "one sentence: %s", text)
	}
	require.NoDirExists(t, out)
}

// TestExportIsAsOldAsItsLesson: a broker of today knows the producers, and a log that retention has
// emptied keeps the snapshot that an orderly stop leaves.
func TestExportIsAsOldAsItsLesson(t *testing.T) {
	out := filepath.Join(t.TempDir(), "logs")
	status, text := highwater("export", "idempotence", "-o", out)
	require.Equal(t, exitOK, status, text)
	files, err := readDirectory(filepath.Join(out, "orders-0"))
	require.NoError(t, err)
	l, _, err := log.Load(files, log.LoadOptions{Config: log.DefaultConfig(), Clean: true, HW: -1,
		CleanerCheckpoint: -1, Now: time.Now().UnixMilli()})
	require.NoError(t, err)
	require.NotEmpty(t, l.Producers.Entries)

	empty := filepath.Join(t.TempDir(), "logs")
	status, text = highwater("export", "retention", "-at", "start", "-o", empty, "-now", "5")
	require.Equal(t, exitOK, status, text)
	require.FileExists(t, filepath.Join(empty, "events-0", "00000000000000000600.snapshot"))
	info, err := os.Stat(filepath.Join(empty, "recovery-point-offset-checkpoint"))
	require.NoError(t, err)
	require.EqualValues(t, 5, info.ModTime().UnixMilli())
}
