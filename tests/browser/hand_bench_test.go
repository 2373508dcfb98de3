//go:build full

package browser

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"testing"
	"time"

	"highwater/book/course"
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

// eachSite runs a benchmark on the site, and on that of another release if HIGHWATER_BASELINE has
// its address.
func eachSite(b *testing.B, run func(b *testing.B, site string)) {
	b.Run("this", func(b *testing.B) { run(b, siteURL) })
	if baseline := os.Getenv("HIGHWATER_BASELINE"); baseline != "" {
		b.Run("baseline", func(b *testing.B) { run(b, baseline) })
	}
}

// eachFigure shows each figure of the book that matches a selector, with the id f.
func eachFigure(p *tab, site, selector string, use func(name string)) {
	for _, chapter := range course.Builtin().Chapters() {
		if chapter.ID == "design" { // it has no scene, and the baseline lacks it
			continue
		}
		p.visit(site + "en/articles/" + chapter.ID + "/")
		p.await("all figures", `!document.querySelector(".awaited:not(details *)")`)
		p.do(`document.querySelectorAll(".highwater-aside").forEach((aside) => aside.open = true)`)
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
// Each should answer within 100 ms, or in three quarters of the baseline's time.
func BenchmarkHandles(b *testing.B) {
	const limit, shareOfBaseline = 100, 0.75
	times := map[string]map[string]float64{}
	eachSite(b, func(b *testing.B, site string) {
		times[site] = map[string]float64{}
		benchmarkHandles(b, site, times[site])
	})
	for _, name := range slices.Sorted(maps.Keys(times[siteURL])) {
		ms, verdict := times[siteURL][name], "met"
		goal := max(limit, shareOfBaseline*times[os.Getenv("HIGHWATER_BASELINE")][name])
		if ms > goal {
			verdict = "MISSED"
		}
		fmt.Printf("%s: %.0f ms, goal %.0f ms: %s\n", name, ms, goal, verdict)
	}
}

func benchmarkHandles(b *testing.B, site string, byScene map[string]float64) {
	const moves = 20
	p := newTab(b, setup{pixels: true, before: figureProbes + timePicture})
	for b.Loop() {
		slowest := 0.0
		eachFigure(p, site, "[typed]", func(name string) {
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
			slowest, byScene[name] = max(slowest, typical), typical
		})
		b.ReportMetric(slowest, "ms")
	}
	b.ReportMetric(0, "ns/op")
}
