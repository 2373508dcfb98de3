//go:build full

package browser

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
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
	p.await(lines, historyLines+" === "+strconv.Quote(lines))
	assertValue(p, title, `document.getElementById("title").textContent`, lines)
	if note == "" {
		p.assertHidden("#history-remarks", lines)
	} else {
		assertValue(p, "The author's note: "+note,
			`document.getElementById("history-remarks").textContent`, lines)
	}
}

func TestALinkShowsItsHistoryWhileTheSimulatorLoads(t *testing.T) {
	p := newTab(t, setup{w: 390, h: 844, before: holdSimulator})
	p.visit(siteURL + "en/sandbox/#lesson=lines&history=" + packed.Pack(markedUpLines))
	p.awaitText("#title", markedUpTitle)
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
		p.assertHidden("#history")
		p.assertPreview(lines, markedUpTitle, "<s>Roll</s> it.")
		p.assertHidden("#file-errors")
	}
	assertValue(p, 0, `document.querySelectorAll("#planted, s").length`)

	title, remarks := p.text("#title"), p.text("#history-remarks")
	p.do("letStart()")
	p.await("the simulator", loaded)
	p.assertText(title, "#title")
	p.assertText(remarks, "#history-remarks")
}

// keptTexts is all that the page has stored or linked.
const keptTexts = `JSON.stringify([localStorage, sessionStorage, history.state, location.href])`

func TestEditsBeforeTheSimulatorAreRunAndOnlyThenSaved(t *testing.T) {
	const lines = "# Mine\ncluster\ntopic orders\n"
	const edited = lines + "topic refunds\n# password=hunter2-secret\n"
	p := newTab(t, setup{before: holdSimulator})
	p.visit(siteURL + "en/sandbox/#lesson=lines&history=" + packed.Pack(lines))
	p.awaitText("#title", "Mine")
	before := eval[string](p, keptTexts)
	p.writeLines(edited)
	p.click("#history-run")
	assertValue(p, "true", `document.getElementById("history-run").ariaBusy`)
	p.click("#history textarea")
	p.do("{ const { value } = document.activeElement; " +
		"document.activeElement.setSelectionRange(value.length, value.length) }")
	p.typeText("topic later")
	assertValue(p, before, keptTexts)

	p.do("letStart()")
	p.await("the edit that was run", `highwater.last?.history.text.includes("topic refunds")`)
	p.typeText("-on")
	p.await("the one that goes on", `/topic refunds[^]*topic later-on$/.test(`+historyLines+`)`)
	p.await("their draft", keptTexts+`.includes("topic refunds")`)
	assert.NotContains(t, eval[string](p, keptTexts), "hunter2")
	assertValue(p, 0, `document.querySelectorAll("[aria-busy]").length`)
}

func TestACutDownloadIsTriedAgainAndKeepsTheEdits(t *testing.T) {
	const cutsOnce = `{
		const plainFetch = fetch;
		window.fetch = (url, options) => /\.wasm/.test(url) && !window.isMended
			? Promise.reject(new TypeError("cut")) : plainFetch(url, options);
	}`
	p := newTab(t, setup{before: cutsOnce})
	p.visit(siteURL + "en/sandbox/#lesson=lines&history=" + packed.Pack("# Mine\ncluster\n"))
	p.await("the failure", visibility("#retry"))
	p.writeLines("# Mine\ncluster\ntopic refunds\n")
	p.do("window.isMended = true")
	p.click("#retry")
	p.await("the edits", `highwater.last?.history.text.includes("topic refunds")`)
	p.assertHidden("#failure")
}

func TestALinkThatTheSimulatorRefusesKeepsItsAddress(t *testing.T) {
	address := siteURL + "en/sandbox/#lesson=lines&history=" + packed.Pack("cluster\nwiat 1s\n")
	p := newTab(t, setup{})
	p.visit(address)
	p.awaitText("#file-errors", "wiat")
	p.afterTimers(time.Second)
	assertValue(p, address, "location.href")
}

// firstVisitTab has no simulator yet, though an earlier test may have downloaded it.
func firstVisitTab(t *testing.T, s setup) *tab {
	s.before += `;if (origin !== "null") localStorage.clear();` + holdSimulator
	return newTab(t, s)
}

const recordedText = `document.getElementById("poster").textContent`

func TestAnExamplePlaysToItsAnswerAndTheSimulatorGoesOnFromThere(t *testing.T) {
	p := firstVisitTab(t, setup{w: 1440, h: 900})
	p.visit(siteURL + "en/sandbox/#lesson=lines&example=retry")
	p.await("the second record", recordedText+`.includes("paid")`)
	p.click("#buttons [data-say=pause]")
	p.afterFrames(2)
	picture, words := eval[string](p, recordedText), p.text("#said")
	p.afterTimers(300 * time.Millisecond)
	assertValue(p, picture, recordedText, "a press holds the moment")
	p.axe("a recorded example")
	beat := eval[float64](p, `Number(document.getElementById("playhead").value)`)
	beats := eval[float64](p, `Number(document.getElementById("playhead").max)`)

	p.do("letStart()")
	p.await("the simulator", loaded+" && !highwater.last.playing")
	p.awaitDrawn("paid")
	assert.InDelta(t, beat, eval[float64](p, "highwater.last.beat"), beats/20)
	p.assertText(words, "#said")
}

func TestEveryExampleShowsItsAnswerWithoutTheSimulator(t *testing.T) {
	p := firstVisitTab(t, setup{w: 390, h: 664, media: reducedMotion()})
	p.visit(siteURL + "ru/sandbox/")
	examples := lessonfile.Examples("ru")
	var pictures []string
	for i, example := range examples {
		p.awaitText("#title", example.Title)
		picture := eval[string](p, recordedText)
		assert.Regexp(t, "[а-я]", picture, example.Title)
		assert.NotContains(t, pictures, picture, example.Title)
		pictures = append(pictures, picture)
		assert.NotEmpty(t, p.text("#harm")+p.text("#caption"), example.Title)
		p.chooseLines(fmt.Sprintf("option:nth-child(%d)", (i+1)%len(examples)+2))
	}
}

func TestAPressInARecordedPictureIsActedOn(t *testing.T) {
	p := firstVisitTab(t, setup{w: 1280, h: 800})
	p.visit(siteURL + "en/sandbox/")
	p.await("the picture", recordedText+`.includes("Switch off")`)
	p.do(`[...document.querySelectorAll("#poster text")]
		.findLast((text) => text.textContent === "Switch off").id = "aimed"`)
	for range 2 { // a second press must not switch it on again
		p.drag([][2]float64{centre(p.box("#aimed"))}, func(int) {})
	}
	p.assertVisible(".kept-press")
	p.do("letStart()")
	p.await("the command", historyLines+`.includes("kill b3")`)
	assertValue(p, false, historyLines+`.includes("start b3")`)
}

// pressRecorded presses the shape of the recorded picture that a script picks among its shapes.
func (p *tab) pressRecorded(pick string) {
	p.do(`document.getElementById("aimed")?.removeAttribute("id");
		{ const shapes = [...document.querySelectorAll("#poster :is(text, rect, circle)")];
			const saying = (words) => shapes.filter((shape) => shape.textContent === words);
			(` + pick + `).id = "aimed" }`)
	p.drag([][2]float64{centre(p.box("#aimed"))}, func(int) {})
}

// leadersSwitch has no words on a phone, where it is a circle beside the broker's name.
const leadersSwitch = `saying("Switch off")[0] ?? shapes.find((shape) => {
	const { width, height, top, left } = shape.getBoundingClientRect();
	const [name] = saying("Broker 1").map((text) => text.getBoundingClientRect());
	return Math.abs(width - height) < 2 && width > 24 && left > name.right &&
		Math.abs(top - name.top) < 16;
})`

// typeInLines types in place of a part of the lines, or at their end if that is empty.
func (p *tab) typeInLines(part, text string) {
	if !p.visible("#history textarea") {
		p.click("#history-toggle")
	}
	p.click("#history textarea")
	p.do(fmt.Sprintf(`{ const input = document.activeElement, at = input.value.lastIndexOf(%q);
		input.setSelectionRange(at, at + %d) }`, part, len(part)))
	p.typeText(text)
}

func TestPressesACommandAndEditsBeforeTheSimulatorAreAllCarriedOutInOrder(t *testing.T) {
	for _, size := range []setup{{w: 1440, h: 900}, {w: 390, h: 664}} {
		p := firstVisitTab(t, size)
		p.visit(siteURL + "en/sandbox/")
		p.await("the picture", recordedText+`.includes("Slow down")`)
		p.pressRecorded(`saying("Slow down")[0]`)
		p.pressRecorded(`saying("Slow down")[1]`)
		p.pressRecorded(leadersSwitch)
		assertValue(p, 3, `document.querySelectorAll(".kept-press[aria-busy]").length`)
		p.look(fmt.Sprint("early-presses-", size.w))
		p.typeInLines("latency=300ms", "latency=200ms")
		p.click("#line")
		p.typeText("topic refunds")
		p.press(kb.Enter)
		p.typeInLines("", "\ntopic latr")
		p.click("#history-run")
		p.typeInLines("latr", "later")

		p.do("letStart()")
		p.await("the queue", loaded+` && highwater.last.history.text.includes("topic latr")`)
		p.typeText("-on")
		p.click("#history-run")
		p.await("the last edit", `highwater.last.history.text.includes("topic later-on")`)
		const pause = `(clock \S+\n)?`
		assert.Regexp(t, `(?s)latency=200ms.*\nslow b2 by=5s\nclock \S+\nslow b3 by=5s\nclock \S+\n`+
			`kill b1\n`+pause+`topic refunds\n`+pause+`topic later-on(\nclock \S+)?$`,
			status[string](p, "history.text"))
		assertValue(p, 0, `document.querySelectorAll("[aria-busy=true]").length`)
		p.look(fmt.Sprint("early-done-", size.w))
	}
}

func centre(b box) [2]float64 {
	x, y := b.mid()
	return [2]float64{x, y}
}

func TestTheSandboxLoadsOtherLessonsAndLanguagesOnlyWhenAsked(t *testing.T) {
	const hasAll = `performance.getEntriesByType("resource")
		.some(({ name }) => /lessons\.\w+\.json|exporter/.test(name))`
	p := newTab(t, setup{media: reducedMotion()}).open("en/sandbox/")
	p.say("do kill b1")
	p.share("image")
	p.await("the image", `document.querySelector("#share-dialog img")?.naturalWidth`)
	assertValue(p, false, hasAll)

	p.say("lang ru")
	p.awaitText("#history-share", "Поделиться")
	p.awaitDrawn("Брокер")
	assertStatus(p, true, "canUndo")
	p.say("lesson compaction")
	p.await("the lesson", `highwater.last.lesson === "compaction"`)
}
