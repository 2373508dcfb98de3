package desktop

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
)

// talk is the open page as slides, while it is presented.
type talk struct {
	slides []slide // nil until the first is drawn
	at     int
	// fresh is set until the slide's figure has been taken to its start.
	fresh bool
	// scroller and textHeight belong to the slide's question or quote.
	scroller   scroll.Area
	textHeight float32
}

// slide is a title, a figure, a question, a short quote or a table of evidence, with the heading
// that it stands under.
type slide struct {
	*article.Block
	heading        string
	section, aside string // the ids of those that it stands in
	place          int    // the index of the page's block that holds it
}

// quoteMax is how many characters a quote can have to become a slide.
const quoteMax = 300

// slides include those of closed asides.
func (p *page) slides() (slides []slide) {
	var next slide
	if p.doc.Title() != "" {
		slides = []slide{{Block: &p.blocks[0]}}
	}
	for place := range p.blocks {
		eachBlock(p.blocks[place:place+1], func(b *article.Block) {
			isRule := b.Kind == article.Quote && len(b.Blocks) == 1 && b.Blocks[0].Spans != nil &&
				utf8.RuneCountInString(article.PlainText(b.Blocks[0].Spans)) <= quoteMax
			isInteractive := b.Kind == article.FigureBlock || b.Kind == article.QuestionBlock
			if b.Kind == article.Heading {
				next.heading, next.aside = article.PlainText(b.Spans), b.ID
				if !b.IsAside() {
					next.section, next.aside = b.ID, ""
				}
			} else if isRule || isInteractive || next.aside != "" && hasStressedRows(b) {
				next.Block, next.place = b, place
				slides = append(slides, next)
			}
		})
	}
	return slides
}

func (a *App) isTalking() bool { return a.presenting && a.screen == pageScreen }

// currentSlide starts the talk at the first slide from the reader's place on. It is nil if the page
// has none.
func (a *App) currentSlide() *slide {
	t, p := &a.book.talk, a.book.page
	if t.slides == nil {
		t.slides = slices.DeleteFunc(p.slides(), func(s slide) bool { return p.hides(s.aside) })
		t.at, t.fresh = 0, true
		for t.at+1 < len(t.slides) && t.slides[t.at].place < p.blockInView() {
			t.at++
		}
		if aside := p.asideAt(p.place.block); aside != "" && t.at > 0 &&
			t.slides[t.at].aside != aside && t.slides[t.at-1].aside == aside {
			t.at-- // the reader is in the text under its last slide
		}
	}
	if len(t.slides) == 0 {
		return nil
	}
	return &t.slides[t.at]
}

// turnTo shows another slide. Leaving the talk then returns to its place in the text.
func (a *App) turnTo(index int, fresh bool) {
	t, p := &a.book.talk, a.book.page
	t.at, t.fresh = index, fresh
	p.hand.focus = pageStop{}
	p.place.goTo(t.slides[index].place, 0)
}

// talkKey takes the keys of a clicker, and the numbers of answers.
func (a *App) talkKey(chord string) bool {
	t, s := &a.book.talk, a.currentSlide()
	number, err := strconv.Atoi(strings.TrimPrefix(chord, "Digit"))
	switch {
	case s == nil:
		return false
	case chord == "PageDown" || chord == "ArrowRight" || chord == "Space":
		a.advance(s)
	case chord == "PageUp" || chord == "ArrowLeft":
		a.retreat(s)
	case chord == "Home":
		a.turnTo(0, true)
	case chord == "End":
		a.turnTo(len(t.slides)-1, true)
	case chord == "KeyQ" && a.asidesOf(s) != nil:
		a.offerAsides()
	case chord == "KeyS" && a.figureOn(s) != nil && a.figureOn(s).player != nil:
		a.figureOn(s).player.ToggleSteps()
	case err == nil:
		a.answerOnSlide(s, number-1)
	default:
		return false
	}
	return true
}

// asidesOf returns a card for each aside of a slide's section. It opens that aside's slide.
func (a *App) asidesOf(current *slide) (cards []card) {
	p, last := a.book.page, ""
	for _, s := range p.slides() {
		if s.section == current.section && s.aside != "" && s.aside != last {
			cards = append(cards, card{title: s.heading, open: func() {
				a.closeDialog()
				p.goToAnchor(s.aside)
				a.book.talk = talk{}
			}})
		}
		last = s.aside
	}
	return cards
}

// offerAsides lists them for a speaker, who may have only a clicker or the keys of answers.
func (a *App) offerAsides() {
	cards := a.asidesOf(a.currentSlide())
	for i := range cards {
		cards[i].title = fmt.Sprint(i+1, ". ", cards[i].title)
	}
	key := func(chord string) bool {
		number, err := strconv.Atoi(strings.TrimPrefix(chord, "Digit"))
		switch {
		case err == nil && number >= 1 && number <= len(cards):
			cards[number-1].open()
		case chord == "PageDown" || chord == "ArrowRight" || chord == "Space":
			a.listKey("Enter")
		case chord == "PageUp" || chord == "ArrowLeft" || chord == "KeyQ":
			a.closeDialog()
		default:
			return false
		}
		return true
	}
	a.setDialog(&dialog{title: a.say("desktop.asides"), key: key,
		body: func(c *column) { c.cards("aside", c.width, cards) }})
	a.controls.selected = 1
}

// figureOn returns the figure of a slide, or nil.
func (a *App) figureOn(s *slide) (f *pageFigure) {
	if s.Kind != article.FigureBlock {
		return nil
	}
	f, t := &a.book.page.figures[s.Figure], &a.book.talk
	if f.player != nil && t.fresh {
		defer a.guardFigure(f)
		a.reportOpenError(f.player.Enter())
		t.fresh = false
	}
	return f
}

func (a *App) advance(s *slide) {
	t, f := &a.book.talk, a.figureOn(s)
	switch {
	case f != nil && (!f.isOpen() || f.player != nil && f.player.Advance()):
	case s.Kind == article.QuestionBlock && a.book.page.quizOf(s.Question).ShowRight():
	case t.at+1 < len(t.slides):
		a.turnTo(t.at+1, true)
	default:
		a.notify(a.say("desktop.talk-end"))
	}
}

// retreat takes a figure back, and from its start goes to the slide before.
func (a *App) retreat(s *slide) {
	t := &a.book.talk
	if f := a.figureOn(s); f != nil && f.player != nil && f.player.HasBegun() {
		a.reportOpenError(f.player.Retreat())
	} else if t.at > 0 {
		a.turnTo(t.at-1, false)
	}
}

func (a *App) answerOnSlide(s *slide, answer int) {
	has := func(q *quiz) bool { return answer >= 0 && answer < len(q.Answers) }
	switch f := a.figureOn(s); {
	case s.Kind == article.QuestionBlock && has(a.book.page.quizOf(s.Question)):
		a.book.page.quizOf(s.Question).Toggle(answer)
	case f != nil && f.player != nil && f.player.Asks() && has(f.player.Quiz):
		f.player.Answer(answer)
	}
}

// The sizes of a slide, in its points.
const (
	slideMargin                  = 16
	slideHeading, slideLine      = 24, 19
	slideProse, slideQuote       = 23, 30
	slideExercise, exerciseShare = 17, 0.4
	landscapeFigure              = 800
	steppedSlideFigure           = 960
	slideTextWidth               = 820
)

func (a *App) drawSlide(p *page, area draw.Box) {
	t, s := a.kit.T, a.currentSlide()
	area = area.Pad(slideMargin, 0)
	if s == nil {
		a.kit.TextIn(area, a.say("desktop.talk-empty"), t.Words(slideLine).At(draw.Middle))
		return
	}
	top, area := area.CutTop(2*slideHeading, 0)
	count := fmt.Sprint(a.book.talk.at+1, " / ", len(a.book.talk.slides))
	top.W -= slideMargin + a.kit.TextIn(top, count, t.Words(theme.Body).In(t.Mute).At(draw.End))
	link := func(id, label string, press func()) {
		words := t.Words(theme.Body).In(t.Flight.Edge)
		var button draw.Box
		button, top = top.CutRight(words.Width(label)+1, slideMargin)
		if a.clickable(button, id, label, press) {
			words = words.In(t.Ink)
		}
		a.kit.TextIn(button, label, words)
	}
	if a.asidesOf(s) != nil {
		link("asides", a.say("desktop.asides")+" (Q)", a.offerAsides)
	}
	switch f := a.figureOn(s); {
	case f == nil || f.player == nil:
	case f.player.HasOpenedSteps():
		link("steps", a.say("embed.close-steps")+" (Esc)", f.player.ToggleSteps)
	case !f.player.ShowsSteps() && !f.player.Report.Offer.HasNoSteps:
		link("steps", a.say("embed.lesson")+" (S)", f.player.ToggleSteps)
	}
	a.kit.TextIn(top, s.heading, t.Words(slideHeading).Bold())
	if f := a.figureOn(s); f != nil && f.player != nil {
		f.share = 1
		a.drawFigureSlide(p, s.Figure, area)
		return
	}
	area = area.Pad(max(area.W-slideTextWidth, 0)/2, 0)
	a.slideText(p, area, slideProse, func(c pageColumn) {
		if s.Kind == article.Quote {
			c.px = slideQuote
		}
		if s.Kind == article.Table {
			c.evidence(s)
		} else {
			c.block(s.Block, true)
		}
	})
}

// evidence draws a slide's table between the paragraphs around it, which tell the experiment and
// its conclusion.
func (c pageColumn) evidence(s *slide) {
	paragraph := func(place int, px float32) {
		if blocks := c.page.blocks; place < len(blocks) && blocks[place].Kind == article.Paragraph {
			c.text(blocks[place].Spans, px, cellLeading, c.kit.T.Ink)
		}
	}
	c.inAside = true
	paragraph(s.place-1, slideExercise)
	c.y += slideMargin
	c.proseTable(s.Block)
	c.y += slideMargin
	paragraph(s.place+1, slideProse)
}

// slideText centres content in the height of a box. What is higher scrolls.
func (a *App) slideText(p *page, b draw.Box, px float32, content func(pageColumn)) {
	t := &a.book.talk
	above := max(float32(int(b.H-t.textHeight)/2)-slideMargin, 0)
	height := a.scroll("slide", &t.scroller, b, func(c *column) {
		c.y += above
		content(pageColumn{column: c, page: p, px: px})
	}) - above
	if max(height-t.textHeight, t.textHeight-height) > 1 {
		t.textHeight, a.dirty = height, true
	}
}

// drawFigureSlide gives the picture all the room that its line and its question leave.
func (a *App) drawFigureSlide(p *page, index int, area draw.Box) {
	const lineRows = 2
	f := &p.figures[index]
	defer a.guardFigure(f)
	v := figureView{Player: f.player, index: index}
	words := a.kit.T.Words(slideLine).Bold()
	var line, stepRow draw.Box
	if v.ShowsSteps() {
		stepRow, area = area.CutBottom(controlsHeight, 0)
	} else {
		line, area = area.CutBottom(lineRows*theme.Leading(words.Px), 0)
	}
	var side draw.Box
	if v.Asks() || v.Task != nil && !v.ShowsSteps() {
		side, area = area.CutRight(area.W*exerciseShare, 0)
	}
	width := float32(wideFigure)
	if area.W < wideFigure*leastScale && area.H > area.W { // beside a question, on a screen of 4:3
		width = narrowFigure
	}
	look := a.figureLook(width)
	if v.Game() != nil && area.W > area.H {
		look.Width, look.Landscape = landscapeFigure, true
	}
	if v.ShowsSteps() && area.W > area.H { // its words stand beside its picture
		look.Width = steppedSlideFigure
	}
	v.SetLook(look)
	scale := min(area.W/v.Frame.W, area.H/v.Frame.H)
	v.picture = area.Pad((area.W-v.Frame.W*scale)/2, (area.H-v.Frame.H*scale)/2)
	v.pageColumn = pageColumn{column: &column{App: a, view: a.layout.window}, page: p}
	v.drawPicture()
	if v.ShowsSteps() {
		menu, rest := stepRow.CutRight(controlsHeight, 0)
		v.drawStepControls(rest)
		v.drawMenuButton(menu)
	} else if v.IsMachine {
		key, _ := v.TakeBackKey()
		width := a.kit.T.Words(controlsText).Width(a.say(key)) + controlsHeight
		var back draw.Box
		back, line = line.CutRight(width, 0)
		line.X, line.W = line.X+width, line.W-width
		v.drawTakeBack(back.Pad(0, (back.H-buttonHeight)/2), a.say(key), true)
		words = words.Size(theme.Head)
	}
	if !line.Empty() {
		v.drawLine(line, words)
	}
	if !side.Empty() {
		a.slideText(p, side, slideExercise, func(c pageColumn) {
			v.pageColumn = c
			v.exercise()
		})
	}
}
