package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/inspect"
)

const oneCase = "case t/one\nkafka 4.2\nclock 1700000000000\nbytes exact\n---\n" +
	"log L\n  ok\nappend L k=v\n  ok 0..0\nbatches L\n  segment 0 size=70\n" +
	"  0..0 none lepoch=0 count=1 maxts=1700000000000 size=70 crc=e99b8dd8 | " +
	"0:k=v@1700000000000\n"

func TestCasesCountAndShowTheFirstDifference(t *testing.T) {
	dir := t.TempDir()
	good, bad := filepath.Join(dir, "a", "good.case"), filepath.Join(dir, "bad.case")
	require.NoError(t, os.Mkdir(filepath.Dir(good), 0o700))
	require.NoError(t, os.WriteFile(good, []byte(oneCase), 0o600))
	status, text := highwater("cases", dir)
	require.Equal(t, exitOK, status)
	require.Equal(t, "1 passed, 0 failed\n", text)

	require.NoError(t, os.WriteFile(bad, []byte(strings.Replace(oneCase, "0..0\nb", "5..5\nb", 1)),
		0o600))
	status, text = highwater("cases", dir)
	require.Equal(t, exitFailed, status)
	require.Equal(t, "t/one\n  "+bad+":9: append L k=v\n  kafka ok 5..5\n  here  ok 0..0\n"+
		"1 passed, 1 failed\n", text)

	require.NoError(t, os.WriteFile(bad, []byte(oneCase+"  one more\n"), 0o600))
	_, text = highwater("cases", bad)
	require.Contains(t, text, ":13: batches L\n  kafka one more\n  here  (no line)\n")
}

func TestCasesCompareDirectories(t *testing.T) {
	dir := writeTopic(t)
	files, err := readDirectory(dir)
	require.NoError(t, err)
	config, err := settings{"cleanup.policy=compact"}.config("4.2")
	require.NoError(t, err)
	lines := inspect.Expect("orders-3", files, inspect.ExpectOptions{Config: config, Now: began})
	expect := filepath.Join(dir, expectFile)
	write := func(lines []string) {
		head := "fixture orders-3\nkafka 4.2\nconfig cleanup.policy=compact\n" +
			"clock 1700000000000\n---\n"
		require.NoError(t, os.WriteFile(expect, []byte(head+strings.Join(lines, "\n")+"\n"), 0o600))
	}
	write(lines)
	status, text := highwater("cases", dir)
	require.Equal(t, exitOK, status, text)
	require.Equal(t, "1 passed, 0 failed\n", text)

	lines[4] += "x"
	write(lines)
	status, text = highwater("cases", dir)
	require.Equal(t, exitFailed, status)
	require.Contains(t, text, "orders-3\n  "+expect+":10: load clean start=0\n  kafka "+lines[4])
}

func TestWordsOfAnExceptionDoNotCount(t *testing.T) {
	require.True(t, sameButWords("  error IOException: no", "  error IOException: nothing there"))
	require.False(t, sameButWords("  error IOException: no", "  error KafkaException: no"))
	require.False(t, sameButWords("  a at=7 IOException: no", "  a at=8 IOException: no"))
	require.False(t, sameButWords("ok leo=7", "ok leo=8"))
}

func TestCasesNeedsReadablePaths(t *testing.T) {
	dir := t.TempDir()
	broken := filepath.Join(dir, "broken.case")
	require.NoError(t, os.WriteFile(broken, []byte("case x\n"), 0o600))
	unknown := filepath.Join(dir, "version.case")
	require.NoError(t, os.WriteFile(unknown,
		[]byte(strings.Replace(oneCase, "4.2", "0.8", 1)), 0o600))
	config := filepath.Join(dir, "config.case")
	require.NoError(t, os.WriteFile(config,
		[]byte(strings.Replace(oneCase, "---", "config segment.ms=soon\n---", 1)), 0o600))
	for _, c := range []struct {
		args []string
		want string
	}{
		{nil, "specify a .case file"},
		{[]string{filepath.Join(dir, "nope")}, "no such file or directory"},
		{[]string{t.TempDir()}, "contains no .case file, EXPECT.txt"},
		{[]string{broken}, "broken.case:2: the header does not end"},
		{[]string{unknown}, `kafka "0.8" is not a version whose rules are known`},
		{[]string{config}, "config segment.ms=soon: "},
	} {
		status, text := highwater(append([]string{"cases"}, c.args...)...)
		require.Equal(t, exitUsage, status, "%v", c.args)
		require.Contains(t, text, c.want)
		require.Equal(t, 1, strings.Count(text, "\n"), "one sentence: %s", text)
	}

	require.NoError(t, os.WriteFile(filepath.Join(dir, "good.case"), []byte(oneCase), 0o600))
	status, text := highwater("cases", dir)
	require.Equal(t, exitUsage, status)
	require.Contains(t, text, "1 passed, 0 failed\n", "the others are run all the same")
	require.Contains(t, text, "3 cases could not be read")
}

// TestCasesPlayHistories: a folder of histories is played run by run; what cannot be played fails
// and says why, and the others are played all the same.
func TestCasesPlayHistories(t *testing.T) {
	recorded := filepath.Join("..", "..", "tests", "testdata", "cluster", "A4-min-isr", "run1")
	status, text := highwater("cases", recorded)
	require.Equal(t, exitOK, status)
	require.Equal(t, "A4-min-isr run1: 166 lines equal, 16 equal after masking, 9 not compared\n"+
		"1 passed, 0 failed\n", text)

	dir := t.TempDir()
	steps := filepath.Join(dir, "H", "run1", "steps.txt")
	require.NoError(t, os.MkdirAll(filepath.Dir(steps), 0o700))
	const topic = "01 create topic t, one partition, replicas [1, 2], configs []\n"
	require.NoError(t, os.WriteFile(steps, []byte(topic+"   -> leader b2\n"), 0o600))
	status, text = highwater("cases", dir, recorded)
	require.Equal(t, exitFailed, status)
	require.Contains(t, text, "H run1\n  "+steps+":2: the first of this file that differs; "+
		"1 compared in all\n  kafka leader b2\n  here  leader b1\n")
	require.Contains(t, text, "1 passed, 1 failed\n")

	require.NoError(t, os.WriteFile(steps, []byte(topic+"02 X: beginTransaction\n"), 0o600))
	status, text = highwater("cases", dir)
	require.Equal(t, exitFailed, status)
	require.Contains(t, text, "H run1\n  "+steps+":2: cannot be played: X: beginTransaction: "+
		"unknown producer X: its settings are not told")

	require.NoError(t, os.WriteFile(steps, []byte("once upon a time\n"), 0o600))
	status, text = highwater("cases", dir)
	require.Equal(t, exitUsage, status)
	require.Contains(t, text, steps+":1: ", "of many folders it is the one with this history")
}

// TestCasesPlayClients: recordings of a client are played file by file or as a folder; those that
// do not tell what was sent are counted apart.
func TestCasesPlayClients(t *testing.T) {
	recorded := filepath.Join("..", "..", "tests", "testdata", "client", "delivery-timeout")
	status, text := highwater("cases", filepath.Join(recorded, "E1.txt"))
	require.Equal(t, exitOK, status)
	require.Equal(t, "delivery-timeout/E1: 22 lines equal, 4 equal after masking, "+
		"1 not compared\n1 passed, 0 failed\n", text)

	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "disk.txt"), []byte(
		"    10  topic t partitions=1 replicas=1 {} created\n    20  last offset 205\n"), 0o600))
	status, text = highwater("cases", recorded, dir)
	require.Equal(t, exitOK, status)
	require.Contains(t, text, "disk: not played: its lines tell what lay on disk")
	require.Contains(t, text, "\n5 passed, 0 failed, 1 not played\n")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "disk.txt"), []byte(
		"    10  topic t partitions=1 replicas=1 {}\n    20  raw pid=9 seq=5 → NONE offset=7\n"+
			"    30  it rains\n"), 0o600))
	status, text = highwater("cases", dir)
	require.Equal(t, exitFailed, status)
	require.Contains(t, text, "disk.txt:3: cannot be played: unknown line: it rains")
}

func TestCasesTakeAVersionForRecordingsThatStateNone(t *testing.T) {
	testdata := filepath.Join("..", "..", "tests", "testdata")
	dir := filepath.Join(t.TempDir(), "B1")
	require.NoError(t, os.CopyFS(dir,
		os.DirFS(filepath.Join(testdata, "cluster-4.4", "B1-commit-abort-tv2"))))
	status, text := highwater("cases", dir, filepath.Join(testdata, "mirror"), "-kafka", "4.2")
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "9 passed, 0 failed")

	steps := filepath.Join(dir, "run1", "steps.txt")
	stated, err := os.ReadFile(steps)
	require.NoError(t, err)
	_, unstated, _ := strings.Cut(string(stated), "kafka 4.4.0\n")
	require.NoError(t, os.WriteFile(steps, []byte(unstated), 0o600))
	for version, want := range map[string]int{"": exitFailed, "4.4": exitOK, "4.4.0": exitOK,
		"new": exitUsage} {
		status, text = highwater("cases", "-kafka", version, dir)
		require.Equal(t, want, status, text)
	}
}
