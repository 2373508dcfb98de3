//go:build full

package main

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/pasted"
)

const pastedLines = "../../ops/pasted/testdata/lines.txt"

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

func TestExplain(t *testing.T) {
	const line = "Out of order sequence number for producer 7 at offset 5 in partition " +
		"my.topic-3: " +
		"9 (incoming seq. number), 6 (current end sequence number)"
	status, text := highwater("explain", line)
	require.Equal(t, exitOK, status, text)
	for _, want := range []string{"incoming sequence 9", "--topic my.topic --partition 3",
		"> raw my.topic pid=7 epoch=0 seq=9", "OUT_OF_ORDER_SEQUENCE_NUMBER sequence-gap (7, 9)",
		"/en/idempotence/#at=gap"} {
		require.Contains(t, text, want)
	}

	status, text = highwater("explain", "-scene", line)
	require.Equal(t, exitOK, status, text)
	status, text = highwater("run", put(t, t.TempDir(), "scene", []byte(text)))
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "refuse pid=7 epoch=0 seq=9")

	long := strings.Repeat("x", 200_000) + "\n"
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

func TestExplainReadsSeveralFilesAndListsUnknownErrorsFirst(t *testing.T) {
	dir := t.TempDir()
	older := put(t, dir, "server.log.1", []byte("INFO Recovering unflushed segment 0"))
	newer := put(t, dir, "server.log", []byte("FATAL The plugin gave up"))
	status, text := highwater("explain", older, newer)
	require.Equal(t, exitOK, status, text)
	require.Regexp(t, `(?s)server.log:1: FATAL The plugin.*unclean shutdown.*en/recovery/#at=`,
		text)

	status, text = highwater("explain", older, "missing")
	require.Equal(t, exitUsage, status)
	require.Contains(t, text, "missing")
}

func TestExplainTakesAnErrorCode(t *testing.T) {
	_, byCode := highwater("explain", "19")
	_, byName := highwater("explain", "NOT_ENOUGH_REPLICAS")
	require.Contains(t, byCode, "min.insync.replicas")
	require.Equal(t, byName, byCode)

	_, byCode = highwater("explain", "-1", "-lang", "ru")
	_, byName = highwater("explain", "UNKNOWN_SERVER_ERROR", "-lang", "ru")
	require.Equal(t, byName, byCode)
}

func TestExplainSaysWhyTheBrokerStoppedDespiteAnEarlierElection(t *testing.T) {
	status, text := highwater("explain", `INFO UNCLEAN partition change for orders-0
ERROR Error while reading checkpoint file /data/recovery-point-offset-checkpoint
java.io.IOException: Malformed line in checkpoint file [/data/recovery-point-offset-checkpoint]: x
ERROR Shutdown broker because all log dirs in /data have failed`)
	require.Equal(t, exitOK, status, text)
	require.Regexp(t, `(?s)out-of-sync replica.*message, line 3:.*checkpoint file is malformed`, text)
}

func TestExplainSuggestsACheckForTheLikeliestCause(t *testing.T) {
	const failure = "ERROR Error while deleting segments for orders-0 in dir "
	for rest, want := range map[string]string{
		"/data":   `1\. The disk is full.*df -h DIR`,
		`D:\data`: `1\. The file is open.*2\. The disk is full.*resmon`,
		"/data\njava.nio.file.AccessDeniedException: x": `1\. The broker lacks.*ls -la DIR`,
	} {
		_, text := highwater("explain", failure+rest)
		require.Regexp(t, "(?s)"+want, text)
	}
}

func TestExplainSaysWhatFailedAndWhichErrorIsRetried(t *testing.T) {
	const flush = "ERROR Error while flushing log for orders-0 in dir /data"
	const retry = "Got error produce response with correlation id 7 on topic-partition orders-0, " +
		"retrying (4 attempts left). Error: NETWORK_EXCEPTION"
	_, text := highwater("explain", flush)
	require.Regexp(t, `^Failed operation: flushing the log to disk\.\nA file operation`, text)
	_, text = highwater("explain", retry)
	require.Regexp(t, `(?s)^The producer got an error.*No response arrived`, text)

	_, text = highwater("explain", "-json", flush+"\n"+retry)
	require.Regexp(t, `(?s)"operation": "flushing.*"related": \[\s*"No response arrived`, text)
}

func TestExplainDoesNotCountBlankLinesAsUnrecognised(t *testing.T) {
	const rolled = "INFO Rolled new log segment at offset 5 in 1 ms.\n"
	_, text := highwater("explain", put(t, t.TempDir(), "log", []byte(rolled+" \n"+rolled+"\n")))
	require.Contains(t, text, "2 lines recognised, 0 not recognised")

	status, text := highwater("explain", put(t, t.TempDir(), "log", []byte("\r\n\r\n")))
	require.Equal(t, exitFailed, status)
	require.Contains(t, text, "The input is empty")
}

func TestExplainSaysWhatToDoUnlessTheMessageIsRoutine(t *testing.T) {
	require.Contains(t, explained(t, "NOT_ENOUGH_REPLICAS"), "What to do: Bring any missing")
	require.NotContains(t, explained(t, "Rolled new log segment at offset 5 in 1 ms"), "What to do")
	_, text := highwater("explain", "-json", "NOT_ENOUGH_REPLICAS")
	require.Contains(t, text, `"remedy": "Bring any missing`)
}

func TestTheSceneInJSONPlaysWhenTheLinesNumbersAreTooLarge(t *testing.T) {
	status, text := highwater("explain", "-json", "RecordTooLargeException: The message is "+
		"2000000000 bytes when serialized which is larger than 1048576, which is the value of "+
		"the max.request.size configuration.")
	require.Equal(t, exitOK, status, text)
	var answer jsonExplain
	require.NoError(t, json.Unmarshal([]byte(text), &answer))
	status, text = highwater("run", put(t, t.TempDir(), "scene", []byte(answer.Kinds[0].Scene)))
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "MESSAGE_TOO_LARGE")
}
