//go:build full

package browser

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"

	"highwater/assets"
	"highwater/tests/support/released"
)

// publishedPost has its release's script and styles, and the files of its wide, light layout.
var publishedPost = released.Dir + "/90d28ade/data/recorded"

// ownScript serves the assets as they were published. The fonts are not frozen, so it has today's.
func ownScript(w http.ResponseWriter, r *http.Request) {
	if file, isFont := strings.CutPrefix(r.URL.Path, "/kafka/a/"); isFont {
		name, _, _ := strings.Cut(file, ".")
		_, _ = w.Write(assets.Font(name))
		return
	}
	http.FileServer(http.Dir(publishedPost)).ServeHTTP(w, r)
}

// The post names today's site, which has the simulator and the lessons' pages.
func TestReleasedPostPlaysAndHandsOverToTodaysSite(t *testing.T) {
	for script, address := range map[string]string{
		"its own script": servePost(t, publishedPost, ownScript),
		"today's script": serveRecordedPost(t, publishedPost),
	} {
		for name, check := range map[string]func(*tab){
			"value": checkPublishedValue, "steps": checkPublishedSteps,
			"machine": checkPublishedMachine,
		} {
			t.Run(script+"/"+name, func(t *testing.T) {
				p := newTab(t, setup{before: figureProbes + savingData})
				p.visit(address)
				check(p)
			})
		}
	}
}

// playPublishedScene lets the first figure play by itself, from its recording.
func playPublishedScene(p *tab) {
	p.do(`document.getElementById("value").id = "f"`)
	p.awaitStop("f", "hole")
	p.await("its end", figureRests+` && lastMoment("f").stop === "back"`)
	p.awaitInPicture("The deleted key is back")
	p.assertNoSimulator()
}

func checkPublishedValue(p *tab) {
	playPublishedScene(p)
	p.do(`part("f", ".overlay [role=slider]").focus()`)
	p.press(kb.Home)
	p.await("a recorded value", machineLink+`.includes("set.outage=6h")`)
	p.assertNoSimulator()

	p.pressPart("button.value")
	p.press("9 hours" + kb.Enter)
	p.await("the typed value", machineLink+`.includes("set.outage=9h")`)
	assertValue(p, "back", `lastMoment("f").stop`)
	assert.Empty(p.t, eval[[]string](p, failures))

	p.pressPart(".more")
	p.pressPart(".menu a")
	p.awaitScenePage()
	assertValue(p, "back", `lastMoment("f").stop`)
	assert.Contains(p.t, eval[string](p, machineLink), "set.outage=9h")
	assert.Empty(p.t, eval[[]string](p, failures))
}

func checkPublishedSteps(p *tab) {
	playPublishedScene(p)
	p.checkStepsByKeys()
	assertValue(p, 1, frameCount)
	assert.Empty(p.t, eval[[]string](p, failures))
}

func checkPublishedMachine(p *tab) {
	p.do(`document.getElementById("machine").id = "f"; f.scrollIntoView()`)
	p.await("the recording's end", figureRests+" && "+machineLink+`.includes("moves=")`)
	p.assertNoSimulator()

	p.pressPart(moveButton("lose-response"))
	p.await("the move, in the simulator", machineLink+`.includes("lose-response")`)
	assert.Empty(p.t, eval[[]string](p, failures))

	p.visit(eval[string](p, `part("f", ".menu a").href`))
	p.await("the same game", loaded+` && highwater.last.link.includes("lose-response")`)
	assert.Empty(p.t, status[string](p, "alert"))
}
