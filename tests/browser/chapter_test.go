//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// openFigure scrolls a chapter to the first figure that matches a selector, and gives it the id f.
func openFigure(t *testing.T, chapter, selector string) *tab {
	p := newTab(t, setup{w: 390, h: 844, before: figureProbes, media: reducedMotion()})
	p.visit(siteURL + "en/articles/" + chapter + "/")
	p.await("all figures", `!document.querySelector(".awaited")`)
	p.do(fmt.Sprintf(`document.querySelector(%q).id = "f"; f.scrollIntoView()`, selector))
	p.await("the recording", `part("f", ".drawn svg text")`)
	return p
}

func TestAFigureWaitsForThePredictionAndThenShowsWhoWasRight(t *testing.T) {
	p := openFigure(t, "compaction-bug", "[hold]")
	p.await("the stop before the question", `heard.findLast((m) =>
		m.lesson === f.getAttribute("lesson"))?.stop === f.getAttribute("hold")`)
	p.click(`#f + * [data-right="false"] summary`)
	p.await("the verdict", `document.querySelector("#f + * [open]")`)
	assertValue(p, true, `f.getAttribute("stops").endsWith(" " + lastMoment("f").stop)`)
	assert.Contains(t, p.text("#f + * [open]"), "Not quite.")
	p.click(`#f + * [data-right="true"] summary`)
	assert.Contains(t, p.text(`#f + * [data-right="true"]`), "Correct.")
	p.assertNoSimulator()
	p.axeInBothThemes("a chapter")

	p.do(`f.scrollIntoView()`)
	p.await("the progress", `localStorage.getItem("highwater.scenes")
		?.includes(f.getAttribute("lesson") + "/" + f.getAttribute("scene"))`)
	assert.Regexp(t, `^Scene \d of 8$`, p.text("#contents summary"))
	p.do("localStorage.clear()")
}

func TestATypedValueContinuesFromTheSameMoment(t *testing.T) {
	p := openFigure(t, "compaction-bug", "[typed=outage]")
	p.do(`part("f", ".overlay [role=slider]").focus()`)
	p.press(kb.End)
	p.awaitStop("f", "back")
	p.assertNoSimulator()

	p.do(`part("f", "input").focus()`)
	p.press("9 hours" + kb.Enter)
	p.await("the progress", `part("f", "progress").checkVisibility()`)
	p.await("the value", `lastMoment("f").link.includes("set.outage=9h")`)
	assertValue(p, "back", `lastMoment("f").stop`)
	p.do(`part("f", "input").select()`)
	p.press("900 days" + kb.Enter)
	p.await("the range", `part("f", ".refusal").textContent.includes("90")`)
	assert.Contains(t, eval[string](p, `part("f", "a").href`), "set.outage=9h")
	assert.Empty(t, eval[[]string](p, failures))
}

func TestAChaptersTaskPlaysEveryMove(t *testing.T) {
	p := openFigure(t, "compaction-bug", `highwater-figure:has(+ [data-highwater="task"])`)
	p.assertNoSimulator()
	const picture, verdict = `part("f", "svg").textContent`, "f.nextElementSibling.dataset.right"
	before, verdicts := eval[string](p, picture), ""
	for i := range eval[int](p, `document.querySelectorAll("#f + * [value]").length`) {
		p.click(fmt.Sprintf("#f + * [value]:nth-child(%d)", i+1))
		p.await("the verdict", verdict)
		verdicts += eval[string](p, verdict) + " "
		require.NotEmpty(t, p.text("#f + * [role=status]"))
		assert.NotEqual(t, before, eval[string](p, picture))
		p.click("#f + * > button")
		p.await("the start", fmt.Sprintf("!%s && %s === %q", verdict, picture, before))
	}
	assert.Regexp(t, `^(false )+true (false )*$`, verdicts)
	assert.Empty(t, eval[[]string](p, failures))
}

func TestAnArrowShowsItsPriceBeforeItIsPressed(t *testing.T) {
	p := openFigure(t, "mirroring", "[lesson=failback]")
	const home, away = `part("f", ".arrows :first-child")`, `part("f", ".arrows :last-child")`
	shows := func(text string) {
		p.await(text, fmt.Sprintf(`part("f", ".drawn svg").textContent.includes(%q)`, text))
	}
	p.await("the arrows", home)

	p.do(home + `.click()`) // as a finger does, with no hover before it
	shows("would delete 4 records")
	assertValue(p, "price", `lastMoment("f").stop`)
	p.do(home + `.click()`)
	shows("Only B's history survives")

	p.do(home + `.focus()`)
	p.press(kb.Tab)
	shows("would delete all these; 3 have no copy")
	assertValue(p, true, away+`.matches(":focus")`)
	p.press(kb.Enter)
	shows("B's new orders are gone")

	p.do(home + `.dispatchEvent(new PointerEvent("pointermove", { pointerType: "mouse" }))`)
	shows("would delete 4 records")
	p.assertNoSimulator()
}

func TestAButtonShowsWhatItDoesBeforeTheOutcome(t *testing.T) {
	p := openFigure(t, "basics", "[scene=takeover]")
	const follower = `part("f", ".buttons :last-child")`
	p.await("the buttons", follower)
	p.do(follower + `.click()`)
	for _, text := range []string{"offline", "Caught up"} {
		p.await(text, fmt.Sprintf(`part("f", ".drawn svg").textContent.includes(%q)`, text))
	}
	p.assertNoSimulator()
}
