//go:build full

package browser

import (
	"fmt"
	"testing"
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
	p.pressPart(".more")
	p.pressPart(".menu a")
	p.await("the lesson", "window.highwater?.last && "+loaded)
	p.say("end")
	p.atRest()
	p.assertOnScreen("#part")
	p.click("#part")
	p.await("the aside", fmt.Sprintf(`location.hash === "#%s" && %s?.ready`, id, figure))

	p.visit(siteURL + "ru/contents/")
	p.click(fmt.Sprintf(`[href$="/producer/#%s"]`, id))
	p.await("the aside", aside+"?.open")
	p.do("localStorage.clear()")
}
