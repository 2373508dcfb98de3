//go:build full

package browser

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/gameplay"
)

// firstSolution reads the moves that win the first dare of a built-in machine.
func firstSolution(t *testing.T, name string) gameplay.Script {
	text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
	require.NoError(t, err)
	items := regexp.MustCompile(`solution=\((.*?)\)`).FindSubmatch(text)[1]
	script, _, err := gameplay.ParseScript(strings.Split(string(items), ", "))
	require.NoError(t, err)
	return script
}

func buttonOf(press gameplay.Press) string {
	if press.Object != "" {
		return moveButton(press.Move + " on=" + press.Object)
	}
	return fmt.Sprintf(`.moves [value^="move %s"]`, press.Move)
}

// pressAndListen returns what a screen reader is told of a press.
func (p *tab) pressAndListen(selector string) string {
	p.partBox(selector)
	p.do(fmt.Sprintf(`part("f", ".announced").replaceChildren(); part("f", %q).click()`, selector))
	p.await("the answer to "+selector, announcedText)
	return eval[string](p, announcedText)
}

// viz/app/game plays every dare so. These two have a wait, and a message in flight.
func TestADareIsWonWithoutMotionInFullViewAndItsEndingIsAnnounced(t *testing.T) {
	for _, name := range []string{"machine-deleted-key", "machine-retries"} {
		p := openPost(t, setup{w: 390, h: 844, media: reducedMotion()}, "lesson: "+name)
		p.do(`document.querySelector("main").style.marginTop = "400px"; scrollTo(0, 0)`)
		const isWhole = `f.getBoundingClientRect().bottom <= innerHeight + 1`
		assertValue(p, false, isWhole)
		var said string
		for _, press := range firstSolution(t, name) {
			said = p.pressAndListen(buttonOf(press))
			assertValue(p, true, isWhole+" && "+figureRests)
		}
		for eval[bool](p, fmt.Sprintf(`!!part("f", %q)`, machineButton("forward"))) {
			said = p.pressAndListen(machineButton("forward"))
		}
		assert.Regexp(t, `^Done\. `, said, name)
		assert.NotContains(t, said, "Price", "it has not changed")
		p.pressAndListen(".previous")
		assert.Contains(t, p.pressAndListen(".next"), ": 1.", "the harm")
	}
}

func TestTheFrontPageLeadsThroughTheBugItsFixAndWhy(t *testing.T) {
	const (
		game  = `document.querySelector('highwater-figure[lesson="machine-deleted-key"]')`
		label = `part("f", "[role=img]").ariaLabel`
		verbs = `[...f.shadowRoot.querySelectorAll(".overlay button:not([hidden])")]
			.map((button) => button.value.startsWith("move ") ? "m" : "-").join("")`
	)
	p := newTab(t, setup{w: 1366, h: 650, before: figureProbes, media: reducedMotion()})
	p.visit(siteURL + "en/")
	p.visit(eval[string](p, `document.getElementById("cause").href`))
	p.await("the game", game)
	p.do(game + `.id = "f"; f.scrollIntoView({ block: "center", behavior: "instant" })`)
	p.await("its picture", "f.ready")
	var said string
	for _, press := range firstSolution(t, "machine-deleted-key") {
		said = p.pressAndListen(buttonOf(press))
		assert.Regexp(t, "^-*m+-*$", eval[string](p, verbs), "Tab has the moves together")
	}
	assert.Regexp(t, `^Done\. `, said)
	assert.Contains(t, p.pressAndListen(machineButton("why")), "alice is back")
	assert.Regexp(t, "billing[^.]*alice 100", eval[string](p, label))
	p.pressPart(".opener")

	said = p.pressAndListen(`.moves [aria-label^="Redpanda"]`)
	assert.Regexp(t, `^Your moves again: [^.]+\. Redpanda's rule: Deleted keys back: 0`, said)
	assert.Contains(t, p.pressAndListen(machineButton("why")), "alice stays deleted")
	assert.NotRegexp(t, "billing[^.]*alice 100", eval[string](p, label))
	assert.NotContains(t, p.pressAndListen(`.moves [value="steps to=0"]`), "stays deleted")
	p.do("localStorage.clear()")
}
