package tests

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/world"
)

// TestReplicasOfALiveCluster: at the stops of the lessons on replicas every broker has the log end,
// the high watermark, the leader epochs and the readable offsets that it had at the same place of
// the history that a live cluster left.
func TestReplicasOfALiveCluster(t *testing.T) {
	const c3 = "C3-abort-marker-missed-tv2/run1/"
	const c4 = "C4-commit-marker-missed-lso-stuck-tv2/run1/"
	for _, x := range []struct{ lesson, stop, dump string }{
		{"high-watermark", "stuck", "A4-min-isr/run1/02-acks1-accepted-hw-still"},
		{"high-watermark", "back", "A4-min-isr/run1/03-isr-two"},
		{"aborted-becomes-committed", "open", c3 + "01-open-everywhere"},
		{"aborted-becomes-committed", "aborted", c3 + "02-aborted-then-committed"},
		{"aborted-becomes-committed", "first-pass", c3 + "03-after-pass-1"},
		{"aborted-becomes-committed", "forgotten", c3 + "05-after-pass-3"},
		{"stuck-lso", "forgotten", c4 + "05-after-pass-3"},
		{"in-sync-is-safe", "waits", "C7-in-sync-replica-is-safe/run1/01-b3-behind-in-isr"},
		{"in-sync-is-safe", "caught", "C7-in-sync-replica-is-safe/run1/02-b3-caught-up"},
	} {
		got := standing(t, tell(t, x.lesson, "").at(x.stop))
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
