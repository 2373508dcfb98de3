//go:build full

package browser

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/released"
)

// serveRecordedPost serves a post that a release wrote, after a later one has replaced the script,
// the styles and the fonts in its assets folder.
func serveRecordedPost(t *testing.T, dir string) string {
	return servePost(t, dir, func(w http.ResponseWriter, r *http.Request) {
		body, err := httpBody(siteURL + r.PathValue("name"))
		if assert.NoError(t, err) {
			http.ServeContent(w, r, path.Base(r.URL.Path), time.Time{}, bytes.NewReader(body))
		}
	})
}

// servePost leaves the post's script, styles and fonts to a handler.
func servePost(t *testing.T, dir string, script http.HandlerFunc) string {
	markdown, err := os.ReadFile(filepath.Join(dir, "index.md"))
	require.NoError(t, err)
	_, body, _ := strings.Cut(string(markdown), "<")
	body = strings.ReplaceAll(body, "https://example.org/kafka/", siteURL)
	mux, recorded := http.NewServeMux(), http.FileServer(http.Dir(dir))
	mux.Handle("/kafka/figures/", recorded)
	mux.Handle("/kafka/lessons/", recorded)
	mux.Handle("/kafka/{name...}", script)
	mux.HandleFunc("/{$}", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `<!DOCTYPE html><meta charset="utf-8"><link rel="icon" href="data:,">
			<body style="max-width:760px"><`+body)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL + "/"
}

func TestReleasedRecordingsPlay(t *testing.T) {
	p := newTab(t, setup{before: figureProbes, media: reducedMotion()})
	p.visit(serveRecordedPost(t, released.Dir0f2c8a04+"/data/recorded"))
	p.do(`document.querySelectorAll("highwater-figure").forEach((f, i) => { f.id = "f" + i; })`)
	require.Equal(t, 3, p.showEveryFigure())
	const line = `part(%q, ".line").textContent`
	assertValue(p, "One broker misses the tombstone.", fmt.Sprintf(line, "f0"))
	assert.NotEmpty(t, eval[string](p, fmt.Sprintf(line, "f2")), "a stop's title is its line")
	assert.Contains(t, eval[string](p, `part("f0", "a").href`),
		siteURL+"en/scene/#lesson=deleted-comes-back")

	for id, slider := range map[string]string{"f0": ".row", "f1": ".parameter", "f2": ".row"} {
		picture := fmt.Sprintf(`part(%q, ".drawn svg").textContent`, id)
		before := eval[string](p, picture)
		p.do(fmt.Sprintf(`part(%q, "%s [role=slider]").focus()`, id, slider))
		p.press(kb.Home)
		p.await("another picture in "+id, fmt.Sprintf("%s !== %q", picture, before))
	}
	p.await("the first line", fmt.Sprintf(line+` === "All three brokers have the key."`, "f0"))
	assert.Empty(t, eval[[]string](p, failures))
	p.assertNoSimulator()
}

func TestReleasedRecordingWithASliderOnTheStripPlays(t *testing.T) {
	p := newTab(t, setup{before: figureProbes, media: reducedMotion()})
	p.visit(serveRecordedPost(t, released.Dir1ce5c472+"/data/recorded"))
	p.do(`document.querySelector("highwater-figure").id = "race"`)
	require.Equal(t, 1, p.showEveryFigure())
	const line = `part("race", ".line").textContent`
	assert.Contains(t, eval[string](p, line), "only the leader is in sync")

	p.do(`part("race", ".overlay [role=slider]").focus()`)
	p.press(kb.Home)
	p.await("the line of the other outcome", line+`.includes("the ISR still has 2")`)
	assert.Empty(t, eval[[]string](p, failures))
	p.assertNoSimulator()
}

func TestReleasedRecordedScenePlaysWithItsButtons(t *testing.T) {
	p := newTab(t, setup{before: figureProbes, media: reducedMotion()})
	p.visit(serveRecordedPost(t, released.Dir26caff11+"/data/recorded"))
	require.Equal(t, 1, p.showEveryFigure())
	shows := func(selector, text string) {
		p.await(text, fmt.Sprintf(`part("race", %q)?.textContent.includes(%q)`, selector, text))
	}
	shows(".drawn svg", "Lost")
	shows(".line", "The follower was too slow.")

	p.do(`part("race", ".buttons [aria-pressed=false]").click()`)
	shows(".drawn svg", "Kept")
	shows(".line", "The follower had copied the order.")
	assert.Empty(t, eval[[]string](p, failures))
	p.assertNoSimulator()
}

func TestReleasedRecordedMovesTermsAndMachinePlay(t *testing.T) {
	p := newTab(t, setup{before: figureProbes})
	p.visit(serveRecordedPost(t, released.Dir8989d5c7+"/data/recorded"))
	p.do(`document.getElementById("choice").id = "f"`)
	p.awaitDecision("send")
	p.do(`document.querySelector("[data-object=shop]").focus()`)
	p.await("the shop, from its term",
		`getComputedStyle(part("f", '[data-names~="shop"]')).stroke !== "none"`)
	p.pressPart(moveButton("send"))
	p.awaitDecision("follower")
	p.pressPart(moveButton("follower"))
	p.awaitInPicture("Kept")

	p.do(`f.id = "choice"; document.getElementById("machine").id = "f"; f.scrollIntoView()`)
	p.await("the simulator", frameCount)
	p.pressPart(moveButton("off on=b2"))
	p.partBox(moveButton("on on=b2"))
	assert.Empty(t, eval[[]string](p, failures))
}

func TestReleasedRecordedAsideCardsAndWorldsPlay(t *testing.T) {
	p := newTab(t, setup{before: figureProbes})
	p.visit(serveRecordedPost(t, released.Dir67625bfe+"/data/recorded"))
	p.do(`document.getElementById("machine").id = "f"`)
	p.await("the simulator", frameCount)
	p.pressPart(moveButton("off on=b2"))
	p.pressPart(machineButton("world=2"))
	p.awaitState(`on one disk.*on one disk.*Broker 2, offline`)

	p.do(`f.id = "machine"; document.getElementById("cards").id = "f"`)
	p.do(`location.hash = "no-retry"`)
	p.await("the aside", `document.querySelector(".highwater-aside").open && f.ready`)
	p.pressPart(".buttons button:first-of-type")
	p.awaitInPicture("Never written")
	p.pressPart(otherCard)
	p.awaitInPicture("Written")
	assert.Empty(t, eval[[]string](p, failures))
}

func TestReleasedRecordedMachineEndsBeforeItsSolution(t *testing.T) {
	p := newTab(t, setup{before: figureProbes + savingData})
	p.visit(serveRecordedPost(t, released.Dir67625bfe+"/data/recorded"))
	p.do(`document.getElementById("machine").id = "f"; f.scrollIntoView()`)
	p.await("the recording's end", figureRests+" && "+machineLink+`.includes("moves=")`)
	assert.Regexp(t, `moves=[\dms]+&`, eval[string](p, machineLink))
}
