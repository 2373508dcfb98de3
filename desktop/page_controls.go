package desktop

import (
	"strings"

	"highwater/book/lesson"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The row under a figure's line: play, the bar of time, a way back and the menu.
const (
	controlsHeight = 40
	controlsGap    = 8
	controlsText   = 14
	timelineLeast  = 48
)

func (v figureView) drawControls(row draw.Box) {
	menu, row := row.CutRight(controlsHeight, 0)
	if v.OffersTry() && v.tryRowHeight() == 0 {
		row = v.drawTryButton(row)
	}
	var steps, back draw.Box
	if v.offersSteps() {
		steps, row = row.CutRight(v.widthOfLink(v.stepsLabel()), 0)
	}
	key, usable := v.TakeBackKey()
	if v.Level() != nil { // a dial or its menu begins again
		key = ""
	}
	var backLabel string
	if key != "" {
		const leastWidth, iconRoom = 104, 34
		words := v.kit.T.Words(controlsText)
		backLabel = v.say(key, "value", v.ReplacedValue())
		room := row.W - controlsHeight - timelineLeast - 2*controlsGap
		if v.ReplacedValue() != "" && words.Width(backLabel)+iconRoom > room {
			backLabel = v.ReplacedValue() // its sign says the rest
		}
		back, row = row.CutRight(max(words.Width(backLabel)+iconRoom, leastWidth), controlsGap)
	}
	if v.Game() != nil {
		if v.CanStep(-1) || v.CanStep(1) {
			row = v.drawStopButtons(row)
		}
		v.drawShare(row)
	} else if v.ShowsSteps() {
		v.drawStepControls(row)
	} else if v.CanPlay() && v.Task == nil {
		play, bar := row.CutLeft(controlsHeight, controlsGap)
		v.drawPlay(play)
		if !v.Report.Endless {
			v.drawTimeline(v.drawStopButtons(bar))
		}
	}
	if key != "" {
		v.drawTakeBack(back, backLabel, usable)
	}
	if v.offersSteps() {
		v.drawLink(steps, "steps", v.stepsLabel(), v.ToggleSteps)
	}
	v.drawMenuButton(menu)
}

func (v figureView) widthOfLink(label string) float32 {
	return v.kit.T.Words(controlsText).Width(label) + 2*controlsGap
}

func (v figureView) drawLink(b draw.Box, name, label string, press func()) {
	v.offerButton(pageStop{id: v.id(name), label: label, box: b, press: press})
	if v.visible(b) {
		v.kit.TextIn(b, label, v.kit.T.Words(controlsText).At(draw.Middle))
	}
}

func (v figureView) drawPlay(b draw.Box) {
	icon, label := ui.Play, v.say("embed.play")
	if v.Report.Playing {
		icon, label = ui.Pause, v.say("embed.pause")
	}
	v.drawPlaySign(b, icon,
		v.offer(pageStop{id: v.id("play"), label: label, box: b, press: v.Toggle}))
}

func (c *column) drawPlaySign(b draw.Box, icon ui.Icon, hovered bool) {
	const radius, iconSize, quiet = 14, 12, 0.45
	edge := c.kit.T.Ink.Fade(quiet)
	if hovered {
		edge = c.kit.T.Ink
	}
	if c.visible(b) {
		c.kit.Circle(b.Mid(), radius, draw.Edge(edge, 1.5))
		c.kit.Icon(icon, b.Mid(), iconSize, c.kit.T.Ink)
	}
}

func (v figureView) drawTimeline(b draw.Box) {
	const knob, mark, thickness, quiet = 7, 3.5, 2, 0.35
	track := b.Pad(knob, (b.H-thickness)/2)
	v.offer(pageStop{id: v.id("timeline"), label: v.say("embed.timeline"), box: b, nudge: v.Step,
		drag: func(at draw.Pt, _ bool) { v.Scrub((at.X - track.X) / track.W) }})
	if !v.visible(b) {
		return
	}
	ink := v.kit.T.Ink
	played, _ := track.CutLeft(track.W*v.Share(), 0)
	v.kit.Rect(track, draw.Fill(ink.Fade(quiet)))
	v.kit.Rect(played, draw.Fill(ink))
	for i := range v.Report.Stops {
		share, fill := float32(i)/float32(len(v.Report.Stops)-1), ink
		if share > v.Share() {
			fill = ink.Fade(quiet)
		}
		v.kit.Circle(draw.P(track.X+track.W*share, track.Mid().Y), mark, draw.Fill(fill))
	}
	v.kit.Circle(draw.P(played.Right(), track.Mid().Y), knob, draw.Fill(ink))
}

// offerTimeBar lies over the bar that a machine with cards has drawn.
func (v figureView) offerTimeBar() {
	if v.Report.Offer.TimeBar == nil {
		return
	}
	rail := v.place(*v.Report.Offer.TimeBar)
	v.drawPlay(draw.B(rail.X-controlsHeight-controlsGap, rail.Mid().Y-controlsHeight/2,
		controlsHeight, controlsHeight))
	v.offer(pageStop{id: v.id("timeline"), label: v.say("embed.timeline"), nudge: v.Step,
		box:  ui.Target(rail.Pad(-controlsGap, 0)),
		drag: func(at draw.Pt, _ bool) { v.Scrub((at.X - rail.X) / rail.W) }})
}

// drawShare offers, at the right of a row, the link that plays the reader's moves.
func (v figureView) drawShare(row draw.Box) {
	if v.Game().Tour == "" || v.IsInline || v.Level() != nil {
		return
	}
	label, words := v.say("embed.share"), v.kit.T.Words(controlsText).At(draw.Middle)
	b, _ := row.CutRight(words.Width(label)+2*controlsGap, 0)
	v.offerButton(pageStop{id: v.id("share"), label: label, box: b,
		press: func() { v.copyAddress(v.TourLink()) }})
	if words.Width(label) > b.W { // its verb is enough
		label, _, _ = strings.Cut(label, " ")
	}
	if v.visible(b) {
		v.kit.TextIn(b, label, words)
	}
}

// drawTakeBack keeps its room and the focus while it has no use.
func (v figureView) drawTakeBack(b draw.Box, label string, usable bool) {
	const iconRoom, iconSize, quiet, urgedInset = 26, 14, 0.35, 4
	stop := pageStop{id: v.id("back"), label: label, box: b}
	opacity := float32(quiet)
	if usable {
		stop.press, opacity = v.TakeBack, 1
		v.offerButton(stop)
	} else {
		v.offer(stop)
	}
	if v.visible(b) && usable && v.UrgesTakeBack() {
		v.kit.Rect(b.Pad(0, urgedInset), draw.Edge(v.kit.T.Ink, 1.5).Round(b.H/2-urgedInset))
	}
	if v.visible(b) {
		icon, rest := b.CutLeft(iconRoom, 0)
		v.kit.Faded(opacity, func() {
			v.kit.Icon(ui.Undo, icon.Mid(), iconSize, v.kit.T.Ink)
			v.kit.TextIn(rest, label, v.kit.T.Words(controlsText))
		})
	}
}

func (v figureView) drawMenuButton(b draw.Box) {
	const dot, pitch = 2, 7
	anchor := draw.P(b.X, b.Bottom())
	label := v.say("embed.more")
	v.offerButton(pageStop{id: v.id("menu"), label: label, box: b,
		press: func() { v.showMenu(label, anchor, v.menuItems()) }})
	for i := -1; i <= 1 && v.visible(b); i++ {
		v.kit.Circle(draw.P(b.Mid().X+float32(i*pitch), b.Mid().Y), dot, draw.Fill(v.kit.T.Ink))
	}
}

func (v figureView) menuItems() (items []action) {
	for _, move := range v.Report.Offer.Menu {
		items = append(items, action{label: move.Name, run: func() { v.Move(move) }})
	}
	if v.Level() != nil && !v.IsInline {
		items = append(items, action{label: v.say("embed.share-design"),
			run: func() { v.copyAddress(v.TourLink()) }})
	}
	if !v.IsInline && v.page.scene == nil {
		items = append(items, action{label: v.say("embed.full-screen"), run: v.showFullScreen})
	}
	if h := v.Handle(); v.Typed != "" && h != nil && h.Form == "" {
		items = append(items, action{label: v.say("embed.type-value"), run: v.showTyping})
	}
	if v.IsMachine && !v.IsInline {
		items = append(items, action{label: v.say("embed.copy-link"),
			run: func() { v.copyAddress(v.LessonLink()) }})
	}
	if (v.page.chapter != nil || v.page.scene != nil) && v.File == "" {
		items = append(items, action{label: v.say("embed.open-lines"), run: func() {
			l := v.LessonLink()
			asLines := l.With("lesson", lesson.LinesID).With("of", l.Get("lesson"))
			v.reportOpenError(v.goTo(asLines))
		}})
	}
	return append(items, action{label: v.say("embed.source"), run: v.showSource})
}

// openLesson is the full screen of a game, an author's own lesson and a reader's own commands.
func (v figureView) openLesson() {
	var err error
	if v.File != "" {
		err = v.openLessonFile(v.File)
	}
	if err == nil {
		err = v.goTo(v.LessonLink().With("ui", "player"))
	}
	v.reportOpenError(err)
}

func (v figureView) showSource() {
	v.setDialog(&dialog{title: v.say("embed.source"), submit: v.closeDialog, body: func(c *column) {
		c.verbatim(v.Source, c.kit.T.Data(theme.Body))
		c.y += controlsGap
		c.buttons(action{label: c.say("front.copy"), on: true, run: func() { c.Copy(v.Source) }})
	}})
}

// showTyping asks for a value of the handle.
func (v figureView) showTyping() {
	v.askFor(v.Report.Control.Label, v.Report.Control.Value, v.Player.Type)
}

// askFor opens a field, and keeps it open with the figure's refusal until a text is accepted.
func (v figureView) askFor(title, example string, accepts func(text string) bool) {
	var input field
	var refusal string
	submit := func() {
		if accepts(input.String()) {
			v.closeDialog()
		}
		refusal, v.Refusal = v.Refusal, ""
	}
	v.setDialog(&dialog{title: title, field: &input, submit: submit, body: func(c *column) {
		c.drawField(c.row(fieldHeight), &input, example, c.kit.T.Words(theme.Lead))
		c.y += controlsGap
		if refusal != "" {
			c.rich(refusal, c.kit.T.Words(theme.Body).In(c.kit.T.Gone.Edge))
		}
		c.buttons(action{label: c.say("desktop.apply"), run: submit, on: true})
	}})
}
