//go:build full

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestAMachinesLessonPageHasOneVerdictAndOneTimeBar(t *testing.T) {
	const address = "ru/machine-deleted-key/#lesson=machine-deleted-key&motion=none&v=15&moves=" +
		"1s_off~b2_1500ms_delete_3s_wait_4500ms_wait_4500ms_on~b2_7s_off~b1_4s_rebuild_3s"
	const timeline = `getComputedStyle(document.getElementById("track")).opacity`
	for name, s := range map[string]setup{"large": {w: 1440, h: 900}, "low": {w: 1366, h: 650},
		"phone": {w: 390, h: 844, touch: true}} {
		t.Run(name, func(t *testing.T) {
			p := warm(t, s, address)
			p.await("the whole board", `highwater.last.board?.hasLine`)
			assertValue(p, "0", timeline)
			assertValue(p, "bad", `highwater.last.incident.outcome.tone`)
			p.axe("a machine")
			p.do(`document.getElementById("playhead").focus()`)
			p.press(kb.Home)
			p.await("the start", `highwater.last.board.game.second === 0`)
			p.press(kb.ArrowRight)
			p.await("a stop", `highwater.last.board.game.speech.stop > 0`)
			p.press(kb.End)
			p.pressOn(`#task-actions [data-say="machine world=2"]`)
			p.await("the replay's title", `highwater.last.heading`)
			p.look("board-" + name)
		})
	}
	p := warm(t, setup{w: 760, h: 460}, address)
	p.await("a part of the board", `highwater.last.board?.hasBar === false`)
	assertValue(p, "1", timeline)
	p.look("board-small")
	p.click(`#task-actions [data-say="machine why"]`)
	p.await("the steps", "highwater.last.turn")
}
