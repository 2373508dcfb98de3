//go:build full

package browser

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// otherControls lists the page's controls in the window, apart from the incidents and the links
// that every page has in its header.
const otherControls = `[...document.querySelectorAll("button, select, input, summary, a[href]")]
	.filter((e) => e.checkVisibility({ visibilityProperty: true }) &&
		!e.closest("#starters, .home, .parts") && e.getBoundingClientRect().top < innerHeight)
	.map((e) => e.id || e.textContent || e.ariaLabel)`

func TestFirstScreenOfTheSandbox(t *testing.T) {
	for _, size := range []setup{{w: 1440, h: 900}, {w: 760, h: 460},
		{w: 390, h: 844, touch: true}} {
		v := visitor{warm(t, size, "en/sandbox/#motion=none"), mirror(t, "motion none")}
		controls := eval[[]string](v.tab, otherControls)
		for _, hit := range v.frame().Hits {
			verb, _, _ := strings.Cut(hit.Line, " ")
			if verb != "" && verb != "select" && verb != "view" { // the cluster's own objects
				controls = append(controls, hit.Line)
			}
		}
		assert.LessOrEqual(t, len(controls), 12, "%d: %q", size.w, controls)
		assert.Subset(t, controls, []string{"menu * add", "menu * scenarios", "Time"})

		if size.w < 1024 {
			v.assertText("Try an incident", "#incident-open")
			v.clickAndWait("#incident-open")
		}
		v.assertOnScreen("#starters button")
		v.axe("the incidents")
		v.click("#starters [data-key=lose-writes]")
		v.await("the loss", "highwater.last.incident.damage.length && highwater.last.playing")
		v.assertOnScreen("#stage, #undo")
		v.assertHidden("#starters")
		v.click("#undo")
		v.await("the incidents", "highwater.last.incident.starters?.length === 3")

		if size.touch {
			v.fromMenu("#menu-console")
		} else {
			v.assertText("Console", "#more")
			v.click("#more")
		}
		v.assertOnScreen("#line")
	}
}

// An object's details must not move the picture, or the next click would miss its target.
func TestClickAfterEscapeOpensTheNextMenu(t *testing.T) {
	v := visitSandbox(t, setup{w: 1440, h: 900}, "en")
	frame, stage := v.frame(), v.box("#stage")
	i := slices.IndexFunc(frame.Ops, func(o draw.Op) bool { return o.Text == "Group billing" })
	require.GreaterOrEqual(t, i, 0)
	group := frame.Ops[i].Box().Mid()
	for _, object := range []string{"shop", "b2", "billing-1"} {
		v.tap("select " + object)
		v.await(object, fmt.Sprintf(`highwater.last.menu?.line === "menu %s"`, object))
		v.press(kb.Escape)
		v.await("Escape", "!highwater.last.menu")
		assert.Equal(t, stage, v.box("#stage"), object)
		require.NoError(t, chromedp.Do(v.ctx,
			chromedp.MouseClickXY(stage.X+float64(group.X), stage.Y+float64(group.Y))))
		v.await("the group's menu", `highwater.last.menu?.title === "Group billing"`)
		v.clickMenuItem("menu-close")
	}
}
