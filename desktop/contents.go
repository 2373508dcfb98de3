package desktop

import (
	"cmp"
	"io/fs"
	"sync"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/publish/article"
	"highwater/viz/draw"
)

// builtin panics if something that is embedded and tested cannot be read.
func builtin[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

var builtinLessons = sync.OnceValue(func() (lessons []*lesson.Lesson) {
	for _, name := range assets.LessonNames() {
		text := builtin(fs.ReadFile(assets.Lessons(), name+".lesson"))
		lessons = append(lessons, builtin(lesson.Parse(name, text)))
	}
	return lessons
})

var builtinBook = sync.OnceValue(func() lessonsearch.Book {
	var chapters []string
	for _, r := range course.Builtin().Chapters() {
		chapters = append(chapters, r.ID)
	}
	return builtin(article.ReadBook(chapters, parseChapter, builtinLessons()))
})

var builtinIndex = sync.OnceValue(func() *lessonsearch.Index {
	return builtin(lessonsearch.Build(builtinLessons(), builtinBook()))
})

func (a *App) sectionOpener(s *lessonsearch.Section) func() {
	if s.IsRepair() {
		return func() { a.showProcedure(s.Anchor.EN) }
	}
	return a.chapterOpener(course.Builtin().Find(s.Chapter), s.Anchor.In(string(a.lang())))
}

// sceneOpener shows a link's moment: in the book, unless it has the reader's values or is not drawn
// there.
func (a *App) sceneOpener(address string) func() {
	l := link.MustParse(address)
	if l.Without("lesson", "variant", "at").String() != "" {
		return a.linkOpener(address)
	}
	if s := builtinBook().Find(lessonsearch.Place{Lesson: l.Get("lesson"),
		Variant: l.Get("variant"), Stop: l.Get("at")}); s != nil {
		return a.sectionOpener(s)
	}
	return a.linkOpener(address)
}

// backAction is the toolbar's way back. A lesson names it otherwise, having a Back of its own.
func (a *App) backAction() action {
	switch {
	case a.screen == lessonScreen && (a.canGoBack() || a.session.Status().Route != nil):
		return action{label: "← " + a.say("page.to-book"), run: a.backToBook}
	case a.screen == pageScreen && a.book.page.scene.isFromText():
		return action{label: "← " + a.say("page.to-book"), run: a.goBack}
	case a.canGoBack():
		return action{label: "← " + a.say("desktop.back"), run: a.goBack}
	}
	return action{}
}

// backToBook leaves a lesson for the paragraph that opened it, or else for the one that draws it.
func (a *App) backToBook() {
	if a.canGoBack() {
		a.goBack()
		return
	}
	book, st := builtinBook(), a.session.Status()
	here := lessonsearch.Place{Lesson: st.Lesson, Variant: st.Variant, Stop: st.Stop}
	if s := cmp.Or(book.Find(here), book.Find(lessonsearch.Place{Lesson: st.Lesson})); s != nil {
		a.sectionOpener(s)()
	} else if chapter := course.Builtin().Of(st.Lesson, ""); chapter != nil {
		a.chapterOpener(chapter, "")()
	}
}

func (a *App) showContents() {
	a.rememberPlace()
	a.catalog.query.set("")
	a.setDialog(&dialog{title: a.say("page.contents"), field: &a.catalog.query,
		header: (*column).searchField, body: (*column).wholeContents})
}

// wholeContents draws the results of a query, or else the author's own lessons and the book.
func (c *column) wholeContents() {
	if c.catalog.searching() {
		c.searchResults()
		return
	}
	for _, l := range c.session.Status().Lessons {
		if c.ownLessons[l.ID] != nil {
			c.cards("own", c.width, []card{{title: l.Title, note: c.say("desktop.own-lessons"),
				open: c.lessonOpener(lessonsearch.Place{Lesson: l.ID})}})
		}
	}
	chapter, lang := "", string(c.lang())
	for _, s := range builtinBook().Sections {
		if s.Chapter != chapter {
			chapter = s.Chapter
			c.heading(c.say(course.Builtin().Find(chapter).TitleKey()))
		}
		if !s.HasFigure {
			continue
		}
		entry := contentsEntry{isSection: true, isAside: s.IsAside,
			action: action{label: s.Title.In(lang)}}
		c.contentsRow(entry, func(b draw.Box) bool {
			return c.choice(b, s.Address(lang), entry.label, c.sectionOpener(s))
		})
	}
}
