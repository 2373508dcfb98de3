package desktop

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// The buttons that take a figure one stop back or forward.

// drawStopButtons puts them at the left of a row, and returns what is left for the bar of time.
// Tab skips them, because the bar's arrow keys do the same.
func (v figureView) drawStopButtons(row draw.Box) draw.Box {
	const width, iconSize, quiet = 28, 12, 0.35
	button := func(b draw.Box, name string, icon ui.Icon, by int) {
		if !v.visible(b) {
			return
		}
		ink := v.kit.T.Ink.Fade(quiet)
		if v.CanStep(by) {
			ink = v.kit.T.Ink
			v.clickable(b, "page/"+v.id(name), v.say("embed."+name), func() { v.Step(by) })
		}
		v.kit.Icon(icon, b.Mid(), iconSize, ink)
	}
	if row.W < 2*width+timelineLeast {
		return row
	}
	previous, row := row.CutLeft(width, 0)
	next, row := row.CutLeft(width, 0)
	button(previous, "previous-stop", ui.ToStart, -1)
	button(next, "next-stop", ui.ToEnd, 1)
	return row
}

// drawStepControls fills the row of a figure that shows steps.
func (v figureView) drawStepControls(row draw.Box) {
	const backWidth, nextWidth, countWidth, margin = 72, 136, 72, 3
	button := func(b draw.Box, name string, act action) {
		b = b.Pad(0, margin)
		v.offerToKeyboard(pageStop{id: v.id(name), label: act.label, box: b, press: act.run,
			nudge: v.Step})
		if v.visible(b) {
			v.button(b, "page/"+v.id(name), act)
		}
	}
	last := len(v.Report.Stops) - 1
	onward := action{label: v.say("embed.next-step"), run: func() { v.Step(1) }, on: true}
	if !v.CanStep(1) {
		onward = action{label: v.say("embed.start-again"), run: func() { v.Step(-last) }}
	}
	back, row := row.CutLeft(backWidth, controlsGap)
	next, row := row.CutLeft(nextWidth, controlsGap)
	count, bar := row.CutRight(countWidth, 0)
	button(back, "previous-step",
		action{label: v.say("embed.back"), run: func() { v.Step(-1) }, off: !v.CanStep(-1)})
	button(next, "next-step", onward)
	if bar.W >= nextWidth && last > 0 {
		v.drawTimeline(bar)
	}
	if v.visible(count) {
		shown := int(v.ShownStep())
		v.kit.TextIn(count, v.say("embed.step-of", "n", shown, "of", last),
			v.kit.T.Words(controlsText).At(draw.Middle))
	}
}

// offersSteps is false for a figure that is nothing but steps.
func (v figureView) offersSteps() bool {
	return !v.ShowsSteps() && !v.Report.Offer.HasNoSteps || v.HasOpenedSteps()
}

func (v figureView) stepsLabel() string {
	if v.ShowsSteps() {
		return v.say("embed.close-steps")
	}
	return v.say("embed.lesson")
}

// followSteps keeps the buttons in view and gives them the keys, when the steps have opened. When
// they close, the keys return to the button that opens them.
func (v figureView) followSteps(f *pageFigure) {
	if f.hasOpenedSteps == v.HasOpenedSteps() {
		return
	}
	f.hasOpenedSteps, v.dirty = v.HasOpenedSteps(), true
	if !f.hasOpenedSteps {
		v.page.hand.focus = pageStop{id: v.id("steps")}
		return
	}
	v.page.hand.focus = pageStop{id: v.id("next-step")}
	v.bringIntoView(f.box)
}

// bringIntoView scrolls as little as it can. Of a box that is too high, it shows the end.
func (v figureView) bringIntoView(b draw.Box) {
	distance := max(b.Bottom()-v.view.Bottom(), min(b.Y-v.view.Y, 0))
	v.dirty = true
	switch {
	case v.screen == startScreen:
		v.catalog.scroller.By(distance)
	case v.page.scene != nil:
		v.page.scroller.By(distance)
	default:
		v.page.place.nudge = distance
	}
}

// escapeSteps gives Escape to the steps on screen, and reports whether they have taken it.
func (a *App) escapeSteps() bool {
	p := a.shownPage()
	if p == nil || a.dialog != nil || p.selection.finding {
		return false
	}
	takes := func(f *pageFigure) bool {
		return f != nil && f.player != nil && f.share > 0 && f.player.Escape()
	}
	if takes(a.operatedFigure()) {
		return true
	}
	for i := range p.figures {
		if takes(&p.figures[i]) {
			return true
		}
	}
	return false
}
