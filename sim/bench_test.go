//go:build unix

package sim_test

import (
	"runtime"
	"runtime/debug"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/core/key"
	"highwater/sim"
	"highwater/sim/world"
)

// schedules are a breadth-first search over what may happen next: three brokers, a partition with
// three replicas, one producer with a few records under way.
type schedules struct {
	k    key.Key
	seen map[key.Sum]bool
	// worlds are all different ones so far; those before at have been looked at.
	worlds []*world.World
	at     int
	// states counts the successors, equal those that had been seen.
	states, equal int
}

// begin starts the search anew.
func (s *schedules) begin(t testing.TB) {
	r := sim.NewRun()
	for _, text := range []string{"cluster brokers=3 latency=1ms",
		"topic t replicas=3 min.insync.replicas=2", "producer p linger.ms=0",
		"produce p t count=3 value=a%d", "wait 10s", "send p t count=3 value=b%d"} {
		require.NoError(t, give(r, text))
		for {
			if _, more := sim.Next(r); !more {
				break
			}
		}
	}
	s.worlds, s.at, s.seen = []*world.World{r.W}, 0, map[key.Sum]bool{}
}

// next makes everything happen that may happen in the next world, each in a clone of its own.
func (s *schedules) next() {
	w := s.worlds[s.at]
	s.worlds[s.at] = nil
	s.at++
	for _, c := range sim.Enabled(w) {
		next := w.Clone()
		sim.Fire(next, c)
		s.states++
		if sum := next.Key(&s.k); s.seen[sum] {
			s.equal++
		} else {
			s.seen[sum] = true
			s.worlds = append(s.worlds, next)
		}
	}
}

// BenchmarkSuccessor is what a search does for each state that it looks at: clone a world, let
// something happen, and take its key. As a search does, it lets the heap grow to five times what
// lives before it is collected. The rate is one of processor seconds, so that other programs
// disturb it little.
func BenchmarkSuccessor(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	var s schedules
	s.begin(b)
	b.ReportAllocs()
	begin := processorTime(b)
	for b.Loop() {
		if len(s.worlds)-s.at > 5000 {
			s.begin(b)
		}
		s.next()
	}
	b.ReportMetric(float64(s.states)/(processorTime(b)-begin).Seconds(), "states/cpu-s")
	b.ReportMetric(100*float64(s.equal)/float64(s.states), "%equal")
}

// BenchmarkKeptState is what the worlds take that a search has still to look at.
func BenchmarkKeptState(b *testing.B) {
	heap := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	for b.Loop() {
		var s schedules
		s.begin(b)
		before := heap()
		for len(s.worlds)-s.at < 20_000 {
			s.next()
		}
		s.seen = nil
		b.ReportMetric(float64(heap()-before)/float64(len(s.worlds)-s.at), "B/state")
		runtime.KeepAlive(&s)
	}
}

// processorTime is what the program has used so far, the collector's part included.
func processorTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
