//go:build full

package browser

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

const steppedScene = "/deleted-comes-back/#scene=key-returns&steps=start"

func (p *tab) tapAt(x, y float64) {
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{
		Type: "touchStart", TouchPoints: []*input.TouchPoint{{X: x, Y: y}}})
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{
		Type: "touchEnd", TouchPoints: []*input.TouchPoint{}})
}

func TestAPhoneStepsByTouch(t *testing.T) {
	p := newTab(t, setup{w: 390, h: 844, scale: 1, touch: true}).openAsItIs("ru" + steppedScene)
	p.await("the steps", visibility("#steps-next"))
	v, next, stage := visitor{p, mirror(t, "motion full")}, p.box("#steps-next"), p.box("#stage")
	tap := func(f *draw.Frame, command string) {
		i := slices.IndexFunc(f.Hits, func(h draw.Hit) bool { return h.Line == command })
		require.GreaterOrEqual(t, i, 0, command)
		p.tapAt(stage.X+float64(f.Hits[i].Box.Mid().X), stage.Y+float64(f.Hits[i].Box.Mid().Y))
	}
	for at := 1; !strings.Contains(p.text("#steps-said"), "fetchOffset"); at++ {
		p.tapAt(next.X+next.W/2, next.Y+next.H/2)
		p.await("a step", fmt.Sprint("highwater.last.turn.at === ", at))
		assertValue(p, at+1, `document.querySelectorAll("#steps-list li").length`)
	}
	frame := v.frame()
	p.look("steps-phone")
	p.axeInBothThemes("step by step")
	tap(frame, "steps fields")
	p.await("all fields", `still.textContent.includes("currentLeaderEpoch")`)

	tap(frame, "steps list")
	require.NoError(t, v.twin.Do("steps list"))
	p.await("the diagram", `still.textContent.includes("Контроллер")`)
	earlier := status[int](p, "turn.at") - 1
	tap(v.twin.Frame(frame.W, frame.H), fmt.Sprint("steps to=", earlier))
	p.await("its row", fmt.Sprint("highwater.last.turn.at === ", earlier))

	p.say("steps to=999")
	p.await("the end", "highwater.last.turn.at === highwater.last.turn.last")
	assert.Equal(t, p.text("#part"), p.text("#steps-next"))
	p.tapAt(next.X+next.W/2, next.Y+next.H/2)
	p.await("the text", `location.pathname.includes("/articles/")`)
}

// BenchmarkAPressOfNextStep measures from the press to the first change of the picture.
func BenchmarkAPressOfNextStep(b *testing.B) {
	b.Run("at once", func(b *testing.B) { measurePresses(b, 0) })
	b.Run("after reading", func(b *testing.B) { measurePresses(b, time.Second/2) })
}

func measurePresses(b *testing.B, reading time.Duration) {
	p := newTab(b, setup{pixels: true}).open("en" + steppedScene)
	var times []float64
	for b.Loop() {
		p.await("rest", "highwater.resting()")
		time.Sleep(reading)
		times = append(times, eval[float64](p, `new Promise((done) => {
			const start = performance.now(), { at, last } = highwater.last.turn;
			new MutationObserver((_, watch) => {
				watch.disconnect();
				done(performance.now() - start);
			}).observe(still, { subtree: true, childList: true, attributes: true });
			highwater.say(at < last ? "steps next" : "steps to=0");
		})`))
	}
	slices.Sort(times)
	b.ReportMetric(times[len(times)/2], "median-ms")
	b.ReportMetric(times[len(times)*19/20], "p95-ms")
}

// BenchmarkFiveInFlight measures the frames of the presses in which five requests leave and arrive.
func BenchmarkFiveInFlight(b *testing.B) {
	p := newTab(b, setup{pixels: true}).open("en/five-in-flight/#scene=five-slots&steps=start")
	var gaps []float64
	for press := 0; b.Loop(); press++ {
		p.do(fmt.Sprintf(`highwater.say("steps to=%d")`, press%2))
		p.await("rest", "highwater.resting()")
		gaps = append(gaps, eval[[]float64](p, `new Promise((done) => {
			const times = [], watch = new MutationObserver(() => times.push(performance.now()));
			watch.observe(still, { subtree: true, childList: true, attributes: true });
			highwater.say("steps next");
			const timer = setInterval(() => {
				if (!highwater.resting()) return;
				clearInterval(timer);
				watch.disconnect();
				done(times.slice(1).map((time, i) => time - times[i]));
			}, 200);
		})`)...)
	}
	var total float64
	for _, gap := range gaps {
		total += gap
	}
	slices.Sort(gaps)
	b.ReportMetric(1000*float64(len(gaps))/total, "frames/s")
	b.ReportMetric(gaps[len(gaps)/2], "median-frame-ms")
	b.ReportMetric(gaps[len(gaps)*19/20], "p95-frame-ms")
}
