//go:build full

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestABlockIsSteppedByItsButtonsAndKeys(t *testing.T) {
	const listed = `part("f", ".steps").children.length`
	const block = "lesson: segments\nscene: full-file\nto: new-file\nsteps: on"
	inBothEngines(t, 0, block, func(t *testing.T, p *tab) {
		p.await("the start", listed+" === 1")
		p.pressPart(".next")
		p.pressPart(".next")
		p.await("the second step to be told", listed+` === 3 && part("f", "[role=status]")
			.textContent.startsWith(part("f", ".steps").lastChild.textContent)`)
		p.pressPart(".previous")
		p.await("the first step", listed+" === 2")
		p.press(kb.End)
		p.await("the last step", atLastStop)
		p.pressPart(".next")
		p.await("the start again", listed+" === 1")
	})
}
