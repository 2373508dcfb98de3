//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// These are about the figure with the id f.
const (
	hasPanel   = `f.shadowRoot.querySelector(".try-panel").checkVisibility()`
	hasTry     = `f.hasAttribute("data-try")`
	tryCards   = `[...f.shadowRoot.querySelectorAll(".card")].map((card) => card.textContent)`
	firstValue = `.changes button[aria-label]`
	hasOffers  = `part("f", ".offers").checkVisibility()`
)

func TestReadingOnLeavesATryAndOnePressReturnsToIt(t *testing.T) {
	p := openPassage(t, laptop(), "producer", "number")
	p.do(`f.closest(".passage").scrollIntoView({ behavior: "instant" })`)
	p.await("the figure", "f.ready")
	p.pressPart("button.try")
	p.await("the offers", `!!f.shadowRoot.querySelector("`+firstValue+`")`)
	p.pressPart(firstValue)
	p.await("the try", hasTry+" && "+tryCards+`[1]?.includes("written twice")`)
	assertValue(p, true, `isWhole(part("f", ".try-panel")) && isWhole(f)`)
	assertValue(p, true, `lastMoment("f").link.includes("again=acks%3D1")`)
	p.do(`window.card = part("f", ".card").getBoundingClientRect()`)
	assertValue(p, true, `document.elementFromPoint(card.x + 20, card.y + 20) === f`,
		"the prose does not lie over the panel")
	p.axe("a try")

	p.do("readTo(own.at(-1))")
	p.await("the scene as told", "isShown() && !"+hasTry+" && !"+hasPanel)
	p.pressPart("button.try")
	p.await("the try again", hasTry+" && "+hasPanel)

	p.pressPart(".result .link")
	p.await("the step at which they part", inSteps)
	p.press(kb.Escape)
	p.await("the try behind it", "!"+inSteps+" && "+hasTry+" && "+hasPanel)
	p.press(kb.Escape)
	p.await("the paragraph's moment", "isShown() && !"+hasTry+" && !"+hasPanel)
}

func TestAPhoneTriesAFaultAndATypedSettingAndComesBack(t *testing.T) {
	s := phone()
	s.before, s.media = savingData, reducedMotion()
	p := openFigureWith(t, s, "replication", "[scene=slow-follower]")
	assertValue(p, eval[string](p, `part("f", ".try-row").offsetHeight + "px"`),
		`getComputedStyle(f).getPropertyValue("--highwater-try")`, "figure.css reserves the row")
	p.do(`f.scrollIntoView({ block: "end", behavior: "instant" })`)
	before := eval[string](p, figureState+` + lastMoment("f").link`)

	p.tapPart("button.try")
	const fault = `button[value*="kill b1"]`
	p.await("the faults", "!!f.shadowRoot.querySelector('"+fault+"')")
	p.do("part('f', '" + fault + "').click()")
	p.await("the fault", hasTry+" && "+tryCards+`[1]?.includes("Switch off broker")`)

	offersAgain := func() {
		p.do(`part("f", ".another").click()`)
		p.await("the offers", hasOffers)
	}
	offersAgain()
	p.do(`part("f", 'button[value*="whatif="]').click()`)
	p.await("the written branch", tryCards+`[1]?.includes("What if broker 3")`)

	submit := func(text string) {
		p.do(`part("f", ".try-panel input").value = "` + text + `"`)
		p.do(`part("f", ".try-panel form").requestSubmit()`)
	}
	offersAgain()
	submit("acks=<b>7")
	p.await("the refusal", `part("f", ".try-refusal").textContent.includes("<b>7")`)
	submit("linger.ms = 1s")
	p.await("the setting", tryCards+`[1]?.includes("linger.ms")`)

	p.do(`part("f", ".try-panel .close").click()`)
	p.await("the figure", "!"+hasTry+" && !"+hasPanel)
	assertValue(p, true, `f.shadowRoot.activeElement.matches("button.try")`)
	p.await("its moment", figureState+` + lastMoment("f").link === `+"`"+before+"`")
}

// openOffers opens the panel of a chapter's figure, as a reader who has just come to its button.
func openOffers(t *testing.T, s setup, chapter, scene string) *tab {
	p := openPassage(t, s, chapter, scene)
	p.do(`f.closest(".passage").scrollIntoView({ behavior: "instant" })`)
	p.await("the figure", "f.ready")
	p.do(`part("f", "button.try").scrollIntoView({ block: "nearest", behavior: "instant" })`)
	p.pressPart("button.try")
	p.await("the offers", `!!part("f", "`+firstValue+`")`)
	return p
}

func TestAResultIsInViewWithItsPictureAndTheOffersStepBack(t *testing.T) {
	const inView = `isWhole(part("f", ".live")) && isWhole(part("f", ".result"))`
	for _, scene := range [][2]string{{"producer", "number"}, {"compaction-bug", "key-returns"}} {
		for _, s := range []setup{{w: 1440, h: 900}, laptop(), phone()} {
			size := fmt.Sprintf("%s-%dx%d", scene[1], s.w, s.h)
			p := openOffers(t, s, scene[0], scene[1])
			p.do(`part("f", "` + firstValue + `").scrollIntoView({ block: "nearest",
				behavior: "instant" })`)
			p.look("offers-" + size)
			p.pressPart(firstValue)
			p.await("the picture and the result at "+size, hasTry+" && "+inView)
			p.afterFrames(3)
			p.look("result-" + size)
			assertValue(p, true, inView, size)
			assertValue(p, false, hasOffers, size)
			assertValue(p, true, `part("f", ".live").offsetWidth >= 215`, "it stays legible")

			top := eval[float64](p, "scrollY")
			p.do(`scrollBy({ top: 60, behavior: "instant" })`)
			p.afterFrames(3)
			assertValue(p, top+60, "scrollY", "the page is its reader's again")

			p.do(`part("f", ".another").click()`)
			p.await("the offers", hasOffers+" && !"+hasTry)
		}
	}
}

func TestTheFocusFollowsATryAndEscapeReturnsItToTheButton(t *testing.T) {
	p := openOffers(t, laptop(), "producer", "number")
	awaitFocus := func(selector string) {
		t.Helper()
		p.await("the focus on "+selector, `f.shadowRoot.activeElement?.matches("`+selector+`")`)
	}
	p.press(kb.Escape)
	awaitFocus("button.try")

	p.press(kb.Enter)
	p.do(`part("f", "` + firstValue + `").focus()`)
	p.press(kb.Enter)
	awaitFocus(".another")
	p.press(kb.Enter)
	awaitFocus(firstValue)

	const typed = "produce shop orders records=(a=1, b=f(2))"
	p.do(`part("f", ".try-panel input").focus()`)
	p.press(typed + kb.Enter)
	p.await("the typed command", hasTry+" && "+tryCards+`[1].includes("`+typed+`")`)
	awaitFocus(".another")
	p.press(kb.Escape)
	awaitFocus("button.try")
	p.await("the scene as told", "!"+hasTry+" && !"+hasPanel)
}
