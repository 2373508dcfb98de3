//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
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

func TestDamagedProgressIsIgnored(t *testing.T) {
	p := newLearner(t, setup{}, "en", map[string]string{"highwater.read": `{"] \ segments <b>`,
		"highwater.visited": "[null", "highwater.place": `"] gone <i>`})
	p.assertText("1 of 6 scenes read", "#route-storage [data-count]")
	p.assertText("Continue: Storage", "#learn")
}

func TestARetoldSceneKeepsItsMark(t *testing.T) {
	p := newLearner(t, setup{}, "en",
		map[string]string{"highwater.scenes": "tombstone-calendar/two-passes"})
	p.assertText("1 of 6 scenes read", "#route-storage [data-count]")
}

func TestTheFirstScreenHasTheHookAndItsWaysOn(t *testing.T) {
	for _, size := range []setup{{w: 1440, h: 900}, {w: 1366, h: 650}, {w: 760, h: 460},
		{w: 390, h: 844, touch: true}, {w: 320, h: 568, touch: true}} {
		for lang, theme := range map[string]string{"en": "light", "ru": "dark"} {
			t.Run(fmt.Sprint(size.w, lang), func(t *testing.T) {
				size.media = map[string]string{"prefers-color-scheme": theme}
				p := newLearner(t, size, lang, nil)
				p.await("the figure", `document.querySelector("highwater-figure").ready`)
				p.assertOnScreen("h1, header a")
				if size.w > 320 { // there it gives its place to the ways on
					p.assertOnScreen("#claim")
				}
				if size.h > 460 {
					p.assertOnScreen("#cause, #see-why, #evidence")
				}
				assertValue(p, true, `document.querySelector("highwater-figure").shadowRoot
					.querySelector(".live").getBoundingClientRect().bottom <= innerHeight`)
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
	p.await("the story in its chapter", `document.querySelector(".scene [stops~=back]")`)
	assertValue(p, "/en/articles/compaction-bug/", "location.pathname")
}

func TestFormerPagesAndAnchorsLeadToTheirNewPlaces(t *testing.T) {
	p := newTab(t, setup{})
	for former, now := range map[string]string{"ru/routes/basics/": "/ru/articles/basics/",
		"en/routes/tour/": "/en/", "ru/#term-isr": "/ru/glossary/", "en/#truth": "/en/accuracy/"} {
		p.visit("about:blank")
		p.leaveFor(siteURL + former)
		p.await(former, fmt.Sprintf("location.pathname === %q", now))
	}
}

func TestTheFrontPageLandsOnTheMachineThoughFiguresAboveItGrow(t *testing.T) {
	p := newLearner(t, setup{w: 390, h: 844, touch: true}, "en", nil)
	p.visit(eval[string](p, `document.querySelector("#cause").href`))
	p.await("every figure", `!document.querySelector(".awaited:not(details:not([open]) *)") &&
		document.querySelector('[lesson="machine-deleted-key"]')?.ready`)
	p.assertOnScreen(":target")
}
