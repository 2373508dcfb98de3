//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// assertOnScreen checks that elements are wholly inside the window, with nothing over them.
func (p *tab) assertOnScreen(selector string) {
	p.t.Helper()
	p.await(selector+" on screen", fmt.Sprintf(`(() => {
		const all = [...document.querySelectorAll(%q)];
		return all.length > 0 && all.every((e) => {
			const r = e.getBoundingClientRect();
			return r.x >= 0 && r.y >= 0 && r.right <= innerWidth && r.bottom <= innerHeight &&
				e.contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2));
		});
	})()`, selector))
}

func (p *tab) clickMenuItem(id string) {
	p.t.Helper()
	selector := fmt.Sprintf(`#object-menu:not([hidden]) [data-id=%q]`, id)
	p.await(id, fmt.Sprintf("document.querySelector(%q) !== null", selector))
	p.assertOnScreen("#object-menu")
	p.click(selector)
}

func TestMenuByPointer(t *testing.T) {
	for _, size := range []setup{{w: 1440, h: 900}, {w: 760, h: 460},
		{w: 390, h: 844, touch: true}} {
		t.Run(fmt.Sprint(size.w), func(t *testing.T) {
			p := warm(t, size, "ru/committed-becomes-aborted/#at=free&motion=none").experiment()
			p.atRest()
			p.assertOnScreen("#action-bar button, #undo, #share, #buttons .play")
			s := mirror(t, "lesson committed-becomes-aborted", "seek stop=free", "experiment on")

			p.point(s, "select b3")
			p.await("the menu", "highwater.last.menu")
			stage := p.box("#stage")
			p.drag([][2]float64{{stage.X + 2, stage.Y + 2}}, func(int) {})
			p.await("a click on the empty stage", "!highwater.last.menu")

			p.point(s, "select accounts-0/b3/0")
			p.await("the menu", "highwater.last.menu")
			p.look(fmt.Sprint("menu-", size.w))
			p.clickMenuItem("delete-key")
			p.await("the task", `document.querySelector("#goals .done") !== null`)
			p.assertOnScreen("#goals .done")
			p.look(fmt.Sprint("task-", size.w))
			p.click("#undo")
			p.await("Undo", `!document.querySelector("#goals .done")`)

			p.click("#action-bar [data-id=actions]")
			for _, id := range []string{"clients", "app", "client-settings"} {
				p.clickMenuItem(id)
			}
			p.await("the form", `document.querySelector("#form [name=acks]") !== null`)
			p.look(fmt.Sprint("producer-", size.w))
			p.do(`Object.assign(document.querySelector("#form [name=acks]"), {value: "1"})
				.dispatchEvent(new Event("change"))`)
			p.await("the setting", `highwater.last.fork?.lines[0].includes("acks=1")`)
			p.click("#action-bar [data-id=time]")
			p.clickMenuItem("wait-1d")
			p.await("the jump", `highwater.last.fork.lines[1] === "jump 1d"`)
		})
	}
}

func TestMenuByKeyboard(t *testing.T) {
	p := warm(t, setup{}, "en/high-watermark/#at=free&theme=dark&motion=none").experiment()
	p.atRest()
	p.do(`document.querySelector("[data-id=actions]").focus()`)
	press := func(key, focused string) {
		p.press(key)
		p.await(focused, fmt.Sprintf("document.activeElement.dataset.id === %q", focused))
	}
	press(kb.Enter, "send")
	press(kb.Escape, "actions")
	press(kb.Enter, "send")
	press(kb.ArrowDown, "brokers")
	press(kb.ArrowRight, "b1")
	press(kb.ArrowLeft, "brokers")
	press(kb.Enter, "b1")
	press(kb.Enter, "stop")
	press("s", "kill") // the next label with that letter
	p.look("menu-keyboard")
	p.axe("an open menu")
	press(kb.Enter, "actions")
	assert.Contains(t, status[string](p, "caption"), "Broker 1 crashed")
	p.await("the announcement",
		`document.getElementById("live").textContent.includes("Broker 1 crashed")`)
}
