//go:build full

package browser

import (
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

// savingData is what a browser says whose user has switched Save-Data on.
const savingData = `;Object.defineProperty(navigator, "connection", { value: { saveData: true } });`

// openFigure opens a chapter on a phone that saves data and reduces motion.
func openFigure(t *testing.T, chapter, selector string) *tab {
	return openFigureWith(t, setup{w: 390, h: 844, before: savingData, media: reducedMotion()},
		chapter, selector)
}

// openFigureWith scrolls a chapter to the first figure that matches a selector, and gives it the id
// f.
func openFigureWith(t *testing.T, s setup, chapter, selector string) *tab {
	s.before = figureProbes + s.before
	p := newTab(t, s)
	p.visit(siteURL + "en/articles/" + chapter + "/")
	p.await("all figures", `!document.querySelector(".awaited:not(details *)")`)
	p.do(fmt.Sprintf(`document.querySelector(%q).id = "f"; f.scrollIntoView({ block: "center",
		behavior: "instant" })`, selector))
	p.await("the recording", `part("f", ".drawn svg text")`)
	return p
}

func TestAFigureWaitsForThePredictionAndThenShowsWhoWasRight(t *testing.T) {
	const card = "fieldset:has(+ #f) " // it stands before the press that answers it
	p := openFigure(t, "compaction-bug", "fieldset + [hold]")
	p.await("the stop before the question", `heard.findLast((m) =>
		m.lesson === f.getAttribute("lesson"))?.stop === f.getAttribute("hold")`)
	p.click(card + `[data-right="false"] summary`)
	p.do(`f.scrollIntoView({ block: "center", behavior: "instant" })`)
	p.pressPart(moveButton("return"))
	p.await("the verdict", fmt.Sprintf("document.querySelector(%q)", card+"[open]"))
	p.awaitDecision("elect") // which would change the answer
	assert.Contains(t, p.text(card+"[open]"), "Not quite.")
	p.click(card + `[data-right="true"] summary`)
	assert.Contains(t, p.text(card+`[data-right="true"]`), "Correct.")
	p.assertNoSimulator()
	p.axeInBothThemes("a chapter")

	p.do(`f.scrollIntoView()`)
	p.await("the progress", `localStorage.getItem("highwater.scenes")
		?.includes(f.getAttribute("lesson") + "/" + f.getAttribute("scene"))`)
	assert.Regexp(t, `^Scene \d of 8$`, p.text("#contents summary span"))
	assert.Regexp(t, `^\d\. \w`, p.text("#contents summary"), "the chapter")
	p.do("localStorage.clear()")
}

func TestATypedValueContinuesFromTheSameMoment(t *testing.T) {
	p := openFigure(t, "compaction-bug", "[typed=outage]")
	p.do(`part("f", ".overlay [role=slider]").focus()`)
	p.press(kb.End)
	p.awaitStop("f", "back")
	p.assertNoSimulator()

	p.pressPart("button.value")
	p.press("9 hours" + kb.Enter)
	p.partBox("[data-progress][aria-busy]")
	p.await("the value", `lastMoment("f").link.includes("set.outage=9h")`)
	assertValue(p, "back", `lastMoment("f").stop`)
	p.pressPart(".more")
	p.pressPart(".menu div button")
	p.press("900 days" + kb.Enter)
	p.await("the range", `/^Enter a value from .* to 90/.test(part("f", ".refusal").textContent)`)
	assert.Contains(t, eval[string](p, `part("f", "a").href`), "set.outage=9h")
	assert.Empty(t, eval[[]string](p, failures))
}

func TestATaskInAnArticlePlaysEveryMove(t *testing.T) {
	p := openPost(t, setup{w: 390, h: 844, media: reducedMotion()},
		"lesson: deleted-comes-back\ntask: free")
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

// No lesson of the book has this control, so an author gives it to a copy of one.
func TestAnArrowShowsItsPriceBeforeItIsPressed(t *testing.T) {
	failback, err := fs.ReadFile(assets.Lessons(), "failback.lesson")
	require.NoError(t, err)
	own := strings.NewReplacer("id=failback", "id=arrows", "as=buttons", "as=arrows",
		"show=(tiles, epochs,", "show=(tiles, state-graph,").Replace(string(failback))
	p, _ := openProse(t, setup{w: 390, h: 844, before: savingData, media: reducedMotion()},
		"```highwater\nid: f\nscene: homecoming\n"+own+"```\n")
	const home, away = `part("f", ".arrows :first-child")`, `part("f", ".arrows :last-child")`
	shows := p.awaitInPicture
	p.await("the arrows", home)

	p.do(home + `.click()`) // as a finger does, with no hover before it
	shows("would delete 2 records")
	assertValue(p, "compared", `lastMoment("f").stop`)
	p.do(home + `.click()`)
	shows("2 deleted:")

	p.do(home + `.focus()`)
	p.press(kb.Tab)
	shows("would delete all these; 2 have no copy")
	assertValue(p, true, away+`.matches(":focus")`)
	p.press(kb.Enter)
	p.await("the other way", machineLink+`.includes("set.way=a-to-b")`)
	shows("2 deleted:")

	p.do(home + `.dispatchEvent(new PointerEvent("pointermove", { pointerType: "mouse" }))`)
	shows("would delete 2 records")
	p.assertNoSimulator()
}

func TestAChapterOnPaperShowsOutcomesAndAnswers(t *testing.T) {
	p := openFigure(t, "compaction-bug", "[hold]")
	const still = `f.querySelector("img").src.split("/").pop()`
	printed := p.onPaper("f")
	require.Len(t, printed, 1)
	assert.Equal(t, eval[string](p, still), printed[0])

	const replies = `[...document.querySelectorAll("[data-highwater] details p")]`
	assertValue(p, false, replies+".some((p) => p.checkVisibility())")
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	assertValue(p, true, replies+".every((p) => p.checkVisibility())")
}

func TestAChapterDefinesEarlierTermsAndKeepsItsReleasedAnchors(t *testing.T) {
	p := openFigure(t, "compaction-bug", "highwater-figure")
	p.click(`a[href$="glossary/#compaction"]`)
	assert.Contains(t, p.text("#definition"), "keeps the latest record")
	p.assertHidden("details.folded li")
	p.visit(siteURL + "en/articles/compaction-bug/#where-this-page-differs-from-redpandas-article")
	p.await("the folded section", visibility("details.folded li"))

	p.visit(siteURL + "ru/articles/basics/#одна-копия-подменяет-другая-догоняет")
	p.await("the moved scene", `location.pathname.endsWith("/ru/articles/replication/")`)
}

func TestAnAnchorOfOneLanguageOpensInTheOther(t *testing.T) {
	p := newTab(t, setup{before: savingData, media: reducedMotion()})
	for address, heading := range map[string]string{
		"ru/articles/replication/#your-turn": "ваша-очередь",
		"en/articles/replication/#источники": "sources",
	} {
		p.visit(siteURL + address)
		assertValue(p, heading, `document.querySelector(":target").closest("h2").id`)
		assertValue(p, true,
			`scrollY > 0 && !document.querySelector("details:not([open]) :target")`)
	}
}

func TestATurnedPhoneKeepsItsParagraphOrItsGame(t *testing.T) {
	upright := setup{w: 390, h: 844, touch: true, before: savingData, media: reducedMotion()}
	p := openFigureWith(t, upright, "replication", "highwater-figure")
	const shareInView = `(({ top, bottom, height }) =>
		(Math.min(bottom, innerHeight) - Math.max(top, 0)) / Math.min(height, innerHeight)
	)(kept.getBoundingClientRect())`
	for _, selector := range []string{"[machine]", ".passage:nth-of-type(4) .invitation p",
		".passage:nth-of-type(3) .moment p:not(:has(img))"} {
		p.do(fmt.Sprintf(`window.kept = document.querySelector(%q);
			scrollBy({ top: kept.getBoundingClientRect().top - 300, behavior: "instant" })`,
			selector))
		for _, turned := range []setup{{w: 844, h: 390, touch: true}, upright} {
			p.afterFrames(2)
			p.resize(turned)
			p.afterFrames(10)
			assert.Greater(t, eval[float64](p, shareInView), 0.9, "%s at %d", selector, turned.w)
		}
	}
}
