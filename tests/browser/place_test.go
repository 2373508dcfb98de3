//go:build full

package browser

import (
	"fmt"
	"maps"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// placeProbes names the figure of the scene early-ok and its last cue's paragraph, in any language.
const placeProbes = `;
	Object.defineProperty(window, "scene",
		{ get: () => document.querySelector("[scene=early-ok]") });
	window.paragraph = () => [...scene.closest(".passage").querySelectorAll("[data-highwater-cue]")]
		.at(-1).closest("p");
	window.isInView = (node) => {
		const { top } = node.getBoundingClientRect();
		return top >= 0 && top < innerHeight * 0.6;
	};` + fakeClipboard

const thirdStep = `scene?.hasAttribute("data-steps") && scene.view.spot.step === 3`

func openPlace(t *testing.T, s setup) *tab {
	s.before, s.media = savingData+placeProbes, reducedMotion()
	return openFigureWith(t, s, "replication", "[scene=early-ok]")
}

// waysBack leave the chapter, and return to it.
var waysBack = map[string]func(p *tab){
	"Continue": func(p *tab) {
		p.visit(siteURL + "en/")
		p.click("#learn")
	},
	"the other language": func(p *tab) {
		p.click("#contents .language")
		p.await("Russian", `document.documentElement.lang === "ru"`)
	},
	"Back": func(p *tab) {
		p.do(`addEventListener("unload", () => {}); window.isLeft = true`) // so it is loaded anew
		p.leave(`document.querySelector("footer a").click()`)
		p.await("another page", "!window.isLeft && document.readyState === 'complete'")
		p.leave("history.back()")
	},
	"a reload": func(p *tab) { p.leave("location.reload()") },
}

func (p *tab) goAwayAndBack(way func(*tab)) {
	p.do("window.isOldPage = true")
	way(p)
	p.await("the chapter", "!window.isOldPage && scene?.view")
}

func TestEveryWayBackLeadsToTheParagraph(t *testing.T) {
	for _, size := range []setup{laptop(), {w: 390, h: 664, touch: true}} {
		for name, way := range waysBack {
			t.Run(fmt.Sprint(size.w, "/", name), func(t *testing.T) {
				p := openPlace(t, size)
				p.do(`scrollBy({ top: paragraph().getBoundingClientRect().top - innerHeight / 4,
					behavior: "instant" })`)
				p.goAwayAndBack(way)
				p.await("the paragraph", allFigures+" && isInView(paragraph())")
				p.do("localStorage.clear()")
			})
		}
	}
}

func TestALookIntoAnotherChapterKeepsThePlaceAndReadingItMovesThat(t *testing.T) {
	p := openPlace(t, laptop())
	scroll := func(top string) {
		p.do(`window.hasScrolled = false;
			addEventListener("scrollend", () => { hasScrolled = true; }, { once: true });
			scrollBy({ top: ` + top + `, behavior: "instant" })`)
		p.await("the scroll", "hasScrolled")
	}
	scroll("paragraph().getBoundingClientRect().top - innerHeight / 4")
	p.visit(siteURL + "en/articles/storage/")
	scroll("1500")
	p.goAwayAndBack(waysBack["Continue"])
	p.await("the paragraph", allFigures+" && isInView(paragraph())")

	p.visit(siteURL + "en/articles/storage/")
	p.do("performance.now = () => 60_000")
	for range 3 {
		scroll("500")
	}
	p.visit(siteURL + "en/")
	p.assertText("Continue: Storage", "#learn")
	p.do("localStorage.clear()")
}

func TestBackFindsAnAsideOpenThatWasLeftOpen(t *testing.T) {
	const asides = `[...document.querySelectorAll("details.highwater-aside")]`
	p := openPlace(t, laptop())
	p.do(asides + `.at(-1).open = true;
		scrollBy({ top: paragraph().getBoundingClientRect().top - innerHeight / 4,
			behavior: "instant" })`)
	p.goAwayAndBack(waysBack["Back"])
	p.await("the paragraph", "isInView(paragraph())")
	assertValue(p, true, asides+`.every((aside, i, all) => aside.open === (i === all.length - 1))`)
	p.do("localStorage.clear()")
}

// goToThirdStep does so beside the scene's last paragraph, which has another value of its control.
func (p *tab) goToThirdStep() (value string) {
	p.do(`scrollBy({ top: paragraph().getBoundingClientRect().top - innerHeight / 4,
		behavior: "instant" })`)
	p.await("its cue", `paragraph().hasAttribute("data-cued") &&
		f.view.spot.stop ===
		paragraph().querySelector("[data-highwater-cue]").dataset.highwaterCue`)
	p.pressPart(".opener")
	p.await("the steps", `f.hasAttribute("data-steps")`)
	for range 3 {
		p.pressPart(".next")
	}
	p.await("the third step", thirdStep)
	return eval[string](p, "f.view.spot.value")
}

func TestEveryWayBackLeadsToTheStep(t *testing.T) {
	ways := map[string]func(*tab){
		"a copied link": func(p *tab) {
			p.pressPart(".more")
			p.do(`[...part("f", ".menu").querySelectorAll("button")]
				.find(({ textContent }) => textContent.startsWith("Copy a link")).click()`)
			p.await("the link", "window.copied")
			p.goTo(eval[string](p, "copied"))
		},
		"Back to the text": func(p *tab) {
			p.do(`addEventListener("unload", () => {})`)
			p.pressPart(".more")
			p.pressPart(".menu a")
			p.awaitScenePage()
			p.click("#back")
		},
	}
	maps.Copy(ways, waysBack)
	for name, way := range ways {
		t.Run(name, func(t *testing.T) {
			p := openPlace(t, laptop())
			value := p.goToThirdStep()
			p.goAwayAndBack(way)
			p.await("the step", thirdStep+" && isInView(paragraph())")
			assertValue(p, value, "scene.view.spot.value")
			p.do("localStorage.clear()")
		})
	}
}

func TestAReloadKeepsTheReadersOwnValueUnderACue(t *testing.T) {
	p := openPlace(t, laptop())
	p.do(`scrollBy({ top: paragraph().getBoundingClientRect().top - innerHeight / 4,
		behavior: "instant" })`)
	p.await("its cue", `f.view.spot.value === "set acks=all"`)
	p.pressPart(".buttons button")
	const own = `scene.view.spot?.value === "set acks=1" && scene.view.isReaders`
	p.await("the other value", own+` && !part("f", "[data-state=playing]")`)
	for range 2 {
		p.goAwayAndBack(waysBack["a reload"])
		p.await("the reader's value", own)
	}
}

func TestAnAddressGivesAFigureOnlyAValueAndATry(t *testing.T) {
	p := newTab(t, setup{before: figureProbes + savingData + placeProbes, media: reducedMotion()})
	p.visit(siteURL + "en/articles/replication/" +
		"#section=leader-change/early-ok&stop=replaced&value=lesson%20reorder&tried=pause")
	p.await("the stop", `scene?.view?.spot?.stop === "replaced" && scene.view.isReaders`)
	assertValue(p, "set acks=1", "scene.view.spot.value")
	p.assertNoSimulator()
}

func TestEscapeClosesTheContentsAndThenAnAside(t *testing.T) {
	p := newTab(t, setup{w: 1440, h: 800, before: savingData})
	p.visit(siteURL + "en/articles/compaction-bug/#in-sync")
	const open = `document.querySelectorAll("#contents [open], .highwater-aside[open]").length`
	p.await("the aside", open+" === 1 && "+allFigures)
	p.click("#contents summary")
	p.press(kb.Escape)
	assertValue(p, 1, open)
	assertValue(p, false, `document.querySelector("#contents details").open`)
	p.press(kb.Escape)
	assertValue(p, 0, open)
}
