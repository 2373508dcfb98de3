//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// sceneLine is the line under the figure of a scene's page.
const sceneLine = firstFigure + `.shadowRoot.querySelector(".line").textContent`

// awaitScenePage waits for its figure, and gives that the id f.
func (p *tab) awaitScenePage() {
	p.t.Helper()
	p.await("a scene's page", `location.pathname.endsWith("/scene/") && `+firstFigure+`?.ready`)
	p.do(firstFigure + `.id = "f"`)
}

// goTo does not wait for a page, which may lead on to another.
func (p *tab) goTo(address string) {
	p.t.Helper()
	p.visit("about:blank")
	p.leaveFor(address)
}

func TestALessonsAddressLeadsIntoTheBookOrToItsScene(t *testing.T) {
	p := newTab(t, setup{before: figureProbes, media: reducedMotion()})
	for address, want := range map[string]string{
		"en/retention/":            "/en/articles/storage/#retention-deletes-whole-files",
		"en/machine-acks/#lang=ru": "/ru/articles/replication/#your-turn",
	} {
		p.goTo(siteURL + address)
		p.await(address, fmt.Sprintf("location.pathname + location.hash === %q", want))
	}

	p.goTo(siteURL + "en/deleted-comes-back/#at=back&set.outage=6h")
	p.awaitScenePage()
	p.awaitStop("f", "back")
	assert.Contains(t, eval[string](p, `lastMoment("f").link`), "set.outage=6h")
	assertValue(p, true, `part("f", ".opener").checkVisibility()`)
	assert.Contains(t, eval[string](p, `document.getElementById("back").href`), "/compaction-bug/#")
	p.axeInBothThemes("a scene's page")

	p.goTo(siteURL + "en/take-a-rule-away/")
	p.awaitScenePage()
	p.assertText("Contents", "#back")
	p.click("#next")
	p.await("the next scene", `heard.at(-1).link?.includes("control=ignores")`)
	p.await("its address", `/from=.*scene=no-exceptions/.test(location.hash)`)
	p.assertHidden("#next")
	assert.Empty(t, eval[[]string](p, failures))
}

func TestASceneOpensDespiteADamagedLinkAndNamesTheMistake(t *testing.T) {
	p := newTab(t, setup{before: figureProbes})
	p.expect("at=no-such-stop")
	p.goTo(siteURL + "en/compaction/#at=no-such-stop")
	p.awaitScenePage()
	assert.Contains(t, p.text("#problem"), "at=no-such-stop")
	p.assertVisible("#problem")
}

func TestFullScreenIsNoSmallerAndLeadsBackToTheSamePlace(t *testing.T) {
	const figure = `document.querySelector("[scene=dilemma]")`
	const width = `part("f", ".live").getBoundingClientRect().width`
	for _, size := range []setup{{w: 1440, h: 900}, {w: 390, h: 664, touch: true}} {
		size.before, size.media = savingData, reducedMotion()
		p := openFigureWith(t, size, "replication", "[scene=dilemma]")
		p.pressPart(".more")
		inText, line := eval[float64](p, width), eval[string](p, lineText)
		top := eval[float64](p, `part("f", ".menu a").scrollIntoViewIfNeeded(),
			f.getBoundingClientRect().top`)
		p.pressPart(".menu a")
		p.awaitScenePage()
		p.await("its size", fmt.Sprint(width, " >= ", inText))
		assertValue(p, line, sceneLine)
		p.click("#back")
		p.await("the same place", fmt.Sprintf(
			`%s?.ready && Math.abs(%[1]s.getBoundingClientRect().top - %g) < 2`, figure, top))
		p.do("localStorage.clear()")
	}
}

func TestTheSandboxHasOneAddress(t *testing.T) {
	p := newTab(t, setup{})
	for _, address := range []string{"en/sandbox/", "en/open/#lesson=lines", "en/#lesson=lines"} {
		p.goTo(siteURL + address)
		p.await(address, loaded+` && location.pathname === "/en/sandbox/"`)
		assertStatus(p, "lines", "lesson")
	}
}
