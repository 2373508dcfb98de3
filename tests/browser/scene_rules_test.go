//go:build full

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"

	"highwater/tests/support/suite"
)

const (
	cardsBlock  = "lesson: high-watermark\nscene: min-isr\nlines: titles"
	handleBlock = "lesson: deleted-comes-back\nscene: key-returns\nlines: titles"

	otherCard   = ".buttons [aria-pressed=false]"
	figurePlays = `part("f", ".play[data-state=playing]")`
	lineText    = `part("f", ".line").textContent`
	// lineTellsAction compares it with the caption, which between stops is the lesson's watch text.
	lineTellsAction = lineText + ` === lastMoment("f").caption.replace(/[\x60*]/g, "")`
	atLastStop      = `((s) => s.getAttribute("aria-valuenow") === s.getAttribute("aria-valuemax"))(
		part("f", ".row .slider"))`
	// findingsShown counts the places of the control's axis whose results can be seen.
	findingsShown = `new Set([...f.shadowRoot.querySelectorAll(".live [style*=opacity]")]
		.filter((e) => getComputedStyle(e).opacity > 0).map((e) => e.style.opacity)).size`
)

// inBothEngines opens a block as a recording, and on every other turn in the simulator, whose
// commands the table of rules checks.
func inBothEngines(t *testing.T, turn int, block string, check func(*testing.T, *tab)) {
	t.Run("recorded", func(t *testing.T) {
		p := openPost(t, setup{}, block)
		check(t, p)
		p.assertNoSimulator()
	})
	if !suite.InSample(turn, 2) {
		return
	}
	t.Run("simulated", func(t *testing.T) {
		p := openPost(t, setup{}, block)
		p.do(`f.setAttribute("lang", "ru")`)
		p.await("the simulator", frameCount+" && f.ready")
		check(t, p)
	})
}

func TestACardResumesWhereTheRunsPartAndBothResultsStay(t *testing.T) {
	inBothEngines(t, 1, cardsBlock, func(t *testing.T, p *tab) {
		p.pressPart(moveButton("third"))
		p.awaitDecision("second")
		assertValue(p, 0, findingsShown)
		p.pressPart(moveButton("second"))
		p.await("the action on the way", figurePlays+" && "+lineTellsAction)
		p.awaitEnd()
		assertValue(p, 1, findingsShown)

		p.do("heard.length = 0")
		p.pressPart(otherCard)
		p.await("both results", findingsShown+" === 2")
		assert.NotContains(t, eval[[]string](p, "heard.map((m) => m.stop)"), "three")
		p.pressPart(".back")
		p.awaitDecision("second")
		assertValue(p, 2, findingsShown)
	})
}

func TestAReleasedHandleKeepsItsResultAndPlayTellsEachStop(t *testing.T) {
	inBothEngines(t, 0, handleBlock, func(t *testing.T, p *tab) {
		rail := p.partBox(".overlay .track")
		assertValue(p, 0, findingsShown)
		x, y := rail.mid()
		p.drag([][2]float64{{x, y}, {rail.X, y}}, func(int) { p.awaitEnd() })
		assertValue(p, true, "!"+figurePlays+" && "+atLastStop)
		p.pressPart(".previous")
		p.pressPart(".previous")
		p.pressPart(".previous")
		p.pressPart(".play")
		p.await("the action on the way", figurePlays+" && "+lineTellsAction)
		p.await("a stop on the way", figurePlays+" && "+lineText+" && "+
			announcedText+" === "+lineText)
		p.await("the threshold", findingsShown+" > 0")
	})
}

func TestPressesCountWhileTheLastValueOfADragWaitsForTheSimulator(t *testing.T) {
	p := openPost(t, setup{}, handleBlock)
	p.do(`f.setAttribute("lang", "ru")`)
	p.await("the simulator", frameCount+" && f.ready")
	rail := p.partBox(".overlay .track")
	// All in one task, so the simulator cannot answer in between.
	p.do(`part("f", ".overlay .track").parentNode.addEventListener("pointerup", (event) => {
		event.currentTarget.onpointerup(event);
		part("f", ".previous").click();
		part("f", ".play").click();
	})`)
	x, y := rail.mid()
	p.drag([][2]float64{{x, y}, {rail.X, y}}, func(int) { p.awaitEnd() })
	p.await("the action on the way", figurePlays+" && "+lineTellsAction)
}

func TestAQuestionHoldsAFigureOnlyOnScreenAndTakesNoMove(t *testing.T) {
	const withQuestion, withoutQuestion = 1200, 700
	for _, height := range suite.Sample([]int{withQuestion, withoutQuestion}, 0, 2) {
		holds := height == withQuestion
		p := openPost(t, setup{w: 390, h: height},
			"lesson: basics-replicas\nscene: takeover\nask: guess\nlines: titles")
		p.pressPart(moveButton("send"))
		p.assertHidden("#f + *")
		p.pressPart(moveButton("leader"))
		if holds {
			p.await("the question", figureRests+` && lastMoment("f").stop === "down"`)
			p.click("#f + * summary")
		}
		p.awaitDecision("start")
		const judged = `!!document.querySelector("#f + * [open]")`
		assertValue(p, false, judged)
		p.pressPart(moveButton("start"))
		p.awaitEnd()
		assertValue(p, holds, judged)
	}
}

func TestTabReachesTheMovesOfASceneThatHasNotStarted(t *testing.T) {
	p := openPost(t, setup{}, cardsBlock)
	p.do(`{ const copy = f.parentNode.cloneNode(true);
		f.parentNode.remove();
		document.querySelector("main").append(copy); }`)
	p.partBox(".ahead")
	assertValue(p, false, "f.ready")
	p.press(kb.Tab)
	for _, move := range []string{"third", "second"} {
		p.await("the focus", `f.shadowRoot.activeElement?.value === "move `+move+`"`)
		p.press(kb.Enter)
	}
	p.awaitEnd()
}
