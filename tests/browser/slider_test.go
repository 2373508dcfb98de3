//go:build full

package browser

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"highwater/assets"
)

// aboveTick is the point of the strip's bar over the label of a value.
func aboveTick(label string) string {
	return fmt.Sprintf(`[...document.querySelectorAll("#still text")]
		.filter((text) => text.textContent.replace(/\s/g, " ") === %q)
		.map((text) => text.getBoundingClientRect())
		.map((r) => [r.left + r.width / 3, r.top - r.height])[0]`, label)
}

func TestAReleasedOpeningHasASliderThatMovesTheOutcome(t *testing.T) {
	for _, size := range []setup{{w: 1366, h: 650}, {w: 390, h: 844, touch: true}} {
		t.Run(fmt.Sprint(size.w), func(t *testing.T) {
			p := warm(t, size, "en/deleted-comes-back/#route=compaction-bug&at=back"+
				"&opening=on&motion=none")
			p.atRest()
			p.assertOnScreen("#stage, #buttons .next")
			assertStatus(p, "alice = 100", "outcome")
			p.assertVisible("#caption code.key", "the key has its colour")

			p.await("the strip", aboveTick("48 h"))
			p.drag([][2]float64{eval[[2]float64](p, aboveTick("48 h")),
				eval[[2]float64](p, aboveTick("6 h"))}, func(int) {})
			p.await("the shortest outage", "highwater.last.slider.at === 0")
			p.await("its picture", `!document.getElementById("still").textContent.includes("100")`)
			p.await("the link", `location.hash.includes("set.outage=")`)

			p.do(`document.getElementById("slider-range").focus()`)
			p.press(kb.End)
			p.await("the longest outage", `highwater.last.outcome === "alice = 100"`)
			assertStatus(p, "back", "stop", "the key is the slider's alone")

			p.say("seek stop=setting")
			p.atRest()
			assertStatus(p, "", "slider.positions[0].outcome", "the story has yet to tell it")
		})
	}
}

// BenchmarkSlider times each slider of the built-in lessons, from a move to its picture.
func BenchmarkSlider(b *testing.B) {
	p := newTab(b, setup{pixels: true}).open("en/basics/#motion=none")
	for b.Loop() {
		slowest, slowestDrag, slowestArrival := 0.0, 0.0, 0.0
		for _, name := range assets.LessonNames() {
			for _, stop := range mirror(b, "lesson "+name).History().Stops {
				if stop.Slider == "" || stop.Outcome == "" {
					continue
				}
				p.say("lesson " + name)
				p.atRest()
				arrival := p.timeToPicture("seek stop=" + stop.ID)
				time.Sleep(4 * time.Second) // the reader looks at the picture first
				move := 0.0
				for _, line := range status[[]string](p, "slider.positions.map((p) => p.line)") {
					move = max(move, p.timeToPicture(line))
				}
				drag := 0.0
				for _, share := range []string{"0.23", "0.41", "0.58", "0.77", "0.93"} {
					drag = max(drag, p.timeToPicture("slide share="+share))
				}
				fmt.Printf("%s/%s: arrival %.0f ms, slowest move %.0f ms, slowest drag %.0f ms\n",
					name, stop.ID, arrival, move, drag)
				slowestDrag = max(slowestDrag, drag)
				slowest, slowestArrival = max(slowest, move), max(slowestArrival, arrival)
			}
		}
		b.ReportMetric(slowest, "slowest-move-ms")
		b.ReportMetric(slowestDrag, "slowest-drag-ms")
		b.ReportMetric(slowestArrival, "slowest-arrival-ms")
	}
	b.ReportMetric(0, "ns/op")
}
