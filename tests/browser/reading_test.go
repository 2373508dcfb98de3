//go:build full

package browser

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/cdproto/fetch"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
)

// visibleControls names every control of the page, also below the fold. Each answer counts.
const visibleControls = `[...document.querySelectorAll("a[href], button, select, input, summary")]
	.filter((e) => e.checkVisibility({ visibilityProperty: true }))
	.filter((e) => !e.closest(".home, .parts, #part, #task-actions"))
	.map((e) => e.id || e.textContent)`

// cutText names the panels whose text does not fit, or lies under the transport bar. In the
// sandbox, the verdict and its cause must be on screen, and the page may scroll to what follows.
const cutText = `["now", "deeds"].filter((id) => {
	const e = document.getElementById(id);
	const bar = document.getElementById("transport").getBoundingClientRect();
	const [words, limit] = highwater.last.sandbox ?
		[document.getElementById("caption"), innerHeight] : [e, bar.top];
	return e.scrollHeight > e.clientHeight + 1 ||
		id === "now" && words.getBoundingClientRect().bottom > limit + 1;
})`

func (p *tab) visible(selector string) bool {
	p.t.Helper()
	return eval[bool](p, visibility(selector))
}

func (p *tab) text(selector string) string {
	p.t.Helper()
	return eval[string](p, fmt.Sprintf(`document.querySelector(%q).textContent`, selector))
}

// clickAndWait clicks, and waits for the status that follows.
func (p *tab) clickAndWait(selector string) {
	p.t.Helper()
	version := status[int](p, "v")
	p.click(selector)
	p.await(selector, fmt.Sprintf("highwater.last.v > %d", version))
}

func TestAReaderSeesFewControls(t *testing.T) {
	for i, size := range []struct {
		setup
		most int
	}{{setup{w: 1440, h: 900}, 10}, {setup{w: 1366, h: 650}, 10}, {setup{w: 760, h: 460}, 10},
		{setup{w: 390, h: 844, touch: true}, 8}} {
		t.Run(fmt.Sprint(size.w), func(t *testing.T) {
			p := warm(t, size.setup, "ru/segments/#motion=none")
			for j, id := range []string{"segments", "retention", "lost-response",
				"deleted-comes-back", "drill"} {
				if !size.touch && !suite.InSample(i+j, 3) {
					continue
				}
				p.say("lesson " + id)
				p.await(id, fmt.Sprintf("highwater.last.lesson === %q", id))
				for !status[bool](p, "atEnd") {
					at := id + "/" + status[string](p, "stop")
					controls := eval[[]string](p, visibleControls)
					assert.LessOrEqual(t, len(controls), size.most, "%s: %q", at, controls)
					assert.Subset(t, controls, []string{"Назад", "Далее", "playhead"})
					assert.NotContains(t, controls, "experiment", at)
					assert.Equal(t, !p.visible("#question .asked"), p.visible("#caption"), at)
					p.assertHidden("#heading", "%s: Next has led to advice", at)
					assertValue(p, []string{}, cutText, at)
					p.clickAndWait("#buttons .next")
				}
				assert.NotEmpty(t, status[string](p, "headline"), id)
				p.assertHidden("#action-bar", "a task offers its own actions")
				if size.touch { // the task's picture comes first, and the takeaway needs scrolling
					p.assertOnScreen("#caption, #goals button")
				} else {
					assertValue(p, []string{}, cutText, id)
				}
			}
		})
	}
}

func TestControlsAppearOnRequestAndAfterAnAction(t *testing.T) {
	p := warm(t, setup{}, "en/deleted-comes-back/#at=back&motion=none")
	p.atRest()
	const all = "#action-bar button, #undo, #share, #buttons button, #more"
	next := p.box("#buttons .next")
	p.experiment()
	p.assertOnScreen(all)
	assert.Equal(t, next, p.box("#buttons .next"), "Next stays under the pointer")
	p.clickAndWait("#experiment")
	p.assertHidden("#undo")

	p.atRest()
	p.point(mirror(t, "lang en", "lesson deleted-comes-back", "seek stop=back"), "select b1")
	p.clickMenuItem("kill")
	p.await("the action", "highwater.last.fork")
	p.clickAndWait("#undo")
	p.assertOnScreen(all)
}

func TestAnEmbeddedFigureShowsItsControlsOnRequest(t *testing.T) {
	p := newTab(t, setup{w: 390, h: 660}).open("en/compaction/#at=pass&ui=figure")
	assert.LessOrEqual(t, len(eval[[]string](p, visibleControls)), 8)
	p.resize(setup{w: 760, h: 660})
	assert.LessOrEqual(t, len(eval[[]string](p, visibleControls)), 10)
	p.experiment()
	p.assertOnScreen("#action-bar button, #undo, #share, #buttons .play, #more")
	p.open("en/compaction/#at=pass&ui=lab")
	p.assertOnScreen("#action-bar button, #undo, #share, #buttons .play")
	p.assertHidden("#experiment")
}

func TestStopsAndChoicesWhileReading(t *testing.T) {
	p := warm(t, setup{}, "en/index/#at=setting&motion=none")
	p.assertHidden("#caption-choices")
	x, y := p.box("#ticks span:nth-child(4)").mid()
	p.drag([][2]float64{{x + 20, y}}, func(int) {})
	p.await("the nearest stop", `highwater.last.stop === "offset"`)
	assert.Contains(t, p.text("#caption-choices"), "index.interval.bytes")
	caption := p.text("#caption")
	p.clickAndWait("#caption-choices [aria-pressed=false]")
	assert.NotEqual(t, caption, p.text("#caption"))
	assertStatus(p, "offset", "stop")
	p.assertHidden("#undo")
}

func TestSandboxTextIsNotCut(t *testing.T) {
	for _, size := range []setup{{}, {w: 1366, h: 650}, {w: 760, h: 460},
		{w: 390, h: 844, touch: true}} {
		p := warm(t, size, "ru/sandbox/#motion=none")
		assert.False(t, p.visible("#quest"))
		for _, line := range []string{"variant challenge-deleted-key", "jump 1h", "select b1"} {
			p.say(line, "pause")
			p.atRest()
			assertValue(p, []string{}, cutText, "%s at %d", line, size.w)
		}
	}
}

// holdSimulator keeps the simulator from loading until release is called.
func (p *tab) holdSimulator() (release func()) {
	listening, giveUp := context.WithCancel(p.ctx)
	events := chromedp.Events(listening, fetch.RequestPaused)
	call(p, fetch.Enable, fetch.EnableParams{
		Patterns: []*fetch.RequestPattern{{URLPattern: "*.wasm"}}})
	return func() {
		defer time.AfterFunc(patience, giveUp).Stop()
		for _, err := range events {
			require.NoError(p.t, err, "waiting for the simulator's request")
			break
		}
		// This lets every held request go on. One may belong to a page that has since been left.
		call(p, fetch.Disable, struct{}{})
	}
}

func TestStillsDoNotStandInForAnotherScenario(t *testing.T) {
	p := newTab(t, setup{})
	release := p.holdSimulator()
	p.visit(siteURL + "en/deleted-comes-back/#at=back&set.outage=6h&ui=player")
	p.await("the page's script", "window.highwater")
	assert.False(t, p.visible("#caption") || p.visible("#still") || p.visible("#poster"))

	p.visit(siteURL + "en/deleted-comes-back/#at=back&variant=coordinated&ui=player")
	p.await("the variant's own still", visibility(`#poster [src^="back.coordinated."]`))
	release()
	p.await("the simulator", loaded)
	assertStatus(p, "coordinated", "variant")
	p.assertHidden("#poster")
}
