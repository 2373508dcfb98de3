//go:build full

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// These are about the figure with the id f.
const (
	foundPlaces = `["from", "to"].map((end) =>
		part("f", ".live").style.getPropertyValue("--found-" + end)).join()`
	offersOwn = `!!f.shadowRoot.querySelector(".back.own")`
)

func TestAReadSceneEndsWithBothCards(t *testing.T) {
	p := openPassage(t, laptop(), "replication", "early-ok")
	p.do("readTo(own[0])")
	p.await("the harm", "isShown()")
	height := eval[int](p, "f.offsetHeight")
	assertValue(p, true, `new Set((`+foundPlaces+`).split(",")).size === 1`, "one card")

	p.do("readTo(own.at(-1))")
	p.await("the fix", "isShown()")
	assertValue(p, true, `(`+foundPlaces+`).split(",").reduce((from, to) => +from < +to)`, "both")
	assertValue(p, false, offersOwn)
	assertValue(p, height, "f.offsetHeight")
	assertValue(p, true, "isWhole(f)")
}

func TestOnePressBringsBackTheValueThatACueHasReplaced(t *testing.T) {
	p := openPassage(t, laptop(), "compaction-bug", "key-returns")
	p.do(backAtFigure)
	p.do(`part("f", ".overlay [role=slider]").focus({ preventScroll: true })`)
	p.press(kb.End)
	const readersOwn = `lastMoment("f").link.includes("set.outage=4d")`
	p.await("the reader's value", readersOwn)
	height := eval[int](p, "f.offsetHeight")
	p.do(`window.value = part("f", ".overlay [role=slider]").ariaValueText.split(":")[0]`)

	for _, cue := range []string{"own[0]", "own[1]"} {
		p.do("readTo(" + cue + ")")
		p.await("the paragraph's value", "isShown() && "+offersOwn)
	}
	assertValue(p, true, `part("f", ".back").textContent.endsWith(value)`)
	assertValue(p, height, "f.offsetHeight")
	p.pressPart(".back")
	p.await("the reader's value again", readersOwn+" && !"+offersOwn)
}
