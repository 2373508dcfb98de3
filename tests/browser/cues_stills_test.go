//go:build full

package browser

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/tests/support/suite"
)

// stillProbes is an expression that defines a reader of one column. flick scrolls by a share of the
// window, and tells whether the page goes on. hasLoaded waits for the stills in view, and
// columnFaults lists what is wrong then. withoutStill names the cues whose still was never shown.
const stillProbes = `(() => {
	const seen = new Set(), bar = () => document.getElementById("contents") ? 38 : 0;
	const shown = (selector) => [...document.querySelectorAll(selector)]
		.filter((element) => !element.closest("details:not([open])"));
	const isInView = (element) => {
		const { top, bottom } = element.getBoundingClientRect();
		return bottom > bar() && top < innerHeight;
	};
	const stills = () => shown("[data-highwater-still] img").filter(isInView);
	const isCovered = (paragraph) => {
		const range = document.createRange();
		range.selectNodeContents(paragraph.firstChild);
		return [...range.getClientRects()].some(({ x, y, width, height }) => {
			const middle = y + height / 2;
			const isOnScreen = middle > bar() + 1 && middle < innerHeight - 1;
			return isOnScreen && width > 4 &&
				!paragraph.contains(document.elementFromPoint(x + width / 2, middle));
		});
	};
	const isUnderItsWords = (image) => {
		const mark = image.closest("[data-highwater-still]"), range = document.createRange();
		range.setStart(mark.parentNode, 0);
		range.setEndBefore(mark);
		const gap = mark.getBoundingClientRect().top - range.getBoundingClientRect().bottom;
		return gap >= 0 && gap < 40;
	};
	window.flick = (share) => {
		scrollBy({ top: share * (innerHeight - bar()), behavior: "instant" });
		return scrollY + innerHeight < document.documentElement.scrollHeight - 1;
	};
	window.hasLoaded = () => stills().every((image) => image.complete && image.naturalWidth);
	window.columnFaults = () => {
		for (const image of stills().filter(isUnderItsWords)) seen.add(image.closest("p"));
		return Object.entries({
			"text is covered": shown(".passage p:not(figure *)").filter(isInView).some(isCovered),
			"a cue has moved a figure": !!document.querySelector("[data-cued]"),
			"the page scrolls sideways": document.documentElement.scrollWidth > innerWidth,
		}).filter(([, isWrong]) => isWrong).map(([fault]) => fault + " at " + scrollY);
	};
	const hasStill = (paragraph) => seen.has(paragraph) ||
		!!paragraph.querySelector("[data-highwater-still=shared]") &&
		hasStill(paragraph.previousElementSibling);
	window.withoutStill = () => shown("[data-highwater-cue]").map((mark) => mark.closest("p"))
		.filter((paragraph) => !hasStill(paragraph))
		.map(({ textContent }) => textContent.slice(0, 40));
	return true;
})()`

// flicks draws the commands that scroll by half a screen to a whole one.
func flicks(seed uint64) func() string {
	random := rand.New(rand.NewPCG(seed, 0))
	return func() string { return fmt.Sprintf("flick(%.3f)", 0.5+random.Float64()/2) }
}

func (p *tab) flickThrough(seed uint64) {
	require.NotEmpty(p.t, eval[[]string](p, "withoutStill()"))
	flick := flicks(seed)
	for goesOn := true; goesOn; {
		goesOn = eval[bool](p, flick())
		p.afterFrames(2)
		p.await("the stills in view", "hasLoaded()")
		require.Empty(p.t, eval[[]string](p, "columnFaults()"))
	}
	assert.Empty(p.t, eval[[]string](p, "withoutStill()"))
}

// flickThrough reads the first chapter in a narrow window.
func (r *remote) flickThrough() {
	_, err := r.run("resize", map[string]any{"width": 520, "height": 750})
	require.NoError(r.t, err)
	r.visit(siteURL + "en/articles/basics/")
	r.await("one column", "innerWidth < 1100 && "+allFigures)
	r.ask(stillProbes)
	require.NotEmpty(r.t, r.ask("withoutStill()"))
	flick := flicks(1)
	for goesOn := true; goesOn; {
		goesOn = r.ask(flick()) == "true"
		r.await("the stills in view", "hasLoaded()")
		require.Empty(r.t, r.ask("columnFaults()"))
	}
	assert.Empty(r.t, r.ask("withoutStill()"))
}

func TestFlicksCoverNoTextAndFindAStillUnderEveryCue(t *testing.T) {
	sizes := []setup{phone(), {w: 375, h: 553}, {w: 844, h: 340}, {w: 768, h: 1024}}
	for i, chapter := range course.Builtin().Chapters() {
		for j, s := range sizes {
			for k, lang := range []string{"en", "ru"} {
				if !suite.InSample(i+j+k, 2) {
					continue
				}
				t.Run(fmt.Sprintf("%s/%d/%s", chapter.ID, s.w, lang), func(t *testing.T) {
					s.touch, s.media, s.before = true, reducedMotion(), savingData+stillProbes
					if j == 0 {
						s.before += openAsides
					}
					p := newTab(t, s)
					p.visit(siteURL + lang + "/articles/" + chapter.ID + "/")
					p.await("all figures",
						`!document.querySelector(".awaited:not(details:not([open]) *)")`)
					p.flickThrough(uint64(i*len(sizes) + j))
				})
			}
		}
	}
}

// openStill opens a passage on a phone, with its last cue's still in view as `still`.
func openStill(t *testing.T, s setup, chapter, scene string) *tab {
	s.before = savingData + cueProbes
	p := openFigureWith(t, s, chapter, "[scene="+scene+"]")
	p.do(`window.still = [...f.closest(".passage")
		.querySelectorAll("[data-highwater-still]")].at(-1);
		still.id = "still"; window.image = still.querySelector("img");
		still.scrollIntoView({ block: "center", behavior: "instant" })`)
	p.await("the still", "image.naturalWidth")
	return p
}

func TestAStillPlaysOnlyWhenPressedAndLeavesTheFigureAlone(t *testing.T) {
	p := openStill(t, phone(), "replication", "slow-follower")
	const clip = `part("still", ".live").textContent`
	p.afterFrames(20)
	assertValue(p, "", clip)
	p.do(`heard.length = 0; window.restingAt = scrollY`)
	p.click("#still")
	p.await("the start of the motion", clip+`.includes("Cannot see bob")`)
	assertValue(p, "hidden", "getComputedStyle(image).visibility")
	p.await("the still again", clip+` === "" && getComputedStyle(image).visibility === "visible"`)
	assertValue(p, true, `scrollY === restingAt && !heard.some(({ id }) => id === "f")`)
}

func TestATermPlaysItsStillInsteadOfScrollingToTheFigure(t *testing.T) {
	p := openStill(t, phone(), "compaction-bug", "key-returns")
	p.do(`still.closest("p").querySelector("[data-object]").click()`)
	p.await("the motion", `part("still", "button").dataset.state === "playing"`)
	assertValue(p, true, "f.getBoundingClientRect().bottom < 0")
}

func TestATermOfAnotherFigureLeadsThereAndPlaysNoStill(t *testing.T) {
	p := openStill(t, phone(), "compaction-bug", "key-returns")
	p.do(`window.other = document.querySelector("[scene=clean-delete]"); other.id = "other";
		window.term = still.closest("p").querySelector("[data-object]");
		term.dataset.figure = "other"; delete term.dataset.drawnAt; term.click()`)
	assertValue(p, false, `!!part("still", "button").dataset.state`)
	p.await("that figure", "other.getBoundingClientRect().bottom > 0")
}

func TestAStillFollowsThePagesThemeAndPrintsLight(t *testing.T) {
	s := phone()
	s.media = map[string]string{"prefers-color-scheme": "dark"}
	p := openStill(t, s, "replication", "slow-follower")
	const isDark = "image.currentSrc !== image.src"
	assertValue(p, true, isDark)
	p.do(`dispatchEvent(new Event("beforeprint"))`)
	p.await("the light still", `!(`+isDark+`) && !image.hasAttribute("data-dark")`)
	p.do(`dispatchEvent(new Event("afterprint"))`)
	p.await("the dark one again", isDark)
}

func TestZoomAndPaperGetTheStills(t *testing.T) {
	const isInColumn = `getComputedStyle(f).position !== "sticky" && image.checkVisibility() &&
		image.getBoundingClientRect().top >= f.getBoundingClientRect().bottom`
	zoomed := setup{w: 683, h: 325, scale: 2} // a laptop at 200 %
	p := openStill(t, zoomed, "compaction-bug", "key-returns")
	assertValue(p, true, isInColumn+" && "+hasNoCue)

	p.resize(laptop())
	p.await("the figure beside its text", "!image.checkVisibility()")
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	assertValue(p, true, isInColumn)
	assert.Contains(t, eval[string](p, "image.alt"), "alice = 100", "its outcome")
}

func TestAQuestionDoesNotShareAScreenWithTheStillThatAnswersIt(t *testing.T) {
	// Some questions appear only after a move.
	const distances = `[...document.querySelectorAll(".passage [data-highwater=ask]")]
		.map((question) => {
			question.removeAttribute("data-later");
			const still = question.closest(".passage").querySelector("[data-highwater-still] img");
			return still.getBoundingClientRect().top - question.getBoundingClientRect().bottom;
		})`
	asked := 0
	for _, chapter := range []string{"storage", "producer", "compaction-bug", "mirroring"} {
		p := newTab(t, setup{w: 390, h: 664, before: savingData + openAsides})
		p.visit(siteURL + "en/articles/" + chapter + "/")
		p.await("all figures", allFigures)
		for _, s := range []setup{phone(), {w: 768, h: 1024}} {
			p.resize(s)
			p.afterFrames(5)
			for _, distance := range eval[[]float64](p, distances) {
				assert.Greater(t, distance, float64(s.h-38), "%s at %d", chapter, s.w)
				asked++
			}
		}
	}
	assert.Equal(t, 2*6, asked)
}
