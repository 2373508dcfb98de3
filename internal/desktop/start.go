package desktop

import (
	"slices"

	"highwater/internal/course"
	"highwater/internal/course/lessonsearch"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

func (a *App) showStart() {
	a.rememberPlace()
	a.catalog.query.set("")
	a.own = ownProblem{}
	a.catalog.scroller.Offset = 0
	a.show(startScreen)
}

func (a *App) drawStart(b draw.Box) {
	width := min(b.W-2*scrollBarWidth, 1160)
	top := &column{App: a, x: (b.W - width) / 2, y: b.Y + 14, width: width, view: b}
	a.drawField(top.row(fieldHeight), &a.catalog.query, a.say("desktop.box"), a.kit.T.Words(14))
	_, list := b.CutTop(top.y-b.Y, 12)
	a.scroll("start", &a.catalog.scroller, list, func(c *column) {
		c.x, c.width = top.x, top.width
		if a.catalog.searching() {
			c.boxResults()
			return
		}
		c.welcome()
		c.heading(a.say("front.files"))
		c.cards("files", 300, []card{
			{title: a.say("desktop.open-folder"), detail: a.say("desktop.open-folder-about"),
				open: func() { a.chooseAndOpen(OpenFolder) }},
			{title: a.say("desktop.open-file"), detail: a.say("desktop.open-file-about"),
				open: func() { a.chooseAndOpen(OpenFile) }}})
		var routes []card
		for _, r := range course.Builtin().Chapters() {
			routes = append(routes, a.routeCard(r))
		}
		c.heading(a.say("page.chapters"))
		c.cards("chapter", 300, routes)
		c.symptoms()
		c.lessons()
		c.y += 16
	})
}

// welcome is the first screen: what this is, a failure with its slider, and the three ways in.
func (c *column) welcome() {
	const waysHeight, pictureShare, twoColumns = 116, 0.6, 600
	hook := course.Builtin().Hook()
	claim := c.kit.T.Words(min(max(min(c.width/38, c.view.H/22), 18), 30)).Bold()
	introduce := func(c *column) {
		c.rich(c.say("front.hook"), claim)
		c.rich(c.say("front.picture"), c.kit.T.Words(theme.Lead))
		c.cards("hook", c.width, []card{{title: c.say("route.begin") + " →",
			open: c.follow(hook.Link(hook.Picture.Lesson))}})
	}
	if c.width < twoColumns {
		introduce(c)
		c.drawHook(c.row(c.width / pictureRatio))
	} else {
		row := c.row(max(min(c.width*pictureShare/pictureRatio, c.view.H-waysHeight), 120))
		box, row := row.CutRight(row.H*pictureRatio, 32)
		text := &column{App: c.App, x: row.X, y: row.Y + row.H/8, width: row.W, view: c.view}
		introduce(text)
		c.drawHook(box)
		c.y = max(c.y, text.y)
		if !text.target.Empty() {
			c.target = text.target
		}
	}
	c.y += 8
	c.cards("way", 190, []card{c.learnCard(),
		{title: c.say("front.sandbox-open"), detail: c.say("front.sandbox-about"),
			open: c.lessonCard(lessonsearch.Place{Lesson: course.Sandbox}).open},
		{title: c.say("front.look-up"), detail: c.say("desktop.look-up-about"),
			open: func() { c.catalog.toSymptoms = true }}})
}

func (c *column) symptoms() {
	if c.catalog.toSymptoms {
		c.target = draw.B(c.x, c.y, c.width, c.view.H)
		c.catalog.toSymptoms, c.controls.selected = false, len(c.controls.choices)+1
	}
	var list []card
	for _, id := range lessonsearch.Symptoms {
		list = append(list, card{title: c.say("front.symptom-" + id),
			open: c.lessonCard(lessonsearch.Place{Lesson: id}).open})
	}
	c.heading(c.say("front.symptoms"))
	c.cards("symptom", 340, list)
}

// learnCard starts the course, or continues where the learner left off.
func (a *App) learnCard() card {
	entry := card{title: a.say("route.continue"), accent: true}
	if p := a.settings.Place; p.Link != "" {
		entry.detail, entry.open = p.Title, a.resume
		if l, ok := a.findLesson(linkedLesson(p.Link)); ok && p.File == "" {
			entry.detail = l.Title // in the current language
		}
		return entry
	}
	for _, id := range slices.Backward(a.settings.Completed) {
		if r := course.Builtin().Of(id, ""); r != nil {
			entry.detail, entry.open = a.say(r.TitleKey()), a.continuation(r).run
			return entry
		}
	}
	return card{title: a.say("desktop.learn"), detail: a.say("desktop.learn-about"), accent: true,
		open: a.continuation(course.Builtin()[0]).run}
}

// resume returns to where the user left off, in this run or the previous one.
func (a *App) resume() {
	if a.started {
		a.show(lessonScreen)
		return
	}
	var err error
	p := a.settings.Place
	if p.File != "" {
		lang := a.session.Status().Lang
		err = a.openLessonFile(p.File)
		a.do("lang " + lang) // a one-language lesson switches it
	}
	if err == nil {
		err = a.openLink(p.Link)
	}
	a.reportOpenError(err)
}
