package desktop

import (
	"cmp"
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/desktop/figure"
	"highwater/publish/article"
	"highwater/viz/draw"
)

// ownScene is what a page shows if it is the full screen of one figure.
type ownScene struct {
	block, lesson string // the figure's Markdown, and its lesson's id
	// heading is the one above it in a text.
	heading string
	// link and stop are where it opens, if it comes from a link and not from a text.
	link link.Link
	stop string
	// try is the command of that link's try, if it has one.
	try string
	// section draws it in the book, and may be nil. next names the scene after it, if there is one.
	section *lessonsearch.Section
	next    string
}

// isFromText is false for the nil scene of any other page.
func (s *ownScene) isFromText() bool { return s != nil && !s.link.Has("lesson") }

func (a *App) scenePage(s *ownScene) (*page, error) {
	doc, err := article.Parse(lessonsearch.ScenePage, []byte(s.block))
	if err != nil {
		return nil, err
	}
	p := newPage(doc, string(a.lang()))
	p.scene = s
	return p, nil
}

// showFullScreen opens a copy of the figure, so that the one in the text stays as it is.
func (v figureView) showFullScreen() {
	if v.File != "" || v.IsMachine || v.Report.Own || v.Report.Endless {
		v.openLesson()
		return
	}
	doc, f := v.page.doc, &v.page.figures[v.index]
	p, err := v.scenePage(&ownScene{block: doc.Alone(doc.Figures[v.index]),
		heading: v.page.headingOf(v.index), lesson: v.Report.Lesson})
	if err != nil {
		v.reportOpenError(err)
		return
	}
	p.figures[0].moment, p.figures[0].earlier = f.moment, v.Player
	if !v.IsCovered() && (v.IsCued() || v.HasBegun()) && v.Task == nil {
		p.figures[0].moment = sceneMomentOf(v.Player)
	}
	v.rememberPlace()
	v.showPage(p)
}

// libraryLesson is nil for a lesson that is not built in, and for the user's own file.
func (a *App) libraryLesson(id string) *lesson.Lesson {
	at := slices.IndexFunc(builtinLessons(), func(l *lesson.Lesson) bool { return l.ID == id })
	if at < 0 || a.ownLessons[id] != nil {
		return nil
	}
	return builtinLessons()[at]
}

var stopInPath = regexp.MustCompile(`^https?://[^?]*/(?:en|ru)/[^/?]+/[^/?.]+(/|$)`)

// openInBook opens a link to a lesson of the library as the site does, and reports whether it has.
func (a *App) openInBook(id string, l link.Link) (isOpened bool, err error) {
	known := a.libraryLesson(id)
	if known == nil {
		return false, nil
	}
	isFigure := l.Get("ui") == "bare" && !l.Has("j") ||
		path.Base(l.Page) == lessonsearch.ScenePage
	if lessonsearch.NeedsPlayer(l) && !isFigure {
		return false, nil
	}
	isBare := lessonsearch.IsBare(l) && !stopInPath.MatchString(l.Page)
	section := builtinBook().Find(lessonsearch.Place{Lesson: id})
	switch {
	case isBare && !isFigure && section != nil:
		a.takeLanguage(l)
		a.sectionOpener(section)()
	case lessonsearch.HasScenes(known):
		return true, a.openScene(l)
	default:
		return false, nil
	}
	return true, nil
}

// takeLanguage switches to that of a link, if it names one.
func (a *App) takeLanguage(l link.Link) {
	var ofPage string
	if m := languageInPath.FindStringSubmatch(l.Page); m != nil {
		ofPage = m[1]
	}
	if lang := cmp.Or(l.Get("lang"), ofPage); slices.Contains(languages, lang) {
		a.restyle("lang " + lang)()
	}
}

var languageInPath = regexp.MustCompile(`^https?://[^?]*/(en|ru)/`)

// openScene shows all that it can read of a link, and returns what is wrong with the rest.
func (a *App) openScene(l link.Link) error {
	a.takeLanguage(l)
	session, err := a.newSession()
	if err != nil {
		return err
	}
	asked := withoutLook(lessonsearch.SceneLink(l)).On(l.Page).With("ui", "bare")
	misread := session.OpenLink(asked.With("lang", string(a.lang())).String())
	run, report := session.History(), session.FigureReport()
	s := &ownScene{lesson: run.Lesson.ID,
		link: readLink(report.Link).Without("theme", "motion", "lang")}
	s.block = "```highwater\nlesson: " + s.lesson + "\nlines: titles\n"
	if variant := s.link.Get("variant"); variant != "" {
		s.block += "variant: " + variant + "\n"
	}
	for _, stop := range run.Stops {
		if stop.ID == s.link.Get("from") && stop.Scene.Name != "" {
			s.block += "scene: " + stop.Scene.Name + "\n"
			s.findNeighbours(run.Lesson, stop.Scene.Name)
		}
	}
	s.block += "```\n"
	namesMoment := l.Has("at") || l.Has("steps") || stopInPath.MatchString(l.Page)
	if report.Try != nil && report.Try.Result != nil && !s.link.Has("steps") {
		s.link, s.try = s.link.Without("again", "whatif"), report.Try.Result.Line
	} else if namesMoment && len(report.Stops) > 0 && report.Stop != report.Stops[0].ID &&
		!strings.Contains(s.link.Get("at"), "~") { // a figure waits between two stops by itself
		s.stop = report.Stop
	}
	p, err := a.scenePage(s)
	if err == nil {
		a.rememberPlace()
		a.showPage(p)
	}
	return errors.Join(misread, err)
}

// open returns the scene's player, at the place of its link if it has one.
func (s *ownScene) open(live *article.Live, look figure.Look) (*figure.Player, error) {
	if !s.isFromText() {
		live.Link = s.link.With("lines", "on").With("lang", live.Lang).String()
		live.IsStepped = s.link.Has("steps")
	}
	player, err := figure.New(live, look, true)
	if err == nil && s.stop != "" {
		player.GoTo(s.stop)
	}
	if err == nil && s.try != "" {
		player.Try(s.try)
	}
	return player, err
}

// findNeighbours notes the section and the next scene of one that a link has named.
func (s *ownScene) findNeighbours(l *lesson.Lesson, name string) {
	scenes := builtin(builtinBook().ScenesOf(l))
	for i, scene := range scenes {
		if scene.Name == name {
			s.section = scene.Section
		} else if i > 0 && scenes[i-1].Name == name {
			s.next = scene.Name
		}
	}
}

func (a *App) sceneTitle(s *ownScene) string {
	if s.section != nil {
		return s.section.Title.In(string(a.lang()))
	}
	l, _ := a.findLesson(s.lesson)
	return cmp.Or(s.heading, l.Title)
}

// sceneLink opens the page's figure on a site, at its moment. It is relative to the site's root.
func (p *page) sceneLink() link.Link {
	l := p.scene.link.With("lesson", p.scene.lesson)
	if player := p.figures[0].player; player != nil {
		l = readLink(player.Report.Link)
	}
	return p.onScenePage(l)
}

// onScenePage leads from the site's root to the scene's page for a figure's link.
func (p *page) onScenePage(l link.Link) link.Link {
	l = lessonsearch.SceneLink(withoutLook(l).Without("lang"))
	return l.On(p.lang + "/" + l.Page)
}

// drawScene gives the figure the window's width, of which it takes as much as fits the height.
func (a *App) drawScene(p *page, area draw.Box) {
	const widthMost, panelWidth = 2 * wideFigure, 400
	f, way := &p.figures[0], a.wayOn(p.scene)
	if way.run != nil {
		var foot draw.Box
		foot, area = area.CutBottom(buttonHeight+controlsGap, 0)
		defer a.drawWayOn(p, way, foot)
	}
	f.tryCard.isAside = f.player != nil && f.player.Panel() != nil &&
		area.W >= panelWidth+wideFigure+3*pageMargin
	if f.tryCard.isAside {
		var side draw.Box
		side, area = area.CutLeft(panelWidth+pageMargin, 0)
		defer a.drawTryCards(p, draw.B(side.X+pageMargin, side.Y, panelWidth, side.H))
	}
	width, height := min(area.W-2*pageMargin, widthMost), f.height
	if f.player != nil && !f.box.Empty() && width > wideFigure {
		aspect := f.player.Frame.W / f.player.Frame.H
		rows := height - f.box.W/aspect
		width = min(width, max((area.H-rows-3*controlsGap)*aspect, wideFigure))
	}
	a.scroll("page", &p.scroller, area, func(c *column) {
		c.x, c.width = area.X+float32(int(area.W-width)/2), float32(int(width))
		c.y += max(float32(int(area.H-height)/2), controlsGap)
		pageColumn{column: c, page: p, px: smallProseSize}.figure(0)
	})
	const settled = 2 // its sizes are rounded
	a.dirty = a.dirty || p.scroller.Stale() || max(f.height-height, height-f.height) > settled
}

func (a *App) drawWayOn(p *page, way action, b draw.Box) {
	width := a.buttonWidth(way.label)
	c := &column{App: a, x: b.Mid().X - width/2, y: b.Y, width: width, view: b}
	pageColumn{column: c, page: p}.offerButtons(way)
}

// wayOn leads from a linked scene to the text that tells it, or else to its lesson's next scene.
func (a *App) wayOn(s *ownScene) action {
	switch {
	case s.section != nil:
		return action{label: a.say("page.to-book"), run: a.sectionOpener(s.section)}
	case s.next != "":
		return action{label: a.say("route.next-scene") + " →",
			run: a.linkOpener(link.To(s.lesson).With("scene", s.next).String())}
	}
	return action{}
}
