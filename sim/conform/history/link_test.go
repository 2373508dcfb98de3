package history

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	kip "highwater/core/mirror"
)

// TestMirrorMasksAreNarrow edits a recording, and expects a difference unless the value is masked.
func TestMirrorMasksAreNarrow(t *testing.T) {
	const (
		first, stop = "mirror/M1-first-mirror/run1", "mirror/M2-stop-with-open-transaction/run2"
		pause       = "mirror/M4-pause-resume/run1"
	)
	for _, c := range []struct {
		run, from, to string
		masked        bool
	}{
		{first, "B overrides of m1-p: {}", "B overrides of m1-p: {cleanup.policy=compact}", false},
		{first, "offset=5, leaderEpoch=0", "offset=5, leaderEpoch=1", false},
		{first, "B leader-epochs [0, 11]", "B leader-epochs [0, 12]", false},
		{first, "bytes equal", "bytes differ", false},
		{stop, "A leader-epochs [0, 22]", "A leader-epochs [0, 21]", false},
		{stop, "B b1 batch 7..7 le=11", "B b1 batch 7..7 le=12", false},
		{stop, "B b1 seg 0 bytes=616", "B b1 seg 0 bytes=617", false},
		{stop, "B b1 batch 6..6 le=11 pid=P1", "B b1 batch 6..6 le=11 pid=P0", false},
		{stop, "A b1 live pid=P2 pe=0 lastseq=1", "A b1 live pid=P2 pe=0 lastseq=2", false},
		{stop, "B b1 seg 0 bytes=616", "B b1 live pid=P1 pe=0 lastseq=-1 ts=~1 ce=0 txn=-\n" +
			"B b1 seg 0 bytes=616", false},
		{stop, " epoch=0\n", " epoch=1\n", false},
		{stop, "state=STOPPING", "state=PAUSING", false},
		{stop, "P2", "P7", true},
		{stop, "previous=UNKNOWN attempt=0", "previous=FAILED attempt=3", true},
		{pause, "destination=6", "destination=5", false},
		{pause, "state=PAUSING", "state=FAILED", false},
		{pause, "ReadOnlyTopicException", "offsets 4", false},
		{pause, "-> InvalidMirrorStateException:", "-> ok\n#", false},
	} {
		edited := false
		h := restated(t, c.run, "x", func(f File) string {
			edited = edited || strings.Contains(f.Text, c.from)
			return strings.ReplaceAll(f.Text, c.from, c.to)
		})
		require.True(t, edited, c.from)
		require.Equal(t, c.masked, passes(t, h), c.to)
	}
}

func TestEveryRecordedLineIsCountedOnce(t *testing.T) {
	h := load(t, testdata+"mirror/M3-failback/run1")
	all, masked := 0, 0
	count := func(text string) {
		all++
		// Sizes of segments with a reset record, and bumped epochs, are masked without a ~.
		if strings.Contains(text, "~") || strings.Contains(text, "leader-epochs [0, ") ||
			strings.Contains(text, " seg ") && !strings.HasSuffix(text, "bytes=245") {
			masked++
		}
	}
	for _, s := range h.Steps {
		for _, r := range s.Results {
			count(r.Text)
		}
	}
	for _, f := range h.Files {
		for _, text := range lines(f.Text) {
			count(text)
		}
	}
	r, err := Play(h)
	require.NoError(t, err)
	const notes = 5 // four dumps and done; all other skipped lines are states of a retry
	require.Equal(t, all, r.Compared+r.Left)
	require.Equal(t, masked-(r.Left-notes), r.Masked)
}

func TestThePrototypesRulesGiveItsEpochsWithoutAMask(t *testing.T) {
	runs, err := filepath.Glob(testdata + "mirror/*/run*")
	require.NoError(t, err)
	require.NotEmpty(t, runs)
	for _, run := range runs {
		h := load(t, run)
		for _, name := range []string{"bump-by-ten", "bump-on-stop"} {
			rule, ok := kip.ParseRule(name)
			require.True(t, ok, name)
			for i := range h.setup {
				h.setup[i].command.Lax = h.setup[i].command.Lax.Without(rule)
			}
		}
		r, err := Play(h)
		require.NoError(t, err)
		assert.Empty(t, r.Differences, run)
	}
}
