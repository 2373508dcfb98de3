//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const pairOfStills = "lesson: lost-response\nscene: duplicate\nshow: moves\nlines: titles\n" +
	"moments: retry delay=5s, retry delay=365d\nprompt: Find a safe delay"

// openStills names the stills of a post's only figure, and the place of a picture in the window.
func openStills(t *testing.T, s setup, prose string) *tab {
	p, _ := openProse(t, s,
		"# A claim\n\n"+prose+"\n\n```highwater\n"+pairOfStills+"\nid: f\n```\n")
	p.await("the sleeping figure", "window.f?.ready")
	p.do(`window.stills = [...document.querySelectorAll("[data-highwater-stop]")];
		window.placeOf = (picture) => {
			const { x, y, width } = picture.getBoundingClientRect();
			return [x, y, width].map(Math.round).join();
		}`)
	return p
}

func TestAPressOnAStillWakesItsFigureInThatPlaceAndAtThatMoment(t *testing.T) {
	outcomes := []string{"Written once", "Written twice"}
	for _, size := range []setup{{w: 1440, h: 900}, {w: 390, h: 664, touch: true}} {
		p := openStills(t, size, "")
		assertValue(p, false, `f.checkVisibility({ visibilityProperty: true })`)
		for _, i := range []int{0, 1, 0} {
			still := fmt.Sprintf("stills[%d]", i)
			p.do(still + `.scrollIntoView({ block: "center", behavior: "instant" })`)
			place := eval[string](p, "placeOf("+still+`.querySelector("img"))`)
			p.click(fmt.Sprintf("[data-highwater-stop]:nth-of-type(%d) img", i+1))
			p.await("the figure", still+".hidden && !stills[1 - "+fmt.Sprint(i)+"].hidden")
			assertValue(p, place, `placeOf(part("f", ".live"))`, size.w, i)
			assert.Contains(t, eval[string](p, `part("f", ".live").ariaLabel`), outcomes[i])
			assertValue(p, true, `part("f", ".try").checkVisibility() &&
				part("f", ".row").scrollWidth <= f.clientWidth`, "its controls fit")
		}
		p.assertNoSimulator()
	}
}

func TestTheTasksButtonWakesAFigureByKeyboardAndLeavesItsWords(t *testing.T) {
	p := openStills(t, laptop(), "")
	p.do(`document.querySelector("[data-task]").focus()`)
	p.press(kb.Enter)
	p.await("the figure", "stills[1].hidden && document.activeElement === f")
	assertValue(p, "Find a safe delay", `part("f", ".caption").textContent`)
	assertValue(p, "Your move", `part("f", ".back.urged").textContent`)
}

func TestATaskWithoutAControlBeginsAtItsFirstMove(t *testing.T) {
	p := openPost(t, laptop(), "lesson: retention\nscene: empty-log\nmoments: emptied")
	p.click("[data-task]")
	p.awaitStop("f", "three-files")
	p.await("its move", `part("f", ".moves button")?.checkVisibility({ visibilityProperty: true })`)
}

func TestALinkInTheTextWakesAFigure(t *testing.T) {
	p := openStills(t, laptop(), "The response [is lost](#at=lost).")
	p.click(`a[href*="at=lost"]`)
	p.awaitStop("f", "lost")
	assertValue(p, true, `stills[1].hidden && f.checkVisibility({ visibilityProperty: true })`)
}
