//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/tests/support/suite"
)

// pagingProbes follows cueProbes. After a scroll, hasSettled tells whether the figure is at
// the moment whose text crosses the middle of the window. pause then notes what is whole on screen,
// and tells whether the page goes on. unseen names the moments that no pause has shown.
const pagingProbes = `(() => {
	const seen = new Set();
	const moments = () => cues().filter((mark) => mark.dataset.highwaterStill === "own" &&
		!mark.closest("details:not([open])"));
	const current = () => moments().find((mark) => {
		const { top, bottom } = mark.closest(".moment").getBoundingClientRect();
		const isLast = !mark.closest(".moment").nextElementSibling;
		return top <= innerHeight / 2 && bottom > (isLast ? 0 : innerHeight / 2);
	});
	window.currentMoment = current;
	window.hasSettled = () => !current() || (attendTo(current()), isShown());
	window.pause = () => {
		if (current() && !faults().length) seen.add(current());
		return scrollY + innerHeight < document.documentElement.scrollHeight - 1;
	};
	window.unseen = () => moments().filter((mark) => !seen.delete(mark)).map(nameOf);
	return true;
})()`

// scrollsAsAMac is the longest step of any browser's PageDown.
const scrollsAsAMac = `scrollBy({ top: innerHeight - 40, behavior: "instant" })`

func TestPageDownShowsEveryMomentWholeBesideItsParagraph(t *testing.T) {
	for i, chapter := range course.Builtin().Chapters() {
		for j, s := range []setup{laptop(), {w: 1440, h: 850}} {
			for k, lang := range []string{"en", "ru"} {
				if !suite.InSample(i+j+k, 2) {
					continue
				}
				t.Run(fmt.Sprintf("%s/%d/%s", chapter.ID, s.w, lang), func(t *testing.T) {
					s.before = savingData + cueProbes + ";" + pagingProbes
					if j == 0 {
						s.before += openAsides
					}
					if chapter.ID != "basics" {
						s.media = reducedMotion() // its cues arrive at once
					}
					pageThrough(newTab(t, s), lang+"/articles/"+chapter.ID+"/")
				})
			}
		}
	}
}

// noveltyProbe follows pagingProbes. bringsNews tells whether a block that the reader has not seen
// is in view, or a moment that was not shown before. A figure's edge does not count as seen.
const noveltyProbe = `(() => {
	const seen = new Set();
	const isInView = (block) => {
		const { top, bottom, height } = block.getBoundingClientRect();
		const shown = Math.min(bottom, innerHeight) - Math.max(top, 38);
		const enough = block.matches("highwater-figure") ? innerHeight / 2 : 60;
		return block.checkVisibility() && shown > Math.min(height * 0.9, enough);
	};
	window.bringsNews = () => {
		const count = seen.size;
		const blocks = "main :is(h1, h2, p, li, tr, summary, fieldset, highwater-figure), footer";
		for (const block of document.querySelectorAll(blocks)) if (isInView(block)) seen.add(block);
		if (currentMoment()) seen.add(currentMoment());
		return seen.size > count;
	};
})()`

func TestEveryPageDownBringsANewParagraphOrANewMoment(t *testing.T) {
	for i, chapter := range course.Builtin().Chapters() {
		s := []setup{{w: 1440, h: 800}, {w: 1366, h: 650}}[i%2]
		t.Run(chapter.ID, func(t *testing.T) {
			s.before = savingData + cueProbes + ";" + pagingProbes + ";" + noveltyProbe
			s.media = reducedMotion()
			p := newTab(t, s)
			p.visit(siteURL + "en/articles/" + chapter.ID + "/")
			p.await("all figures", allFigures)
			for goesOn := true; goesOn; {
				p.await("the figure to follow", "hasSettled()")
				assert.True(t, eval[bool](p, "bringsNews()"),
					"at %d", eval[int](p, "Math.round(scrollY)"))
				goesOn = eval[bool](p, "pause()")
				if goesOn {
					p.pageDown()
				}
			}
		})
	}
}

// pageThrough reads a chapter three times, from different starting points.
func pageThrough(p *tab, page string) {
	p.visit(siteURL + page)
	p.await("all figures", `!document.querySelector(".awaited:not(details:not([open]) *)")`)
	require.NotEmpty(p.t, eval[[]string](p, "unseen()"))
	asAMac := func() { p.do(scrollsAsAMac) }
	for third, pageDown := range []func(){p.pageDown, asAMac, asAMac} {
		p.do(fmt.Sprintf(`scrollTo({ top: %d * innerHeight / 3, behavior: "instant" })`, third))
		p.afterFrames(2) // the page hears of a scroll only with the next frame
		for {
			p.await("the figure to follow", "hasSettled()")
			if !eval[bool](p, "pause()") {
				break
			}
			pageDown()
		}
		assert.Empty(p.t, eval[[]string](p, "unseen()"), "from %d thirds of a screen", third)
	}
	p.assertNoSimulator()
	assert.Empty(p.t, eval[[]string](p, `[...document
		.querySelectorAll("[data-highwater-still] img")]
		.filter(({ src }) => performance.getEntriesByName(src).length).map(({ alt }) => alt)`),
		"a wide screen downloads no still")
}

// pageDown presses the key, and waits until the page has moved and come to rest.
func (p *tab) pageDown() {
	p.do(`window.scrolled = new Promise((resolve) =>
		addEventListener("scrollend", () => resolve(true), { once: true })); 0`)
	p.press(kb.PageDown)
	p.await("the end of the scroll", "scrolled")
}

// pageThrough reads the first chapter without a press.
func (r *remote) pageThrough() {
	_, err := r.run("resize", map[string]any{"width": 1366, "height": 768})
	require.NoError(r.t, err)
	r.visit("about:blank") // WebKit would take the same address for a reload, and keep the place
	r.visit(siteURL + "en/articles/basics/")
	r.await("two columns", "innerWidth >= 1100 && "+allFigures)
	r.ask(cueProbes)
	r.ask(pagingProbes)
	require.NotEmpty(r.t, r.ask("unseen()"))
	r.ask(`scrollTo({ top: 0, behavior: "instant" })`)
	for goesOn := true; goesOn; goesOn = r.ask("pause()") == "true" {
		r.ask(scrollsAsAMac)
		r.await("the figure to follow", "hasSettled()")
	}
	assert.Empty(r.t, r.ask("unseen()"))
}

func TestThePictureStaysWholeUntilItsLastParagraphHasGone(t *testing.T) {
	p := openPassage(t, laptop(), "replication", "slow-follower")
	p.do(`readTo(own.at(-1)); window.last = own.at(-1).closest(".moment > div").lastElementChild`)
	p.await("the last cue", "isShown()")
	for eval[bool](p, "last.getBoundingClientRect().bottom > 38") {
		require.True(t, eval[bool](p, "isWhole(f)"))
		p.do(`scrollBy({ top: 15, behavior: "instant" })`)
	}
}
