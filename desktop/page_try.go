package desktop

import (
	"highwater/book/link"
	"highwater/text/markup"
	"highwater/viz/app/try"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
)

// The panel "Try it yourself" stands under its figure. Beside a text, the picture keeps its size,
// so the panel lies over the lower part of the text's column instead.

// tryCard is how such a panel was laid out in the last frame.
type tryCard struct {
	scroller scroll.Area
	height   float32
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

// drawTryCards draws the open panels of the scenes that stand beside their text.
func (a *App) drawTryCards(p *page, area draw.Box, spread spread) {
	const margin = 8
	for i := range p.figures {
		f := &p.figures[i]
		if f.player == nil || !f.pin.isBeside || f.share <= 0 || f.player.Panel() == nil {
			continue
		}
		height := min(f.tryCard.height+2*margin, area.H-2*margin)
		bottom := min(area.Bottom()-margin, max(f.box.Bottom(), area.Y+height+margin))
		card := draw.B(spread.left-margin, bottom-height, spread.textWidth+2*margin, height)
		v := figureView{Player: f.player, index: i}
		a.register(card, "page/"+v.id("try-card"), "", control{})
		a.kit.Rect(card, draw.Fill(a.kit.T.Paper).Edged(a.kit.T.Mute, 1).Round(cardRadius))
		needed := a.scroll(v.id("try-card"), &f.tryCard.scroller, card.Pad(0, margin),
			func(c *column) {
				v.pageColumn = pageColumn{column: c, page: p, px: theme.Body}
				v.drawPanel()
			})
		a.dirty = a.dirty || needed != f.tryCard.height
		f.tryCard.height = needed
	}
}

func (v figureView) drawPanel() {
	panel := v.Panel()
	v.titleBar(v.row(buttonHeight), "page/"+v.id("try-panel"), v.say("embed.try-title"),
		v.TogglePanel)
	if panel.Result != nil {
		v.drawResult(panel.Result)
	}
	for _, suggestion := range panel.Suggestions {
		v.offerChanges("", suggestion)
	}
	for _, setting := range panel.Settings {
		v.offerChanges("`"+setting.Name+"` "+markup.Escape(setting.Present)+" →", setting.Values...)
	}
	if len(panel.Faults) > 0 {
		v.offerChanges(v.say("embed.try-faults"), panel.Faults...)
	}
	more := []action{{label: v.otherLabel(), run: v.showOtherSetting}}
	if panel.Result != nil {
		more = append(more, action{label: v.say("embed.try-told"), run: v.CloseTry})
	}
	v.offerNamed("try-more/", more...)
	if v.Refusal != "" {
		v.rich(v.Refusal, v.kit.T.Words(theme.Body).In(v.kit.T.Gone.Edge))
	}
}

// offerChanges draws their buttons after a label, which may be empty.
func (v figureView) offerChanges(label string, changes ...bare.Change) {
	if label != "" {
		v.paragraph(label)
		v.y -= controlsGap
	}
	var actions []action
	for _, change := range changes {
		actions = append(actions, action{label: markup.Plain(change.Label),
			on:  v.HasTry() && v.Report.Try.Result.Line == change.Line,
			run: func() { v.Try(change.Line) }})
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
	v.rich(r.Verdict, v.kit.T.Words(theme.Body).Bold())
	v.drawEndings(r.Cards)
	var actions []action
	if r.Parting.Line != "" {
		v.paragraph(r.Parting.Label)
		actions = append(actions, action{label: v.say("embed.try-step"),
			run: func() { v.Move(bare.Move{Line: r.Parting.Line}) }})
	}
	for _, note := range r.Notes {
		v.hint(note)
	}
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
	words, leading := t.Words(theme.Body), theme.Leading(theme.Body)
	heightOf := func(text string, w draw.Words) float32 {
		return draw.RichHeight(text, w, width-2*padding, leading)
	}
	var height float32
	for _, card := range cards {
		needed := heightOf(card.Heading, words.Bold())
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
			v.kit.Rich(line, text, w, leading, draw.RGBA{})
		}
		write(card.Heading, words.Bold())
		for _, sentence := range card.Sentences {
			write(sentence, words)
		}
	}
}

func (v figureView) otherLabel() string { return markup.Plain(v.say("embed.try-other")) }

func (v figureView) showOtherSetting() {
	v.askFor(v.otherLabel(), "acks=1",
		func(text string) bool { return v.Try(try.Line(text)) })
}
