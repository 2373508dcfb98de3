//go:build full

package browser

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

// BenchmarkFollowInAGame follows one order after another in a game of two minutes.
func BenchmarkFollowInAGame(b *testing.B) {
	p := newTab(b, setup{pixels: true}).open("en/#v=15&lesson=machine-acks&moves=2m&steps=start")
	var times []float64
	for b.Loop() {
		times = append(times, p.timeToPicture(fmt.Sprint("steps follow=@", 2+len(times)%20)))
	}
	slices.Sort(times)
	b.ReportMetric(times[len(times)/2], "median-ms")
	b.ReportMetric(times[(len(times)-1)*19/20], "p95-ms")
}

// BenchmarkFollowForHalfAnHour follows a record from the sandbox's first minute to its end.
func BenchmarkFollowForHalfAnHour(b *testing.B) {
	p := newTab(b, setup{pixels: true, before: keepMemory}).open("en/sandbox/")
	for b.Loop() {
		p.say("lesson sandbox", "produce shop orders key=dave value=first")
		p.await("the clock", `/at=~/.test(highwater.last.link)`)
		p.timeToPicture("link " +
			eval[string](p, `highwater.last.link.replace(/at=~[^&]*/, "at=~30m")`))
		start := time.Now()
		b.ReportMetric(p.timeToPicture("steps follow=dave=first"), "progress-ms")
		p.await("the record's story", "highwater.last.turn.last > 0")
		b.ReportMetric(time.Since(start).Seconds(), "story-s")
		b.ReportMetric(eval[float64](p,
			"(programMemory.buffer.byteLength + performance.memory.totalJSHeapSize) / 2 ** 20"),
			"heaps-MiB")
	}
}
