//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// newLearner opens the front page without motion, with the given contents of the browser's storage.
func newLearner(t *testing.T, s setup, lang string, stored map[string]string) *tab {
	if s.media == nil {
		s.media = map[string]string{}
	}
	s.media["prefers-reduced-motion"] = "reduce"
	p := newTab(t, s)
	p.visit(siteURL + "en/contents/")
	p.do("localStorage.clear()")
	for key, value := range stored {
		p.do(fmt.Sprintf("localStorage.setItem(%q, %q)", key, value))
	}
	p.visit(siteURL + lang + "/")
	return p
}

func (p *tab) enterLesson(selector, lesson string) {
	p.t.Helper()
	p.click(selector)
	p.await(lesson, fmt.Sprintf("window.highwater?.last?.lesson === %q && %s", lesson, loaded))
	p.atRest()
}

func (p *tab) readToTheEnd() {
	p.t.Helper()
	for !status[bool](p, "atEnd") {
		p.clickAndWait("#buttons .next")
		p.atRest()
	}
}

const savedLessons = `localStorage.getItem("highwater.read") ?? ""`

func TestNextLeadsThroughTheBasicsToTheNextChapter(t *testing.T) {
	p := newLearner(t, setup{w: 390, h: 844}, "en", nil).open("en/basics/")
	for i, next := range []string{"basics-consumers", "basics-partitions", "basics-replicas"} {
		assertStatus(p, fmt.Sprintf("%d of 3", i+1), "route.position")
		p.readToTheEnd()
		assertValue[int](p, i+1, `document.querySelectorAll(".pips .done").length`)
		p.assertOnScreen("#buttons .next")
		p.enterLesson("#buttons .next", next)
	}
	p.visit(siteURL + "en/")
	p.assertText("3 of 3 scenes read", "#route-basics [data-count]")
}

func TestContinueKeepsTheRouteAndTheVisitedStops(t *testing.T) {
	p := newLearner(t, setup{}, "en", nil).open("en/segments/#route=tour")
	p.say("end")
	p.atRest()
	assert.Empty(t, eval[string](p, savedLessons), "skipping to the end")
	p.say(status[string](p, "stops[1].line"))
	assertStatus(p, 1, "stopIndex")
	p.atRest()
	p.visit(siteURL + "en/")
	require.Equal(t, "Continue", p.text("#learn"))
	p.enterLesson("#learn", "segments")
	assertStatus(p, 1, "stopIndex")
	p.readToTheEnd()
	p.enterLesson("#next .go", "compaction")
	p.visit(siteURL + "en/contents/")
	p.assertVisible(`[data-lesson="segments"] .read`)
}

func TestOptionalLessonsAreOfferedBesideNext(t *testing.T) {
	p := newLearner(t, setup{}, "en", nil).open("en/segments/#at=free")
	assert.Contains(t, p.text("#next .go"), "Retention")
	p.enterLesson("#next .optional", "rolling")
	p.assertText("go deeper", "#part .position")
}

func TestDamagedProgressIsIgnored(t *testing.T) {
	p := newLearner(t, setup{}, "en", map[string]string{"highwater.read": `{"] \ segments <b>`,
		"highwater.visited": "[null", "highwater.place": `"] gone <i>`})
	p.assertText("1 of 7 scenes read", "#route-storage [data-count]")
	p.assertText("Continue: Storage", "#learn")
	p.open("en/rolling/")
	p.readToTheEnd()
	assert.Regexp(t, "segments .* rolling$", eval[string](p, savedLessons))
}

func TestTheFirstScreenHasTheHookWithOneHandle(t *testing.T) {
	for _, size := range []setup{{w: 1440, h: 900}, {w: 1366, h: 650}, {w: 760, h: 460},
		{w: 390, h: 844, touch: true}, {w: 320, h: 568, touch: true}} {
		for lang, theme := range map[string]string{"en": "light", "ru": "dark"} {
			t.Run(fmt.Sprint(size.w, lang), func(t *testing.T) {
				size.media = map[string]string{"prefers-color-scheme": theme}
				p := newLearner(t, size, lang, nil)
				p.await("the figure", `document.querySelector("highwater-figure").ready`)
				p.assertOnScreen("h1, #claim, header a")
				assertValue(p, true, `document.querySelector("highwater-figure").shadowRoot
					.querySelector(".live").getBoundingClientRect().bottom <= innerHeight`)
				assertValue(p, 1, `[...`+firstFigure+`.shadowRoot
					.querySelectorAll(".overlay [role=slider]")]
					.filter((e) => e.checkVisibility()).length`)
				t.Log("length", eval[int](p, "document.documentElement.scrollHeight"))
				p.look(fmt.Sprint("front-", size.w, lang))
				p.click(`header [href$="#symptoms"]`)
				p.await("the search box", `document.activeElement.id === "search"`)
				p.visit(siteURL + lang + "/articles/basics/")
				assert.LessOrEqual(t, eval[int](p, "document.documentElement.scrollWidth"), size.w)
			})
		}
	}
}

func TestSeeWhyStartsTheStoryOfTheFrontPage(t *testing.T) {
	p := newLearner(t, setup{w: 1366, h: 650}, "en", nil)
	p.assertOnScreen("#see-why")
	p.click("#see-why")
	p.await("the chapter", firstFigure+`?.getAttribute("stops").includes(" back")`)
	assertValue(p, "/en/articles/compaction-bug/", "location.pathname")
}

func TestFormerPagesAndAnchorsLeadToTheirNewPlaces(t *testing.T) {
	p := newTab(t, setup{})
	for former, now := range map[string]string{"ru/routes/basics/": "/ru/articles/basics/",
		"en/routes/tour/": "/en/", "ru/#term-isr": "/ru/glossary/", "en/#truth": "/en/accuracy/"} {
		p.visit("about:blank")
		p.do(fmt.Sprintf("location.href = %q", siteURL+former))
		p.await(former, fmt.Sprintf("location.pathname === %q", now))
	}
}
