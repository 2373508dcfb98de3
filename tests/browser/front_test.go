//go:build full

package browser

import (
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheFrontPageHasTheCompactionBugAndTheReaderCanOutrunIt(t *testing.T) {
	p := newTab(t, setup{before: figureProbes})
	p.visit(siteURL + "en/")
	p.do(firstFigure + `.id = "f"`)
	const picture = `part("f", "svg").textContent`
	p.await("it to play", `part("f", "[data-state=playing]")`)
	assertValue(p, 5, `part("f", ".row .track").children.length`)
	assertValue(p, "back", `(() => {
		for (let taps = 0; taps < 4; taps++) part("f", ".box").click();
		return lastMoment("f").stop;
	})()`)
	assertValue(p, true, picture+`.includes("The deleted key is back")`)
	p.pressPart(".previous")
	assertValue(p, "returned", `lastMoment("f").stop`)
	p.assertNoSimulator()
}

// TestFrontFits: no screen is too narrow for the front door.
func TestFrontFits(t *testing.T) {
	p := newTab(t, setup{w: 320, h: 844})
	p.visit(siteURL + "ru/")
	for _, w := range []int{320, 390, 760, 1440} {
		p.resize(setup{w: w, h: 844})
		assert.Empty(t, eval[string](p, `[...document.querySelectorAll("main *")]
			.filter((e) => !e.closest("pre, use") &&
				e.getBoundingClientRect().right > innerWidth + 1)
			.map((e) => e.tagName + "#" + e.id + "." + e.className).join(" ")`),
			"%d points wide", w)
	}
}

// TestLinkFromAnywhere: a link to a moment finds its scene, wherever on the site it is opened.
func TestLinkFromAnywhere(t *testing.T) {
	p := newTab(t, setup{before: figureProbes})
	for _, from := range []string{"", "en/"} {
		p.goTo(siteURL + from + "#lesson=compaction&at=pass&lang=ru")
		p.awaitScenePage()
		assertValue(p, "/ru/scene/", "location.pathname")
		assertValue(p, "pass", `lastMoment("f").stop`)
		assert.Contains(t, eval[string](p, `lastMoment("f").link`), "lang=ru")
	}
}

// TestSnippet: the lines for an article name files that are there.
func TestSnippet(t *testing.T) {
	p := newTab(t, setup{})
	p.visit(siteURL + "en/authors/")
	p.do(`const of = document.getElementById("of"); of.value = "compaction";
		of.dispatchEvent(new Event("change"))`)
	text := eval[string](p, `document.getElementById("snippet").textContent`)
	assert.Contains(t, text,
		`<highwater-figure ui="bare" lesson="compaction" at="second" lang="en">`)
	for _, part := range strings.Split(text, `"`) {
		if strings.HasPrefix(part, siteURL) {
			answer, err := http.Get(part) //nolint:gosec // the address of this very site
			require.NoError(t, err)
			require.NoError(t, answer.Body.Close())
			assert.Equal(t, http.StatusOK, answer.StatusCode, part)
		}
	}
}

// example serves docs/article.html as the site of somebody else would.
func example(t *testing.T) string {
	t.Helper()
	article, err := os.ReadFile("../../docs/article.html")
	require.NoError(t, err)
	mux := http.NewServeMux()
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write([]byte(strings.ReplaceAll(string(article), `"../`, `"`+siteURL)))
	})
	mux.HandleFunc("/article.css", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFile(w, r, "../../docs/article.css")
	})
	s := httptest.NewServer(mux)
	t.Cleanup(s.Close)
	return s.URL
}

// heard keeps what the figures say.
const heard = `window.heard = []; window.addEventListener("highwater", (e) => window.heard.push(
	{ lesson: e.target.getAttribute("lesson"), ...e.detail }))`

// TestArticleLeads: the paragraph that is read leads the figure, and one that is far away has
// stopped and shows its last stop.
func TestArticleLeads(t *testing.T) {
	p := newTab(t, setup{w: 1200, h: 800, before: heard})
	p.visit(example(t))
	p.await("the first figure", `heard.some((m) => m.type === "ready")`)
	read := func(moment string) {
		p.do(`document.querySelector('[data-moment="` + moment +
			`"]').scrollIntoView({ block: "center" })`)
		p.await("the figure at "+moment, `heard.some((m) => m.type === "moment" && m.stop === "`+
			moment+`" && m.lesson === "deleted-comes-back")`)
	}
	read("first-pass") // the next stop: it is played
	read("back")       // further on: it is opened

	p.do(`document.querySelector('[lesson="retention"]').scrollIntoView({ block: "center" })`)
	p.await("the last figure", `heard.some((m) => m.type === "ready" && m.lesson === "retention")`)
	p.await("the first figure to stop", "!"+firstFigure+".frame")
	assert.Regexp(t, `/en/deleted-comes-back/back\.svg$`, eval[string](p,
		`document.querySelector('[lesson="deleted-comes-back"] img').src`))

	p.do(`document.querySelector('[lesson="retention"]').say({ moment: "emptied" })`)
	p.await("what it was told",
		`heard.some((m) => m.stop === "emptied" && m.lesson === "retention")`)
	p.expect("Highwater: ")
	p.do(`document.querySelector('[lesson="retention"]').say({ do: "delete earlier records" })`)
	p.await("its refusal", `heard.some((m) => m.type === "error" &&
		m.text.includes("delete earlier records"))`)
}

// TestFigureScript: an article loads only one script for its figures.
func TestFigureScript(t *testing.T) {
	p := common(t)
	script := eval[string](p, `fetch("`+siteURL+`embed.js").then((r) => r.text())`)
	assert.Contains(t, script, "customElements.define")
	assert.NotContains(t, script, "import ", "it stands alone")
	assert.Empty(t, regexp.MustCompile(`[^[:ascii:]]`).FindString(script), "it needs no charset")
}
