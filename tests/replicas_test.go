package tests

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/lesson"
	"highwater/core/world"
)

// TestReplicasOfALiveCluster: at the stops of the lessons on replicas every broker has the log end,
// the high watermark, the leader epochs and the readable offsets that it had at the same place of
// the history that a live cluster left.
func TestReplicasOfALiveCluster(t *testing.T) {
	const c3 = "C3-abort-marker-missed-tv2/run1/"
	const c4 = "C4-commit-marker-missed-lso-stuck-tv2/run1/"
	forbidden := lesson.Setting{Name: "unclean", Value: "false"}
	for _, x := range []struct {
		lesson, stop, dump string
		own                []lesson.Setting
	}{
		{"high-watermark", "stuck", "A4-min-isr/run1/02-acks1-accepted-hw-still", nil},
		{"high-watermark", "back", "A4-min-isr/run1/03-isr-two", nil},
		{"leader-change", "alone", "A2-leader-killed-acks1-lost/run1/02-unreplicated", nil},
		{"leader-change", "elected", "A2-leader-killed-acks1-lost/run1/03-b2-leads", nil},
		{"leader-change", "two", "A2-leader-killed-acks1-lost/run1/04-b2-leads-written", nil},
		{"leader-change", "cut", "A2-leader-killed-acks1-lost/run1/05-b1-back-truncated", nil},
		{"unclean-election", "alone", "A3-unclean/run1/01-alone-a3-p", nil},
		{"unclean-election", "elected", "A3-unclean/run1/03-unclean-elected-a3-p", nil},
		{"unclean-election", "written", "A3-unclean/run1/05-written-a3-p", nil},
		{"unclean-election", "back", "A3-unclean/run1/06-b1-back-a3-p", nil},
		{"unclean-election", "elected", "A3-unclean/run1/04-forbidden-a3-q",
			[]lesson.Setting{forbidden}},
		{"aborted-becomes-committed", "open", c3 + "01-open-everywhere", nil},
		{"aborted-becomes-committed", "aborted", c3 + "02-aborted-then-committed", nil},
		{"aborted-becomes-committed", "first-pass", c3 + "03-after-pass-1", nil},
		{"aborted-becomes-committed", "forgotten", c3 + "05-after-pass-3", nil},
		{"stuck-lso", "forgotten", c4 + "05-after-pass-3", nil},
		{"in-sync-is-safe", "waits", "C7-in-sync-replica-is-safe/run1/01-b3-behind-in-isr", nil},
		{"in-sync-is-safe", "caught", "C7-in-sync-replica-is-safe/run1/02-b3-caught-up", nil},
	} {
		l, err := openLesson(x.lesson)
		require.NoError(t, err)
		r, err := l.Play("", x.own)
		require.NoError(t, err)
		got := standing(t, tale{t: t, r: r, run: r.Timeline}.at(x.stop))
		assert.Equal(t, recorded(t, x.dump), got, "%s at %s", x.lesson, x.stop)
	}
}

// standing is what matters of every replica, in the words of the recordings.
func standing(t *testing.T, w *world.World) (out []string) {
	for _, b := range w.Brokers() {
		l := b.Replicas[0].Log
		state := "up"
		switch {
		case !b.Up:
			state = "down"
		case b.Paused:
			state = "paused"
		}
		out = append(out, fmt.Sprintf("%s state %s leo=%d", b.ID, state, l.EndOffset))
		if state == "up" {
			line := fmt.Sprintf("%s hw=%d reads", b.ID, l.HW)
			for _, r := range readable(t, l) {
				line += fmt.Sprint(" ", r.offset)
			}
			out = append(out, line)
		}
		for _, e := range l.Epochs.Entries {
			out = append(out, fmt.Sprintf("%s epoch %d start=%d", b.ID, e.Epoch, e.StartOffset))
		}
	}
	return out
}

// recorded is the same of a dump.
func recorded(t *testing.T, dump string) (out []string) {
	text, err := os.ReadFile(filepath.Join("testdata", "cluster", dump+".txt"))
	require.NoError(t, err)
	hw := ""
	for _, line := range strings.Split(string(text), "\n") {
		f := strings.Fields(line)
		switch {
		case len(f) < 3:
		case f[1] == "state", f[1] == "epoch":
			out = append(out, line)
		case f[1] == "fetch":
			hw = f[2]
		case f[1] == "sees" && f[2] == "read_uncommitted":
			line := f[0] + " " + hw + " reads"
			for _, r := range f[3:] {
				offset, _, _ := strings.Cut(r, ":")
				line += " " + offset
			}
			out = append(out, line)
		}
	}
	require.NotEmpty(t, out)
	return out
}
