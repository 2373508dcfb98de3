package main

import (
	"bytes"
	"compress/gzip"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"highwater/core/pasted"
)

const pastedLines = "../../core/pasted/testdata/lines.txt"

// TestScenesSayTheSame: with the numbers of each line of the corpus a simulated cluster comes to
// the event that the line speaks of, and the lesson that it names has that stop.
func TestScenesSayTheSame(t *testing.T) {
	text, err := os.ReadFile(pastedLines)
	require.NoError(t, err)
	scenes, known := 0, pasted.NewReader()
	for block := range strings.SplitSeq(string(text), "\n\n") {
		_, line, _ := strings.Cut(block, "\n")
		f, ok := known.Find(line)
		if !ok || f.Scene == "" {
			continue
		}
		s := sceneOf(&f)
		require.NotNil(t, s, "%s: the scene does not show it", f.Key)
		if f.Code != 0 {
			require.Contains(t, s.answer, f.Code.String())
		}
		if strings.Contains(f.Scene, "{topic") && f.Number("size") == "" {
			require.Contains(t, s.lines, f.Number("topic"), "%s: not with its numbers", f.Key)
		}
		scenes++
	}
	require.Greater(t, scenes, 40)
}

func TestLinesNameStopsThatExist(t *testing.T) {
	stops := map[string][]string{}
	for _, k := range pasted.Kinds() {
		if k.Lesson == "" {
			continue
		}
		if stops[k.Lesson] == nil {
			l, err := openLesson(k.Lesson)
			require.NoError(t, err, k.Key)
			_, list, err := l.Run("")
			require.NoError(t, err, k.Key)
			for _, s := range list {
				stops[k.Lesson] = append(stops[k.Lesson], s.ID)
			}
		}
		require.True(t, slices.Contains(stops[k.Lesson], k.Stop), "%s: lesson %s has no stop %s",
			k.Key, k.Lesson, k.Stop)
	}
}

func TestExplain(t *testing.T) {
	const line = "Out of order sequence number for producer 7 at offset 5 in partition " +
		"my.topic-3: " +
		"9 (incoming seq. number), 6 (current end sequence number)"
	status, text := highwater("explain", line)
	require.Equal(t, exitOK, status, text)
	for _, want := range []string{"incoming sequence 9", "--topic my.topic --partition 3",
		"> raw my.topic pid=7 epoch=0 seq=9", "OUT_OF_ORDER_SEQUENCE_NUMBER sequence-gap (7, 9)",
		"lesson reorder, stop refused"} {
		require.Contains(t, text, want)
	}

	status, text = highwater("explain", "-scene", line)
	require.Equal(t, exitOK, status, text)
	status, text = highwater("run", put(t, t.TempDir(), "scene", []byte(text)))
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "refuse pid=7 epoch=0 seq=9")

	long := strings.Repeat("x", 3*lineMost) + "\n"
	log := put(t, t.TempDir(), "server.log", []byte("nothing\r\n"+long+strings.Repeat(
		"INFO Rolled new log segment at offset 5 in 1 ms.\r\n", 3)+
		"Truncating t-0 to offset 480 below high watermark 500"))
	status, text = highwater("explain", "-lang", "ru", log)
	require.Equal(t, exitOK, status, text)
	require.Regexp(t, `(?s)1 × cut-below-hw .* 3 × rolled .*4 строки, не распознано: 2\.`+
		`.*сообщений, строка 6`, text)

	status, text = highwater("explain", "hello", "\x1b[31m")
	require.Equal(t, exitFailed, status)
	require.Contains(t, text, "not recognised")
	for _, bad := range [][]string{{t.TempDir()}, {"-lang", "de", "x"}, {"-x"},
		{"log/server.log"}} {
		status, text = highwater(append([]string{"explain"}, bad...)...)
		require.Equal(t, exitUsage, status, text)
	}
}

// TestLogsAreReadHoweverTheyWerePutAway: packed, in UTF-16, or both.
func TestLogsAreReadHoweverTheyWerePutAway(t *testing.T) {
	line := "org.apache.kafka.common.errors.OutOfOrderSequenceException: Out of order sequence " +
		"number for producer 7 at offset 12 in partition orders-0: 9 (incoming seq. number), " +
		"4 (current end sequence number)\n"
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(line)
	require.NoError(t, err)
	for _, text := range []string{line, wide, packed(t, line), packed(t, wide)} {
		e := &explaining{}
		require.NoError(t, e.read(strings.NewReader(text)))
		require.Len(t, e.kinds, 1)
		require.Equal(t, 1, e.lines)
	}
	require.Error(t, (&explaining{}).read(strings.NewReader("\x1f\x8bnot so")))
}

func packed(t *testing.T, text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, err := w.Write([]byte(text))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return b.String()
}
