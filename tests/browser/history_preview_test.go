//go:build full

package browser

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	corelesson "highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/sim/trace"
	"highwater/text/markup"
	"highwater/text/packed"
)

// holdSimulator keeps the page loading until the test calls letStart.
const holdSimulator = `{
	const started = new Promise((resolve) => { window.letStart = resolve; });
	for (const name of ["instantiate", "instantiateStreaming"]) {
		const instantiate = WebAssembly[name];
		WebAssembly[name] = (...args) => started.then(() => instantiate(...args));
	}
}`

func (p *tab) goToHistory(link string) {
	p.do("location.hash = " + strconv.Quote("lesson=lines&history="+link))
}

func (p *tab) assertPreview(lines, title, note string) {
	p.t.Helper()
	p.goToHistory(packed.Pack(lines))
	p.await(lines, `document.getElementById("preview-lines").textContent === `+
		strconv.Quote(lines))
	if note != "" {
		note = "The author's note: " + note
	}
	assertValue(p, []string{title, note}, `["preview-title", "preview-remarks"]
		.map((id) => document.getElementById(id).textContent)`, lines)
}

func TestALinkShowsItsHistoryWhileTheSimulatorLoads(t *testing.T) {
	p := newTab(t, setup{w: 390, h: 844, before: holdSimulator})
	p.visit(siteURL + "en/sandbox/#lesson=lines&history=" + packed.Pack(markedUpLines))
	p.awaitText("#preview-title", markedUpTitle)
	p.await("the progress", `!document.getElementById("wait").hidden`)
	p.assertOnScreen("#wait-bar")
	p.axe("a history's preview")

	for _, lines := range []string{
		"cluster",
		"cluster\n# No title, but a note",
		"\n#\n## A `title` with *marks*  \n# One,\n\ncluster # no note\n  #  # and two.",
		"# " + strings.Repeat("я😀", 81) + "\ncluster",
		"# и\u0306 is composed, and \u202ethis\u200b is not printed \u200b\ncluster",
		"# \u202e\n# The first printable comment\ncluster \\\n  brokers=2\n#1",
	} {
		l, err := lessonfile.Load("history", []byte(lines))
		require.NoError(t, err)
		p.assertPreview(lines, markup.Plain(l.Title.EN), l.History.Note)
	}
	for _, lines := range []string{"# Prose\n```\n# Code\ncluster\n```", "> # Quoted\n> cluster",
		"#\tA tab\ncluster"} {
		p.assertPreview(lines, "", "") // only the simulator cleans a text
	}

	const lines = markedUpLines + "\n# <s>Roll</s> it."
	whole := packed.Pack(lines)
	for link, reason := range map[string]string{
		whole[:len(whole)/2]: "damaged", whole + ")": "damaged", "z" + whole[1:]: "damaged",
		packed.Pack(strings.Repeat("#", 100*corelesson.BytesMax)): "larger",
		strings.Repeat("a", trace.LinkBytesMax+1):                 "larger",
	} {
		p.goToHistory(link)
		p.awaitText("#file-errors", reason)
		p.assertVisible("#file-errors")
		p.assertHidden("#history-preview")
		p.assertPreview(lines, markedUpTitle, "<s>Roll</s> it.")
		p.assertHidden("#file-errors")
	}
	assertValue(p, 0, `document.querySelectorAll("#planted, s").length`)

	p.do("letStart()")
	p.await("the simulator", loaded)
	p.assertHidden("#history-preview")
	p.assertText(p.text("#preview-title"), "#title")
	p.assertText(p.text("#preview-remarks"), "#history-remarks")
}
