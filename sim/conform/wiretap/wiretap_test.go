package wiretap

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/conform/history"
)

// linesMin is how many lines of the recordings are compared: none is lost without notice.
const linesMin = 1216

// TestRecordedClients plays what a real client did through a proxy: every line is as it was.
func TestRecordedClients(t *testing.T) {
	folders, err := filepath.Glob("../../../tests/testdata/client/*")
	require.NoError(t, err)
	compared := 0
	for _, folder := range folders {
		for _, r := range Read(filepath.Base(folder), load(t, folder)) {
			require.Empty(t, r.Untold, r.Name)
			t.Run(r.Name, func(t *testing.T) {
				got, err := Play(r)
				require.NoError(t, err)
				for _, d := range got.Differences {
					t.Errorf("%s:%d\nkafka %s\nhere  %s", d.File, d.Line, d.Want, d.Got)
				}
				compared += got.Compared
			})
		}
	}
	require.GreaterOrEqual(t, compared, linesMin)
}

func load(t *testing.T, folder string) []history.File {
	names, err := filepath.Glob(filepath.Join(folder, "*.txt"))
	require.NoError(t, err)
	var files []history.File
	for _, name := range names {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		files = append(files, history.File{Name: filepath.Base(name), Text: string(text)})
	}
	return files
}

func lines(t *testing.T, name string) []string {
	text, err := os.ReadFile("../../../tests/testdata/client/" + name + ".txt")
	require.NoError(t, err)
	return strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
}

func play(lines []string) (history.Report, error) {
	text := strings.Join(lines, "\n") + "\n"
	return Play(Read("x", []history.File{{Name: "x.txt", Text: text}})[0])
}

// seen begin the lines of what was seen; the others tell what was done.
var seen = []string{"wire  →", "wire  ←", "done ", "log ", "state ", "dump ", "metric ", "offsets ",
	"consumer ", "raw ", "requests in flight "}

// TestEveryLineCounts changes what was seen, one line after the other: each change is found, and
// where it is.
func TestEveryLineCounts(t *testing.T) {
	names := []string{"idempotence/real", "five-in-flight/plain", "delivery-timeout/E3"}
	for _, name := range names {
		list := lines(t, name)
		changed := 0
		for i, was := range list {
			l, _ := readLine(was)
			if !begins(l.text, seen) || strings.HasSuffix(l.text, "InitProducerId") {
				continue
			}
			changed++
			list[i] = change(was)
			r, err := play(list)
			require.NoError(t, err)
			require.NotEmpty(t, r.Differences, "%s:%d: %s", name, i+1, list[i])
			if !strings.HasPrefix(l.text, "state ") { // which have no order
				require.Equal(t, i+1, r.Differences[0].Line, list[i])
			}
			list[i] = was
		}
		require.Greater(t, changed, 20)
	}
}

func begins(text string, with []string) bool {
	for _, w := range with {
		if strings.HasPrefix(text, w) {
			return true
		}
	}
	return false
}

// change alters the size of a batch or the class of an exception, or else the last number.
func change(text string) string {
	for _, x := range []string{" B ", "Exception: "} {
		if strings.Contains(text, x) {
			return strings.Replace(text, x, "9"+x, 1)
		}
	}
	at := strings.LastIndexAny(text, "0123456789")
	if end := len(text) - 1; strings.HasSuffix(text, ".0") || at < end {
		at = strings.LastIndexByte(text, ' ') + 1
	}
	return text[:at] + "9" + text[at:]
}

// TestTheOrderOnTheWireCounts lets an answer and the request that followed from it change places.
func TestTheOrderOnTheWireCounts(t *testing.T) {
	list := lines(t, "five-in-flight/answers-lost-true")
	changed := 0
	for i := range list[1:] {
		answer, done := list[i], list[i+1]
		if !strings.Contains(answer, "←b1 conn4") || !strings.Contains(done, "done ") ||
			!strings.Contains(list[i+2], "→b1") {
			continue
		}
		changed++
		request := list[i+2]
		list[i], list[i+2] = answer[:8]+request[8:], request[:8]+answer[8:]
		r, err := play(list)
		require.NoError(t, err)
		require.False(t, r.Equal(), "%s\n%s", list[i], list[i+2])
		list[i], list[i+2] = answer, request
	}
	require.Equal(t, 4, changed)
}

// TestARequestMoreIsFound: what the client sends here and the proxy did not see differs.
func TestARequestMoreIsFound(t *testing.T) {
	var list []string
	for _, l := range lines(t, "lost-response/plain-response-close") {
		if !strings.Contains(l, "Produce #3") && !strings.Contains(l, "conn4") {
			list = append(list, l)
		}
	}
	r, err := play(list)
	require.NoError(t, err)
	last := r.Differences[len(r.Differences)-1]
	require.NotEmpty(t, last.Got)
}

// TestWhatCannotBePlayedIsSaid: with the place, or with the reason why a file is left out.
func TestWhatCannotBePlayedIsSaid(t *testing.T) {
	const topic = "  10  topic t partitions=1 replicas=3 {}\n  11  producer p linger.ms=0\n"
	const raw = topic + "  12  raw pid=-1 → NONE offset=0\n"
	for _, c := range []struct{ text, says string }{
		{topic + "  12  send 1 a = b\n  13  once upon\n", "x.txt:4: unknown line: once upon"},
		{"  10  send 1 a = b\n", "x.txt:1: there is no topic yet"},
		{"  10  topic t partitions=1 replicas=3 {}\n  11  send 1 a = b\n", "no client yet"},
		{raw + "  13  state u-0: nothing\n", "no partition u-0"},
		{raw + "  13  offsets t-1 earliest=0 latest=0\n", "no partition t-1"},
		{topic + "  12  send 1 a = b\n  13  metric luck 7.0\n", "x.txt:4: unknown metric luck"},
	} {
		_, err := Play(Read("x", []history.File{{Name: "x.txt", Text: c.text}})[0])
		require.ErrorContains(t, err, c.says)
	}
	for _, text := range []string{"ProducerId ProducerEpoch\n",
		"  10  topic t partitions=1 replicas=1 {} created\n  12  files t-0: 0.log 5070\n"} {
		require.NotEmpty(t, Read("x", []history.File{{Name: "x.txt", Text: text}})[0].Untold)
	}
	require.False(t, Known("once upon a time\n"))
}
