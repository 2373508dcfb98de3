package desktop

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"highwater/book/course"
	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of the page's screen, in points.
const (
	pageWidth, pageMargin        = wideFigure, 20
	contentsWidth, contentsFrom  = 250, 1080
	proseSize, smallProseSize    = 18, 16
	largeProseWidth, largeHeight = 560, 680
)

// hasContents reports whether there is room for them beside the text, and beside its scenes too.
func (a *App) hasContents() bool {
	p, area := a.book.page, a.layout.content
	_, rest := area.CutLeft(contentsWidth, 0)
	return a.layout.window.W >= contentsFrom &&
		(!p.spreadIn(area).fits() || p.spreadIn(rest).textWidth >= ampleText)
}

func (a *App) drawPage(area draw.Box) {
	p := a.book.page
	p.begin()
	defer a.finishPage(p)
	if a.isTalking() {
		a.drawSlide(p, area)
		return
	}
	if p.scene != nil {
		a.drawScene(p, area)
		return
	}
	width := min(area.W-2*pageMargin, pageWidth)
	left := float32(int(area.W-width) / 2)
	if a.hasContents() {
		var side draw.Box
		side, area = area.CutLeft(contentsWidth, 0)
		left = max(left, area.X+pageMargin)
		a.drawContents(p, side)
	}
	px, isAmple, spread := float32(smallProseSize), width >= largeProseWidth, p.spreadIn(area)
	if spread.fits() {
		left, isAmple = spread.left, spread.textWidth >= ampleText
	}
	if isAmple && area.H >= largeHeight {
		px = proseSize
	}
	p.keepPlaceIn(spread)
	offset := p.scroller.Offset
	var tops []float32
	a.register(area, "page/text", "", control{drag: p.selection.drag})
	a.scroll("page", &p.scroller, area, func(c *column) {
		c.x, c.width = left, width
		text := pageColumn{column: c, page: p, px: px, spread: spread}
		text.opening()
		for _, top := range text.blocks(p.blocks) {
			tops = append(tops, float32(int(top-area.Y+offset+0.5)))
		}
		text.ending()
	})
	listed := p.section()
	p.place.follow(tops, &p.scroller, offset)
	a.dirty = a.dirty || p.scroller.Stale() || p.section() != listed
	a.drawTryCards(p, draw.B(spread.left, area.Y, spread.textWidth, area.H))
	a.drawFinder(p, area)
}

// opening stands above the title: the chapter's place in the book, or an article's mistakes.
func (c pageColumn) opening() {
	c.y += c.px * blockGap
	if r := c.page.chapter; r != nil {
		c.verbatim(strings.ToUpper(c.say(r.TitleKey())+" · "+c.chapterLength(r)),
			c.kit.T.Words(theme.Small).Bold().In(c.kit.T.Mute))
	}
	if c.page.problems != nil {
		c.problem(c.page.problems)
		c.y += c.px
	}
}

// pageName stands in the toolbar, with the number of the scene that is being read.
func (a *App) pageName(p *page) string {
	if p.scene != nil {
		return a.sceneTitle(p.scene)
	}
	if p.chapter == nil {
		return filepath.Base(p.path)
	}
	name, sections := a.say(p.chapter.TitleKey()), p.outline.Sections
	current := max(p.section(), 0)
	if a.isTalking() && a.currentSlide() != nil {
		current = p.sectionAt(a.currentSlide().place)
	}
	if len(sections[current].Scenes) > 0 {
		passed := article.Outline{Sections: sections[:current+1]}
		name += " · " + a.say("route.position", "n", len(passed.Scenes()),
			"of", len(p.outline.Scenes()))
	}
	return name
}

func (a *App) chapterLength(r *course.Route) string {
	number := slices.Index(course.Builtin().Chapters(), r) + 1
	return a.say("route.length", "n", number, "minutes", a.outlineOf(r).Minutes)
}

// ending leads from a chapter to the next, and from the last to the sandbox.
func (c pageColumn) ending() {
	defer func() { c.y += c.px * sectionGap * 2 }()
	if c.page.chapter == nil {
		return
	}
	next := c.sandboxCard()
	if r := course.Builtin().After(c.page.chapter); r != nil {
		next = card{title: c.say("route.next", "title", c.say(r.TitleKey())),
			detail: c.say(r.AboutKey()) + "\n" + c.chapterLength(r), open: c.chapterOpener(r, "")}
	}
	c.y += c.px * sectionGap
	c.option(pageStop{id: "next", label: next.title, press: next.open},
		option{text: "*" + next.title + "* →", reply: next.detail})
	c.y += c.px
	c.offerButtons(action{label: c.say("front.terms"), run: c.showGlossary},
		action{label: c.say("front.procedures"), run: func() { c.showProcedure("") }},
		action{label: c.say("front.truth"), run: c.showDifferences},
		action{label: c.say("desktop.more"), run: c.showMore})
}

// contentsEntry is a chapter, or a section of the open page.
type contentsEntry struct {
	action
	isSection, isAside, read bool
}

// contents lists the book with the sections of the open chapter, or those of an article.
func (a *App) contents(p *page) (entries []contentsEntry) {
	var sections []contentsEntry
	current := p.section()
	for i, section := range p.outline.Sections {
		sections = append(sections, contentsEntry{isSection: true,
			read: a.settings.CountRead(section.Scenes) > 0,
			action: action{label: p.headingText(section), on: i == current,
				run: func() { p.goToAnchor(section.ID) }}})
		for _, aside := range section.Asides {
			sections = append(sections, contentsEntry{isSection: true, isAside: true,
				action: action{label: p.headingText(aside),
					run: func() { p.goToAnchor(aside.ID) }}})
		}
	}
	if p.chapter == nil {
		return sections
	}
	for _, r := range course.Builtin().Chapters() {
		entries = append(entries, contentsEntry{action: action{label: a.say(r.TitleKey()),
			run: a.chapterOpener(r, "")}})
		if r == p.chapter {
			entries = append(entries, sections...)
		}
	}
	return entries
}

func (p *page) headingText(section article.Section) string {
	for _, b := range p.blocks {
		if b.Kind == article.Heading && b.ID == section.ID {
			return article.PlainText(b.Spans)
		}
	}
	return font.Plain(section.Title)
}

func (a *App) drawContents(p *page, b draw.Box) {
	a.scroll("contents", &p.contents, b.Pad(0, contentsMargin*2), func(c *column) {
		for i, entry := range a.contents(p) {
			c.contentsRow(entry, func(row draw.Box) bool {
				if entry.on && entry.label != p.listed {
					p.listed, c.target = entry.label, row
				}
				return pageColumn{column: c, page: p}.offer(pageStop{
					id: "contents/" + strconv.Itoa(i), label: entry.label, box: row,
					press: entry.run, aside: true})
			})
		}
	})
}

const contentsMargin = 5

// contentsRow draws an entry. offer makes its box a control, and reports whether it is lit.
func (c *column) contentsRow(entry contentsEntry, offer func(draw.Box) bool) {
	const indent, dot = 20, 4.5
	t := c.kit.T
	words, text := t.Words(controlsText).Bold(), *c
	if entry.isSection {
		words = t.Words(theme.Body).In(t.Mute)
		text.x, text.width = c.x+indent, c.width-indent
	}
	if entry.isAside {
		text.x, text.width = text.x+indent, text.width-indent
	}
	leading := theme.Leading(words.Px)
	lines := float32(len(wrap(entry.label, words, text.width)))
	row := c.row(max(lines*leading+2*contentsMargin, draw.TargetMin))
	if offer(row) {
		c.highlight(row.Pad(-contentsMargin, 0))
	}
	if entry.on {
		words = words.In(t.Ink)
	}
	text.y += contentsMargin
	text.verbatim(entry.label, words)
	mark := draw.Edge(words.Colour, 1.5)
	if entry.read || entry.on {
		mark = draw.Fill(words.Colour)
	}
	at := draw.P(text.x-indent+dot+1, row.Y+contentsMargin+leading/2)
	if entry.isAside {
		c.kit.Icon(ui.Right, at, 2*dot, t.Flight.Edge)
	} else if entry.isSection {
		c.kit.Circle(at, dot, mark)
	}
}

// pageTools are the groups of the toolbar above a page, from right to left.
func (a *App) pageTools() (groups [][]action) {
	if a.book.page.scene == nil && !a.hasContents() && !a.isTalking() {
		groups = append(groups, []action{a.contentsAction()})
	}
	return append(groups, []action{a.presentAction()}, a.languageActions())
}

func (a *App) contentsAction() action {
	label := a.say("page.contents")
	if a.book.page.scene != nil {
		return action{label: label, run: a.showContents}
	}
	return action{label: label, run: func() {
		a.setDialog(&dialog{title: label, body: func(c *column) {
			for _, entry := range a.contents(a.book.page) {
				run := entry.run
				entry.run = func() {
					a.closeDialog()
					run()
				}
				c.contentsRow(entry, func(b draw.Box) bool {
					return c.choice(b, "contents/"+entry.label, entry.label, entry.run)
				})
			}
		}})
	}}
}
