package history

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const testdata = "../../../tests/testdata/"

// TestRecordedHistories plays what was recorded on a real cluster: every line is as Kafka had it.
// The least numbers of compared lines make sure that none is lost without notice.
func TestRecordedHistories(t *testing.T) {
	least := map[string]int{"cluster": 33439, "cluster-4.4": 9279, "mirror": 2244}
	for folder, linesMin := range least {
		runs, err := filepath.Glob(testdata + folder + "/*/run*")
		require.NoError(t, err)
		compared := 0
		for _, run := range runs {
			t.Run(strings.TrimPrefix(filepath.ToSlash(run), testdata), func(t *testing.T) {
				h := load(t, run)
				require.NotEmpty(t, h.setup, "the recording must state its cluster")
				r, err := Play(h)
				require.NoError(t, err)
				for _, d := range r.Differences {
					t.Errorf("%s:%d\nkafka %s\nhere  %s", d.File, d.Line, d.Want, d.Got)
				}
				compared += r.Compared
			})
		}
		require.GreaterOrEqual(t, compared, linesMin, folder)
	}
}

// runFiles reads the files of one run without parsing them.
func runFiles(t *testing.T, dir string) (files []File) {
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, e := range entries {
		text, err := os.ReadFile(filepath.Join(dir, e.Name()))
		require.NoError(t, err)
		files = append(files, File{Name: e.Name(), Text: string(text)})
	}
	return files
}

// load reads the files of one run.
func load(t *testing.T, dir string) *History {
	name := filepath.Dir(dir)
	h, err := Read(os.DirFS(filepath.Dir(name)), filepath.Base(name)+"/"+filepath.Base(dir))
	require.NoError(t, err)
	return h
}

// TestEveryLineCounts changes one line of a recording after the other: each change is found, unless
// the line is one that is not compared.
func TestEveryLineCounts(t *testing.T) {
	h := load(t, "../../../tests/testdata/cluster/A7-duplicates-failover-restart/run1")
	whole, err := Play(h)
	require.NoError(t, err)
	require.True(t, whole.Equal())
	missed := 0
	for i := range h.Files {
		was := h.Files[i].Text
		list := lines(was)
		for n := range list {
			if n%7 != 0 || strings.HasPrefix(list[n], "part ") || strings.HasPrefix(list[n], "# ") {
				continue
			}
			changed := append([]string{}, list...)
			changed[n] += " and more"
			h.Files[i].Text = strings.Join(changed, "\n") + "\n"
			r, err := Play(h)
			require.NoError(t, err)
			if r.Equal() {
				missed++
			}
		}
		h.Files[i].Text = was
	}
	require.LessOrEqual(t, missed, whole.Left)
}

// TestWhatCannotBePlayedIsSaid: an unknown sentence, an unknown result and a file
// that no step names are errors with their place.
func TestWhatCannotBePlayedIsSaid(t *testing.T) {
	topic := "01 create topic t, one partition, replicas [1, 2, 3], configs []\n   -> leader b1\n"
	for _, c := range []struct{ steps, says string }{
		{"01 dance\n", "steps.txt:1: unknown sentence: dance"},
		{topic + "   -> a surprise\n", "steps.txt:3: unknown result: a surprise"},
		{topic + "02 X: beginTransaction\n", "unknown producer X"},
		{topic + "02 someone: produce one batch to t: k=v ts=+10\n", "unknown producer someone"},
		{topic + "02 kill -9 b7\n", "no broker b7"},
		{"01 raw Produce to b1: pid X1 epoch 0 seq 0, one record s0=0\n", "no topic yet"},
		{"01 one cleaner pass on [1], at t0~5\n", "no topic yet"},
		{"01 a slow consumer reads\n", "no topic yet"},
		{"01 stop connect-mirror-maker (SIGTERM)\n", "one cluster"},
		{"01 start connect-mirror-maker A -> B, topics t, further settings []\n", "one cluster"},
		{"01 commit at the source: group g, t-0, offset 1\n", "one cluster"},
		{topic + "   -> dump 01-x.txt\n", "there is no file 01-x.txt"},
		{topic + "   -> isr [1, 2, 3]\n   -> isr [1, 2, 3]\n", "steps.txt:4: isr [1, 2, 3]: this " +
			"wait is about a topic that the history does not make"},
	} {
		h, err := Parse("x", "run1", []File{{StepsFile, c.steps}}, "")
		require.NoError(t, err)
		_, err = Play(h)
		require.ErrorContains(t, err, c.says)
	}
	h, err := Parse("x", "run1", []File{{StepsFile, topic}, {"01-left-over.txt", "part t-0\n"}}, "")
	require.NoError(t, err)
	_, err = Play(h)
	require.ErrorContains(t, err, "01-left-over.txt:1: no step names this file")
	h, err = Parse("D", "run1", []File{{StepsFile, "01 stop connect-mirror-maker (SIGTERM)\n"}}, "")
	require.NoError(t, err)
	_, err = Play(h)
	require.ErrorContains(t, err, "no MirrorMaker runs")
	_, err = Parse("x", "run1", []File{{StepsFile, "hello\n"}}, "")
	require.ErrorContains(t, err, "neither a numbered step nor a result")
	_, err = Parse("x", "run1", nil, "")
	require.ErrorContains(t, err, "there is no steps.txt")
}

// TestADifferenceNamesItsPlace: file, line, what Kafka had and what is here.
func TestADifferenceNamesItsPlace(t *testing.T) {
	const head = "# records of __cluster_metadata about t-0; le = leader epoch and pe = partition " +
		"epoch as they follow from them\n"
	h, err := Parse("x", "run1", []File{
		{StepsFile, "01 create topic t, one partition, replicas [1, 2], configs []\n" +
			"   -> leader b2\n   -> dump 01-meta.txt\n"},
		{"01-meta.txt", head + "meta create replicas=[1, 2] leader=2 isr=[1, 2] le=0 pe=0\n"},
	}, "")
	require.NoError(t, err)
	r, err := Play(h)
	require.NoError(t, err)
	require.Equal(t, []Difference{
		{StepsFile, 2, "leader b2", "leader b1"},
		{"01-meta.txt", 2, "meta create replicas=[1, 2] leader=2 isr=[1, 2] le=0 pe=0",
			"meta create replicas=[1, 2] leader=1 isr=[1, 2] le=0 pe=0"},
	}, r.Differences)
}

func TestMatch(t *testing.T) {
	args, ok := Match("{}: produce one batch to {}: {}", "p: produce one batch to t: a=1, b=: c")
	require.True(t, ok)
	require.Equal(t, []string{"p", "t", "a=1, b=: c"}, args)
	_, ok = Match("start {}", "start")
	require.False(t, ok)
	args, ok = Match("isr [{}]", "isr [1, 2]")
	require.True(t, ok)
	require.Equal(t, []string{"1, 2"}, args)
	_, ok = Match("isr [{}]", "isr [1, 2] (~13 ms)")
	require.False(t, ok)
}

func TestMask(t *testing.T) {
	require.Equal(
		t,
		"checkpoint cleaner=- recovery=~ hw=~",
		mask("checkpoint cleaner=- recovery=~- hw=~4"),
	)
	require.Equal(t, "isr [1, 2] (~ ms)", mask("isr [1, 2] (~406 ms)"))
	require.Equal(t, "ts=+10", mask("ts=+10"))
}

func TestStableMeta(t *testing.T) {
	texts := func(rows []row) (out []string) {
		for _, r := range rows {
			out = append(out, strings.TrimPrefix(r.text, "meta "))
		}
		return out
	}
	require.Equal(t, []string{"change leader=2 => le=1 pe=1", "broker 1 fenced",
		"broker 2 registered", "broker 2 unfenced", "broker 3 registered", "broker 3 unfenced"},
		texts(stableMeta([]string{"meta broker 7 in-controlled-shutdown",
			"meta change leader=2 => le=1 pe=1", "meta broker 1 fenced", "meta broker 1 fenced",
			"meta broker 3 registered", "meta broker 2 registered", "meta broker 2 unfenced",
			"meta broker 3 unfenced"})))
	// Two that begin together: who is ready first, and who registers when, depends on chance.
	for _, order := range []string{
		"broker 2 registered|broker 3 registered|broker 2 unfenced|broker 3 unfenced|" +
			"change isr=[1, 3] => le=0 pe=3|change isr=[1, 2, 3] => le=0 pe=4",
		"broker 3 registered|broker 3 unfenced|change isr=[1, 3] => le=0 pe=3|" +
			"broker 2 registered|broker 2 unfenced|change isr=[1, 2, 3] => le=0 pe=4",
	} {
		dump := strings.Split("meta "+strings.ReplaceAll(order, "|", "|meta "), "|")
		require.Equal(t, []string{"broker 3 registered", "broker 3 unfenced",
			"change isr=[1, 3] => le=0 pe=3", "broker 2 registered", "broker 2 unfenced",
			"change isr=[1, 2, 3] => le=0 pe=4"}, texts(stableMeta(dump)))
	}
}

// TestConsumersRead: one that is slow goes on where it was, at whoever leads; another one reads
// everything.
func TestConsumersRead(t *testing.T) {
	h, err := Parse("x", "run1", []File{{StepsFile, strings.Join([]string{
		"01 create topic t, one partition, replicas [1, 2], configs []", "   -> leader b1",
		"02 plain: produce one batch to t: a=1 ts=+10, b=2 ts=+20", "   -> offsets 0 1",
		"03 a slow consumer reads", "   -> got 0:a=1",
		"04 plain: produce one batch to t: a=null ts=+30", "   -> offsets 2",
		"05 assignment reordered to start with 2, preferred leader election", "   -> leader b2",
		"06 the slow consumer goes on (at b2)", "   -> got 1:b=2 2:a=null",
		"07 a consumer without rack reads everything",
		"   -> leader b2 read_committed hw=3 lso=3 position=3 0:a=1 1:b=2 2:a=null",
	}, "\n") + "\n"}}, "")
	require.NoError(t, err)
	r, err := Play(h)
	require.NoError(t, err)
	require.Empty(t, r.Differences)
	require.Equal(t, 7, r.Compared)
}
