//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// fakeClipboard keeps what is copied, or refuses it while window.denied is set.
const fakeClipboard = `if (navigator.clipboard) navigator.clipboard.writeText = async (text) => {
	if (window.denied) throw new Error("denied");
	window.copied = text;
};`

func (p *tab) awaitText(selector, text string) {
	p.t.Helper()
	p.await(text,
		fmt.Sprintf("document.querySelector(%q)?.textContent.includes(%q)", selector, text))
}

func TestIncidentPanelByPointer(t *testing.T) {
	v := visitor{newTab(t, setup{w: 1366, h: 650, before: fakeClipboard}).open("en/sandbox/"),
		mirror(t, "motion full")}
	v.await("the running clock", clockRuns)
	v.assertHidden("#incident")
	v.choose("select b1", "kill")
	v.awaitText("#news", "broker.session.timeout.ms")
	v.awaitText("#live", "kill b1")
	v.await("a second of routine steps",
		fmt.Sprint("highwater.last.step > 10 + ", status[int](v.tab, "step")))
	assert.Contains(t, v.text("#live"), "kill b1", "routine steps are not announced")
	v.click("#sandbox-bar [data-id=time]")
	v.clickMenuItem("due-0")
	v.awaitText("#live", "leader")

	v.say("wait 10s")
	v.showMore()
	v.assertOnScreen("#outcome-headline")
	v.awaitText("#outcome-totals", "This is final")
	v.awaitText("#again-choices", "broker.session.timeout.ms")
	v.await("the whole list", `document.querySelector("#again-choices[aria-busy=false]")`)
	v.assertHidden("#outcome-totals")
	v.click("#outcome-more summary")
	v.await("the folded totals", `document.getElementById("outcome-totals").checkVisibility()`)

	v.click("#incident-copy")
	v.awaitText("#incident-copy", "Copied")
	assert.Contains(t, eval[string](v.tab, "copied"), siteURL+"en/sandbox/#lesson=sandbox")
	v.do("window.denied = true")
	v.click("#incident-copy")
	v.await("the report to copy by hand", `getSelection().toString().includes("fenced")`)
}

func TestARepairByPointer(t *testing.T) {
	p := warm(t, setup{w: 1366, h: 650}, "en/sandbox/#motion=none")
	p.say("incident lose-writes", "pause")
	p.awaitText("#harm", "lost")
	p.showMore()
	p.awaitText("#again-choices", "nothing lost")
	assertValue(p, 1, `document.querySelectorAll("#again-choices li").length`)
	assert.Contains(t, p.text("#incident-damage"), "the old leader accepted")
	p.assertOnScreen("#repair-choices button, #again-choices button")
	p.axe("a repair")
	p.click("#repair-choices button")
	p.await("no fault left", "!highwater.last.incident.repairs?.length")
}

func TestIncidentPanelOnSmallScreens(t *testing.T) {
	for _, size := range []setup{{w: 760, h: 460}, {w: 390, h: 844, touch: true}} {
		p := warm(t, size, "ru/sandbox/#variant=challenge-loss&motion=none")
		p.say("cut b1 b2", "cut b1 b3", "wait 10s", "kill b1", "wait 20s", "pause")
		p.await("the loss", "highwater.last.incident.damage.length && !highwater.last.playing")
		p.assertHidden("#incident")
		assertValue(p, []string{}, cutText)
		stage := p.box("#stage")

		p.showMore()
		p.awaitText("#incident-damage", "acks=1")
		p.assertOnScreen("#outcome-headline, #incident-copy")
		p.click("#incident-damage [aria-expanded]")
		p.await("the records", `document.querySelector("#incident-damage ul li")`)
		p.assertOnScreen("#incident-damage ul li:first-child")
		p.axe("the incident")
		p.press(kb.Escape)
		p.await("the picture", `document.activeElement.dataset.id === "more"`)
		assert.Equal(t, stage, p.box("#stage"))

		counter := status[string](p, "incident.damage[0].listLine")
		p.say("picture full")
		visitor{p, mirror(t, "motion none", "picture full")}.tap(counter)
		p.await("the counter's records",
			`document.querySelector("#incident-damage ul li")?.checkVisibility()`)
	}
}

func TestIncidentPanelKeepsItsPlaceWhileLoading(t *testing.T) {
	for _, size := range []setup{{}, {w: 390, h: 844, touch: true}} {
		p := newTab(t, size)
		release := p.holdSimulator()
		p.visit(siteURL + "en/sandbox/#lesson=sandbox")
		p.await("the page", `window.highwater && document.fonts.ready`)
		stage := p.box("#stage")
		p.await("the progress", `document.getElementById("wait-bar").checkVisibility()`)
		assert.Equal(t, stage, p.box("#stage"))
		p.look(fmt.Sprint("sandbox-loading-", size.w))
		release()
		p.await("the simulator", loaded)
		assert.Equal(t, stage, p.box("#stage"))
		p.say("lesson segments")
		p.await("a lesson", `highwater.last.lesson === "segments"`)
		assert.False(t, p.visible("#incident") || p.visible("#incident-open"))
	}
}
