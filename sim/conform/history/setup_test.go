package history

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// restated parses a recording again under another name, with an edit of each file.
func restated(t *testing.T, run, name string, edit func(File) string) *History {
	files := runFiles(t, testdata+run)
	for i := range files {
		files[i].Text = edit(files[i])
	}
	h, err := Parse(name, "run1", files, "")
	require.NoError(t, err)
	return h
}

func unchanged(f File) string { return f.Text }

func withoutHeader(f File) string {
	if _, steps, ok := strings.Cut(f.Text, "\n01 "); ok && f.Name == StepsFile {
		return "01 " + steps
	}
	return f.Text
}

func passes(t *testing.T, h *History) bool {
	r, err := Play(h)
	require.NoError(t, err)
	return r.Equal()
}

func TestStatedSettingsDoNotDependOnTheName(t *testing.T) {
	for _, run := range []string{"cluster/F1-auto-leader-rebalance", "cluster/E5-turned-off",
		"cluster-4.4/C3-abort-marker-missed-tv1"} {
		require.True(t, passes(t, restated(t, run+"/run1", "Dates", unchanged)), run)
	}
}

// A recording that states nothing gets the settings that its name always gave it.
func TestUnstatedSettings(t *testing.T) {
	for run, name := range map[string]string{
		"cluster/A2-leader-killed-acks1-lost": "Failover", "cluster/B5-failover-tv1": "B-tv1",
		"cluster/C7-in-sync-replica-is-safe": "C", "cluster/D2-duplicates-after-kill": "D",
		"cluster/E5-turned-off": "E", "mirror/M4-pause-resume": "any",
	} {
		h := restated(t, run+"/run1", name, withoutHeader)
		stored := load(t, testdata+run+"/run1")
		h.differs, h.elsewhere = stored.differs, stored.elsewhere
		require.True(t, passes(t, h), run)
	}
	require.False(t, passes(t, restated(t, "cluster/F1-auto-leader-rebalance/run1", "F1",
		withoutHeader)), "the name must not turn on leader rebalancing")
}

func TestVersionDecidesThePreviousProducerID(t *testing.T) {
	h := load(t, testdata+"cluster-4.4/B1-commit-abort-tv2/run1")
	require.Equal(t, "4.4", h.Version)
	h.Version = "4.2"
	r, err := Play(h)
	require.NoError(t, err)
	require.NotEmpty(t, r.Differences)
	require.Contains(t, r.Differences[0].Want, " prev=P0 ")
	require.Contains(t, r.Differences[0].Got, " prev=- ")
}

func TestHowARecordingIsSavedMakesNoDifference(t *testing.T) {
	require.True(t, passes(t, restated(t, "cluster-4.4/A4-min-isr/run1", "x", func(f File) string {
		if f.Name == StepsFile {
			f.Text = strings.ReplaceAll(f.Text, "\n", " \n")
		}
		return "\ufeff" + strings.ReplaceAll(f.Text+"\n", "\n", "\r\n")
	})))
}

func TestWrongHeadersNameTheLineAndTheCause(t *testing.T) {
	for _, c := range []struct{ header, says string }{
		{"kafka 4.9", `steps.txt:1: kafka "4.9": expected a version`},
		{"kafka", `steps.txt:1: kafka "": expected a version`},
		{"kafka 4.4 4.2", "expected a version"},
		{"kafka 4.4\n# note\n\nkafka 4.4", "steps.txt:4: the version is stated twice"},
		{"cluster brokers=many", `"many"`},
		{"cluster replica.lag.time.ms=5", `unknown argument "replica.lag.time.ms"`},
		{"kafka 4.4\ncluster replica.lag.time.max.ms=0", "steps.txt:2: "},
		{"cluster\ncluster\ncluster", "steps.txt:3: a history has at most two clusters"},
		{"topic t", "steps.txt:1: a topic line needs a cluster line before it"},
		{"cluster\ntopic t segment.ms=0", "steps.txt:2: the topic t is refused: Invalid value 0"},
		{"01 wait 1 ms\nkafka 4.4", "steps.txt:2: a kafka line must come before step 01"},
		{"version 4.4", "nor a kafka, cluster or topic line: version 4.4"},
		{"cluster\n01 B: create mirror m from A, configs []", "needs two clusters"},
		{"01 C: create mirror m from A, configs []", "no cluster C"},
	} {
		h, err := Parse("x", "run1", []File{{StepsFile, c.header + "\n"}}, "")
		if err == nil {
			_, err = Play(h)
		}
		require.ErrorContains(t, err, c.says, c.header)
	}
}
