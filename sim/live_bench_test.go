//go:build unix

package sim_test

import (
	"strings"
	"testing"
	"time"
)

// BenchmarkJumpDay is the CPU time of "jump 1d" on a running cluster, after each of some faults.
func BenchmarkJumpDay(b *testing.B) {
	for _, fault := range jumpFaults {
		b.Run(fault.name, func(b *testing.B) {
			r := liveCluster(b)
			endure(b, r, strings.Split(fault.lines+";wait 3s", ";")...)
			start := processorTime(b)
			for b.Loop() {
				endure(b, r.Clone(), "jump 1d")
			}
			b.ReportMetric((processorTime(b)-start).Seconds()*1e3/float64(b.N), "cpu-ms/op")
		})
	}
}

// BenchmarkLiveMinute runs a minute at two ages. It reads the counters every second, and clones
// about as often as a timeline does.
func BenchmarkLiveMinute(b *testing.B) {
	for _, age := range []string{"1m", "30m"} {
		b.Run(age, func(b *testing.B) {
			aged := liveCluster(b)
			endure(b, aged, "wait "+age)
			b.ReportAllocs()
			var spent time.Duration
			for b.Loop() {
				b.StopTimer()
				r := aged.Clone()
				endure(b, r, "wait 12s") // a new branch copies each log once
				b.StartTimer()
				spent -= processorTime(b)
				for second := range 60 {
					endure(b, r, "wait 1s")
					r.W.Counters()
					if second%6 == 0 {
						r.Clone()
					}
				}
				spent += processorTime(b)
			}
			b.ReportMetric(spent.Seconds()*1e3/float64(b.N), "cpu-ms/op")
		})
	}
}
