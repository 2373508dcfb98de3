//go:build full

package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
)

// strictHost serves a directory under the strictest policy that allows a site's own files.
func strictHost(t testing.TB, dir string) string {
	files := http.FileServer(http.Dir(dir))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'")
		w.Header().Set("X-Frame-Options", "DENY")
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL + "/"
}

const failures = `heard.filter((m) => m.type === "error").map((m) => m.text)`

// showEveryFigure scrolls through a page until each figure has drawn its recording.
func (p *tab) showEveryFigure() (count int) {
	p.t.Helper()
	count = eval[int](p, `document.querySelectorAll("highwater-figure").length`)
	for i := range count {
		figure := fmt.Sprintf(figureAt, i)
		p.do(figure + `.scrollIntoView({ block: "center", behavior: "instant" })`)
		p.await(figure, figure+`.shadowRoot.querySelector(".drawn svg text")`)
	}
	assert.Empty(p.t, eval[[]string](p, failures))
	return count
}

// openAsides unfolds each one as it is parsed, so that nothing shifts.
const openAsides = `;new MutationObserver(() => {
	for (const aside of document.querySelectorAll(".highwater-aside")) aside.open = true;
}).observe(document, { childList: true, subtree: true });`

func TestTheSeriesPlaysUnderAStrictPolicy(t *testing.T) {
	chapters := suite.Sample([]string{"storage", "producer", "compaction-bug", "mirroring"}, 1, 2)
	w, figures := newWorkspace(t), map[string]int{}
	for _, name := range chapters {
		chapter, err := os.ReadFile("../../web/articles/" + name + ".en.md")
		require.NoError(t, err)
		figures[name] = strings.Count(string(chapter), "\nlesson: ")
		require.GreaterOrEqual(t, figures[name], 7)
		w.write(name+".md", "---\ntitle: Chapter\n---\n"+string(chapter))
		w.run(fmt.Sprintf("highwater article %[1]s.md -o content/%[1]s -assets static/highwater "+
			"-url /highwater/ -site %[2]s", name, siteURL))
	}
	for _, dir := range []string{"content", "static"} {
		require.NoError(t, os.CopyFS(w.path("docs"), os.DirFS(w.path(dir))))
	}
	w.hugo()
	w.mkdocs()
	for dir, size := range map[string]setup{"public": {}, "site": {w: 390, h: 844, touch: true}} {
		size.before = figureProbes + savingData // or each machine would fetch the simulator
		size.before += openAsides
		p, host := newTab(t, size), strictHost(t, w.path(dir))
		p.expect("'data:,'") // the theme's icon
		for _, name := range chapters {
			p.visit(host + name + "/")
			assert.Equal(t, figures[name], p.showEveryFigure(), name)
			assert.Empty(t, eval[[]string](p, "shifts"), name)
			assert.Contains(t, eval[string](p, firstFigure+`.shadowRoot.querySelector("a").href`),
				siteURL+"en/")
		}
		assertValue(p, true, `[...document.fonts].some((f) => f.status === "loaded")`)
		p.assertNoSimulator()

		// The policy forbids the simulator's frame, so the figure falls back to its still.
		p.expect(strings.TrimSuffix(siteURL, "/"))
		p.do(firstFigure + `.id = "f"; f.scrollIntoView(); f.say({ do: "next" })`)
		p.awaitError("f", "picture.html")
		assertValue(p, true,
			`!part("f", ".drawn") && !part("f", "[role=alert]").innerText`)
	}
}

const twoStops = "```highwater\nlesson: %s\nat: %s\nid: f\n%s```\n"

// Like MkDocs Material, the page fetches the next post, makes its addresses absolute, and keeps the
// first post's script.
func TestClientSideNavigationBetweenPosts(t *testing.T) {
	host := func(dir string) string { return newStaticHost(t, dir).root }
	first := convertArticle(t, fmt.Sprintf(twoStops, "reorder", "final-order", ""), host)
	var assets string
	second := convertArticle(t, fmt.Sprintf(twoStops, "retention", "dropped",
		"line dropped: <b>Gone</b>\n"), func(dir string) string {
		assets = host(dir)
		return assets
	})
	p := newTab(t, setup{before: figureProbes})
	p.visit(newStaticHost(t, t.TempDir()).post(first))
	p.awaitStop("f", "final-order")
	p.do(fmt.Sprintf(`history.pushState(null, "", "/second/"); document.body.innerHTML = %q`,
		second))
	p.awaitStop("f", "dropped")
	assert.Contains(t, eval[string](p, `part("f", "a").href`), assets+"en/scene/#lesson=retention")
	p.await("the fonts, without CORS headers", `[...document.fonts].length === 4`)
	assertValue(p, "<b>Gone</b>", `part("f", ".line").textContent`)
	assert.Empty(t, eval[[]string](p, failures))
	p.assertNoSimulator()
}

func TestStoredAndBrokenRecordings(t *testing.T) {
	stored, err := os.ReadFile("../../publish/recording/testdata/version-1.txt")
	require.NoError(t, err)
	host := newStaticHost(t, t.TempDir())
	body := `<script src="` + siteURL + `embed.js"></script>`
	for id, script := range map[string]string{"stored": string(stored), "missing": "",
		"later": strings.Replace(string(stored), `"version":1`, `"version":2`, 1),
		"wrong": strings.Replace(string(stored), `"k":"rect"`, `"k":"script"`, 1),
		"still": `<svg xmlns="http://www.w3.org/2000/svg"/>`} {
		name := id + ".js"
		if id == "still" {
			name = "still.svg"
		} else {
			body += fmt.Sprintf(`<highwater-figure id=%q ui="bare" lesson="lost-response" stops="a"
				recording="%s 360w"><img src="still.svg" width="360" height="99" alt="Still">
				</highwater-figure>`, id, name)
		}
		if script != "" {
			require.NoError(t, os.WriteFile(filepath.Join(host.dir, name), []byte(script), 0o644))
		}
	}
	p := newTab(t, setup{before: figureProbes, media: reducedMotion()})
	p.expect("404")
	p.expect("missing.js")
	p.visit(host.post(body))
	p.awaitStop("stored", "retry")
	assert.Contains(t, eval[string](p, `part("stored", "svg").textContent`), "written twice")
	p.do(`part("stored", ".row [role=slider]").focus()`)
	p.press(kb.Home)
	p.awaitStop("stored", "timeout")
	assert.NotContains(t, eval[string](p, `part("stored", "svg").textContent`), "written twice")
	for id, text := range map[string]string{"missing": "missing.js", "later": "later version",
		"wrong": "unknown shape"} {
		p.awaitError(id, text)
		assertValue(p, true, fmt.Sprintf(`!part(%q, ".drawn")`, id), id)
	}
	require.NoError(t, os.WriteFile(filepath.Join(host.dir, "missing.js"), stored, 0o644))
	p.do(`dispatchEvent(new Event("online"))`)
	p.awaitStop("missing", "retry")
	p.assertNoSimulator()
}

// A post with its own copy of the lessons, on a host that allows no WebAssembly.
func TestAPostSurvivesAStrictAndUnreliableHost(t *testing.T) {
	var dir, host string
	post := convertArticle(t, fmt.Sprintf(twoStops, "deleted-comes-back", "back",
		"variant: article\nrename: K=alice\ncontrol: outage\nline back: Still here\n"),
		func(assets string) string {
			dir, host = assets, strictHost(t, assets)
			return host
		})
	require.NoError(t, os.WriteFile(filepath.Join(dir, "post.html"),
		[]byte(`<!DOCTYPE html><meta charset="utf-8"><link rel="icon" href="data:,">`+post), 0o644))
	p := newTab(t, setup{w: 390, h: 844, before: figureProbes, media: reducedMotion()})
	p.expect("'data:,'")
	p.visit(host + "post.html")
	p.awaitStop("f", "back")
	assertValue(p, 0, `part("f", ".printed").naturalWidth`, "the copy for paper waits")

	const slider = `part("f", ".overlay [role=slider]")`
	value := eval[string](p, slider+".ariaValueNow")
	require.NoError(t, os.Rename(filepath.Join(dir, "figures"), filepath.Join(dir, "away")))
	p.expect("/figures/")
	p.do(slider + ".focus()")
	p.press(kb.Home)
	p.awaitError("f", "/figures/")
	assertValue(p, value, slider+".ariaValueNow", "the slider goes back")
	p.do(`dispatchEvent(new Event("beforeprint"))`)
	assert.Equal(t, []string{eval[string](p, `f.querySelector("img").src.split("/").pop()`)},
		p.onPaper("f"), "paper gets the still that is on screen")
	require.NoError(t, os.Rename(filepath.Join(dir, "away"), filepath.Join(dir, "figures")))
	p.do(slider + ".focus()") // paper has no controls
	p.press(kb.Home)
	p.await("the value", `lastMoment("f").link.includes("set.outage=")`)

	link := eval[string](p, `part("f", "a").href`)
	assert.NotContains(t, link, "motion=")
	p.assertNoSimulator()
	p.expect("X-Frame-Options")
	p.visit(link)
	p.await("the way to the player, which needs no frame", visibility("#player"))
	link = eval[string](p, `document.getElementById("player").href`)
	assert.Contains(t, link, "set.outage=")
	p.visit("about:blank")
	p.check() // which forgets the request for that frame
	p.expect("'data:,'")
	p.expect("/figures/")
	p.visit(link)
	p.await("the reason", visibility("#failure"))
	assert.Contains(t, p.text("#failure"), "wasm-unsafe-eval")
	p.assertNoSimulator()

	call(p, emulation.SetScriptExecutionDisabled,
		emulation.SetScriptExecutionDisabledParams{Value: true})
	p.visit(host + "post.html")
	assert.Equal(t, "Still here", eval[string](p, `f.innerText.trim()`))
	line, figure := p.box("noscript"), p.box("#f")
	assert.Equal(t, figure.Y+figure.H, line.Y+line.H, "no room is kept for controls")
}
