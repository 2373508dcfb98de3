//go:build full

package browser

import (
	"bytes"
	"fmt"
	"image/color"
	"image/png"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
)

// colourAt returns the colour on screen at a point of the viewport.
func (p *tab) colourAt(x, y float64) color.Color {
	shot := call(p, page.CaptureScreenshot, page.CaptureScreenshotParams{})
	picture, err := png.Decode(bytes.NewReader(shot.Data))
	require.NoError(p.t, err)
	return color.RGBAModel.Convert(picture.At(int(x), int(y)))
}

// convertArticle runs `highwater article`, and returns the post as HTML. Its figures come from the
// host that serve makes for a directory.
func convertArticle(t testing.TB, markdown string, serve func(dir string) string) string {
	w := newWorkspace(t)
	w.write("post.md", markdown)
	w.run("highwater article post.md -o out -url " + serve(w.path("out/highwater")))
	source, err := os.ReadFile(w.path("out/index.md"))
	require.NoError(t, err)
	var body strings.Builder
	renderer := html.New(html.WithUnsafe())
	require.NoError(t, renderer.Render(&body, source, parser.New().Parse(source)))
	return body.String()
}

func (p *tab) assertNoSimulator() {
	p.t.Helper()
	assert.Zero(p.t, eval[int](p, frameCount))
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, request := range p.requests {
		assert.NotRegexp(p.t, `\.wasm|picture\.html|worker`, request)
	}
}

func TestBareFigureFromAttributesAlone(t *testing.T) {
	p := hostPage(t, setup{media: reducedMotion()}, `<title>Post</title><main><h1>Post</h1>
		<p><a id="link" href="#at=first-pass">first pass</a></p>`+
		figureTag("other", `ui="bare" from="hole" to="back" style="margin-bottom:200vh"`)+
		figureTag("f", `ui="bare" from="deleted" to="hole" control="retain" rename="alice=K"
			caption="<b>K</b> stays" stops="deleted first-pass forgotten hole"`)+`</main>`)
	p.awaitStop("other", "back")
	history := eval[int](p, "history.length")
	p.click("#link") // the nearer figure lacks the stop
	p.awaitStop("f", "first-pass")
	assertValue[int](p, history, "history.length")
	assert.Less(t, p.box("#f").Y, 900.0, "the link shows its figure")
	assertValue(p, []string{"deleted", "first-pass", "forgotten", "hole"},
		`heard.find((m) => m.id === "f").stops`)
	p.await("the height of the content",
		`part("f", "svg").viewBox.baseVal.height === part("f", ".box").offsetHeight`)
	assertValue[int](p, 1, frameCount)
	assertValue(p, "<b>K</b> stays", `part("f", ".caption").innerText`)
	assert.Regexp(t, `/en/scene/#lesson=deleted-comes-back&variant=kafka&rename=alice%3DK&`+
		`at=first-pass&.*from=.*&back=http[^&]+%23f$`,
		eval[string](p, `part("f", "a").href`))
	assert.Contains(t, eval[string](p, `part("f", "[role=img]").ariaLabel`), "roker")

	p.do(`part("f", ".row [role=slider]").focus()`)
	p.press(kb.ArrowRight + kb.ArrowRight) // past the question
	p.awaitStop("f", "hole")
	assert.Regexp(t, `^Stop 4 of 4\. \w`,
		eval[string](p, `part("f", ".row [role=slider]").ariaValueText`))
	p.do(`part("f", ".overlay [role=slider]").focus()`)
	p.press(kb.ArrowRight)
	p.await("the parameter", `lastMoment("f").link.includes("set.retain=259200000")`)
	p.do(`f.say({ moment: "back" })`)
	p.awaitError("f", "deleted, first-pass")
	assertValue[int](p, 1, `heard.filter((m) => m.id === "other" && m.link).length`,
		"it plays although motion is reduced")
	p.do(`document.documentElement.lang = "en"`)
	p.axe("bare figures")
}

func TestBareFigureInAnArticle(t *testing.T) {
	block := "```highwater\nlesson: deleted-comes-back\nfrom: hole\nto: back\nid: %s\n```\n\n"
	post := convertArticle(t, fmt.Sprintf("[Gap](#at=hole)\n\n"+block+block+block+"End.\n",
		"a", "b", "c"), func(dir string) string { return newStaticHost(t, dir).root })
	p := newTab(t, setup{w: 800, h: 1400, before: figureProbes})
	p.visit(newStaticHost(t, t.TempDir()).post(`<style>.dark { color-scheme: dark;
		background: #102030; --highwater-accent: #ff8000 }</style>` + post))

	// Each figure plays once, without a simulator.
	for _, id := range []string{"a", "b", "c"} {
		p.await(id+" to play", `heard.some((m) => m.id === "`+id+`" && m.stop === "hole")`)
	}
	p.awaitStop("c", "back")
	assertValue(p, true, `["a", "b", "c"].every((id) => part(id, ".drawn"))`)
	p.assertNoSimulator()
	assert.Empty(t, eval[[]string](p, "shifts"))
	still := p.box("#a img")
	assert.Equal(t, still.H+40, p.box("#a").H)
	assert.InDelta(t, still.H, eval[float64](p, `part("a", ".live").offsetHeight`), 1)

	p.do(`document.documentElement.className = "dark"`)
	p.click(`a[href="#at=hole"]`)
	p.awaitStop("a", "hole")
	p.await("the dark theme", `lastMoment("a").link.includes("theme=dark") &&
		a.querySelector("img").currentSrc === a.querySelectorAll("source")[2].srcset`)
	assert.Equal(t, color.RGBA{0x10, 0x20, 0x30, 0xff}, p.colourAt(still.X+still.W-2, still.Y+2))
	assertValue(p, "rgb(255, 128, 0)",
		`getComputedStyle(part("a", ".play"), "::after").backgroundColor`)
	assert.Equal(t, []string{eval[string](p, `a.querySelector("img").src.split("/").pop()`)},
		p.onPaper("a"))

	p.resize(setup{w: 390, h: 844})
	p.await("the narrow still",
		`a.querySelector("img").currentSrc === a.querySelector("source").srcset &&
		part("a", ".drawn svg")?.viewBox.baseVal.width === 360`)
	p.awaitStop("a", "hole")
	p.assertNoSimulator()

	// The simulator takes over where the recording stands, and draws the same picture.
	const picture = `[...part("a", "svg").querySelectorAll("text")].map((e) =>
		[e.textContent, e.getAttribute("x"), e.getAttribute("y")].join())`
	recorded := eval[[]string](p, picture)
	p.do(`heard.length = 0; a.say({ do: "pause" }); b.setAttribute("rename", "alice=K")`)
	p.awaitStop("a", "hole")
	assertValue[[]string](p, recorded, picture)
	p.do(`b.scrollIntoView()`)
	p.await("the new name", `lastMoment("b")?.link.includes("rename=")`)
	assertValue[int](p, 1, frameCount)
}

func TestBareLinkOpensAFigure(t *testing.T) {
	p := newTab(t, setup{before: heard, media: reducedMotion()})
	p.visit("about:blank")
	p.leaveFor(siteURL + "ru/deleted-comes-back/#at=hole&ui=bare")
	p.await("the figure", `heard.some((m) => m.stop === "hole" && m.link.includes("lang=ru"))`)
}

func TestReleasedFiguresPlayTodaysScenes(t *testing.T) {
	for link, stops := range map[string][]string{
		"en/take-a-rule-away/#ui=bare&scene=no-exceptions&v=7": {"silent"}, // it now waits there
		"ru/failover/#ui=bare&scene=outage&set.first=nothing":  {"stranded", "reopened"},
	} {
		p := newTab(t, setup{before: heard})
		p.visit("about:blank")
		p.leaveFor(siteURL + link + "&speed=4")
		for _, stop := range stops {
			p.await(stop, fmt.Sprintf("heard.some((m) => m.stop === %q)", stop))
			p.do("heard.length = 0") // a figure opens at its last stop, before it plays
		}
	}
}
