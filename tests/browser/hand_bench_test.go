//go:build full

package browser

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"

	"highwater/internal/course"
)

// timePicture defines a function that does something, and gives the milliseconds until the figure's
// next report of a moment has been painted. One that changes nothing within a second gives -1.
const timePicture = `;window.timePicture = (act) => new Promise((resolve) => {
	const start = performance.now();
	const before = lastMoment("f")?.link ?? "";
	const keys = (link) => link.replace(/&(at|after)=[^&]*/g, "");
	const listening = new AbortController();
	f.addEventListener("highwater", ({ detail }) => {
		if (detail.type !== "moment" || keys(detail.link) === keys(before)) return;
		listening.abort();
		requestAnimationFrame(() => resolve(performance.now() - start));
	}, { signal: listening.signal });
	setTimeout(() => resolve(-1), 1000);
	act();
});`

// eachFigure shows each figure of the book that matches a selector, with the id f.
func eachFigure(b *testing.B, p *tab, selector string, use func(name string)) {
	site, _ := publish(b, "")
	for _, chapter := range course.Builtin().Chapters() {
		p.visit(site.root + "en/articles/" + chapter.ID + "/")
		for i := range eval[int](p, fmt.Sprintf("document.querySelectorAll(%q).length", selector)) {
			p.do(fmt.Sprintf(`window.f?.removeAttribute("id");
				document.querySelectorAll(%q)[%d].id = "f";
				f.scrollIntoView({ block: "center", behavior: "instant" })`, selector, i))
			p.await("the figure", "f.ready")
			use(eval[string](p, `f.getAttribute("scene") ?? f.getAttribute("lesson")`))
		}
	}
}

// BenchmarkHandles drags each handle of the book to 20 values, and times the second slowest.
func BenchmarkHandles(b *testing.B) {
	const moves = 20
	p := newTab(b, setup{pixels: true, before: figureProbes + timePicture})
	for b.Loop() {
		slowest := 0.0
		eachFigure(b, p, "[typed]", func(name string) {
			if !eval[bool](p, `!!part("f", ".overlay .track")`) {
				return
			}
			time.Sleep(6 * time.Second) // the reader watches it first
			rail := p.partBox(".overlay .track")
			var places [][2]float64
			var times []float64
			for i := range moves + 1 {
				places = append(places, [2]float64{rail.X + rail.W*(0.03+0.047*float64(i)),
					rail.Y + rail.H/2})
			}
			p.do(`window.moved = Promise.resolve(-1); part("f", ".overlay").addEventListener(
				"pointermove", () => { moved = timePicture(() => {}); }, true)`)
			p.drag(places, func(i int) {
				if ms := eval[float64](p, "moved"); i > 0 && ms >= 0 {
					times = append(times, ms)
				}
			})
			slices.Sort(times)
			typical := times[max(len(times)-2, 0)]
			fmt.Printf("%s: %d values, median %.0f ms, all but one %.0f ms\n", name, len(times),
				times[len(times)/2], typical)
			slowest = max(slowest, typical)
		})
		b.ReportMetric(slowest, "ms")
	}
	b.ReportMetric(0, "ns/op")
}

// awaitSimulator waits for a picture without the colour variables of a recording.
func (p *tab) awaitSimulator() {
	p.await("the simulator", `part("f", ".live svg")?.style.length === 0`)
}

// BenchmarkMachinePress makes 20 moves in each machine, and times the slowest.
func BenchmarkMachinePress(b *testing.B) {
	const moves = 20
	p := newTab(b, setup{pixels: true, before: figureProbes + timePicture})
	for b.Loop() {
		slowest := 0.0
		eachFigure(b, p, "[machine]", func(name string) {
			p.awaitSimulator()
			var times []float64
			for i := range moves {
				time.Sleep(400 * time.Millisecond)
				times = append(times, eval[float64](p, fmt.Sprintf(`timePicture(() => {
					const all = f.shadowRoot.querySelectorAll(".moves button:not([aria-pressed])");
					all[%d %% all.length].click();
				})`, 7*i)))
			}
			slices.Sort(times)
			fmt.Printf("%s: median %.0f ms, slowest %.0f ms\n", name, times[moves/2],
				times[moves-1])
			slowest = max(slowest, times[moves-1])
		})
		b.ReportMetric(slowest, "ms")
	}
	b.ReportMetric(0, "ns/op")
}

// countFrames gives the page's frames a second, over five seconds.
const countFrames = `new Promise((resolve) => {
	const start = performance.now();
	let frames = 0;
	const count = (now) => now - start < 5000 ? (frames++, requestAnimationFrame(count))
		: resolve(1000 * frames / (now - start));
	requestAnimationFrame(count);
})`

// BenchmarkMachineOnSlowPhone is to be compared with BenchmarkPlaybackOnSlowPhone.
func BenchmarkMachineOnSlowPhone(b *testing.B) {
	p := slowPhone(b)
	call(p, page.AddScriptToEvaluateOnNewDocument,
		page.AddScriptToEvaluateOnNewDocumentParams{Source: figureProbes})
	for b.Loop() {
		least := 60.0
		eachFigure(b, p, "[machine]", func(name string) {
			p.awaitSimulator()
			p.do(`window.presses = setInterval(() => part("f", ".moves button").click(), 1000)`)
			rate := eval[float64](p, countFrames)
			p.do("clearInterval(presses)")
			fmt.Printf("%s: %.0f frames/s\n", name, rate)
			least = min(least, rate)
		})
		b.ReportMetric(least, "frames/s")
	}
	b.ReportMetric(0, "ns/op")
}
