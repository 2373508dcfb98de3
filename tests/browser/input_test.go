//go:build full

package browser

import (
	"context"
	"fmt"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// box is where an element is seen.
type box struct {
	X, Y, W, H float64
}

func (b box) mid() (x, y float64) { return b.X + b.W/2, b.Y + b.H/2 }

func (p *tab) box(selector string) box {
	p.t.Helper()
	return eval[box](p, fmt.Sprintf(`(() => {
		const r = document.querySelector(%q).getBoundingClientRect();
		return { X: r.x, Y: r.y, W: r.width, H: r.height };
	})()`, selector))
}

// aimAt finds the middle of an element, once nothing covers it. If the page moves the element away
// before the mouse arrives, as it may while a clock runs, the click is swallowed as missed.
const aimAt = `((selector) => {
	const target = document.querySelector(selector);
	target.scrollIntoView({ block: "nearest" });
	const r = target.getBoundingClientRect();
	const aim = { X: r.x + r.width / 2, Y: r.y + r.height / 2, missed: false };
	if (!target.contains(document.elementFromPoint(aim.X, aim.Y))) return false;
	window.aim = aim;
	const ended = new AbortController();
	for (const type of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"]) {
		addEventListener(type, (event) => {
			if (type === "pointerdown") aim.missed = !event.target.closest(selector);
			if (!aim.missed || type === "click") ended.abort();
			if (!aim.missed) return;
			event.preventDefault();
			event.stopImmediatePropagation();
		}, { capture: true, signal: ended.signal });
	}
	return true;
})`

// click clicks the middle of an element with the mouse.
func (p *tab) click(selector string) {
	p.t.Helper()
	for end := time.Now().Add(patience); time.Now().Before(end); {
		p.await("something to click", fmt.Sprintf("%s(%q)", aimAt, selector))
		at := eval[box](p, "aim")
		p.perform(chromedp.MouseClickXY(at.X, at.Y))
		// An error means that the click has led to another page.
		missed, err := try(p, chromedp.Evaluate[bool]("aim.missed"))
		require.NotErrorIs(p.t, err, context.DeadlineExceeded)
		if err != nil || !missed {
			return
		}
	}
	require.Fail(p.t, "it never stands still", selector)
}

func (p *tab) mouse(kind input.DispatchMouseEventType, x, y float64, buttons int64) {
	p.t.Helper()
	params := input.DispatchMouseEventParams{Type: kind, X: x, Y: y, Buttons: buttons}
	if buttons != 0 || kind == input.DispatchMouseEventTypeMouseReleased {
		params.Button = "left"
	}
	if kind != input.DispatchMouseEventTypeMouseMoved {
		params.ClickCount = 1
	}
	call(p, input.DispatchMouseEvent, params)
}

// drag presses at the first place and moves over the others, calling after each.
func (p *tab) drag(places [][2]float64, after func(i int)) {
	p.t.Helper()
	for i, at := range places {
		if i == 0 {
			p.mouse(input.DispatchMouseEventTypeMouseMoved, at[0], at[1], 0)
			p.mouse(input.DispatchMouseEventTypeMousePressed, at[0], at[1], 1)
		} else {
			p.mouse(input.DispatchMouseEventTypeMouseMoved, at[0], at[1], 1)
		}
		after(i)
	}
	last := places[len(places)-1]
	p.mouse(input.DispatchMouseEventTypeMouseReleased, last[0], last[1], 0)
}

// wheel turns the mouse wheel over a place.
func (p *tab) wheel(x, y, dy float64) {
	p.t.Helper()
	call(p, input.DispatchMouseEvent, input.DispatchMouseEventParams{
		Type: "mouseWheel", X: x, Y: y, DeltaX: 1e-6, DeltaY: dy}) // an exact 0 is left out
}

// swipe moves a finger up or down from a place.
func (p *tab) swipe(x, y, dy float64) {
	p.t.Helper()
	touch := func(kind input.DispatchTouchEventType, points ...*input.TouchPoint) {
		call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{
			Type: kind, TouchPoints: points})
	}
	touch("touchStart", &input.TouchPoint{X: x, Y: y})
	const moves = 20
	for i := 1; i <= moves; i++ {
		touch("touchMove", &input.TouchPoint{X: x, Y: y + dy*float64(i)/moves})
	}
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{
		Type: "touchEnd", TouchPoints: []*input.TouchPoint{}})
}

// press presses a key: one of kb's, or a letter.
func (p *tab) press(key string, modifiers ...chromedp.Modifier) {
	p.t.Helper()
	for _, r := range key {
		events := kb.Encode(r)
		down, up := events[0], events[len(events)-1]
		chromedp.KeyModifiers(modifiers...)(down)
		chromedp.KeyModifiers(modifiers...)(up)
		// The text goes with the key, as from a keyboard. A separate character event would arrive
		// even after preventDefault, and Enter would press whatever had just got the focus.
		if char := events[1]; char.Type == kb.KeyChar &&
			down.Modifiers&^int64(chromedp.ModifierShift) == 0 {
			down.Text, down.UnmodifiedText = char.Text, char.UnmodifiedText
		}
		call(p, input.DispatchKeyEvent, *down)
		call(p, input.DispatchKeyEvent, *up)
	}
}

// pressCode presses a physical key on a layout where it writes something else.
func (p *tab) pressCode(code, writes string) {
	p.t.Helper()
	for _, kind := range []input.DispatchKeyEventType{"keyDown", "keyUp"} {
		call(p, input.DispatchKeyEvent, input.DispatchKeyEventParams{
			Type: kind, Code: code, Key: writes})
	}
}

// focused names the element that has the keyboard: its id, or its key in the status.
func (p *tab) focused() string {
	p.t.Helper()
	return eval[string](p, `(() => {
		const e = document.activeElement;
		return e === document.body ? "" : e.id || e.dataset.key || e.tagName;
	})()`)
}

const tabKey = kb.Tab
