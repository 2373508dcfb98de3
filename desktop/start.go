package desktop

import (
	"slices"
	"sync"

	"highwater/book/course"
	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/desktop/art"
	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/web"
)

func (a *App) showStart() {
	a.rememberPlace()
	a.catalog.query.set("")
	a.own = ownProblem{}
	a.catalog.scroller.Offset = 0
	a.show(startScreen)
}

// followLanguage reads the page on screen again after a change of language.
func (a *App) followLanguage() {
	lang := string(a.lang())
	if a.screen == pageScreen && a.book.page.lang != lang {
		a.rereadPage()
	}
	if a.screen == answerScreen {
		a.followAnswerFigure()
	}
	if a.screen != startScreen || a.book.hook != nil && a.book.hook.lang == lang {
		return
	}
	a.book.hook = newPage(builtin(article.Parse("hook", []byte(article.HookBlock()))), lang)
}

// nudgeHook moves the start screen's figure by a stop.
func (a *App) nudgeHook(by int) {
	if hook := a.book.hook; hook != nil && hook.figures[0].player != nil {
		hook.operate(0)
		hook.figures[0].player.Step(by)
	}
}

// The sizes of the start screen, in points.
const (
	startWidth, startGap                = 1160, 14
	chapterCardWidth, picturedCardWidth = 230, 280
)

// drawStart puts the field at the top while it has a text, with the results under it.
func (a *App) drawStart(b draw.Box) {
	width := min(b.W-2*scrollBarWidth, startWidth)
	top := &column{App: a, x: (b.W - width) / 2, y: b.Y + startGap, width: width, view: b}
	a.book.hook.begin()
	if a.catalog.searching() {
		top.boxField()
		_, b = b.CutTop(top.y-b.Y, startGap)
	}
	a.scroll("start", &a.catalog.scroller, b, func(c *column) {
		c.x, c.width = top.x, top.width
		if a.catalog.searching() {
			c.boxResults()
			return
		}
		c.y += startGap
		c.welcome()
		var chapters []card
		for _, r := range course.Builtin().Chapters() {
			chapters = append(chapters, a.chapterCard(r))
		}
		c.heading(a.say("front.book"))
		c.cards("chapter", picturedCardWidth, chapters)
		c.heading(a.say("front.odd"))
		c.boxField()
		c.y += startGap
		c.cards("more", chapterCardWidth, []card{
			{title: a.say("page.contents"), open: a.showContents},
			{title: a.say("desktop.more"), open: a.showMore}})
	})
}

func (c *column) boxField() {
	c.drawField(c.row(fieldHeight), &c.catalog.query, c.say("desktop.box"), c.kit.T.Words(14))
}

// welcome says what this is, beside a failure and the ways on from it.
func (c *column) welcome() {
	const pictureWidth, besideFrom, gap = wideFigure * leastScale, 900, 36
	const leastClaim, mostClaim, claimsInWidth = 24, 38, 30
	text, picture := *c, *c
	if c.width >= besideFrom {
		text.width = c.width - pictureWidth - gap
		picture.x, picture.width = c.x+c.width-pictureWidth, pictureWidth
		text.y += gap
	}
	t := c.kit.T
	claim := float32(int(min(max(c.width/claimsInWidth, leastClaim), mostClaim)))
	text.rich(c.say("front.hook"), t.Words(claim).Bold())
	text.rich(c.say("front.claim"), t.Words(theme.Head))
	text.ways()
	text.cards("way", chapterCardWidth, []card{c.learnCard(), c.sandboxCard()})
	if c.width < besideFrom {
		picture.y = text.y
		picture.x, picture.width = c.x+max(c.width-pictureWidth, 0)/2, min(c.width, pictureWidth)
	}
	pageColumn{column: &picture, page: c.book.hook}.figure(0)
	c.y, c.target = max(text.y, picture.y), text.target
}

// ways are the two buttons and the link of the site's front page.
func (c *column) ways() {
	const height, gap, padding, radius, textSize = 46, 10, 12, 10, 16
	t, hook := c.kit.T, course.Builtin().Hook()
	words := t.Words(textSize).Bold().At(draw.Middle)
	way := func(b draw.Box, label, anchor string, style draw.Style, ink draw.RGBA) {
		if c.choice(b, "way/"+label, label, c.chapterOpener(hook, anchor)) {
			style = style.Edged(t.Focus, 2)
		}
		if c.visible(b) {
			c.kit.Rect(b, style.Round(radius))
			c.kit.TextIn(b, label, words.In(ink))
		}
	}
	row := func() draw.Box { return c.row(height+gap).Pad(0, gap/2) }
	hookNumber := slices.Index(course.Builtin().Chapters(), course.Builtin().Hook()) + 1
	cause, read := c.say("front.cause"), c.say("route.read-chapter", "n", hookNumber)
	first, second := row(), draw.Box{}
	if half := (c.width - gap) / 2; max(words.Width(cause), words.Width(read))+2*padding <= half {
		first, second = first.CutLeft(half, gap)
	} else {
		second = row()
	}
	way(first, cause, article.HookMachine, draw.Fill(t.Ink), t.Card)
	way(second, read, "", draw.Fill(t.Card).Edged(t.Ink, 1), t.Ink)
	words = words.Size(controlsText)
	way(row(), c.say("front.real")+" →", article.HookEvidence, draw.Fill(t.Paper), t.Ink)
}

var chapterPictures = sync.OnceValue(func() map[string]*art.Picture {
	return builtin(art.Read(web.SharedMarkup))
})

func (a *App) chapterCard(r *course.Route) card {
	scenes := a.outlineOf(r).Scenes()
	read := a.settings.CountRead(scenes)
	entry := card{title: a.say(r.TitleKey()), detail: a.say(r.AboutKey()), note: a.chapterLength(r),
		picture: chapterPictures()[r.ID],
		open:    a.chapterOpener(r, ""), done: read > 0 && read == len(scenes)}
	if read > 0 {
		entry.note = a.say("route.scenes-read", "n", read, "of", len(scenes))
	}
	return entry
}

func (a *App) sandboxCard() card {
	return card{title: a.say("front.sandbox-open"), detail: a.say("front.sandbox-about"),
		open: a.openSandbox}
}

// showMore lists what the start screen leaves out.
func (a *App) showMore() {
	const cardWidth = 280
	a.setDialog(&dialog{title: a.say("desktop.more"), wide: true, body: func(c *column) {
		c.cards("tool", cardWidth, []card{
			{title: a.say("desktop.open-folder"), detail: a.say("desktop.open-folder-about"),
				open: func() { a.chooseAndOpen(OpenFolder) }},
			{title: a.say("desktop.open-file"), detail: a.say("desktop.open-file-about"),
				open: func() { a.chooseAndOpen(OpenFile) }},
			{title: a.say("front.terms"), open: a.showGlossary},
			{title: a.say("front.procedures"), open: func() { a.showProcedure("") }}})
		var symptoms []card
		for _, id := range lessonsearch.Symptoms {
			symptoms = append(symptoms, card{title: a.say("front.symptom-" + id),
				open: a.sceneOpener(link.To(id).String())})
		}
		c.heading(a.say("front.symptoms"))
		c.cards("symptom", cardWidth, symptoms)
	}})
}

// learnCard continues where the reader left off, or else with the first scene that is not read.
func (a *App) learnCard() card {
	entry := card{title: a.say("route.continue"), accent: true}
	if p := a.settings.Place; p.Link != "" {
		entry.detail, entry.open = p.Title, a.resume
		if l, ok := a.findLesson(linkedLesson(readLink(p.Link))); ok && p.File == "" {
			entry.detail = l.Title // in the current language
		}
		if r := linkedChapter(readLink(p.Link)); r != nil {
			entry.detail = a.say(r.TitleKey())
		}
		return entry
	}
	chapters := course.Builtin().Chapters()
	for _, r := range slices.Backward(chapters) {
		if a.settings.CountRead(a.outlineOf(r).Scenes()) > 0 {
			entry.detail, entry.open = a.say(r.TitleKey()), a.chapterOpener(r, continueAnchor)
			return entry
		}
	}
	return card{title: a.say("route.start"), detail: a.say("front.newcomer"), accent: true,
		open: a.chapterOpener(chapters[0], "")}
}

// resume returns to where the user left off, in this run or the previous one.
func (a *App) resume() {
	p := a.settings.Place
	saved := readLink(p.Link)
	if r := linkedChapter(saved); r != nil && a.book.page != nil && a.book.page.chapter == r {
		a.showPage(a.book.page)
		return
	} else if r == nil && a.started {
		a.show(lessonScreen)
		return
	}
	var err error
	if p.File != "" {
		lang := a.session.Status().Lang
		err = a.openLessonFile(p.File)
		a.do("lang " + lang)                       // a one-language lesson switches it
		p.Link = saved.Without("history").String() // the file may be newer
	}
	if err == nil && a.history.ahead == nil {
		err = a.openLink(p.Link)
	}
	a.reportOpenError(err)
}
