//go:build full

package browser

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// axe looks for what keeps people from using a page, and names the rule and the first places.
func (p *tab) axe(state string) {
	p.t.Helper()
	p.runAxe(state, "undefined")
}

// axeInBothThemes adds a check of the colours in the dark theme, which changes nothing else.
func (p *tab) axeInBothThemes(state string) {
	p.t.Helper()
	p.axe(state)
	p.prefer("dark")
	p.runAxe(state+", dark", `["color-contrast", "link-in-text-block"]`)
	p.prefer("light")
}

// prefer changes the system's colour scheme, and waits for the page to follow.
func (p *tab) prefer(scheme string) {
	p.t.Helper()
	media := reducedMotion()
	media["prefers-color-scheme"] = scheme
	p.emulateMedia(media)
	p.afterFrames(2)
	p.await("the "+scheme+" theme", fmt.Sprintf(
		"!window.highwater?.last || highwater.last.dark === %t", scheme == "dark"))
}

func (p *tab) runAxe(state, rules string) {
	p.t.Helper()
	const script = "../tools/node_modules/axe-core/axe.min.js" // from tests/tools/install npm
	if !eval[bool](p, "!!window.axe") {
		text, err := os.ReadFile(script)
		require.NoError(p.t, err)
		p.do(string(text))
	}
	assert.Empty(p.t, eval[[]string](p, `axe.run(document, { iframes: false, runOnly: `+rules+`,
		resultTypes: ["violations"] }).then((r) => r.violations.map((v) => v.id + ": " + v.help +
		v.nodes.slice(0, 4).map((n) => "\n  " + n.target + " " +
			[...n.any, ...n.all, ...n.none].map((c) => c.message).join("; ")).join("")))`), state)
}

// TestAxe: the front door, a lesson in each of its states, and an article with figures.
func TestAxe(t *testing.T) {
	p := warm(t, setup{media: reducedMotion()}, "en/lost-response/")
	for _, state := range []struct{ name, line string }{
		{"a question", "seek stop=guess"}, {"its answer", "answer guess 1"},
		{"a stop", "seek stop=lost"}, {"two variants", "compare idempotent"},
		{"a selected thing", "select b1"}, {"an own future", "wait 3s"},
		{"a refused line", "nonsense"}, {"the end", "end"},
	} {
		p.say(state.line)
		p.atRest()
		p.axeInBothThemes(state.name)
	}
	p.say("lesson compaction", "seek stop=pass")
	p.atRest()
	p.click("#why .ask")
	p.axeInBothThemes("why")
	p.drawer(true)
	p.openTables()
	p.axeInBothThemes("tables and console")
	p.resize(setup{w: 390, h: 844, touch: true})
	p.atRest()
	p.axe("a phone")

	p = newTab(t, setup{w: 1200, h: 800, before: heard, media: reducedMotion()})
	p.visit(siteURL + "en/")
	p.axeInBothThemes("front door")
	for _, page := range []string{"authors", "accuracy", "glossary", "procedures", "contents"} {
		p.visit(siteURL + "ru/" + page + "/")
		p.axe(page)
	}
	p.visit(example(t))
	p.await("a figure", `heard.some((m) => m.type === "ready")`)
	p.axe("an article")
}

// TestFiguresMoveNothing: while an article is read, and its figures begin and rest, no line of it
// moves.
func TestFiguresMoveNothing(t *testing.T) {
	p := newTab(t, setup{w: 1200, h: 800, before: heard + ";" + shiftProbe})
	p.visit(example(t))
	for _, lesson := range []string{"deleted-comes-back", "compaction", "retention"} {
		p.do(`document.querySelector('[lesson="` + lesson +
			`"]').scrollIntoView({ block: "center" })`)
		p.await(lesson, `heard.some((m) => m.type === "ready" && m.lesson === "`+lesson+`")`)
	}
	assert.Empty(t, eval[[]string](p, "shifts"))
}
