//go:build full

package browser

import (
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// safarisFocus imitates Safari, which gives no focus to a pressed button or link without tabindex.
const safarisFocus = `;addEventListener("mousedown", (event) => {
	const path = event.composedPath().filter((node) => node instanceof Element);
	const pressed = path.find((node) => node.matches("button, a[href]"));
	if (!pressed || pressed.hasAttribute("tabindex") || event.defaultPrevented) return;
	event.preventDefault();
	const focusable = path.find((node) => node.hasAttribute("tabindex"));
	if (focusable) focusable.focus();
	else document.activeElement.blur();
});`

func TestRunFoldsTheLinesUnderSafarisRuleOfFocus(t *testing.T) {
	const lines = "# Traffic\ncluster brokers=2\ntopic orders\nproducer shop\nwait 1s"
	p := openEditor(t, setup{w: 390, h: 664, touch: true, before: safarisFocus})
	p.writeLines(lines)
	x, y := p.box("#history-run").mid()
	p.drag([][2]float64{{x, y}}, func(int) {
		p.afterFrames(10) // a finger rests on the button
		assertValue(p, "history-run", "document.activeElement.id")
	})
	p.await("the run", "highwater.last.history.opened === "+strconv.Quote(lines))
	p.assertHidden("#history textarea")
}

func TestEscapeClosesAFiguresMenuUnderSafarisRuleOfFocus(t *testing.T) {
	const isOpen = `part("f", ".more").ariaExpanded`
	p := openFigureWith(t, setup{before: savingData + safarisFocus, media: reducedMotion()},
		"producer", "[scene=number]:not([steps])")
	p.pressPart(".more")
	assertValue(p, "true", isOpen)
	p.press(kb.Escape)
	assertValue(p, "false", isOpen)
}
