//go:build full

package browser

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/course"
)

// timeScrolling scrolls a chapter's first sections at a reader's pace, and notes the length of each
// frame in which a figure moves. In a release without cues, it presses each figure's play button.
const timeScrolling = `{
	const pixelsPerSecond = 120, frames = [];
	const figures = [...document.querySelectorAll("highwater-figure:not(details *)")].slice(0, 3);
	const end = scrollY + figures.at(-1).getBoundingClientRect().bottom;
	const hasCues = !!document.querySelector("[data-highwater-cue]");
	let start, last;
	const frame = (now) => {
		start ??= now;
		const moves = figures.some((f) => f.shadowRoot.querySelector(".play[data-state=playing]"));
		if (moves && last) frames.push(now - last);
		const inView = figures.find((f) => f.view.inView);
		if (!moves && !hasCues) inView?.shadowRoot.querySelector(".play").click();
		last = now;
		const top = (now - start) / 1000 * pixelsPerSecond;
		scrollTo({ top, behavior: "instant" });
		if (top < end) requestAnimationFrame(frame);
		else window.timed = frames;
	};
	requestAnimationFrame(frame);
}`

// BenchmarkScrolling reports the length that 19 of 20 frames keep to, while the page scrolls and a
// figure moves. It goes through the first sections of chapter 5 at 120 pixels a second.
func BenchmarkScrolling(b *testing.B) {
	eachSite(b, func(b *testing.B, site string) {
		for _, s := range []setup{laptop(), {w: 1440, h: 850}} {
			b.Run(fmt.Sprint(s.w), func(b *testing.B) {
				s.pixels, s.before = true, savingData
				p := newTab(b, s)
				var frames []float64
				for b.Loop() {
					p.visit(site + "en/articles/compaction-bug/")
					p.await("all figures", `!document.querySelector(".awaited:not(details *)")`)
					p.do(timeScrolling)
					p.await("half of the way", "scrollY > 1500 || window.timed")
					p.await("the end", "window.timed")
					frames = append(frames, eval[[]float64](p, "timed")...)
				}
				require.NotEmpty(b, frames)
				slices.Sort(frames)
				b.ReportMetric(frames[len(frames)*19/20], "ms-19-of-20")
				b.ReportMetric(float64(len(frames)), "frames")
				b.ReportMetric(0, "ns/op")
			})
		}
	})
}

// BenchmarkChapterHeights reports how long each chapter is, and how often its text jumps while a
// phone flicks through it. It needs sites that are already built.
func BenchmarkChapterHeights(b *testing.B) {
	eachSite(b, func(b *testing.B, site string) {
		for _, chapter := range course.Builtin().Chapters() {
			for _, s := range []setup{laptop(), phone()} {
				b.Run(fmt.Sprintf("%s/%d", chapter.ID, s.w), func(b *testing.B) {
					s.before, s.media = shiftProbe+savingData+stillProbes, reducedMotion()
					p := newTab(b, s)
					for b.Loop() {
						p.visit(site + "en/articles/" + chapter.ID + "/")
						p.await("the first figure", firstFigure+".ready")
						p.do("shifts.length = 0")
						for flick := flicks(1); s.touch && eval[bool](p, flick()); {
							p.afterFrames(2)
							p.await("the stills in view", "hasLoaded()")
						}
					}
					b.ReportMetric(eval[float64](p, "document.documentElement.scrollHeight"), "px")
					b.ReportMetric(eval[float64](p, "shifts.length"), "jumps")
					b.ReportMetric(0, "ns/op")
				})
			}
		}
	})
}
