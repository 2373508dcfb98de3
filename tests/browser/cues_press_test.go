//go:build full

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// holdDwelling keeps each cue that has just been reached from coming, until endDwelling is called.
const holdDwelling = `{
	const dwellTime = 90; // as in web/embed/reading.js
	const [set, clear] = [setTimeout, clearTimeout];
	let id = 0;
	window.dwelling = new Map();
	window.setTimeout = (run, delay, ...args) =>
		delay === dwellTime ? dwelling.set(--id, run) && id : set(run, delay, ...args);
	window.clearTimeout = (timer) => dwelling.delete(timer) || clear(timer);
	window.endDwelling = () => {
		window.setTimeout = set;
		dwelling.forEach((run) => run());
	};
}`

func TestACueThatWasReachedJustBeforeAPressDoesNotUndoIt(t *testing.T) {
	p := openPassage(t, laptop(), "compaction-bug", "key-returns")
	p.do(`part("f", ".row .slider").focus({ preventScroll: true }); readTo(own[0])`)
	p.await("the first cue", "isShown()")
	p.do(holdDwelling + "readTo(own[1])")
	p.await("the next cue to be reached", "dwelling.size")
	p.press(kb.Home)
	start := eval[string](p, `f.getAttribute("stops").match(/[^\s,]+/)[0]`)
	p.awaitStop("f", start)
	p.do("endDwelling()")
	p.afterFrames(10)
	assertValue(p, start, `lastMoment("f").stop`)

	p.do("readTo(own[3])")
	p.await("a later cue", "isShown()")
}
