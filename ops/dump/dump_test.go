package dump_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/dump"
	"highwater/ops/inspect"
)

const segments = "../../tests/testdata/segments"

// dumped prints a file and gives the error that ended it.
func dumped(t *testing.T, name string) ([]byte, error) {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(segments, name))
	require.NoError(t, err)
	var out bytes.Buffer
	err = dump.File(&out, inspect.File{Name: filepath.Base(name), Size: int64(len(data)),
		Data: bytes.NewReader(data)}, name)
	return out.Bytes(), err
}

// TestEqualToKafkasTool: for every recorded file the same bytes, and an end where the tool met one.
func TestEqualToKafkasTool(t *testing.T) {
	sums, err := os.ReadFile("testdata/sums.txt")
	require.NoError(t, err)
	files := 0
	for line := range strings.Lines(string(sums)) {
		if line[0] == '#' {
			continue
		}
		words := strings.SplitN(strings.TrimSpace(line), " ", 3)
		text, err := dumped(t, words[1])
		sum := sha256.Sum256(text)
		require.Equal(t, words[0], hex.EncodeToString(sum[:8]), "%s:\n%.2000s", words[1], text)
		require.Equal(t, len(words) == 3, err != nil, "%s: %v", words[1], err)
		if err != nil {
			exception, _, _ := strings.Cut(words[2], ":")
			require.ErrorContains(t, err, exception)
		}
		files++
	}
	require.Greater(t, files, 300)
}

// TestWhole holds some files against their whole text, so that a difference can be read.
func TestWhole(t *testing.T) {
	want, err := os.ReadFile("testdata/dump.txt")
	require.NoError(t, err)
	var got []byte
	for line := range strings.Lines(string(want)) {
		if name, ok := strings.CutPrefix(strings.TrimSpace(line), "Dumping "); ok {
			text, err := dumped(t, name)
			require.NoError(t, err)
			got = append(got, text...)
		}
	}
	require.Equal(t, string(want), string(got))
}

func TestOldFormatsArePrintedAsKafkaPrintsThem(t *testing.T) {
	const name = "00000000000000000000.log"
	data, err := os.ReadFile("testdata/old-formats/" + name)
	require.NoError(t, err)
	want, err := os.ReadFile("testdata/old-formats/dump.txt")
	require.NoError(t, err)
	f := inspect.File{Name: name, Size: int64(len(data)), Data: bytes.NewReader(data)}
	var got strings.Builder
	require.NoError(t, dump.File(&got, f, name))
	require.Equal(t, string(want), got.String())

	report := inspect.LogFile(f, inspect.Options{Config: log.DefaultConfig()})
	require.Equal(t, inspect.Warning, report.Worst, "%+v", report.Findings)
	require.EqualValues(t, strings.Count(string(want), "| offset:"), report.Segments[0].Records)
}

func TestALongValueIsNotCutInsideACharacter(t *testing.T) {
	for shift := range 4 {
		value := strings.Repeat("x", shift) + strings.Repeat("😀", 40_000)
		data := record.Build(record.NewSpec(record.None), []record.Record{{Value: []byte(value)}})
		var got strings.Builder
		require.NoError(t, dump.File(&got, inspect.File{Name: "00000000000000000000.log",
			Size: int64(data.Size()), Data: bytes.NewReader(data.Bytes)}, ""))
		require.True(t, strings.HasSuffix(got.String(), " payload: "+value+"\n"))
	}
}
