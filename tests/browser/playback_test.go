//go:build full

package browser

import (
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/performance"
	"github.com/stretchr/testify/assert"
)

// pictureMarkup describes the page's SVG, whatever the order of its attributes.
const pictureMarkup = `[...document.querySelectorAll("#still svg *")].map((e) => [e.tagName,
	e.parentNode.getAttribute("viewBox"), e.children.length || e.textContent, e.style.fill,
	e.style.stroke, ...[...e.attributes].filter((a) => a.name !== "style" && a.value !== "0")
		.map((a) => a.name + "=" + a.value).sort()].join(" "))`

func TestAPictureMadeOfChangesEqualsAFreshOne(t *testing.T) {
	p := warm(t, setup{}, "en/compaction/")
	for _, lines := range [][]string{{"next", "next", "theme dark"},
		{"lesson lost-response", "next", "next", "lang ru", "next"}} {
		for _, line := range lines {
			p.say("speed 4", line)
			p.atRest()
		}
		changed := eval[[]string](p, pictureMarkup)
		assert.Greater(t, len(changed), 10)
		p.visit(eval[string](p, "location.href"))
		p.await("the same moment", loaded)
		p.atRest()
		assert.Equal(t, eval[[]string](p, pictureMarkup), changed)
	}
}

// keepPlaying continues past every stop and question, and starts again at the end.
const keepPlaying = `window.player = setInterval(() => {
	const { playing, question, stopIndex, stops } = highwater.last;
	if (playing) return;
	if (stopIndex === stops.length - 1) highwater.say("begin");
	highwater.say(question?.skip || "play");
}, 120)`

// timeFrames adds up the intervals between frames, leaving out the pauses at stops.
const timeFrames = `
	window.timed = { frames: 0, ms: 0 };
	let previous = 0;
	const { show, still } = highwater.host;
	highwater.host.still = (yes) => { previous = 0; still(yes); };
	highwater.host.show = (changes) => {
		show(changes);
		const now = performance.now();
		if (previous) { timed.frames++; timed.ms += now - previous; }
		previous = now;
	};`

// slowPhone is a tab of 390×844 without a GPU, whose processor is slowed four times.
func slowPhone(b *testing.B) *tab {
	p := newTab(b, setup{w: 390, h: 844, scale: 2, touch: true, pixels: true})
	call(p, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: 4})
	return p
}

// mainThreadTime is in seconds since the first call.
func (p *tab) mainThreadTime() float64 {
	call(p, performance.Enable, performance.EnableParams{})
	metrics := call(p, performance.GetMetrics, cdp.Empty{}).Metrics
	return metrics[slices.IndexFunc(metrics, func(m *performance.Metric) bool {
		return m.Name == "TaskDuration"
	})].Value
}

func BenchmarkPlaybackWithoutGPU(b *testing.B) {
	benchmarkPlayback(b, func(b *testing.B) *tab {
		return newTab(b, setup{pixels: true})
	})
}

func BenchmarkPlaybackOnSlowPhone(b *testing.B) { benchmarkPlayback(b, slowPhone) }

// benchmarkPlayback plays one lesson per screen, ten seconds an iteration.
func benchmarkPlayback(b *testing.B, open func(*testing.B) *tab) {
	for _, id := range []string{"compaction", "lost-response", "high-watermark", "failover",
		"sandbox"} {
		b.Run(id, func(b *testing.B) {
			p := open(b).open("en/" + id + "/")
			p.do(timeFrames + keepPlaying)
			eval[map[string]float64](p, "highwater.cost()")
			start, mainStart := processorTime(b), p.mainThreadTime()
			for b.Loop() {
				time.Sleep(10 * time.Second)
			}
			cost := eval[map[string]float64](p, "highwater.cost()")
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(eval[float64](p, "1000 * timed.frames / timed.ms"), "frames/s")
			b.ReportMetric(cost["mean"], "build-ms/frame")
			b.ReportMetric(1000*(processorTime(b)-start)/cost["pictures"], "cpu-ms/frame")
			b.ReportMetric(1000*(p.mainThreadTime()-mainStart)/cost["pictures"], "main-ms/frame")
		})
	}
}
