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
	offersWhatIf = `f.shadowRoot.querySelector(".what-if button").checkVisibility()`
	offersOwn    = `!!f.shadowRoot.querySelector(".back.own")`
	// inBranch compares the first step's headline with the question, which may go on with a value.
	inBranch = inSteps + ` && f.shadowRoot.querySelector(".what-if button").textContent.startsWith(
		f.shadowRoot.querySelector(".steps li").textContent)`
)

func TestAReadSceneEndsWithBothCardsAndItsWhatIf(t *testing.T) {
	p := openPassage(t, laptop(), "replication", "early-ok")
	p.do("readTo(own[0])")
	p.await("the harm", "isShown()")
	height := eval[int](p, "f.offsetHeight")
	assertValue(p, true, `new Set((`+foundPlaces+`).split(",")).size === 1`, "one card")
	assertValue(p, false, offersWhatIf)

	p.do("readTo(own.at(-1))")
	p.await("the fix", "isShown() && "+offersWhatIf)
	assertValue(p, true, `(`+foundPlaces+`).split(",").reduce((from, to) => +from < +to)`, "both")
	assertValue(p, false, offersOwn)
	assertValue(p, height, "f.offsetHeight")
	assertValue(p, true, "isWhole(f)")
	p.axe("the question under a figure")

	p.pressPart(".what-if button")
	p.await("the branch", inBranch)
	p.pressPart(".previous")
	p.await("the paragraph's moment", "!"+inSteps+" && isShown() && "+offersWhatIf)
	assertValue(p, true, `f.shadowRoot.activeElement.matches(".what-if button")`)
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

func TestAPhoneOpensAWhatIfThatNeedsAnotherValue(t *testing.T) {
	s := phone()
	s.before, s.media = savingData, reducedMotion()
	p := openFigureWith(t, s, "compaction-bug", "[scene=key-returns]")
	assertValue(p, false, offersWhatIf)
	assertValue(p, eval[string](p, `part("f", ".what-if").offsetHeight + "px"`),
		`getComputedStyle(f).getPropertyValue("--highwater-what-if")`,
		"figure.css reserves the row")
	p.do(`part("f", ".row .slider").focus()`)
	p.press(kb.End)
	p.await("the question", offersWhatIf)
	p.do(`f.scrollIntoView({ block: "end", behavior: "instant" })`)
	before := eval[string](p, figureState+` + lastMoment("f").link`)

	p.tapPart(".what-if button")
	p.await("the branch", inBranch)
	p.tapPart(".opener")
	p.await("the figure", "!"+inSteps+" && "+offersWhatIf)
	assertValue(p, before, figureState+` + lastMoment("f").link`)
}
