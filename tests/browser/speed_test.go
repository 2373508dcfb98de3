//go:build full

package browser

import (
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/stretchr/testify/require"
)

// processorTime is how long all processes of the browser have computed, but for the browser's own
// one, which serves the test.
func processorTime(t testing.TB) float64 {
	t.Helper()
	r := callBrowser(t, systeminfo.GetProcessInfo)
	sum := 0.0
	for _, p := range r.ProcessInfo {
		if p.Type != "browser" {
			sum += p.CPUTime
		}
	}
	return sum
}

// BenchmarkIdle measures what all processes of the browser spend in ten seconds at rest.
func BenchmarkIdle(b *testing.B) {
	p := newTab(b, setup{canvas: true}).open(lesson)
	p.say("next")
	p.atRest()
	time.Sleep(2 * time.Second) // what the browser itself tidies up after loading
	before := processorTime(b)
	for b.Loop() {
		time.Sleep(10 * time.Second)
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric((processorTime(b)-before)/float64(b.N), "cpu-s/10s")
}

// BenchmarkIssue measures how long it takes to build a picture and issue it to WebGL. The first
// one of each kind also rasterises letters and is left out.
func BenchmarkIssue(b *testing.B) {
	p := newTab(b, setup{canvas: true}).open("en/compaction/")
	p.say("end")
	p.atRest()
	for b.Loop() {
		p.say("begin")
		p.atRest()
		p.say("speed 4", "play")
		p.await("some pictures", "highwater.last.beat > 2")
		eval[map[string]float64](p, "highwater.cost()")
		p.await("the end", "!highwater.last.playing")
		cost := eval[map[string]float64](p, "highwater.cost()")
		require.Positive(b, cost["pictures"])
		b.ReportMetric(cost["mean"], "mean-ms")
		b.ReportMetric(cost["longest"], "longest-ms")
	}
	b.ReportMetric(0, "ns/op")
}

// BenchmarkFirstPicture measures how long a reader waits, with a cold and with a warm cache.
func BenchmarkFirstPicture(b *testing.B) {
	p := newTab(b, setup{canvas: true, pixels: true})
	for b.Loop() {
		call(p, network.ClearBrowserCache, cdp.Empty{})
		for _, cache := range []string{"cold", "warm"} {
			p.open(lesson + "?" + cache)
			b.ReportMetric(
				eval[float64](p, `performance.getEntriesByName("first-picture")[0].startTime`),
				cache+"-ms")
		}
	}
	b.ReportMetric(0, "ns/op")
}
