//go:build full

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const (
	compactionOpening = "en/deleted-comes-back/#route=compaction-bug&at=back&opening=on"
	recordedPicture   = firstFigure + `.shadowRoot.querySelector(".drawn svg").textContent`
)

func TestAnOpeningKeepsItsValueWhenTheSimulatorTakesOver(t *testing.T) {
	p := newTab(t, setup{w: 390, h: 844, touch: true})
	release := p.holdSimulator()
	p.visit(siteURL + compactionOpening)
	p.await("the recording", recordedPicture+`.includes("100")`)
	p.assertOnScreen("highwater-figure, #buttons .next")
	caption := p.text("#caption")
	p.do(firstFigure + `.shadowRoot.querySelector(".overlay [role=slider]").focus()`)
	p.press(kb.End)
	p.await("the link", `location.hash.includes("set.outage=")`)
	p.press(kb.ArrowRight + kb.Home) // past its end, the key is still the slider's
	p.await("another outcome", "!"+recordedPicture+`.includes("100")`)

	release()
	p.await("the simulator", loaded)
	assertStatus(p, 0, "slider.at")
	assertStatus(p, true, "route.opening")
	p.assertText(caption, "#caption")
	p.assertHidden("highwater-figure")
	assertValue(p, "slider-range", "document.activeElement.id")
}

func TestAnOpeningLeadsIntoItsStoryBeforeTheSimulatorLoads(t *testing.T) {
	p := newTab(t, setup{})
	release := p.holdSimulator()
	p.visit(siteURL + "en/failover/#route=mirroring&at=own&opening=on")
	p.await("the recording, with its logs", recordedPicture+`.includes("Cluster B")`)
	p.click("#buttons .next")
	p.assertHidden("highwater-figure")
	p.click("#buttons .next")
	caption := p.text("#caption")

	release()
	p.await("the simulator", loaded)
	assertStatus(p, 1, "stopIndex")
	p.assertText(caption, "#caption")
	assertStatus(p, status[string](p, "route.lessons[0]"), "route.next.lesson",
		"the chapter goes on from its beginning")
}
