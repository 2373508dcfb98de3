//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// shiftProbe notes each layout shift: when it came, what moved, and from where to where.
const shiftProbe = `
	window.shifts = [];
	new PerformanceObserver((list) => {
		const box = (r) => [r.x, r.y, r.width, r.height].map(Math.round).join();
		for (const { value, startTime, sources } of list.getEntries()) {
			const moved = sources.map(({ node, previousRect, currentRect }) => [
				(node?.outerHTML ?? node?.textContent)?.slice(0, 80),
				box(previousRect), "to", box(currentRect)].join(" "));
			shifts.push([value, "at", Math.round(startTime), "ms:", ...moved].join(" "));
		}
	}).observe({ type: "layout-shift", buffered: true });`

// figureProbes notes the events and layout shifts of a host page. part finds a part of a figure.
const figureProbes = shiftProbe + `
	window.heard = [];
	addEventListener("highwater", (e) => {
		const figure = e.target; // a test may name it only after its first events
		heard.push({ get id() { return figure.id; }, ...e.detail });
	});
	window.part = (id, selector) => document.getElementById(id).shadowRoot.querySelector(selector);
	window.lastMoment = (id) => heard.findLast((m) => m.id === id && m.type === "moment");`

const frameCount = `document.querySelectorAll("iframe").length`

const tall = `<div style="height:300vh"></div>`

func reducedMotion() map[string]string {
	return map[string]string{"prefers-reduced-motion": "reduce"}
}

// hostPage opens a page with figures, on another origin than the site's.
func hostPage(t *testing.T, s setup, body string) *tab {
	s.before = figureProbes
	p := newTab(t, s)
	p.visit(newStaticHost(t, t.TempDir()).post(
		`<script defer src="` + siteURL + `embed.js"></script>` + body))
	return p
}

// figureTag is a figure of the lesson deleted-comes-back.
func figureTag(id, attributes string) string {
	return fmt.Sprintf(`<highwater-figure id=%q lesson="deleted-comes-back" %s></highwater-figure>`,
		id, attributes)
}

func (p *tab) awaitStop(id, stop string) {
	p.t.Helper()
	p.await(id+" at "+stop, fmt.Sprintf(
		`new URLSearchParams(lastMoment(%q)?.link).get("at") === %q`, id, stop))
}

func (p *tab) awaitError(id, text string) {
	p.t.Helper()
	p.expect("Highwater: ")
	p.await("an error of "+id, fmt.Sprintf(
		`heard.some((m) => m.id === %q && m.type === "error" && m.text.includes(%q))`, id, text))
}

// onPaper tells what can be seen of a figure in print.
func (p *tab) onPaper(id string) []string {
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	defer call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{})
	assert.Equal(p.t, "avoid", eval[string](p, "getComputedStyle("+id+").breakInside"))
	return eval[[]string](p, `[`+id+`, `+id+`.shadowRoot]
		.flatMap((e) => [...e.querySelectorAll("img, iframe, button, a, p")])
		.filter((e) => e.checkVisibility()).map((e) => e.src?.split("/").pop() ?? e.tagName)`)
}

func TestPlayerFollowsThePagesTheme(t *testing.T) {
	p := hostPage(t, setup{}, `<div id="around">`+figureTag("f", `at="hole"`)+`</div>`+tall+
		figureTag("g", "")+figureTag("h", ""))
	theme := func(want string) {
		t.Helper()
		p.await(want, `f.ready && lastMoment("f").link.includes("theme=`+want+`")`)
	}
	theme("light")
	p.do(`document.documentElement.style.colorScheme = "dark"`)
	theme("dark")
	assert.Equal(t, []string{"hole.svg"}, p.onPaper("f"))
	p.do(`around.style.cssText = "background: oklch(0.95 0.02 90); color: #222"`)
	theme("light")

	// The attribute wins over the page, and over the place where the figure gave way.
	p.do(`g.scrollIntoView({ block: "start" })`)
	p.await("the figure to give way", `!f.frame`)
	p.do(`f.setAttribute("theme", "dark"); scrollTo(0, 0)`)
	theme("dark")
	p.awaitStop("f", "hole")
}

func TestTextMovesAPlayer(t *testing.T) {
	p := hostPage(t, setup{w: 390, h: 844, media: reducedMotion()}, `<article>`+
		figureTag("f", `at="deleted" style="position:sticky;top:0"`)+
		`<a id="link" href="#f" data-moment="back">back</a>
		<button id="set" onclick="f.setAttribute('at', 'hole')">hole</button>
		<a id="wrong" href="#at=bakc">misspelt</a><div id="late"></div>`+tall+`</article>`)
	p.awaitStop("f", "deleted")
	for range 2 {
		p.click("#set")
		p.awaitStop("f", "hole")
		p.do(`f.say({ do: "next" })`)
		p.awaitStop("f", "back")
	}
	p.click("#wrong")
	p.awaitError("f", "bakc")

	p.do(`late.innerHTML = '<p id="p" data-moment="forgotten" style="margin-top:100vh">Later</p>';
		scrollBy(0, p.getBoundingClientRect().top - 640)`) // the figure covers 460 pixels
	p.awaitStop("f", "forgotten")
	p.do(`scrollTo(0, 0)`)
	p.click("#link")
	p.awaitStop("f", "back")
	assert.Empty(t, eval[string](p, "location.hash"))
}

func TestWrongNamesAreReported(t *testing.T) {
	p := hostPage(t, setup{h: 2400, w: 800}, `
		<p><a id="link" href="#at=a&figure=nobody">link</a></p>
		<highwater-figure id="nameless"></highwater-figure>
		<highwater-figure id="absent" lesson="nothing"></highwater-figure>`+
		figureTag("f", `ui="bare" at="back" show="nonsense"`)+figureTag("player", `at="bakc"`))
	p.expect("404")
	shown := func(id, text string) {
		t.Helper()
		p.awaitError(id, text)
		assert.Contains(t, eval[string](p, `part("`+id+`", "[role=alert]").innerText`), text)
	}
	shown("nameless", "no lesson")
	shown("absent", "nothing")
	p.awaitError("f", "show=nonsense") // at a stop that has an alert of its own
	assert.Empty(t, eval[string](p, `part("f", "[role=alert]").innerText`), "over its still")
	p.assertVisible("#f img")
	p.awaitError("player", "at=bakc")
	p.do(`f.removeAttribute("show"); f.setAttribute("lesson", "nothing")`)
	shown("f", "nothing")
	p.do(`f.setAttribute("lesson", "deleted-comes-back"); nameless.remove(); absent.remove()`)
	p.await("the corrected figure", `f.ready && !part("f", "[role=alert]").innerText`)
	p.click("#link")
	p.awaitError("f", "nobody")
}

func TestFiguresUnderAStrictPolicy(t *testing.T) {
	policy := fmt.Sprintf(`default-src 'none'; script-src %[1]s; img-src %[1]s data:; `+
		`frame-src %[1]s; style-src-attr 'unsafe-inline'; `+
		`require-trusted-types-for 'script'; trusted-types highwater`, siteURL)
	host := newStaticHost(t, t.TempDir())
	p := newTab(t, setup{h: 1400, w: 800, before: figureProbes})
	p.visit(host.postWithHead(`<meta http-equiv="Content-Security-Policy" content="`+policy+`">`,
		`<script src="`+siteURL+`embed.js"></script>`+figureTag("f", `ui="bare" at="hole"`)+
			figureTag("player", `at="hole"`)))
	p.await("both figures", `f.ready && player.ready`)
	assertValue[int](p, 40, `part("f", ".row").offsetHeight`, "its styles apply")
	assert.Contains(t, eval[string](p, `player.querySelector("img").alt`), "roker 3")
}

// Like reveal.js, the deck keeps all slides in place, and turns them on keys that reach it.
func TestVisibleSlideRunsAndKeysReachTheDeck(t *testing.T) {
	deck := `<style>section { position: fixed; inset: 0; opacity: 0; pointer-events: none }
		.present { opacity: 1; pointer-events: auto }</style><script>
		addEventListener("keydown", (e) => {
			if (![34, 39].includes(e.keyCode)) return;
			const slide = document.querySelector(".present");
			[slide.className, slide.nextElementSibling.className] = ["", "present"];
		});</script><section class="present">` + figureTag("a", `at="production"`) + `</section>`
	for _, id := range []string{"b", "c", "d"} {
		figure := figureTag(id, `ui="bare" from="hole" to="back" at="hole"`)
		deck += `<section>` + figure + `</section>`
	}
	p := hostPage(t, setup{w: 900, h: 700, media: reducedMotion()}, deck)
	p.awaitStop("a", "production")
	assertValue(p, false, `b.ready`, "an invisible figure has started")
	p.perform(chromedp.MouseClickXY(880, 100))
	p.press(kb.PageDown)
	p.awaitStop("a", "free")
	p.press(kb.PageDown)
	p.awaitStop("b", "hole")

	p.do(`part("b", ".row [role=slider]").focus()`)
	p.press(kb.ArrowRight)
	p.awaitStop("b", "back")
	assertValue(p, false, `c.ready`, "the slider's key turned the slide")
	p.press(kb.ArrowRight)
	p.awaitStop("c", "hole")
	p.do(`part("c", ".row [role=slider]").focus()`)
	p.press(kb.PageDown)
	p.awaitStop("d", "hole")
	assertValue[int](p, 1, `[a, b, c, d].filter((f) => f.ready).length`)
	assertValue[int](p, 1, frameCount, "the bare figures share a simulator")
}
