package desktop

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"highwater/book/course"
	"highwater/desktop/prose"
	"highwater/publish/article"
	"highwater/viz/parts/scroll"
	"highwater/web/articles"
)

// book is what the window has open of chapters and articles.
type book struct {
	page *page
	// trail are the pages that links have led away from, the latest last. The first is nil if the
	// reader has come from a lesson.
	trail []*page
	// isLatest says that the page was shown after any lesson, and leftByLink that it opened one.
	isLatest, leftByLink bool
	hook                 *page // the figure of the start screen
	outlines             map[string]article.Outline
	talk                 talk

	// loading is set while a figure is being opened; loaded then gets what stores it.
	loading bool
	loaded  chan func()
}

// page is a Markdown document with the state of its reader.
type page struct {
	doc     *article.Document
	blocks  []article.Block
	outline article.Outline
	lang    string // of the window, when the page was opened
	// chapter is nil for an author's own article, which has a path and the stamp of its files.
	chapter     *course.Route
	path, stamp string
	// scene is set if the page is the full screen of one figure. It then has neither.
	scene *ownScene

	passages []passage
	cues     []cuedParagraph

	figures []pageFigure
	// checked is set once all figures are open and the mistakes, if any, are in problems.
	checked  bool
	problems error

	shop shop
	// sharedTries are those of a link to somebody's shop.
	sharedTries []string

	quizzes  map[*article.Question]*quiz
	unfolded map[string]bool // by the heading's id
	layouts  map[any]laidText

	scroller, contents scroll.Area
	place              pagePlace
	hand               pageHand
	selection          selection
	// listed is the title of the section that the contents last scrolled to.
	listed string
}

type laidText struct {
	style prose.Style
	*prose.Text
}

func newPage(doc *article.Document, lang string) *page {
	p := &page{doc: doc, blocks: doc.Blocks(), outline: doc.Outline(), lang: lang,
		figures: make([]pageFigure, len(doc.Figures)), quizzes: map[*article.Question]*quiz{},
		unfolded: map[string]bool{}, layouts: map[any]laidText{}}
	p.cues = findCues(p.blocks)
	return p
}

func eachBlock(blocks []article.Block, visit func(*article.Block)) {
	for i := range blocks {
		visit(&blocks[i])
		eachBlock(blocks[i].Blocks, visit)
	}
}

func (a *App) pageTitle(p *page) string {
	if p.scene != nil {
		return a.sceneTitle(p.scene)
	}
	return p.title()
}

// title is the first heading, or else the name of the file.
func (p *page) title() string {
	for _, b := range p.blocks {
		if b.Kind == article.Heading {
			return article.PlainText(b.Spans)
		}
	}
	return filepath.Base(p.path)
}

// headingOf is the text of the last heading above a figure.
func (p *page) headingOf(figure int) (heading string) {
	for _, b := range p.blocks {
		if b.Kind == article.FigureBlock && b.Figure == figure {
			break
		}
		if b.Kind == article.Heading {
			heading = article.PlainText(b.Spans)
		}
	}
	return heading
}

func parseChapter(chapter, lang string) (*article.Document, error) {
	name := chapter + "." + lang + ".md"
	return article.Parse("articles/"+name, builtin(fs.ReadFile(articles.Chapters, name)))
}

func (a *App) chapterPage(r *course.Route) *page {
	lang := string(a.lang())
	doc := builtin(parseChapter(r.ID, lang))
	for _, other := range languages {
		if other != lang {
			builtin(doc, doc.AdoptAnchors(builtin(parseChapter(r.ID, other))))
		}
	}
	p := newPage(doc, lang)
	p.chapter = r
	p.passages = p.findPassages()
	return p
}

// outlineOf is that of a chapter in the window's language.
func (a *App) outlineOf(r *course.Route) article.Outline {
	key := r.ID + " " + string(a.lang())
	if _, known := a.book.outlines[key]; !known {
		a.book.outlines[key] = builtin(parseChapter(r.ID, string(a.lang()))).Outline()
	}
	return a.book.outlines[key]
}

// showPage opens a page. Back then returns to the one on screen, if there is one.
func (a *App) showPage(p *page) {
	const trailMax = 20
	b := &a.book
	switch {
	case a.screen == lessonScreen && !b.leftByLink:
		b.trail = []*page{nil}
	case !a.canGoBack(), a.screen == answerScreen:
		b.trail = nil
	case b.page != p:
		b.trail = append(b.trail[max(len(b.trail)-trailMax, 0):], b.page)
	}
	b.page, b.talk = p, talk{}
	a.show(pageScreen)
}

// canGoBack reports whether the screen has a way back to a page, or from a page or an answer.
func (a *App) canGoBack() bool {
	return a.screen == pageScreen || a.screen == answerScreen ||
		a.screen == lessonScreen && a.book.leftByLink
}

// goBack returns to where the last link was followed.
func (a *App) goBack() {
	b := &a.book
	switch last := len(b.trail) - 1; {
	case a.screen == answerScreen && a.boxView().HasParent:
		a.placeOpener(a.boxView().Ways[0].ID)()
	case a.screen == answerScreen:
		a.showStart()
	case a.screen != pageScreen:
		a.show(pageScreen)
	case last >= 0 && b.trail[last] == nil:
		a.show(lessonScreen)
		b.trail, b.leftByLink = nil, false
	case last >= 0:
		b.page, b.trail, b.talk = b.trail[last], b.trail[:last], talk{}
	case a.boxView().Answer != nil:
		a.showAnswer(nil)
	default:
		a.showStart()
	}
}

func (a *App) openArticle(path string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	p, err := a.articlePage(path)
	if err != nil {
		return err
	}
	if lang := p.doc.Lang(); lang != "" {
		a.restyle("lang " + lang)()
		p.lang = lang
	}
	a.showPage(p)
	return nil
}

func (a *App) articlePage(path string) (*page, error) {
	own := stampOf(path) // before it is read, so that a save in between is noticed
	doc, err := article.Read(path)
	if err != nil {
		return nil, err
	}
	p := newPage(doc, string(a.lang()))
	p.path, p.stamp = path, own+stampOf(doc.LessonFiles()...)
	p.passages = p.findPassages()
	return p, nil
}

// stampOf changes when one of the files is saved.
func stampOf(paths ...string) (stamp string) {
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil {
			stamp += fmt.Sprintln(info.ModTime(), info.Size())
		}
	}
	return stamp
}

// reloadArticle follows the saves of an author's article and of its lesson files.
func (a *App) reloadArticle() {
	p := a.book.page
	if a.screen != pageScreen || p.path == "" {
		return
	}
	own := stampOf(p.path)
	stamp := own + stampOf(p.doc.LessonFiles()...)
	if own != "" && stamp != p.stamp { // editors remove the file briefly while saving
		p.stamp = stamp
		a.rereadPage()
	}
}

// rereadPage opens the page again, at the same place. A file that cannot be read leaves its last
// text on screen.
func (a *App) rereadPage() {
	old := a.book.page
	var fresh *page
	var err error
	a.dirty = true
	switch {
	case old.chapter != nil:
		fresh = a.chapterPage(old.chapter)
	case old.scene != nil:
		fresh, err = a.scenePage(old.scene)
	default:
		fresh, err = a.articlePage(old.path)
	}
	if err != nil {
		old.lang, old.checked = string(a.lang()), true
		a.showProblems(old, err)
		return
	}
	fresh.place.goTo(old.place.block, old.place.within)
	fresh.unfolded = old.unfolded
	fresh.sharedTries = old.sharedTries
	isTranslation := fresh.lang != old.lang && fresh.stamp == old.stamp
	if isTranslation {
		fresh.adoptAnswers(old)
	}
	for i := range min(len(old.figures), len(fresh.figures)) {
		fresh.figures[i].height = old.figures[i].height
		if isTranslation { // they are the same figures
			fresh.figures[i].earlier = cmp.Or(old.figures[i].player, old.figures[i].earlier)
			fresh.figures[i].moment = old.figures[i].moment
			fresh.figures[i].inTalk = old.figures[i].inTalk
		}
	}
	for i := range min(len(old.cues), len(fresh.cues)) {
		fresh.cues[i].still.box = old.cues[i].still.box
	}
	a.book.page, a.book.talk.slides = fresh, nil
}

// showProblems puts an article's mistakes above its text. That may be out of view, so the first is
// also a notice.
func (a *App) showProblems(p *page, err error) {
	p.problems = err
	if err == nil {
		return
	}
	a.system.Log(err.Error())
	if p.scroller.Offset > 0 {
		first, _, _ := strings.Cut(shortProblems(err), "\n")
		a.notify(first)
	}
}

// shortProblems names the file without its directory.
func shortProblems(err error) string {
	if f, isFault := errors.AsType[*fault](err); isFault {
		return fmt.Sprint("panic: ", f.cause)
	}
	problems, ok := errors.AsType[article.Problems](err)
	if !ok {
		return err.Error()
	}
	problems = slices.Clone(problems)
	for i := range problems {
		problems[i].File = filepath.Base(problems[i].File)
	}
	return problems.Error()
}
