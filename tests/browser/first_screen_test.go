//go:build full

package browser

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// otherControls lists the page's controls in the window. The buttons in the picture have unseen
// twins, as the field has a button, and drafts are
// those of other tests.
const otherControls = `[...document.querySelectorAll(
		"button, select, input, textarea, summary, a[href]")]
	.filter((e) => e.checkVisibility({ visibilityProperty: true }) &&
		!e.closest("#sandbox-buttons, #history-back, #console [type=submit]") &&
		e.getBoundingClientRect().top < innerHeight)
	.map((e) => e.id || e.textContent || e.ariaLabel)`

// pressByKeyboard presses the twin of a button in the picture.
func (p *tab) pressByKeyboard(line string) {
	button := fmt.Sprintf(`document.querySelector('#sandbox-buttons [data-say=%q]')`, line)
	p.await(line, button)
	p.do(button + ".focus()")
	p.press(kb.Enter)
}

func TestARecordIsLostFromTheFirstScreenOfTheSandbox(t *testing.T) {
	for _, size := range []setup{{w: 1440, h: 900}, {w: 760, h: 460},
		{w: 390, h: 844, touch: true}} {
		v := enterSandbox(t, size)
		controls := eval[[]string](v.tab, otherControls)
		assert.LessOrEqual(t, len(controls), 15, "%d: %q", size.w, controls)
		v.axe("the sandbox's start")

		v.tap("do slow b2 by=5s")
		v.awaitText("#sandbox-buttons", "Broker 2: Speed up")
		v.pressByKeyboard("do slow b3 by=5s")
		v.skip("10s")
		v.pressByKeyboard("do kill b1")
		v.skip("10s")
		v.awaitText("#harm", "lost")
		assert.Regexp(t, `slow b3 by=5s\nclock .*\nkill b1\n`,
			eval[string](v.tab, historyLines))
		v.assertOnScreen("#stage, #harm, #offers [data-id=why]")
		assert.LessOrEqual(t, len(eval[[]string](v.tab, otherControls)), len(controls)+5)
		v.axeInBothThemes("the verdict")

		v.click("#offers [data-id=why]")
		v.awaitText("#steps-said", "What happened to")
		v.click("#steps-leave")
		v.awaitText("#harm", "lost")
	}
}

func TestAnEditPlaysAgainAndSkipsTheLineThatItMakesImpossible(t *testing.T) {
	p := openEditor(t, setup{})
	p.say("do kill b3", "do start b3 async", "pause")
	p.awaitText("#history", "start b3")
	pressed := eval[string](p, historyLines)
	p.writeLines(strings.Replace(pressed, "kill b3", "kill b2", 1))
	p.press(kb.Enter)
	p.awaitText("#history .skipped", "start b3")
	p.awaitText("#sandbox-buttons", "Broker 2: Switch on")
	p.click("#history-tools [data-id=undo]")
	p.awaitLines(pressed)
}

// An object's details must not move the picture, or the next click would miss its target.
func TestClickAfterEscapeOpensTheNextMenu(t *testing.T) {
	v := visitSandbox(t, setup{w: 1440, h: 900}, "en")
	frame, stage := v.frame(), v.box("#stage")
	title := regexp.MustCompile(`^Group billing|^billing( ·|$)`) // it may have the group's lag
	i := slices.IndexFunc(frame.Ops, func(o draw.Op) bool { return title.MatchString(o.Text) })
	require.GreaterOrEqual(t, i, 0)
	group := frame.Ops[i].Box().Mid()
	for _, object := range []string{"shop", "b2", "billing-1"} {
		v.tap("select " + object)
		v.await(object, fmt.Sprintf(`highwater.last.menu?.line === "menu %s"`, object))
		v.press(kb.Escape)
		v.await("Escape", "!highwater.last.menu")
		assert.Equal(t, stage, v.box("#stage"), object)
		v.perform(chromedp.MouseClickXY(stage.X+float64(group.X), stage.Y+float64(group.Y)))
		v.await("the group's menu", `highwater.last.menu?.title === "Group billing"`)
		v.clickMenuItem("menu-close")
	}
}
