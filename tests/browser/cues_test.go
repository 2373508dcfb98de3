//go:build full

package browser

import (
	"fmt"
	"os"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/released"
)

// cueProbes is an expression that defines a reader of a wide screen. readTo scrolls in small steps
// until a cue's text is well past the middle, isShown tells whether a cue's figure rests at its
// moment, and faults lists what else is wrong then.
const cueProbes = `(() => {
	const moments = new Map();
	const values = (moment) => [...new URLSearchParams(moment?.link)]
		.filter(([key]) => key.startsWith("set."))
		.map(([key, value]) => key.slice(4) + "=" + value);
	addEventListener("highwater", ({ target, detail }) => {
		if (detail.type === "moment") moments.set(target, [...moments.get(target) ?? [], detail]);
	});
	window.cues = () => [...document.querySelectorAll("[data-highwater-cue]")];
	window.nameOf = (mark) => [mark.closest(".passage").querySelector(".scene").dataset.scene, "at",
		mark.dataset.highwaterCue, mark.dataset.choice ?? ""].join(" ");
	window.attendTo = (mark) => {
		const paragraph = mark.closest("p");
		window.reading = { mark, paragraph, top: paragraph.getBoundingClientRect().top,
			figure: mark.closest(".passage").querySelector("highwater-figure") };
	};
	window.readTo = (mark) => {
		const step = 20;
		const way = () => mark.closest(".moment").getBoundingClientRect().top - 0.4 * innerHeight;
		for (let left = Math.abs(way()); left > step; left -= step) {
			scrollBy({ top: Math.sign(way()) * step, behavior: "instant" });
		}
		attendTo(mark);
	};
	window.isShown = () => {
		const { mark, figure } = reading, heard = moments.get(figure) ?? [];
		const [name, value] = mark.dataset.choice?.slice("set ".length).split("=") ?? [];
		const own = (figure.getAttribute("set") ?? "").split(" ").filter(Boolean);
		const shown = values(heard.at(-1));
		// A link leaves out a value that is the lesson's own.
		const names = (pairs) => pairs.some((pair) => pair.startsWith(name + "="));
		const hasValue = name ? shown.includes(name + "=" + value) || names(own) && !names(shown)
			: shown.every((pair) => own.includes(pair));
		const rests = !figure.shadowRoot.querySelector(".play[data-state=playing]");
		const isAtStop = heard.at(-1)?.stop === mark.dataset.highwaterCue;
		const isCued = !!mark.closest(".moment").querySelector("[data-cued]");
		return isCued && isAtStop && hasValue && rests;
	};
	window.isWhole = (element) => {
		const bar = document.getElementById("contents") && innerWidth < 1800 ? 38 : 0;
		const { top, bottom } = element.getBoundingClientRect();
		return top >= bar - 1 && bottom <= innerHeight + 1;
	};
	window.faults = () => {
		const { paragraph, figure, top } = reading, text = paragraph.getBoundingClientRect();
		return Object.entries({
			"the figure is cut": !isWhole(figure),
			"the text is cut": !isWhole(paragraph),
			"the text is not beside the figure": text.right > figure.getBoundingClientRect().left,
			"the text has jumped": Math.abs(text.top - top) > 1,
			"the page scrolls sideways": document.documentElement.scrollWidth > innerWidth,
		}).filter(([, isWrong]) => isWrong).map(([fault]) => fault);
	};
	return true;
})()`

// allFigures leaves out those of closed asides, which are fetched once they open.
const allFigures = `!document.querySelector(".awaited:not(details:not([open]) *)")`

func laptop() setup { return setup{w: 1366, h: 650} }
func phone() setup  { return setup{w: 390, h: 664, touch: true} }

// openPassage opens a chapter at a scene, whose figure gets the id f.
func openPassage(t *testing.T, s setup, chapter, scene string) *tab {
	s.before, s.media = savingData+cueProbes, reducedMotion()
	p := openFigureWith(t, s, chapter, "[scene="+scene+"]")
	p.do(`window.own = [...f.closest(".passage").querySelectorAll("[data-highwater-cue]")]`)
	return p
}

const (
	backAtFigure = `f.closest(".passage").scrollIntoView({ behavior: "instant" })`
	hasNoCue     = `!f.closest(".passage").querySelector("[data-cued]")`
)

func TestScrollingBackGivesTheFigureBackToItsReader(t *testing.T) {
	p := openPassage(t, laptop(), "compaction-bug", "key-returns")
	p.do(backAtFigure)
	p.do(`part("f", ".overlay [role=slider]").focus({ preventScroll: true })`)
	p.press(kb.End)
	const readersOwn = `lastMoment("f").link.includes("set.outage=4d") && ` + hasNoCue
	p.await("the reader's value", readersOwn)

	p.do("readTo(own[0])")
	p.await("the paragraph's value", "isShown()")
	p.awaitInPicture("alice stays deleted")

	p.do(backAtFigure)
	p.await("the reader's value again", readersOwn)
	p.awaitInPicture("The deleted key is back")
}

func TestANarrowedWindowKeepsItsParagraphAndGivesTheFigureBack(t *testing.T) {
	p := openPassage(t, laptop(), "compaction-bug", "key-returns")
	p.do(`readTo(own[1]); scrollBy({ top: 400, behavior: "instant" }); attendTo(own[1])`)
	p.await("the cue", "isShown()")
	p.resize(setup{w: 500, h: 800})
	p.await("the paragraph above its still", hasNoCue+` && isWhole(own[1].querySelector("b")) &&
		reading.paragraph.getBoundingClientRect().top >= 0`)
	p.resize(laptop())
	p.await("the cue again", "isShown()")
}

func TestNoCueComesWhileAQuestionIsRead(t *testing.T) {
	for _, s := range []setup{laptop(), {w: 1920, h: 1300}} {
		p := openPassage(t, s, "compaction-bug", "on-call")
		for _, place := range []string{
			`f.closest(".passage").scrollIntoView({ behavior: "instant" })`,
			`f.previousElementSibling.scrollIntoView({ block: "center", behavior: "instant" })`} {
			p.do(place)
			p.afterFrames(10)
			assertValue(p, true, hasNoCue, "at %d: %s", s.w, place)
		}
	}
}

func TestAQuestionThatAPressUncoversDoesNotPushTheText(t *testing.T) {
	p := openPassage(t, laptop(), "mirroring", "blackout")
	p.do(`document.documentElement.style.overflowAnchor = "none"; readTo(own[1])`) // as in Safari
	p.await("the cue", "isShown()")
	p.pressPart(".previous")
	p.await("the question", `f.nextElementSibling.checkVisibility()`)
	p.afterFrames(10)
	assert.Empty(t, eval[[]string](p, "faults()"))
	assertValue(p, "billed", `lastMoment("f").stop`)
}

func TestAParagraphWithAMomentMovesItsFigureOnTheWayBackToo(t *testing.T) {
	page := figureTag("f",
		`ui="bare" from="deleted" to="back" style="position:fixed;width:400px"`) +
		`<p data-cue="fadeIn">Another script's mark</p>`
	for _, stop := range []string{"deleted", "forgotten", "back"} {
		page += fmt.Sprintf(`<p id=%[1]q data-moment=%[1]q style="margin:80vh 0 80vh 500px">x</p>`,
			stop)
	}
	p := hostPage(t, setup{media: reducedMotion()}, page)
	p.await("the figure", "f.ready")
	for _, stop := range []string{"deleted", "back", "forgotten"} {
		for _, beyond := range []int{600, 0} {
			p.do(fmt.Sprintf(`%s.scrollIntoView({ block: "center" }); scrollBy(0, %d)`,
				stop, beyond))
			p.afterFrames(10)
		}
		p.awaitStop("f", stop)
	}
}

func TestAPressOutlastsALittleScrolling(t *testing.T) {
	p := openPassage(t, laptop(), "compaction-bug", "key-returns")
	p.do(`readTo(own[0]); scrollBy({ top: 500, behavior: "instant" })`)
	p.await("the cue", "isShown()")
	p.pressPart(".previous")
	p.awaitStop("f", "hole")
	p.do(`scrollBy({ top: 100, behavior: "instant" })`)
	p.afterFrames(20)
	assertValue(p, true, `own[1].closest("p").getBoundingClientRect().top < innerHeight / 2`)
	assertValue(p, "hole", `lastMoment("f").stop`)
	p.do("readTo(own[3])")
	p.await("a later cue", "isShown()")
}

// A page that a release has built has no stills, and an author's own layout may pin its figure.
func TestACueMovesAFigureThatHasNoStillOrStaysInView(t *testing.T) {
	// The posts are served without a generator, so their paragraphs are made here.
	const spaced = `document.querySelectorAll("[data-highwater-cue]").forEach((mark, i) => {
		const paragraph = document.body.appendChild(document.createElement("p"));
		paragraph.style.margin = (i ? 150 : 10) + "vh 0 150vh 420px";
		paragraph.append("Its words.", mark);
	});`
	const pinned = `document.querySelector("figure").style.cssText =
		"position: fixed; top: 0; width: 400px !important";`
	const turnOff = `document.body.dataset.highwaterCues = "off";
		dispatchEvent(new Event("scroll"))`
	const nextCue = `(scrollBy(0, 100), lastMoment("f")?.stop === %q &&
		document.querySelector("[data-cued]"))`
	post, err := os.ReadFile(released.Dir63d0f311 + "/data/post.md")
	require.NoError(t, err)
	w := newWorkspace(t)
	w.write("post.md", string(post))
	w.run("highwater article post.md -o out -url /kafka/ -assets out/kafka -site " + siteURL)
	for address, layout := range map[string]string{
		serveRecordedPost(t, released.Dir63d0f311+"/data/recorded"): spaced,
		serveRecordedPost(t, w.path("out")):                         spaced + pinned,
	} {
		p := newTab(t, setup{before: figureProbes, media: reducedMotion()})
		p.visit(address)
		p.await("the figure", "f.ready")
		if layout == spaced { // a cue that the page moves must not leave its old parent marked
			p.await("a cue in place", `(scrollBy(0, 20), document.querySelector("[data-cued]"))`)
		}
		p.do(layout + "scrollTo(0, 0)")
		p.await("the first cue", fmt.Sprintf(nextCue, "record"))
		assertValue(p, false, `[...document.querySelectorAll("[data-highwater-still]")]
			.some((still) => still.checkVisibility())`)

		p.do(turnOff)
		p.await("any stills, once the cues are off", `!document.querySelector("[data-cued]") &&
			[...document.querySelectorAll("[data-highwater-still]")]
				.every((still) => still.checkVisibility())`)
	}
}
