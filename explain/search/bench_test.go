//go:build unix

package search

import (
	"runtime/debug"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/sim/check"
)

// BenchmarkSearch is the rate of a search: every world costs a line, played to its end on three
// brokers, a key, and a look at the invariant. Compacted lines last for days of the world's time;
// lines between two messages last for a millisecond. The rate is one of processor seconds, the
// collector's included.
func BenchmarkSearch(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	for _, c := range []story{
		{name: "days", invariant: check.AbortedStays, faults: "stop=1"},
		{name: "messages", invariant: check.AcknowledgedKept, begins: lagging,
			faults: "kill=1,drop=1"},
	} {
		b.Run(c.name, func(b *testing.B) {
			worlds := 0
			begin := processorTime(b)
			for b.Loop() {
				s := c.begin(b, Options{States: 10_000})
				for !s.Work(100) {
				}
				worlds += s.Progress().States
			}
			b.ReportMetric(float64(worlds)/(processorTime(b)-begin).Seconds(), "worlds/cpu-s")
		})
	}
}

// processorTime is what the program has used so far.
func processorTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
