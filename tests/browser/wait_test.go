//go:build full

package browser

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// patience is how long anything may take before the page counts as stuck.
const patience = 2 * time.Minute

// await waits until the expression, or the promise that it returns, is true.
func (p *tab) await(what, expression string) {
	p.t.Helper()
	var ok bool
	var err error
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		ok, err = try(p, chromedp.Evaluate[bool](
			"Promise.resolve("+expression+").then(Boolean)", chromedp.EvalAwaitPromise))
		if err == nil && ok {
			return
		}
	}
	frames, framesErr := try(p, chromedp.Evaluate[string](frameState, chromedp.EvalAwaitPromise))
	arrived, arrivedErr := try(p, chromedp.Evaluate[[]string](
		`performance.getEntries().map((entry) => entry.name)`))
	p.mu.Lock()
	defer p.mu.Unlock()
	const latest = 20
	missing := slices.DeleteFunc(slices.Clone(p.requests[max(len(p.requests)-latest, 0):]),
		func(url string) bool { return slices.Contains(arrived, url) })
	require.Failf(p.t, "waited in vain",
		"for %s: %s; error: %v; console: %v; frames: %s; requests that the page lacks: %.200q",
		what, expression, errors.Join(err, framesErr, arrivedErr), p.console, frames, missing)
}

// frameState tells a page that is stuck from a browser that has stopped drawing it.
const frameState = `Promise.race([afterFrames(2).then(() => "running"),
	new Promise((done) => setTimeout(done, 5000, "stopped"))])
	.then((state) => state + " and " + document.visibilityState)`

// atRest waits until nothing moves any more and the address names the moment.
func (p *tab) atRest() {
	p.t.Helper()
	p.await("rest", `!highwater.last.playing && highwater.resting() &&
		location.hash === highwater.last.link`)
}

// frameCounter keeps the browser's own requestAnimationFrame, which the page replaces.
const frameCounter = `{
	const request = window.requestAnimationFrame.bind(window);
	window.afterFrames = async (count) => { while (count-- > 0) await new Promise(request); };
}`

// afterFrames waits until the browser has rendered some frames. Two deliver every pending scroll,
// resize and media change. More give the page the chance to do what it must not do.
func (p *tab) afterFrames(count int) {
	p.t.Helper()
	p.await("frames", fmt.Sprintf("window.afterFrames?.(%d).then(() => true) ?? true", count))
}

// afterTimers waits until the timers have fired that the page has set for up to the given delay.
// Timers fire in order, however late.
func (p *tab) afterTimers(delay time.Duration) {
	p.t.Helper()
	p.await("the page's timers",
		fmt.Sprintf("new Promise((done) => setTimeout(done, %d, true))", delay.Milliseconds()))
}
