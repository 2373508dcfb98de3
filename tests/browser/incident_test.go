//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fakeClipboard keeps what is copied, or refuses it while window.denied is set.
const fakeClipboard = `if (navigator.clipboard) navigator.clipboard.writeText = async (text) => {
	if (window.denied) throw new Error("denied");
	window.copied = text;
};`

// inLog reports whether the first line of an entry is within the list of events.
func inLog(entry string) string {
	return fmt.Sprintf(`(() => {
		const time = document.querySelector("%s time").getBoundingClientRect();
		const log = document.getElementById("incident-log").getBoundingClientRect();
		return time.top >= log.top && time.bottom <= log.bottom;
	})()`, entry)
}

func (p *tab) awaitText(selector, text string) {
	p.t.Helper()
	p.await(text,
		fmt.Sprintf("document.querySelector(%q)?.textContent.includes(%q)", selector, text))
}

func TestIncidentPanelByPointer(t *testing.T) {
	v := enterSandbox(t, setup{w: 1366, h: 650, before: fakeClipboard})
	v.assertOnScreen("#incident-log")
	v.assertHidden("#incident-open")
	v.choose("select b1", "kill")
	v.awaitText("#incident-upcoming", "broker.session.timeout.ms")
	v.awaitText("#live", "kill b1")
	v.await("a second of routine steps",
		fmt.Sprint("highwater.last.step > 10 + ", status[int](v.tab, "step")))
	assert.Contains(t, v.text("#live"), "kill b1", "routine steps are not announced")
	v.click("#incident-upcoming button")
	v.awaitText("#incident-entries", "fenced")
	v.awaitText("#live", "leader")

	v.assertOnScreen("#outcome-headline, #incident-log")

	// A slow click survives the clock and new entries, and its button keeps the focus.
	const why = ".entry.warning .why"
	v.say("wait 10s")
	v.awaitText("#outcome-totals", "This is final")
	v.awaitText("#again-choices", "broker.session.timeout.ms")
	v.await("the whole list", `document.querySelector("#again-choices[aria-busy=false]")`)
	v.do(fmt.Sprintf(`document.querySelector(%q).scrollIntoView({ block: "nearest" })`, why))
	x, y := v.box(why).mid()
	v.mouse(input.DispatchMouseEventTypeMousePressed, x, y, 1)
	require.True(t, eval[bool](v.tab,
		fmt.Sprintf("document.querySelector(%q).matches(':active')", why)))
	entries := status[int](v.tab, "incident.entries.length")
	v.say("kill b2", "wait 10s", "start b1", "start b2", "wait 10s")
	v.await("more entries", fmt.Sprint("highwater.last.incident.entries.length > 4 + ", entries))
	v.mouse(input.DispatchMouseEventTypeMouseReleased, x, y, 0)
	v.awaitText(".entry.warning .chain", "kill b1")
	assertStatus(v.tab, true, "playing")
	assertValue(v.tab, true, fmt.Sprintf("document.activeElement.matches(%q)", why))
	assertValue(v.tab, true, inLog(".entry.warning"), "the explanation stays in view")

	v.click("#incident-newer")
	v.await("the newest entry", inLog(".entry:last-child"))
	events := v.box("#incident-log") // its top moves down while other settings are ranked
	v.wheel(events.X+events.W/4, events.Y+events.H-10, -5000)
	v.await("the oldest entry", inLog(".entry:first-child"))
	v.click(".entry:first-child .rewind")
	v.await("the rewind", `!highwater.last.playing && document.querySelector(".entry.later")`)
	v.assertText(v.text(".entry.action span"), "#caption")
	v.press(kb.ArrowDown + kb.Enter)
	v.awaitText("#caption", "leader")
	v.assertHidden("#why button")

	v.say("end")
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
	p.awaitText("#again-choices", "nothing lost")
	assertValue(p, 1, `document.querySelectorAll("#again-choices li").length`)
	assert.Contains(t, p.text("#incident-damage"), "the old leader accepted")
	assert.NotContains(t, p.text("#caption"), "lost")
	p.assertOnScreen("#repair-choices button, #again-choices button")
	p.axe("a repair")
	p.click("#repair-choices button")
	p.await("no fault left", `document.getElementById("repairs").hidden`)
}

// The panel changes its size by itself while a cluster runs. On a slow machine, that happens in the
// very frame in which the reader scrolls.
func TestScrollingTheEventsSurvivesAnUpdate(t *testing.T) {
	p := warm(t, setup{w: 1366, h: 650}, "en/sandbox/#motion=none")
	p.say("kill b1", "wait 10s", "kill b2", "wait 10s", "start b1", "start b2", "wait 10s", "pause")
	p.await("the events", "highwater.last.incident.entries.length > 8")
	for name, update := range map[string]string{
		"a new size": `document.getElementById("incident-events").style.marginTop = "9px"`,
		"a status":   `highwater.host.status(JSON.stringify(newer))`,
	} {
		p.atRest()
		p.await("the newest entry", inLog(".entry:last-child"))
		require.False(t, eval[bool](p, inLog(".entry:first-child")), "the list is too short")
		p.do(`window.newer = structuredClone(highwater.last);
			newer.incident.entries.at(-1).text += ".";
			document.getElementById("incident-log").scrollTop = 0;` + update)
		p.afterFrames(2)
		assertValue(p, true, inLog(".entry:first-child"), name)
		p.do(`document.getElementById("incident-events").style.marginTop = "";
			document.getElementById("incident-newer").click()`)
	}
}

func TestIncidentPanelOnSmallScreens(t *testing.T) {
	for _, size := range []setup{{w: 760, h: 460}, {w: 390, h: 844, touch: true}} {
		p := warm(t, size, "ru/sandbox/#variant=challenge-loss&motion=none")
		p.say("cut b1 b2", "cut b1 b3", "wait 10s", "kill b1", "wait 20s", "pause")
		p.await("the loss", "highwater.last.incident.damage.length && !highwater.last.playing")
		p.assertHidden("#incident")
		assertValue(p, []string{}, cutText)
		stage := p.box("#stage")

		p.click("#incident-open")
		p.await("the panel", `document.getElementById("incident").checkVisibility()`)
		p.awaitText("#incident-damage", "acks=1")
		p.assertOnScreen("#outcome-headline, #incident-copy, #buttons .play")
		p.click("#incident-damage [aria-expanded]")
		p.await("the records", `document.querySelector("#incident-damage ul li")`)
		p.assertOnScreen("#incident-damage ul li:first-child")
		p.axe("the incident")
		p.press(kb.Escape)
		p.await("the picture", `document.activeElement.id === "incident-open"`)
		assert.Equal(t, stage, p.box("#stage"))

		counter := status[string](p, "incident.damage[0].listLine")
		p.say("picture full")
		visitor{p, mirror(t, "motion none", "picture full")}.tap(counter)
		p.await("the counter's records",
			`document.querySelector("#incident-damage ul li")?.checkVisibility()`)
		p.click(".entry.action .rewind")
		p.await("the picture, rewound", `!document.getElementById("incident").checkVisibility() &&
			!highwater.last.incident.damage.length`)
	}
}

func TestIncidentPanelKeepsItsPlaceWhileLoading(t *testing.T) {
	for _, size := range []setup{{}, {w: 390, h: 844, touch: true}} {
		p := newTab(t, size)
		release := p.holdSimulator()
		p.visit(siteURL + "en/sandbox/")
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
