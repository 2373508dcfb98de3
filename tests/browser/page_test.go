//go:build full

package browser

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const lesson = "ru/compaction/"

// TestClick: the keys step, the address names the moment, and coming back to the address comes
// back to the moment.
func TestClick(t *testing.T) {
	p := common(t).experiment()
	p.atRest()
	start := status[int](p, "step")
	p.press(kb.ArrowRight)
	p.await("a step", fmt.Sprintf("highwater.last.step === %d", start+1))
	p.atRest()
	p.press(kb.ArrowRight)
	p.atRest()
	require.Equal(t, start+2, status[int](p, "step"))
	p.press(kb.ArrowLeft)
	p.atRest()
	require.Equal(t, start+1, status[int](p, "step"))

	address := eval[string](p, "location.href")
	caption := eval[string](p, `document.getElementById("caption").textContent`)
	p.visit(address)
	p.await("first picture", loaded)
	p.atRest()
	assertStatus[int](p, start+1, "step")
	assertStatus(p, "compaction", "lesson")
	assertValue(p, caption, `document.getElementById("caption").textContent`)
}

// TestKeys: the keys act while the figure has the focus, by where they lie and not by what they
// write, and leave the console alone.
func TestKeys(t *testing.T) {
	p := common(t)
	p.do(`document.getElementById("stage").focus()`)
	p.press(kb.End)
	p.atRest()
	require.Equal(t, status[int](p, "steps"), status[int](p, "step"))
	p.press(kb.Home)
	p.atRest()
	require.Equal(t, 0, status[int](p, "step"))
	p.press(kb.ArrowRight)
	p.atRest()
	require.Equal(t, 1, status[int](p, "step"))
	p.press(kb.ArrowRight, chromedp.ModifierShift)
	p.atRest()
	stop := status[int](p, "stopIndex")
	require.GreaterOrEqual(t, stop, 0)
	p.press(kb.ArrowRight, chromedp.ModifierShift)
	p.atRest()
	require.Equal(t, stop+1, status[int](p, "stopIndex"))

	for _, sign := range []struct{ layout, code string }{{"German", "Minus"}, {"French", "KeyM"}} {
		p.pressCode(sign.code, "?")
		p.await("the keys in "+sign.layout, `highwater.last.panel === "keys"`)
		p.press(kb.Escape)
		p.await("the panel to close", `!highwater.last.panel`)
		p.do(`document.getElementById("stage").focus()`)
	}
	p.pressCode("Digit3", "№")
	p.await("double speed", "highwater.last.speed === 2")
	p.press(" ")
	p.await("playing", "highwater.last.playing")
	p.press(" ")
	p.atRest()

	at := status[float64](p, "beat")
	p.drawer(true)
	p.do(`document.getElementById("line").focus()`)
	p.press(kb.ArrowLeft)
	p.press("l")
	p.press(" ")
	assertValue(p, "l ", `document.getElementById("line").value`)
	p.atRest()
	assertStatus[float64](p, at, "beat")
}

// TestRange: the range input is the playhead: dragged both ways, and moved by keys.
func TestRange(t *testing.T) {
	p := common(t).experiment()
	p.atRest()
	b := p.box("#playhead")
	_, y := b.mid()
	at := func(share float64) [2]float64 { return [2]float64{b.X + b.W*share, y} }
	var beats []float64
	p.drag([][2]float64{at(0.1), at(0.5), at(0.9), at(0.3)}, func(i int) {
		share := []float64{0.1, 0.5, 0.9, 0.3}[i]
		p.await("the playhead", fmt.Sprintf(`Math.abs(document.getElementById("playhead").value /
			highwater.last.beats - %g) < 0.05 &&
			Math.abs(document.getElementById("playhead").value - highwater.last.beat) < 0.02`,
			share))
		beats = append(beats, status[float64](p, "beat"))
	})
	require.Less(t, beats[0], beats[1])
	require.Less(t, beats[1], beats[2])
	require.Greater(t, beats[2], beats[3])
	total := status[float64](p, "beats")
	assert.InDelta(t, total*0.3, beats[3], total*0.05)

	p.say("begin")
	p.atRest()
	p.do(`document.getElementById("playhead").focus()`)
	p.press(kb.ArrowRight)
	p.await("a step", "highwater.last.step === 1")
	words := eval[string](p, `document.getElementById("playhead").getAttribute("aria-valuetext")`)
	assert.Equal(t, status[string](p, "valueText"), words)
	assert.NotEmpty(t, words)
}

// TestLanguage: one choice changes every word of the page, and a link can ask for it.
func TestLanguage(t *testing.T) {
	p := common(t)
	require.Equal(t, "ru", eval[string](p, "document.documentElement.lang"))
	words := `[...document.querySelectorAll("h1, h2, #caption, #buttons button, #share")]
		.map((e) => e.textContent + (e.getAttribute("aria-label") ?? "")).join(" ")`
	assert.Regexp(t, `[а-яё]`, eval[string](p, words))
	step := status[int](p, "step")
	p.do(`(() => {
		const s = document.getElementById("lang");
		s.value = "en";
		s.dispatchEvent(new Event("change", { bubbles: true }));
	})()`)
	p.await("English", `highwater.last.lang === "en"`)
	assertValue(p, "en", "document.documentElement.lang")
	assert.NotRegexp(t, `[а-яё]`, eval[string](p, words))
	assertStatus[int](p, step, "step")
	p.atRest()
	assert.Contains(t, eval[string](p, "location.hash"), "lang=en")

	q := newTab(t, setup{}).open("#lesson=compaction&lang=ru")
	assertStatus(q, "ru", "lang")
}

// TestTheme: by the system, live, and by link against it.
func TestTheme(t *testing.T) {
	const paper = `getComputedStyle(document.body).backgroundColor`
	p := newTab(t, setup{media: map[string]string{"prefers-color-scheme": "dark"}})
	p.open(lesson + "#lesson=compaction&theme=light")
	assertStatus(p, false, "dark")
	day := eval[string](p, paper)

	p.say("theme auto")
	p.await("the system's theme", "highwater.last.dark")
	assert.NotEqual(t, day, eval[string](p, paper))

	p.prefer("light")
	assertValue(p, day, paper)
}

// TestReducedMotion: the same stops without motion, by the system and by link.
func TestReducedMotion(t *testing.T) {
	stops := func(p *tab) []string {
		return eval[[]string](p, "highwater.last.stops.map((s) => s.id + s.step)")
	}
	full := warm(t, setup{}, lesson+"#speed=4")
	require.False(t, status[bool](full, "reduced"))
	less := newTab(t, setup{media: map[string]string{"prefers-reduced-motion": "reduce"}}).
		open(lesson)
	require.True(t, status[bool](less, "reduced"))
	require.Equal(t, stops(full), stops(less))
	for range 2 {
		for _, p := range []*tab{full, less} {
			p.say("next")
			p.atRest()
		}
		assertStatus[int](less, status[int](full, "step"), "step")
		assertStatus(less, status[string](full, "caption"), "caption")
	}
	full.follow("#lesson=compaction&motion=none")
	assertStatus(full, true, "reduced")
}

// TestConsole: a line, its answer, a wrong line with what would be right, and the lines before.
func TestConsole(t *testing.T) {
	p := common(t)
	p.drawer(true)
	enter := func(line string) {
		p.do(`document.getElementById("line").focus()`)
		p.perform(chromedp.KeyEvent(line + kb.Enter))
		p.await("an answer", fmt.Sprintf("highwater.last.console.line === %q", line))
	}
	enter("help step")
	assert.NotEmpty(t, eval[string](p, `document.getElementById("answer").textContent`))
	enter("stepp")
	wrong := eval[string](p, `document.getElementById("answer").textContent`)
	assert.Contains(t, wrong, "step", "it says what would be right")
	assertValue(p, "true", `document.getElementById("line").ariaInvalid`)
	p.press(kb.ArrowUp)
	assertValue(p, "stepp", `document.getElementById("line").value`)
	p.press(kb.ArrowUp)
	assertValue(p, "help step", `document.getElementById("line").value`)
	p.press(kb.ArrowDown)
	p.press(kb.ArrowDown)
	assert.Empty(t, eval[string](p, `document.getElementById("line").value`))
}

// TestWhy: the answer opens under its question, and says so to those who do not see it.
func TestWhy(t *testing.T) {
	p := warm(t, setup{}, lesson+"#motion=none")
	for range 12 {
		p.say("next")
		p.atRest()
		if status[int](p, "why.length") > 0 {
			break
		}
	}
	require.Positive(t, status[int](p, "why.length"), "no stop of the lesson answers why")
	button := "#why .ask"
	open := fmt.Sprintf(`document.querySelector(%q).getAttribute("aria-expanded")`, button)
	require.Equal(t, "false", eval[string](p, open))
	p.click(button)
	p.await("the answer", "highwater.last.why[0].open")
	require.Equal(t, "true", eval[string](p, open))
	assert.NotEmpty(t, strings.TrimSpace(eval[string](p,
		`document.querySelector("#why .answer").textContent`)))
}

// TestLiveRegion: each step is told in one sentence, at most one a second, and the last one wins;
// moving the playhead by hand is told by the range input instead.
func TestLiveRegion(t *testing.T) {
	p := common(t)
	p.afterTimers(time.Second)
	p.do(`window.announced = [];
		window.began = performance.now();
		window.listener = new MutationObserver(() => announced.push({
			after: performance.now() - began,
			text: document.getElementById("live").textContent,
		}));
		listener.observe(document.getElementById("live"), { childList: true });`)
	defer p.do("listener.disconnect()")
	for step := 1; step <= 6; step++ {
		p.say(fmt.Sprint("seek ", step))
		p.await("the step", fmt.Sprint("highwater.last.step === ", step))
	}
	p.afterTimers(time.Second)
	times := eval[[]float64](p, "announced.map((a) => a.after)")
	require.NotEmpty(t, times)
	for i, after := range times {
		assert.GreaterOrEqual(t, after, 950*float64(i), "announcement %d", i+1)
	}
	last := eval[string](p, "announced.at(-1).text")
	assert.NotRegexp(t, "[`\\[\\]{}]", last, "no marks and no raw keys are read out")

	p.do(`announced.length = 0; document.getElementById("playhead").focus()`)
	p.press(kb.ArrowRight)
	p.await("the next step", "highwater.last.step === 7")
	p.afterTimers(time.Second)
	assert.Zero(t, eval[int](p, "announced.length"))
}

// TestDamagedLinks open the nearest sensible thing and say what could not be read.
func TestDamagedLinks(t *testing.T) {
	for _, hash := range []string{
		"#lesson=no-such-lesson", "#lesson=compaction&at=no-such-stop",
		"#lesson=compaction&j=aAAAA", "#lesson=compaction&v=soon", "en/segments/#%%%&&&===",
	} {
		p := newTab(t, setup{}).open(hash)
		p.expect("no-such-stop.svg")
		assert.NotEmpty(t, status[string](p, "lesson"), hash)
		if strings.HasPrefix(hash, "#") {
			said := eval[string](p, `document.getElementById("alert").textContent`)
			assert.NotEmpty(t, said, hash)
		}
	}
}
