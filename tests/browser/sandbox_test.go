//go:build full

package browser

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// visitor uses the sandbox with the pointer only. To see where things are, it opens the page's link
// in a native session, which also checks that the link reproduces the state.
type visitor struct {
	*tab
	twin *app.Session
}

const clockRuns = `window.highwater?.last?.link.includes("at=~")`

func visitSandbox(t *testing.T, size setup, lang string) visitor {
	v := visitor{warm(t, size, lang+"/sandbox/"), mirror(t, "motion full")}
	v.await("the running clock", clockRuns)
	v.look(fmt.Sprint("sandbox-open-", size.w))
	return v
}

// enterSandbox follows the front page's link, in a tab of its own.
func enterSandbox(t *testing.T, size setup) visitor {
	v := visitor{newTab(t, size), mirror(t, "motion full")}
	v.visit(siteURL + "en/")
	v.leave(`document.querySelector('header a[href$="/sandbox/"]').click()`)
	v.await("the running clock", loaded+" && highwater.last.playing")
	return v
}

// frame pauses the clock and returns the picture.
func (v visitor) frame() *draw.Frame {
	v.t.Helper()
	v.say("pause")
	v.await("the pause", "!highwater.last.playing && highwater.resting()")
	require.NoError(v.t, v.twin.OpenLink(status[string](v.tab, "link")))
	stage := v.box("#stage")
	return v.twin.Frame(float32(stage.W), float32(stage.H))
}

// tap clicks the control or object that has a command, where no message in flight covers it.
func (v visitor) tap(command string) {
	v.t.Helper()
	frame, stage := v.frame(), v.box("#stage")
	for _, hit := range frame.Hits {
		for x := hit.Box.X + 4; hit.Line == command && x < hit.Box.Right(); x += 4 {
			if at := draw.P(x, hit.Box.Y+4); frame.HitAt(at).Line == command {
				v.perform(chromedp.MouseClickXY(stage.X+float64(at.X), stage.Y+float64(at.Y)))
				return
			}
		}
	}
	require.Failf(v.t, "not in the picture", "%q", command)
}

// choose opens a menu on the stage and clicks through its entries.
func (v visitor) choose(opener string, entries ...string) {
	v.t.Helper()
	v.tap(opener)
	for _, id := range entries {
		v.clickMenuItem(id)
	}
	v.await("the clock to run on", "!highwater.last.menu && highwater.last.canUndo")
}

func (v visitor) skip(spans ...string) {
	v.t.Helper()
	for _, span := range spans {
		v.frame()
		link := status[string](v.tab, "link")
		v.click("#sandbox-bar [data-id=time]")
		v.clickMenuItem("wait-" + span)
		v.await("the jump", fmt.Sprintf("!highwater.last.menu && highwater.last.link !== %q", link))
	}
}

func (v visitor) solve(challenge string, moves func()) {
	v.t.Helper()
	v.say("variant challenge-" + challenge)
	v.await(challenge, fmt.Sprintf(`highwater.last.variant === "challenge-%s"`, challenge))
	require.False(v.t, status[bool](v.tab, "solved"), challenge)
	moves()
	v.await(challenge, `highwater.last.solved && document.querySelector("#goals .done")`)
	v.look("sandbox-" + challenge)
}

func TestSandboxChallengesByPointer(t *testing.T) {
	v := visitSandbox(t, setup{w: 1440, h: 900}, "en")
	v.solve("duplicate", func() {
		v.tap("do drop-response shop")
		v.skip("10s", "10s", "10s", "10s")
	})
	v.solve("reorder", func() {
		// Which retry arrives first depends on the moment of the click.
		for try := 0; try < 20 && !status[bool](v.tab, "solved"); try++ {
			v.choose("select b3", "stop")
			v.skip("10s")
			v.choose("select b3", "start")
			v.skip("10s", "10s")
		}
	})
	v.solve("lso", func() {
		v.choose("select bank", "txn-begin")
		v.choose("select bank", "send")
		v.skip("10s")
		v.choose("select bank", "crash")
		v.skip("10s", "10s")
	})
	v.solve("failover", func() {
		v.choose("select shop", "traffic", "traffic-stop")
		v.skip("10s")
		v.choose("select cluster:2", "mirror-stop")
		v.skip("10s")
		v.choose("select shop", "move-2")
		v.choose("select shop", "send")
	})
	v.solve("deleted-key", func() {
		v.choose("select b3", "stop")
		v.tap("do send shop accounts records=(carol)")
		v.skip("10s", "1h", "10s", "1h", "10s", "1h")
		v.choose("select b3", "start")
		v.skip("10s")
	})
	v.runAgain("compaction=coordinated", "nothing deleted came back")
	v.axe("the sandbox")
}

// showMore opens the details of the verdict.
func (p *tab) showMore() {
	p.click("#offers [data-id=more]")
	p.await("the details", `document.getElementById("incident").checkVisibility()`)
}

// runAgain unfolds the suggestions, and picks a setting.
func (v visitor) runAgain(setting, verdict string) {
	v.showMore()
	v.say("pause") // or the list may be ranked anew under the pointer
	v.await("the whole list", `document.querySelector("#again-choices[aria-busy=false] li")`)
	v.clickAndWait(`#again-buttons [data-say="why settings"]`)
	choice := fmt.Sprintf(`#again-choices [data-say="again %s"]`, setting)
	v.await("the ranked list", fmt.Sprintf("document.querySelector(%q)", choice))
	v.axe("the outcome")
	v.click(choice)
	v.await("the comparison", "highwater.last.incident.table")
	v.assertOnScreen("#sandbox-bar [data-say=fix]")
	v.axe("the comparison")
	v.await("the verdict", fmt.Sprintf("highwater.last.caption.includes(%q)", verdict))
	v.look("sandbox-again-" + status[string](v.tab, "variant"))
}

func TestSandboxOnAPhone(t *testing.T) {
	v := visitSandbox(t, setup{w: 390, h: 844, touch: true,
		media: map[string]string{"prefers-color-scheme": "dark"}}, "ru")
	v.frame()
	clock := status[string](v.tab, "clock")
	v.tap("select partition:orders-1")
	v.clickMenuItem("view-replicas")
	for _, level := range [][2]string{{"replicas", "segments"}, {"segments", "bytes"},
		{"bytes", "cluster"}} {
		v.await(level[0], fmt.Sprintf(`highwater.last.link.includes("view=%s")`, level[0]))
		v.look("sandbox-" + level[0])
		v.tap("view " + level[1])
	}
	v.await("the cluster", `!highwater.last.link.includes("view=")`)
	assertStatus(v.tab, clock, "clock")

	v.solve("loss", func() {
		v.assertOnScreen("#goals li")
		v.choose("select b1", "network", "b2", "cut")
		v.choose("select b1", "network", "b3", "cut")
		v.skip("10s")
		v.choose("select b1", "kill")
		v.skip("10s", "10s")
	})
	v.runAgain("acks=all", "потерь нет")
}

func TestSandboxRunsInAnArticle(t *testing.T) {
	p := openArticle(t, false)
	checkFigureFits(p)
	p.figure(`{line: "lesson sandbox"}`)
	p.await("the running clock", "figure().then((f) => f.playing && f.beat > 2)")
	f := p.figure("")
	assert.False(t, f.Tall || f.Wide, "the figure scrolls")
}

func TestAVerdictIsWholeAndLeavesThePictureInPlace(t *testing.T) {
	for _, size := range [][2]int{{375, 553}, {760, 460}, {1280, 800}} {
		v := visitSandbox(t, setup{w: size[0], h: size[1]}, "en")
		const stage = `JSON.stringify(document.getElementById("stage").getBoundingClientRect())`
		before := eval[string](v.tab, stage)
		for _, line := range []string{"restart shop acks=1", "wait 10s", "split brokers=(b1)",
			"wait 20s", "pause"} {
			v.say(line)
		}
		v.awaitText("#harm", "lost")
		assert.Equal(t, before, eval[string](v.tab, stage))
		assert.True(t, eval[bool](v.tab, `(() => {
			const box = (id) => document.getElementById(id).getBoundingClientRect();
			return box("harm").bottom <= innerHeight &&
				box("caption").bottom <= box("offers").top + 1 &&
				Math.max(box("offers").bottom, box("news").bottom) <= box("now").bottom;
		})()`), size)
	}
}

func TestALongVerdictLeavesTheCommandFieldOnTheScreen(t *testing.T) {
	v := visitSandbox(t, setup{w: 1366, h: 650}, "en")
	for _, line := range []string{"link #lesson=sandbox&variant=challenge-failover", "wait 2s",
		"do mirror a-to-b stop topics=(orders)", "wait 6s", "do restart shop on=2", "wait 5s",
		"pause"} {
		v.say(line)
	}
	v.awaitText("#harm", "stranded")
	const bottom = `document.getElementById(%q).getBoundingClientRect().bottom`
	assert.Greater(t, eval[float64](v.tab, fmt.Sprintf(bottom, "now")), 650.0)
	assert.LessOrEqual(t, eval[float64](v.tab, fmt.Sprintf(bottom, "line")), 650.0)
}

func TestAPressStaysWithAnOfferThatTheVerdictMoves(t *testing.T) {
	const more, isOpen = "#offers [data-id=more]", `highwater.last.panel === "incident"`
	p := warm(t, setup{w: 1440, h: 900}, "en/sandbox/#variant=challenge-loss&motion=none")
	p.say("cut b1 b2", "cut b1 b3", "wait 10s", "kill b1", "wait 20s", "pause")
	p.await("the offer of a replay", `document.querySelector("#offers [data-id=replay]")`)
	pressAt := func() (x, y float64) {
		at := p.box(more)
		x, y = at.X+at.W/2, at.Y+at.H/2
		p.mouse(input.DispatchMouseEventTypeMouseMoved, x, y, 0)
		p.mouse(input.DispatchMouseEventTypeMousePressed, x, y, 1)
		return x, y
	}
	x, y := pressAt()
	p.mouse(input.DispatchMouseEventTypeMouseMoved, x+80, y, 1)
	p.mouse(input.DispatchMouseEventTypeMouseReleased, x+80, y, 0)
	assertValue(p, false, isOpen) // a pointer that leaves gives the press up

	x, y = pressAt()
	p.say("guess on")
	p.await("that offer to go", `!document.querySelector("#offers [data-id=replay]")`)
	p.mouse(input.DispatchMouseEventTypeMouseReleased, x, y, 0)
	p.await("the details", isOpen)
}

// watchTurns lists, for each status, whether it came in the first frame after a line.
const watchTurns = `window.statuses = [];
	const { status, turn } = highwater.host;
	let isFirst = false;
	highwater.host.turn = (frame) => turn(() => {
		window.beforeFrame?.();
		[isFirst, window.hasSaid] = [!!window.hasSaid, false];
		frame();
	});
	highwater.host.status = (json) => { statuses.push(isFirst); status(json); };`

func TestThePictureAnswersBeforeThePageAndADragDoesNotHoldThePageBack(t *testing.T) {
	p := newTab(t, setup{}).open("en/open/#lesson=lines")
	p.say("pause")
	p.atRest()
	p.afterTimers(300 * time.Millisecond) // the next status is due at once
	p.do("{" + watchTurns + "}")
	p.do(`hasSaid = true; highwater.say("do slow b2 by=5s")`)
	p.await("a status", "statuses.length > 0")
	assertValue(p, false, "statuses[0]")

	p.do(`statuses = []; { let count = 0; window.beforeFrame = () => {
		hasSaid = true; highwater.say("rewind share=" + (count++ % 2 ? 0.4 : 0.6)); }; }
		highwater.say("play")`)
	p.await("statuses during a drag", "statuses.filter(Boolean).length > 2")
}

func TestTheFirstPictureHasTheSizeThatItKeeps(t *testing.T) {
	const watchSizes = `window.sizes = new Set();
		new MutationObserver(() => {
			const size = document.querySelector("#still > svg")?.getAttribute("viewBox");
			if (size) sizes.add(size);
		}).observe(document, { subtree: true, childList: true, attributeFilter: ["viewBox"] });`
	for _, address := range []string{"en/open/#lesson=lines", "en/sandbox/",
		"en/sandbox/#lesson=sandbox"} {
		for _, size := range []setup{{w: 1440, h: 800}, {w: 390, h: 664, touch: true}} {
			size.before, size.pixels = watchSizes, true // fewer frames would hide the first
			p := newTab(t, size).openAsItIs(address)
			p.say("pause")
			p.atRest()
			assert.Len(t, eval[[]string](p, "[...sizes]"), 1, "%s at %d", address, size.w)
		}
	}
}
