//go:build full

package browser

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/cdproto/performance"
)

// timeToTable runs a history, and measures until the page has its table, in milliseconds.
func (p *tab) timeToTable(text string) (elapsed, cpu float64) {
	// An edit keeps the title, and with it the open table.
	text = "# " + status[string](p, "title") + "\n" + text
	if !eval[bool](p, `fates.checkVisibility()`) {
		p.say("steps records")
	}
	p.await("rest", "highwater.resting()")
	call(p, performance.Enable, performance.EnableParams{})
	before := p.cpuMS()
	elapsed = eval[float64](p, fmt.Sprintf(`new Promise((done) => {
		%s = %q;
		const start = performance.now();
		new MutationObserver((_, watch) => {
			if (!fates.querySelector("table")) return;
			watch.disconnect();
			done(performance.now() - start);
		}).observe(fates, { childList: true });
		document.getElementById("history-run").click();
	})`, historyLines, text))
	return elapsed, p.cpuMS() - before
}

// BenchmarkHistoryExamples measures from "Run" to the table, for each example in turn.
func BenchmarkHistoryExamples(b *testing.B) {
	p := openHistory(b, setup{pixels: true})
	examples := status[[]string](p, "history.examples.map((e) => e.text)")
	times := make([][]float64, len(examples))
	var mostCPU float64
	for b.Loop() {
		for i, text := range slices.Backward(examples) { // the first is on screen already
			elapsed, cpu := p.timeToTable(text)
			times[i], mostCPU = append(times[i], elapsed), max(mostCPU, cpu)
		}
	}
	b.ReportMetric(mostCPU, "max-cpu-ms")
	for i, list := range times {
		b.ReportMetric(list[0], fmt.Sprint("first-ms/example-", i+1))
		slices.Sort(list)
		b.ReportMetric(list[len(list)/2], fmt.Sprint("median-ms/example-", i+1))
	}
}

// BenchmarkLongHistory compares 10,000 records with 1,000, once the compiler is warm. A history
// sends one record a second to three replicas. The time is the CPU time of the page's thread, from
// "Run" until the page has the table. The benchmark of that name in viz/app profiles the same
// natively.
func BenchmarkLongHistory(b *testing.B) {
	const watchTasks = `window.longest = 0; new PerformanceObserver((list) => {
		longest = Math.max(longest, ...list.getEntries().map((task) => task.duration));
	}).observe({ type: "longtask" })`
	for _, c := range []struct{ name, setUp, ending string }{
		{"plain", "", ""},
		{"consumer", "\nconsumer c t group=g auto.offset.reset=earliest", ""},
		{"compacted", " cleanup.policy=compact segment.ms=60000", " key=k"},
		{"mirrored", "\ncluster\nmirrormaker mm from=1 on=2 topics=(t)", ""},
	} {
		b.Run(c.name, func(b *testing.B) {
			p := openHistory(b, setup{pixels: true, before: keepMemory})
			p.timeToTable(longHistory(c.setUp, 900) + c.ending)
			p.do(watchTasks)
			for b.Loop() {
				_, few := p.timeToTable(longHistory(c.setUp, 1000) + c.ending)
				elapsed, many := p.timeToTable(longHistory(c.setUp, 10000) + c.ending)
				p.await("rest", "highwater.resting()")
				b.ReportMetric(few, "cpu-ms/1000")
				b.ReportMetric(many, "cpu-ms/10000")
				b.ReportMetric(elapsed, "ms/10000")
				b.ReportMetric(many/few, "ratio")
			}
			b.ReportMetric(eval[float64](p, "longest"), "longest-task-ms")
			b.ReportMetric(eval[float64](p,
				"(programMemory.buffer.byteLength + performance.memory.totalJSHeapSize) / 2 ** 20"),
				"heaps-MiB")
		})
	}
}
