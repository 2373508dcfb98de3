//go:build full

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// These are about the figure with the id f.
const (
	inSteps     = `!!f.shadowRoot.querySelector(".row.stepped")`
	stepsListed = `f.shadowRoot.querySelector(".steps").children.length`
	// figureState is what closing the steps must bring back.
	figureState = `[f.offsetHeight, f.shadowRoot.querySelector(".line").textContent,
		f.shadowRoot.querySelector(".row .slider").ariaValueText].join()`
	figureTop = `Math.round(f.getBoundingClientRect().top + scrollY)`
)

const withOpenAsides = `addEventListener("DOMContentLoaded", () =>
	document.querySelectorAll(".highwater-aside").forEach((aside) => { aside.open = true; }));`

// checkStepsByKeys opens a scene's steps, takes one, and closes them.
func (p *tab) checkStepsByKeys() {
	p.t.Helper()
	p.do(`f.scrollIntoView({ block: "center", behavior: "instant" })`)
	p.await("the figure", "f.ready")
	p.do(`f.shadowRoot.querySelector(".row .slider").focus()`)
	p.press(kb.Home)
	p.press(kb.End)
	p.await("its end", `(({ ariaValueNow, ariaValueMax }) => ariaValueNow === ariaValueMax)(
		f.shadowRoot.querySelector(".row .slider"))`)
	before := eval[string](p, figureState)
	p.do(`f.shadowRoot.querySelector(".opener").focus()`)
	p.press(kb.Enter)
	p.await("the steps", inSteps)
	p.press(kb.ArrowRight)
	p.await("the first step", stepsListed+" === 2")
	p.press(kb.Escape)
	p.await("the figure", "!"+inSteps)
	assertValue(p, before, figureState)
	assertValue(p, true, `f.shadowRoot.activeElement.matches(".opener")`)
}

func (p *tab) tapPart(selector string) {
	p.t.Helper()
	p.tapAt(p.partBox(selector).mid())
}

func TestAPhoneStepsThroughASceneInItsChapter(t *testing.T) {
	const lastHeadline = `part("f", ".steps").lastChild.textContent`
	p := openFigureWith(t, setup{w: 390, h: 844, touch: true, before: savingData,
		media: reducedMotion()}, "producer", "[scene=number]:not([steps])")
	before, top := eval[string](p, figureState), eval[int](p, figureTop)
	p.tapPart(".opener")
	p.await("the steps", inSteps)
	height := eval[int](p, "f.offsetHeight")
	assertValue(p, top, figureTop)
	assertValue(p, true, `(({ top, bottom }) => top >= 0 && bottom <= innerHeight + 1)(
		f.getBoundingClientRect())`, "all of it is on screen")
	p.tapPart(".next")
	p.await("the first step", stepsListed+" === 2")
	p.axe("steps in a figure")

	p.press(kb.End)
	p.partBox(".next.again")
	result := eval[string](p, lastHeadline)
	p.tapPart(`.moves [aria-pressed="false"]`)
	p.await("the other outcome", fmt.Sprintf("%s !== %q", lastHeadline, result))
	assertValue(p, height, "f.offsetHeight")

	result = eval[string](p, lastHeadline)
	p.do(`document.querySelector("footer").scrollIntoView({ behavior: "instant" })`)
	p.await("its session to close", "!f.ready")
	p.do(`f.scrollIntoView({ block: "end", behavior: "instant" })`)
	p.await("a new session", "f.ready")
	assertValue(p, result, lastHeadline)
	p.tapPart(".opener")
	p.await("the figure", "!"+inSteps)
	assertValue(p, before, figureState)
}

func TestFullScreenShowsTheSameStepAndEscapeReturnsToTheText(t *testing.T) {
	p := openFigureWith(t, setup{w: 1440, h: 900, media: reducedMotion()}, "producer",
		"[scene=number]:not([steps])")
	p.checkStepsByKeys()
	p.pressPart(".opener")
	p.pressPart(".stepped .next")
	p.await("the first step", stepsListed+" === 2")
	caption := eval[string](p, `lastMoment("f").caption`)
	p.pressPart(".more")
	p.pressPart(".menu a")
	p.awaitScenePage()
	assertValue(p, caption, `lastMoment("f").caption`)
	p.press(kb.Escape)
	p.await("the text", `location.pathname.includes("/articles/")`)
	p.do("localStorage.clear()")
}

func TestTheFrontPagesStepsNeedNoSimulator(t *testing.T) {
	p := newTab(t, setup{w: 1440, h: 900, before: figureProbes, media: reducedMotion()})
	p.visit(siteURL + "en/")
	p.do(firstFigure + `.id = "f"`)
	p.await("the figure", "f.ready")
	const headingTop = `document.querySelector("h1").offsetTop`
	top := eval[int](p, headingTop)
	p.checkStepsByKeys()
	p.pressPart(".opener")
	p.await("the steps", inSteps)
	p.pressPart(".next")
	p.await("the first step", stepsListed+" === 2")
	p.assertNoSimulator()
	assertValue(p, top, headingTop)

	const drawnWidth = `f.shadowRoot.querySelector(".drawn svg")?.viewBox.baseVal.width`
	p.resize(setup{w: 390, h: 844})
	p.await("the narrow recording", "f.ready && "+drawnWidth+" < 500")
	assertValue(p, 2, stepsListed, "the steps stay open in it")
	p.assertNoSimulator()

	p.pressPart(".more")
	p.do(`[...f.shadowRoot.querySelectorAll(".menu button")]
		.find((item) => item.textContent === "Follow a record").id = "follow"`)
	p.pressPart("#follow")
	p.partBox(`.moves [value="steps record=1"]`)
	assertValue(p, 2, stepsListed, "the simulator goes on from there")
}

func TestAMainScenesStepsNeedNoSimulatorEvenAtTheValueOfACue(t *testing.T) {
	p := openFigureWith(t, setup{w: 1366, h: 650, before: savingData, media: reducedMotion()},
		"producer", "[scene=late-retry]")
	p.checkStepsByKeys()
	p.do(`document.querySelector('[data-highwater-cue="final-order"][data-choice]')
		.closest("p").scrollIntoView({ block: "center", behavior: "instant" })`)
	p.await("the cue's value", `lastMoment("f").link.includes("set.")`)
	p.pressPart(".opener")
	p.await("the steps", inSteps)
	p.assertNoSimulator()
}

func TestTheStepsOfADraggedValueGoOnAndGiveItsControlBack(t *testing.T) {
	const value = `part("f", ".overlay .slider")?.ariaValueText`
	p := openFigureWith(t, setup{w: 1366, h: 650, before: savingData, media: reducedMotion()},
		"producer", "[scene=duplicate]")
	before := eval[string](p, value)
	p.do(`part("f", ".overlay .slider").focus()`)
	for !strings.HasPrefix(eval[string](p, value), "35") {
		last := eval[string](p, value)
		p.press(kb.ArrowLeft)
		p.await("a smaller value", fmt.Sprintf("%s !== %q", value, last))
	}
	chosen := eval[string](p, value)
	assert.NotEqual(t, before, chosen)
	p.pressPart(".opener")
	p.await("the steps", inSteps)
	p.pressPart(".next")
	p.await("the first step", stepsListed+" === 2")
	p.pressPart(".opener")
	p.await("the figure", "!"+inSteps)
	assertValue(p, chosen, value)
	p.assertNoSimulator()
}

func TestAFigureStaysUsableWhileItsStepsWaitForTheSimulator(t *testing.T) {
	p := openFigure(t, "producer", "[scene=number]:not([steps])")
	p.do(`document.documentElement.append = (frame) => { window.heldFrame = frame; }`)
	p.pressPart(".opener")
	p.await("the steps", inSteps)
	p.pressPart(".next")
	p.await("the first step", stepsListed+" === 2")
	p.pressPart(`.moves [value^="steps"]:not([value^="steps to="])`)
	p.partBox(`.moves [data-progress][aria-busy]`)
	assertValue(p, true, `part("f", ".loading").hidden`)
	p.do(`document.documentElement.appendChild(heldFrame)`)
	p.await("the answer", `!part("f", "[data-progress]") && `+inSteps)
}

func TestAnAsideStaysUsableWhileItsStepsWaitForTheSimulator(t *testing.T) {
	p := openFigureWith(t, setup{media: reducedMotion(), before: withOpenAsides + savingData},
		"producer", "[scene=one-attempt]")
	p.do(`document.documentElement.append = (frame) => { window.heldFrame = frame; }`)
	p.pressPart(".opener")
	p.partBox(".opener[data-progress]")
	stop := eval[string](p, `lastMoment("f").stop`)
	p.pressPart(":is(.previous, .next):not([aria-disabled])")
	p.await("another stop", fmt.Sprintf(`lastMoment("f").stop !== %q`, stop))
	p.do(`document.documentElement.appendChild(heldFrame)`)
	p.await("the steps", inSteps+` && !part("f", "[data-progress]")`)
}

func TestAFigureOpensAtTheStepThatWasShared(t *testing.T) {
	p := openFigure(t, "producer", "[scene=number]:not([steps])")
	p.pressPart(".opener")
	p.pressPart(".stepped .next")
	p.await("the first step", stepsListed+" === 2")
	p.do(`const link = new URL(part("f", ".menu a").href).hash;
		f.outerHTML = '<highwater-figure id="f" ui="bare" link="' + link + '"></highwater-figure>'`)
	p.await("the shared figure", "f.ready")
	assertValue(p, 2, stepsListed)
}

func TestABlockIsSteppedByItsButtonsAndKeys(t *testing.T) {
	const block = "lesson: segments\nscene: full-file\nto: new-file\nsteps: on"
	inBothEngines(t, 0, block, func(t *testing.T, p *tab) {
		p.await("the start", stepsListed+" === 1")
		p.pressPart(".next")
		p.pressPart(".next")
		p.await("the second step to be told", stepsListed+` === 3 && part("f", "[role=status]")
			.textContent.startsWith(part("f", ".steps").lastChild.textContent)`)
		p.pressPart(".previous")
		p.await("the first step", stepsListed+" === 2")
		p.press(kb.End)
		p.await("the last step", atLastStop)
		p.pressPart(".next")
		p.await("the start again", stepsListed+" === 1")
	})
}
