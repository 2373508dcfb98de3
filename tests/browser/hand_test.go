//go:build full

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// These helpers work on the figure with the id f.

const (
	drawnText     = `part("f", ".drawn svg").textContent`
	announcedText = `part("f", ".announced").textContent`
	figureRests   = `f.ready && !part("f", ".play[data-state]")`
)

// openPost publishes an author's article with one block.
func openPost(t *testing.T, s setup, block string) *tab {
	p, _ := openProse(t, s, "# A claim\n\n```highwater\n"+block+"\nid: f\n```\n")
	return p
}

// openProse also returns the host of the article's assets.
func openProse(t *testing.T, s setup, markdown string) (p *tab, host *staticHost) {
	post := convertArticle(t, markdown,
		func(dir string) string {
			host = newStaticHost(t, dir)
			return host.root
		})
	s.before = figureProbes + s.before
	p = newTab(t, s)
	p.visit(host.post(`<title>Post</title><meta name="viewport" content="width=device-width">` +
		"<main>" + post + tall + "</main>"))
	p.await("the recording", `part("f", ".drawn svg text")`)
	p.do(`document.documentElement.lang = "en"`)
	return p, host
}

// partBox waits for an element of the figure's shadow tree.
func (p *tab) partBox(selector string) box {
	p.t.Helper()
	part := fmt.Sprintf(`part("f", %q)`, selector)
	p.await(selector, part+"?.checkVisibility()")
	return eval[box](p, `(({ x: X, y: Y, width: W, height: H }) => ({ X, Y, W, H }))(`+part+
		`.getBoundingClientRect())`)
}

func (p *tab) pressPart(selector string) {
	p.t.Helper()
	x, y := p.partBox(selector).mid()
	p.drag([][2]float64{{x, y}}, func(int) {})
}

func moveButton(move string) string {
	return fmt.Sprintf(`.moves [value="move %s"]:not([aria-disabled])`, move)
}

func (p *tab) awaitInPicture(text string) {
	p.t.Helper()
	p.await(text, fmt.Sprintf("%s.includes(%q)", drawnText, text))
}

// awaitDecision waits until the figure rests and offers a move.
func (p *tab) awaitDecision(move string) {
	p.t.Helper()
	p.await("the decision", fmt.Sprintf(`%s && part("f", %q)`, figureRests, moveButton(move)))
}

func (p *tab) awaitEnd() {
	p.t.Helper()
	p.await("the end", figureRests+
		` && f.getAttribute("stops").endsWith(" " + lastMoment("f").stop)`)
}

func TestASceneWaitsForTheReaderWhoCanTryBothWays(t *testing.T) {
	p := openPost(t, setup{}, "lesson: transactions\nscene: atomic\nlines: titles")
	p.awaitDecision("commit")
	waiting, height := eval[string](p, drawnText), p.box("#f").H
	assertValue(p, "", announcedText, "it has only played by itself")
	assertValue(p, "A claim", `part("f", ".controls").ariaLabel`)
	p.axe("a decision")

	endings := map[string]string{}
	for _, move := range []string{"commit", "abort", "commit"} {
		p.pressPart(moveButton(move))
		p.awaitEnd()
		endings[move] = eval[string](p, drawnText)
		p.await("its line", announcedText+` === part("f", ".line").textContent`)
		p.pressPart(".back")
		p.awaitDecision("abort")
		assertValue(p, waiting, drawnText)
	}
	assert.NotEqual(t, endings["commit"], endings["abort"])

	p.pressPart(".play")
	p.awaitEnd()
	assertValue(p, endings["abort"], drawnText, "the play button makes the lesson's own choice")

	p.pressPart(".back")
	p.awaitDecision("commit")
	p.do(`part("f", ` + fmt.Sprintf("%q", moveButton("commit")) + `).focus()`)
	p.press(kb.Enter)
	p.awaitEnd()
	assertValue(p, endings["commit"], drawnText)
	assertValue(p, "move commit", `f.shadowRoot.activeElement.value`, "the focus is not lost")
	p.assertNoSimulator()
	assert.Equal(t, height, p.box("#f").H)
}

func TestABookmarkCanBeDraggedAndScrollingOperatesNothing(t *testing.T) {
	p := openPost(t, setup{w: 390, h: 600, touch: true},
		"lesson: basics-consumers\nscene: reading")
	p.awaitDecision("back-0")
	before := eval[string](p, `lastMoment("f").link`)
	for _, selector := range []string{".grip", moveButton("back-0"), ".row .slider"} {
		x, y := p.partBox(selector).mid()
		p.swipe(x, y, -60)
		p.await("scrolling over "+selector, "scrollY > 20")
		p.await("the top", `(scrollTo(0, 0), afterFrames(3).then(() => scrollY === 0))`)
		assertValue(p, before, `lastMoment("f").link`, selector)
	}

	x, y := p.partBox(".grip").mid()
	record, _ := p.partBox(moveButton("back-0")).mid()
	p.drag([][2]float64{{x, y}, {x - 10, y}, {record, y}}, func(int) {})
	p.awaitEnd()
	assert.Contains(t, eval[string](p, `lastMoment("f").link`), "set.rewind=0")
}

// sweep drags a figure's handle along its axis, and returns the values that it showed.
func (p *tab) sweep() map[string]bool {
	const steps = 12
	rail, values := p.partBox(".overlay .track"), map[string]bool{}
	var places [][2]float64
	for i := range steps {
		places = append(places, [2]float64{rail.X + rail.W*float64(i+1)/steps, rail.Y + rail.H/2})
	}
	p.drag(places, func(int) {
		p.afterFrames(3)
		p.await("the value", figureRests)
		value, _, _ := strings.Cut(
			eval[string](p, `part("f", ".overlay .slider").ariaValueText`), ":")
		values[value] = true
	})
	return values
}

func TestAHandleRestsOnRecordedValuesUntilTheSimulatorHasArrived(t *testing.T) {
	p := openFigure(t, "storage", "[scene=files]")
	listed := p.sweep()
	assert.Len(t, listed, eval[int](p, `Number(part("f", ".overlay .slider").ariaValueMax)`))
	p.assertNoSimulator()

	p.pressPart(".more")
	p.pressPart(".menu div button:nth-of-type(2)")
	p.await("the simulator", frameCount+" && "+figureRests)
	assert.Greater(t, len(p.sweep()), 2*len(listed))
	assert.Empty(t, eval[[]string](p, failures))
}

func TestAChapterFetchesTheSimulatorUnasked(t *testing.T) {
	p := openFigureWith(t, setup{media: reducedMotion()}, "storage", "[scene=files]")
	p.await("the simulator", frameCount)
	listed := eval[int](p, `Number(part("f", ".overlay .slider").ariaValueMax)`)
	assert.Eventually(t, func() bool { return len(p.sweep()) > 2*listed }, patience, 1)
	assertValue(p, false, `part("f", ".loading").checkVisibility()`)

	p.pressPart(".more")
	p.pressPart(".menu div button:last-child")
	assert.Contains(t, p.text(".source[open] pre"), "scene: files")
}

func TestATermAndItsObjectLightEachOther(t *testing.T) {
	p, _ := openProse(t, setup{media: reducedMotion()}, "# A claim\n\nThe [shop](#object=shop) "+
		"hears [no response](#object=response&at=lost).\n\n"+
		"```highwater\nlesson: lost-response\nscene: duplicate\nid: f\n```\n")
	const lit = `[...document.querySelectorAll("[data-lit]")].map((e) => e.textContent).join()`
	ringed := func(name string) string {
		return fmt.Sprintf(`getComputedStyle(part("f", '[data-names~="%s"]')).stroke !== "none"`,
			name)
	}
	pointAt := func(b box) {
		p.mouse(input.DispatchMouseEventTypeMouseMoved, b.X+b.W/8, b.Y+b.H/2, 0)
	}
	pointAt(p.box("[data-object=shop]"))
	p.await("the shop, from its word", ringed("shop")+" && !("+ringed("b1")+")")
	pointAt(p.box("h1"))
	p.await("nothing", lit+` === "" && !(`+ringed("shop")+")")
	pointAt(p.partBox(`[data-names~="shop"]`))
	p.await("the word, from the shop", lit+` === "shop"`)

	p.do(`document.querySelector("[data-object=response]").focus()`)
	p.await("the response, from the focus", ringed("response"))
	p.press(kb.Enter)
	p.awaitStop("f", "lost")
	p.axe("terms")
	p.assertNoSimulator()
}

func TestATermLeadsToAStopThatDrawsItsObject(t *testing.T) {
	p, _ := openProse(t, setup{}, "# A claim\n\nA [marker](#object=marker)."+
		"\n\n```highwater\nlesson: transactions\nscene: atomic\nid: f\n```\n")
	const marker = `part("f", '.live [data-names~="marker"]')`
	p.awaitDecision("commit")
	assertValue(p, false, "!!"+marker)
	p.do(`document.querySelector("[data-object=marker]").click()`)
	p.await("a marker", "!!"+marker)
}

func TestATermLeavesAFigureAtItsDecision(t *testing.T) {
	p, _ := openProse(t, setup{},
		"[A](#object=log)\n\n```highwater\nlesson: transactions\nscene: atomic\nid: f\n```\n")
	p.awaitDecision("commit")
	assertValue(p, false, `(() => {
		let moved = false;
		f.view.go = () => { moved = true; };
		document.querySelector("[data-object]").click();
		return moved;
	})()`)
}

func TestADocumentWithFiguresCanBeReplaced(t *testing.T) {
	p := openPost(t, setup{}, "lesson: transactions\nscene: atomic")
	p.awaitDecision("commit")
	assertValue(p, "", `(() => {
		let errors = "";
		addEventListener("error", ({ message }) => { errors += message; });
		f.after(f.cloneNode(true));
		document.append(document.removeChild(document.documentElement));
		return errors;
	})()`)
}

func TestATermShowsTheSameAfterAnotherButLeavesAReaderAlone(t *testing.T) {
	p, _ := openProse(t, setup{media: reducedMotion()}, "[A](#object=part:match) "+
		"[B](#object=mirror)\n\n```highwater\nlesson: failback\nscene: homecoming\nid: f\n```\n")
	const pressMirror = `document.querySelector("[data-object=mirror]").click()`
	p.do(`document.querySelector("[data-object]").click()`)
	p.awaitStop("f", "compared")
	p.do(pressMirror)
	p.awaitStop("f", "matched")
	p.do(`part("f", ".row .slider").focus()`)
	p.press(kb.ArrowLeft)
	p.awaitStop("f", "trimmed")
	p.do(pressMirror)
	p.press(kb.ArrowLeft)
	p.awaitStop("f", "compared")
}

func TestATermOfAMachineLightsTheMoveThatBringsItsObject(t *testing.T) {
	p, _ := openProse(t, setup{},
		"[A](#object=tombstone)\n\n```highwater\nlesson: machine-cleanup\nid: f\n```\n")
	const ring = `getComputedStyle(part("f", '[data-names~="move:delete"]')).stroke`
	p.do(`document.querySelector("[data-object]").click()`)
	p.await("the move", ring+` !== "none"`)
}
