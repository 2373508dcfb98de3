//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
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

func TestTheBasicsFromTheFrontPageToTheChallenge(t *testing.T) {
	p := newLearner(t, setup{}, "en", nil)
	way := "#learn"
	for i, id := range []string{"basics", "basics-consumers", "basics-partitions",
		"basics-replicas"} {
		p.enterLesson(way, id)
		p.assertText(fmt.Sprintf("lesson %d of 4", i+1), "#part .position")
		p.readToTheEnd()
		assertValue[int](p, i+1, `document.querySelectorAll(".pips .done").length`)
		way = "#next .go"
	}
	p.click(way)
	p.await("the end page",
		`document.querySelector("[data-count]")?.textContent === "4 of 4 completed"`)
	assertValue(p, "/en/routes/basics/", "location.pathname")
	assert.Contains(t, p.text("#checklist"), "min.insync.replicas=2")
	p.click("#checklist label")
	assertValue(p, true, `document.querySelector("#checklist input").checked`)

	p.click("#questions .wrong summary")
	assert.Contains(t, p.text("#questions [open]"), "Reading does not remove records")
	p.press(kb.Tab + kb.Tab + kb.Enter)
	assert.Contains(t, p.text("#questions [open]"), "Correct.")
	p.enterLesson("#questions [open] a", "basics-consumers")
	assertStatus(p, "groups", "stop")
	p.visit(siteURL + "en/routes/basics/")
	p.enterLesson("#challenge a", "sandbox")
	assertStatus(p, "challenge-loss", "variant")
}

func TestContinueKeepsTheRouteAndTheVisitedStops(t *testing.T) {
	p := newLearner(t, setup{}, "en", nil)
	p.enterLesson("#route-tour .resume", "segments")
	p.say("end")
	p.atRest()
	assert.Empty(t, eval[string](p, savedLessons), "skipping to the end")
	p.say("seek stop=full")
	p.visit(siteURL + "en/")
	require.Equal(t, "Continue", p.text("#learn strong"))
	p.enterLesson("#learn", "segments")
	assertStatus(p, "full", "stop")
	p.readToTheEnd()
	p.enterLesson("#next .go", "compaction")
	p.fromMenu("#route a")
	p.await("the route", `document.querySelector("#route-tour details")?.open`)
	p.assertText("1 of 5 completed", "#route-tour [data-count]")
	p.assertVisible(`#route-tour [data-lesson="segments"] .read`)
}

func TestOptionalLessonsAreOfferedBesideNext(t *testing.T) {
	p := newLearner(t, setup{}, "en", nil).open("en/rolling/#at=free")
	assert.Contains(t, p.text("#next .go"), "Retention")
	p.enterLesson("#next .optional", "index")
	p.assertText("optional", "#part .position")
}

func TestDamagedProgressIsIgnored(t *testing.T) {
	p := newLearner(t, setup{}, "en", map[string]string{"highwater.read": `{"] \ segments <b>`,
		"highwater.visited": "[null", "highwater.place": `"] gone <i>`})
	p.assertText("1 of 5 completed", "#route-tour [data-count]")
	p.enterLesson("#learn", "rolling")
	p.readToTheEnd()
	assert.Regexp(t, "segments .* rolling$", eval[string](p, savedLessons))
}

func TestTheFirstScreenHasAPictureAndThreeWays(t *testing.T) {
	for _, size := range []setup{{w: 1440, h: 900}, {w: 1366, h: 650}, {w: 760, h: 460},
		{w: 390, h: 844, touch: true}, {w: 320, h: 568, touch: true}} {
		for lang, theme := range map[string]string{"en": "light", "ru": "dark"} {
			t.Run(fmt.Sprint(size.w, lang), func(t *testing.T) {
				size.media = map[string]string{"prefers-color-scheme": theme}
				p := newLearner(t, size, lang, nil)
				p.await("the figure", `document.querySelector("highwater-figure").ready`)
				p.assertOnScreen("#claim, #ways a")
				assertValue(p, true, `document.querySelector("highwater-figure").shadowRoot
					.querySelector(".live").getBoundingClientRect().bottom <= innerHeight`)
				t.Log("length", eval[int](p, "document.documentElement.scrollHeight"))
				p.look(fmt.Sprint("front-", size.w, lang))
				p.click("#look-up")
				p.await("the search box", `document.activeElement.id === "search"`)
				p.visit(siteURL + lang + "/routes/compaction-bug/")
				assert.LessOrEqual(t, eval[int](p, "document.documentElement.scrollWidth"), size.w)
			})
		}
	}
}

func TestSeeWhyStartsTheStoryOfTheFrontPage(t *testing.T) {
	p := newLearner(t, setup{w: 1366, h: 650}, "en", nil)
	p.assertOnScreen("#see-why")
	p.enterLesson("#see-why", "deleted-comes-back")
	assertStatus(p, "setting", "stop")
	assertStatus(p, "compaction-bug", "route.id")
}
