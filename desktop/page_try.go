package desktop

import (
	"cmp"
	"strings"

	"highwater/book/link"
	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/app/try"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
)

// The panel "Try it yourself" has its offers or a result. It stands beside its picture where there
// is room, in the place of any text, and otherwise under it.

// tryCard is how a panel was laid out in the last frame.
type tryCard struct {
	scroller scroll.Area
	// isAside is set if the panel of a scene's own page has a column to itself.
	isAside bool
	// height is that of a panel beside the picture, and answer that of a result without its notes.
	height, answer float32
	// shown names its contents, and is empty while it is closed.
	shown string
	// used is the id of the offer that was last pressed, to which the focus returns.
	used string
	// wantsView is set from a change of contents until they have been brought into view.
	wantsView bool
}

// hasPanelBelow reports whether its panel is open, and stands under the picture.
func (f *pageFigure) hasPanelBelow() bool {
	return f.player.Panel() != nil && !f.pin.isBeside && !f.tryCard.isAside
}

func (v figureView) card() *tryCard { return &v.page.figures[v.index].tryCard }

// followTry passes on the focus of a control that has gone with the offers, the result or the
// whole panel. It brings a new result into view with the picture, once their sizes are known.
func (v figureView) followTry(f *pageFigure) {
	card, focus := &f.tryCard, &v.page.hand.focus
	shown, heir := "", v.id("try")
	if v.Panel() != nil && v.HasTry() {
		shown, heir = v.Panel().Result.Line, v.id("try-more/"+v.say("embed.try-more"))
	} else if v.Panel() != nil {
		shown, heir = app.TryOffersLine, cmp.Or(card.used, heir)
	}
	switch {
	case shown != card.shown:
		if strings.HasPrefix(focus.id, v.id("try")) {
			*focus = pageStop{id: heir}
		}
		card.shown, card.wantsView, v.dirty = shown, v.HasTry(), true
	case card.wantsView && f.hasPanelBelow():
		whole := f.box
		whole.H += card.answer
		card.wantsView = false
		v.bringIntoView(whole)
	}
}

func (v figureView) tryLabel() string {
	if v.CanReturnToTry() {
		return v.say("embed.try-return")
	}
	return v.say("embed.try")
}

// tryRowHeight is the room for the panel's button, where the row of controls has none.
func (v figureView) tryRowHeight() float32 {
	if v.OffersTry() && v.width < wideFigure*leastScale {
		return controlsHeight
	}
	return 0
}

// drawTryButton takes the right end of a row, or the middle of its own, and returns the rest.
func (v figureView) drawTryButton(row draw.Box) draw.Box {
	const margin, inset, quiet = 14, 4, 0.55
	words := v.kit.T.Words(controlsText).Bold().At(draw.Middle)
	width := words.Width(v.tryLabel()) + 2*margin
	b, rest := row.CutRight(width, 0)
	if v.tryRowHeight() > 0 {
		b = row.Pad((row.W-width)/2, 0)
	}
	v.offerButton(pageStop{id: v.id("try"), label: v.tryLabel(), box: b, press: v.TogglePanel})
	if v.visible(b) {
		v.kit.Rect(b.Pad(0, inset), draw.Edge(v.kit.T.Ink.Fade(quiet), 1.5).Round(b.H/2-inset))
		v.kit.TextIn(b, v.tryLabel(), words)
	}
	return rest
}

// drawTryCards draws the open panels that stand beside their pictures, within a column.
func (a *App) drawTryCards(p *page, area draw.Box) {
	const margin = 8
	for i := range p.figures {
		f := &p.figures[i]
		if f.player == nil || f.share <= 0 || f.player.Panel() == nil || f.hasPanelBelow() {
			continue
		}
		height := min(max(f.tryCard.height+2*margin, f.box.H), area.H-2*margin)
		top := max(min(f.box.Y, area.Bottom()-margin-height), area.Y+margin)
		card := draw.B(area.X-margin, top, area.W+2*margin, height)
		v := figureView{Player: f.player, index: i}
		a.register(card, "page/"+v.id("try-card"), "", control{})
		a.kit.Rect(card, draw.Fill(a.kit.T.Paper).Edged(a.kit.T.Mute, 1).Round(cardRadius))
		inner := card.Pad(0, max(float32(int(height-f.tryCard.height-1)/2), margin))
		needed := a.scroll(v.id("try-card"), &f.tryCard.scroller, inner, func(c *column) {
			v.pageColumn = pageColumn{column: c, page: p, px: theme.Body}
			v.drawPanel()
		})
		a.dirty = a.dirty || needed != f.tryCard.height
		f.tryCard.height = needed
	}
}

func (v figureView) drawPanel() {
	panel := v.Panel()
	if panel.Result != nil {
		v.drawResult(panel.Result)
	} else {
		v.drawOffers(panel)
	}
	if v.Refusal != "" {
		v.rich(v.Refusal, v.kit.T.Words(theme.Body).In(v.kit.T.Gone.Edge))
	}
}

func (v figureView) drawOffers(panel *bare.Try) {
	v.titleBar(v.row(buttonHeight), "page/"+v.id("try-panel"), v.say("embed.try-title"),
		v.TogglePanel)
	for _, suggestion := range panel.Suggestions {
		v.offerChanges("", suggestion)
	}
	for _, setting := range panel.Settings {
		v.offerChanges("`"+setting.Name+"` "+markup.Escape(setting.Present)+" →", setting.Values...)
	}
	if len(panel.Faults) > 0 {
		v.offerChanges(v.say("embed.try-faults"), panel.Faults...)
	}
	v.offerNamed("try/", action{label: v.otherLabel(), run: v.showOtherSetting})
}

// offerChanges draws their buttons after a label, which may be empty.
func (v figureView) offerChanges(label string, changes ...bare.Change) {
	if label != "" {
		v.paragraph(label)
		v.y -= controlsGap
	}
	var actions []action
	for _, change := range changes {
		actions = append(actions, action{label: markup.Plain(change.Label), run: func() {
			v.card().used = v.page.hand.focus.id
			v.Try(change.Line)
		}})
	}
	v.offerNamed("try/"+markup.Plain(label), actions...)
}

func (v figureView) offerNamed(prefix string, actions ...action) {
	for i, b := range v.buttonsNamed("page/"+v.id(prefix), actions...) {
		label := actions[i].label
		v.offerToKeyboard(pageStop{id: v.id(prefix + label), label: label, box: b,
			press: actions[i].run})
	}
}

func (v figureView) drawResult(r *bare.TryResult) {
	top := v.y
	v.drawEndings(r.Cards)
	v.rich(r.Verdict, v.kit.T.Words(theme.Body).Bold())
	actions := []action{{label: v.say("embed.try-more"), run: v.CloseTry}}
	if r.Parting.Line != "" {
		v.paragraph(r.Parting.Label)
		actions = append(actions, action{label: v.say("embed.try-step"),
			run: func() { v.Move(bare.Move{Line: r.Parting.Line}) }})
	}
	v.offerNamed("try-more/", append(actions,
		action{label: v.say("ui.close"), run: v.TogglePanel})...)
	v.card().answer = v.y - top
	for _, note := range r.Notes {
		v.hint(note)
	}
	actions = nil
	if r.Sandbox != "" {
		actions = append(actions, action{label: v.say("embed.try-lines"),
			run: func() { v.reportOpenError(v.goTo(link.MustParse(r.Sandbox))) }})
	}
	if !v.IsInline && v.File == "" {
		actions = append(actions, action{label: v.say("embed.try-copy"),
			run: func() { v.copyAddress(v.page.onScenePage(readLink(v.Report.Link))) }})
	}
	v.offerNamed("try-result/", actions...)
	v.y += controlsGap
}

// drawEndings sets the two cards side by side.
func (v figureView) drawEndings(cards [2]bare.TryCard) {
	const padding, radius = 8, 10
	t, width := v.kit.T, (v.width-controlsGap)/2
	heading, words := t.Words(theme.Body), t.Words(theme.Lead).Bold()
	heightOf := func(text string, w draw.Words) float32 {
		return draw.RichHeight(text, w, width-2*padding, theme.Leading(w.Px))
	}
	var height float32
	for _, card := range cards {
		needed := heightOf(card.Heading, heading)
		for _, sentence := range card.Sentences {
			needed += heightOf(sentence, words)
		}
		height = max(height, needed+2*padding)
	}
	row := v.row(height + controlsGap)
	for i, card := range cards {
		b := draw.B(row.X+float32(i)*(width+controlsGap), row.Y, width, height)
		if !v.visible(b) {
			return
		}
		style, isToned := map[string]theme.Pair{"bad": t.Gone, "warn": t.Wait}[card.Tone]
		if !isToned {
			style = theme.Pair{Fill: t.Card, Edge: t.Mute}
		}
		v.kit.Rect(b, draw.Fill(style.Fill).Edged(style.Edge, 1).Round(radius))
		rest := b.Inset(padding)
		write := func(text string, w draw.Words) {
			var line draw.Box
			line, rest = rest.CutTop(heightOf(text, w), 0)
			v.kit.Rich(line, text, w, theme.Leading(w.Px), draw.RGBA{})
		}
		write(card.Heading, heading)
		for _, sentence := range card.Sentences {
			write(sentence, words)
		}
	}
}

func (v figureView) otherLabel() string { return markup.Plain(v.say("embed.try-other")) }

func (v figureView) showOtherSetting() {
	v.card().used = v.page.hand.focus.id
	v.askFor(v.otherLabel(), "acks=1",
		func(text string) bool { return v.Try(try.Line(text)) })
}
