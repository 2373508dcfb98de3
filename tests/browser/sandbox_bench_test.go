//go:build full

package browser

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// keepMemory remembers the program's WebAssembly memory.
const keepMemory = `for (const name of ["instantiate", "instantiateStreaming"]) {
	const original = WebAssembly[name];
	WebAssembly[name] = async (...args) => {
		const result = await original(...args);
		window.programMemory = (result.instance ?? result).exports.mem;
		return result;
	};
}`

// timeToPicture is the time in milliseconds from a command until its first frame has been painted.
func (p *tab) timeToPicture(command string) float64 {
	return p.timeToPictureOf(fmt.Sprintf("highwater.say(%q)", command))
}

func (p *tab) timeToPictureOf(script string) float64 {
	p.do(fmt.Sprintf(`{
		window.latency = 0;
		const { show } = highwater.host, start = performance.now();
		%s;
		highwater.host.show = (svg) => {
			highwater.host.show = show;
			show(svg);
			setTimeout(() => { window.latency = performance.now() - start; });
		};
	}`, script))
	p.await(script, "window.latency > 0")
	time.Sleep(300 * time.Millisecond)
	require.Empty(p.t, eval[string](p, `highwater.last.console.error ?? ""`))
	return eval[float64](p, "window.latency")
}

func (p *tab) meanFrameTime() float64 {
	eval[map[string]float64](p, "highwater.cost()")
	time.Sleep(5 * time.Second)
	return eval[map[string]float64](p, "highwater.cost()")["mean"]
}

func BenchmarkSandboxActions(b *testing.B) {
	p := newTab(b, setup{pixels: true}).open("en/sandbox/")
	for b.Loop() {
		p.say("lesson sandbox")
		time.Sleep(2 * time.Second)
		slowest := 0.0
		for _, command := range []string{"kill b1", "start b1", "stop b2", "start b2", "add topic",
			"add consumer", "wait 10s"} {
			took := p.timeToPicture(command)
			b.Logf("%s: %.0f ms", command, took)
			slowest = max(slowest, took)
		}
		b.ReportMetric(slowest, "slowest-action-ms")
		b.ReportMetric(p.timeToPicture("jump 1d"), "day-ms")
		p.say("cut b1 b3", "cut shop b3")
		b.ReportMetric(p.timeToPicture("jump 1d"), "day-with-cuts-ms")
	}
	b.ReportMetric(0, "ns/op")
}

// BenchmarkSandboxHalfHour plays 30 simulated minutes at speed 8, which takes about four minutes.
func BenchmarkSandboxHalfHour(b *testing.B) {
	p := newTab(b, setup{pixels: true, before: keepMemory}).open("en/sandbox/")
	for b.Loop() {
		p.say("lesson sandbox", "stop b3", "start b3", "wait 30s")
		p.meanFrameTime() // warms up the compiler
		b.ReportMetric(p.meanFrameTime(), "first-frame-ms")
		p.say("speed 8")
		for !eval[bool](p, `/at=~3\dm/.test(highwater.last.link)`) {
			require.True(b, status[bool](p, "playing"))
			time.Sleep(time.Second)
		}
		p.say("speed 1")
		b.ReportMetric(p.meanFrameTime(), "last-frame-ms")
		b.ReportMetric(eval[float64](p,
			"(programMemory.buffer.byteLength + performance.memory.totalJSHeapSize) / 1e6"),
			"heaps-MB")
		b.ReportMetric(p.timeToPicture("kill b1"), "action-ms")
		b.ReportMetric(p.timeToPicture("undo"), "undo-ms")
		link, tables := status[string](p, "link"), status[any](p, "tables")
		b.ReportMetric(float64(len(link)), "link-chars")
		b.ReportMetric(p.timeToPicture("link "+link), "reopen-ms")
		require.Equal(b, tables, status[any](p, "tables"))
	}
	b.ReportMetric(0, "ns/op")
}

// BenchmarkRunAgain opens a ten-minute history from its link, so nothing has been tried before.
func BenchmarkRunAgain(b *testing.B) {
	p := newTab(b, setup{pixels: true}).open("en/sandbox/")
	p.say("kill b1", "wait 1m", "start b1", "wait 9m", "pause")
	link := status[string](p, "link")
	until := func(start time.Time, condition string) float64 {
		for !eval[bool](p, "Boolean("+condition+")") {
			time.Sleep(20 * time.Millisecond)
		}
		return float64(time.Since(start).Milliseconds())
	}
	const listed = `highwater.last.incident.again?.choices.length &&
		!highwater.last.incident.again.working`
	reopen := func() {
		p.say("variant zones", "kill b2", "wait 20s", "pause")
		until(time.Now(), listed)
		p.say("link " + link)
		until(time.Now(), `highwater.last.variant === "defaults" &&
			highwater.last.incident.again?.working`)
	}
	for b.Loop() {
		reopen()
		start := time.Now()
		b.ReportMetric(until(start, "highwater.last.incident.again?.choices.length"), "first-ms")
		b.ReportMetric(until(start, listed), "list-ms")
		b.ReportMetric(p.timeToPicture("again acks=1"), "listed-comparison-ms")
		reopen()
		b.ReportMetric(p.timeToPicture("again acks=1"), "first-comparison-ms")
	}
	b.ReportMetric(0, "ns/op")
}

// percentile95 sorts the times, and returns the one that 19 in 20 do not exceed.
func percentile95(times []float64) float64 {
	slices.Sort(times)
	return times[(len(times)*19+19)/20-1]
}

// BenchmarkPressesAndEdits measures the sandbox's start: 40 presses, the frames of the running
// clock, and ten edits of two minutes at one record a second.
func BenchmarkPressesAndEdits(b *testing.B) {
	const edited = "# Edited\ncluster brokers=3 latency=300ms\ntopic orders replicas=3\n" +
		"producer shop linger.ms=%d\ntraffic shop orders every=1s customers\nclock 2m"
	const watchFrames = `window.gaps = []; { let last;
		const next = (now) => { if (last) gaps.push(now - last); last = now;
			browsersFrame(next); };
		browsersFrame(next); }`
	// The page replaces that function with its own.
	const keepRequest = `window.browsersFrame = requestAnimationFrame.bind(window);`
	p := newTab(b, setup{pixels: true, before: keepRequest}).open("en/open/#lesson=lines")
	time.Sleep(3 * time.Second)
	for b.Loop() {
		var presses, edits []float64
		for range 8 {
			for _, command := range []string{"slow b2 by=5s", "slow b2 by=0s", "kill b3",
				"start b3 async", "send shop orders customers=(bob)"} {
				presses = append(presses, p.timeToPicture("do "+command))
			}
		}
		b.ReportMetric(percentile95(presses), "press-p95-ms")
		p.do(watchFrames)
		time.Sleep(10 * time.Second)
		require.True(b, status[bool](p, "playing"))
		b.ReportMetric(percentile95(eval[[]float64](p, "gaps")), "frame-p95-ms")
		for i := range 10 {
			p.do(historyLines + " = " + strconv.Quote(fmt.Sprintf(edited, i)))
			const run = `document.getElementById("history-run").click()`
			edits = append(edits, p.timeToPictureOf(run))
		}
		b.ReportMetric(slices.Max(edits), "slowest-edit-ms")
		slices.Sort(edits)
		b.ReportMetric(edits[len(edits)/2], "median-edit-ms")
	}
	b.ReportMetric(0, "ns/op")
}

// BenchmarkLongWaits presses "+1 hour" and "+1 day" by their keys, five times each, in the
// sandbox's start. The traffic goes on through both.
func BenchmarkLongWaits(b *testing.B) {
	p := newTab(b, setup{pixels: true}).open("en/open/#lesson=lines")
	time.Sleep(3 * time.Second)
	for b.Loop() {
		for _, wait := range []struct{ code, line, metric string }{
			{code: "KeyH", line: "jump 1h thin=15s", metric: "slowest-hour-ms"},
			{code: "KeyD", line: "jump 1d thin=6m", metric: "slowest-day-ms"},
		} {
			press := fmt.Sprintf(`document.body.dispatchEvent(new KeyboardEvent("keydown",
				{ code: %q, bubbles: true }))`, wait.code)
			var times []float64
			for range 5 {
				times = append(times, p.timeToPictureOf(press))
			}
			require.Equal(b, 5, strings.Count(eval[string](p, historyLines), wait.line))
			b.ReportMetric(slices.Max(times), wait.metric)
			for range times {
				p.say("undo")
			}
		}
	}
	b.ReportMetric(0, "ns/op")
}
