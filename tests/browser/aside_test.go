//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestAnAsideLoadsWhenItIsOpenedAndItsDetourLeadsBack(t *testing.T) {
	const aside = `document.querySelector(".highwater-aside")`
	const figure = aside + `?.querySelector("highwater-figure")`
	p := openFigure(t, "producer", "highwater-figure")
	p.do(`f.removeAttribute("id"); ` + aside + `.scrollIntoView({ block: "end" });
		performance.clearResourceTimings()`)
	assertValue(p, false, "!!"+figure+`?.querySelector("img").naturalWidth`)
	p.click(".highwater-aside summary")
	p.await("its figure", figure+"?.ready && "+figure+".view.inView")
	assertValue(p, true, `performance.getEntriesByType("resource").some(({ name }) => `+
		figure+`.getAttribute("recording").includes(name.split("/").pop()))`)
	p.axeInBothThemes("an aside")

	id := eval[string](p, aside+`.querySelector("summary > *").id`)
	p.do(figure + `.setAttribute("id", "f")`)
	assertValue(p, false, `part("f", ".menu a").checkVisibility()`)
	p.do(`part("f", ".row .slider").focus()`)
	p.press(kb.End)
	p.awaitEnd()
	heading, line := p.text("#"+id), eval[string](p, lineText)
	stops := eval[int](p, "f.view.stops.length")
	p.pressPart(".more")
	p.pressPart(".menu a")
	p.awaitScenePage()
	p.assertText(heading, "#title")
	assertValue(p, stops, "f.view.stops.length")
	p.await("the same line", fmt.Sprintf("%s === %q", sceneLine, line))
	p.assertOnScreen("#back")
	p.click("#back")
	p.await("the aside", aside+"?.open && "+figure+"?.ready && "+figure+".view.inView")
	assertValue(p, line, figure+`.shadowRoot.querySelector(".line").textContent`)

	p.visit(siteURL + "ru/contents/")
	p.click(fmt.Sprintf(`[href$="/producer/#%s"]`, id))
	p.await("the aside", aside+"?.open")
	p.do("localStorage.clear()")
}

func TestOnALowLaptopAChapterIsLegibleAndKeepsAChoiceOverADetour(t *testing.T) {
	const figure = `document.querySelector("[scene=dilemma]")`
	p := openFigureWith(t, setup{w: 1366, h: 650, before: savingData, media: reducedMotion()},
		"replication", "[scene=dilemma]")
	assertValue(p, true, `[...f.shadowRoot.querySelectorAll(".live text")].every((label) =>
		parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a >= 12)`)
	p.pressPart(moveButton("wait"))
	p.await("its result", figureRests+" && "+lineText+` && lastMoment("f").stop === "decided"`)
	line := eval[string](p, lineText)
	p.pressPart(".more")
	p.pressPart(".menu a")
	p.awaitScenePage()
	p.await("the same line", fmt.Sprintf("%s === %q", sceneLine, line))
	p.click("#back")
	p.await("the figure", figure+"?.ready")
	assertValue(p, line, figure+`.shadowRoot.querySelector(".line").textContent`)

	p.do(`document.querySelector("footer").scrollIntoView({ behavior: "instant" })`)
	assertValue(p, true, `document.querySelector("#contents details").getBoundingClientRect()
		.bottom <= document.querySelector("footer").getBoundingClientRect().top`)
	p.do("localStorage.clear()")
}
