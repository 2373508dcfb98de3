package inspect_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/record"
	"highwater/ops/inspect"
)

func TestVisible(t *testing.T) {
	for in, want := range map[string]string{
		"топик-0 `x` 100\u00a0%": "топик-0 `x` 100\u00a0%",
		"\x1b[31mred\a":          `\x1b[31mred\a`,
		"a\nb\r":                 `a\nb\r`,
		"\u009b31m\u202egnp":     `\u009b31m\u202egnp`,
		"\xff\xd0":               `\xff\xd0`,
		"\ufffd":                 "\ufffd",
	} {
		require.Equal(t, want, inspect.Visible(in))
	}
}

// TestNothingFromAFileSteersATerminal: names, keys, values and headers are shown, not obeyed.
func TestNothingFromAFileSteersATerminal(t *testing.T) {
	const evil = "\u009b31m\x1b]0;owned\a\u202e\nNo problems found.\n"
	log := file("00000000000000000000.log", plainBatch(record.Record{Key: []byte(evil),
		Value:   []byte("\u202egnp.evil"),
		Headers: []record.RecordHeader{{Key: []byte(evil), Value: []byte("\u009b")}}}))
	files := []inspect.File{log, file(evil, nil)}
	r := inspect.Directory(evil, files, inspect.Options{})
	lines := r.Lines(0)
	_, err := r.Listing(&log, &r.Segments[0], inspect.ListOptions{Records: true,
		Offset: inspect.NoOffset}, func(s string) error { lines = append(lines, s); return nil })
	require.NoError(t, err)
	require.Greater(t, len(lines), 10)
	for _, line := range lines {
		require.Equal(t, line, inspect.Visible(line))
	}
	require.Contains(t, strings.Join(lines, "\n"), `\u202egnp.evil`)
}

// vanished was deleted after the directory was listed.
type vanished struct{}

func (vanished) ReadAt([]byte, int64) (int, error) { return 0, inspect.ErrGone }

// TestWhatRetentionTakesMeanwhile is no damage: the rest of the log is told.
func TestWhatRetentionTakesMeanwhile(t *testing.T) {
	batch := one(7)
	r := inspected(
		inspect.File{Name: "00000000000000000000.log", Size: 100, Data: vanished{}},
		inspect.File{Name: "00000000000000000007.log", Size: int64(len(batch)),
			Data: bytes.NewReader(batch)},
		file("00000000000000000007.index", nil), file("00000000000000000007.timeindex", nil))
	require.True(t, r.Healthy(), "%v", r.Findings)
	require.Equal(t, inspect.Note, finding(t, r, "file-gone").Level)
	require.Len(t, r.Segments, 1)
	require.EqualValues(t, 8, r.Crash.End)
	require.Empty(t, r.Crash.Cuts)
}
