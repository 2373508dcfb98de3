package desktop

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"highwater/assets"
	"highwater/book/course"
	"highwater/publish/article"
	"highwater/text/i18n"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// Content is what fills the window below the toolbar: a lesson or the file inspector.
type Content interface {
	Frame(w, h float32) *draw.Frame
	Pointer(x, y float32, kind app.PointerKind) string
	Wheel(x, y, dx, dy float32, zoom bool) bool
	Key(chord string) bool
	Cursor() string
}

// Inspector shows the user's Kafka files.
type Inspector interface {
	Content
	Name() string
	Do(command string) error
	Type(text string)
	Close() error
}

// ErrNoTool means that the system has no program for the clipboard or for file dialogs.
var ErrNoTool = errors.New("the system tool is not installed")

// System is the operating system. Choose and Inspect are called on their own goroutines.
type System interface {
	ReadClipboard() (string, error)
	WriteClipboard(text string) error
	// Choose shows a native file dialog. The path is empty if the user cancels.
	Choose(FileRequest) (path string, err error)
	// Inspect opens Kafka files. It may add them to current, which can be nil, and return that.
	Inspect(current Inspector, lang string, paths []string) (Inspector, error)
	Fullscreen() bool
	SetFullscreen(on bool)
	// Log writes a line to the terminal.
	Log(text string)
}

type screen int

const (
	startScreen screen = iota
	lessonScreen
	filesScreen
	answerScreen
	pageScreen
)

// App is the state of the window. It is not safe for concurrent use.
type App struct {
	system  System
	texts   *i18n.Texts
	sources []app.Source
	session *app.Session

	settings settings
	store    settingsFile
	lastPoll time.Time

	screen     screen
	started    bool                   // a lesson has been opened in this run
	ownLessons map[string]*lessonFile // by lesson ID
	inspector  Inspector
	opening    bool // Kafka files are being opened
	choosing   bool // a native dialog is open

	book book

	catalog catalog
	console console
	history history
	panel   panel
	dialog  *dialog
	notice  notice

	ownCluster ownCluster
	own        ownProblem
	form       formState
	ownValue   bool // the field for a slider's value is open

	quitting          bool
	presenting, blank bool
	toolbarRevealed   bool   // by the pointer, during a presentation
	copied            string // stands in for a missing system clipboard

	jobs    int
	results chan func()

	kit      ui.Kit
	controls controls
	pointer  pointer
	focus    focus
	frames   [2]draw.Frame
	front    int
	inner    *draw.Frame // the content's frame that was last embedded
	layout   layout
	dirty    bool
}

// New loads the settings and opens what the options ask for, or else the start screen.
func New(system System, o Options) (*App, error) {
	if err := o.validate(); err != nil {
		return nil, err
	}
	a := &App{system: system, ownLessons: map[string]*lessonFile{}, results: make(chan func(), 8),
		store: settingsFile{path: o.SettingsFile}, dirty: true, ownCluster: newOwnCluster(),
		history: newHistory()}
	a.book = book{outlines: map[string]article.Outline{}, loaded: make(chan func(), 1)}
	var err, unreadable error
	a.texts, err = i18n.Parse(assets.Texts)
	if err != nil {
		return nil, err
	}
	a.sources, err = app.BuiltinSources()
	if err != nil {
		return nil, err
	}
	a.settings, unreadable = a.store.load()
	s := &a.settings
	s.TextSize, s.Site = cmp.Or(o.TextSize, s.TextSize, 100), cmp.Or(o.Site, s.Site, defaultSite)
	s.Lang, s.Theme = cmp.Or(o.Lang, s.Lang, o.SystemLang), cmp.Or(o.Theme, s.Theme, "light")
	s.Motion = cmp.Or(o.Motion, s.Motion, "full")
	a.session, err = a.newSession()
	if err != nil {
		return nil, err
	}
	if unreadable != nil {
		system.Log(unreadable.Error())
		a.notify(a.say("desktop.settings-damaged"))
	}
	a.showStart()
	return a, a.openRequested(o)
}

// newSession returns a lesson player with the look of the settings.
func (a *App) newSession() (*app.Session, error) {
	s := &a.settings
	session, err := app.New(app.Options{Lessons: a.sources, Texts: assets.Texts, Chrome: app.Full,
		Start: course.DefaultLesson, DeferParsing: true, Lang: s.Lang, Theme: s.Theme,
		Motion: s.Motion, Sandbox: true})
	if err == nil {
		session.DeferSlider(true) // each value costs a run, and the lesson may never be shown
	}
	return session, err
}

// Session returns the lesson player.
func (a *App) Session() *app.Session { return a.session }

// WindowSize is the size to open the window with: that of the last run, within the screen. A
// screen of unknown size is 0 by 0.
func (a *App) WindowSize(screenWidth, screenHeight int) (width, height int) {
	const usualWidth, usualHeight = 1440, 900
	width, height = a.settings.Window[0], a.settings.Window[1]
	if width == 0 { // leave room for the system's bars
		width, height = usualWidth, usualHeight
		screenWidth, screenHeight = screenWidth*9/10, screenHeight*9/10
	}
	if screenWidth > 0 && screenHeight > 0 {
		return min(width, screenWidth), min(height, screenHeight)
	}
	return width, height
}

// Resized notes the window's size for the next run. That of full screen is not kept.
func (a *App) Resized(width, height int) {
	if !a.system.Fullscreen() {
		a.settings.Window = [2]int{width, height}
	}
}

// Title is the window's title: the open dialog or panel, the content, and the app.
func (a *App) Title() string {
	defer a.guardLesson()
	var parts []string
	if a.dialog != nil {
		parts = append(parts, a.dialog.title)
	} else if a.panelVisible() && a.panel.tab != historyTab {
		parts = append(parts, a.say(a.panel.tab))
	}
	switch a.screen {
	case lessonScreen:
		parts = append(parts, a.session.Status().Title)
	case pageScreen:
		parts = append(parts, a.pageTitle(a.book.page))
	case answerScreen:
		parts = append(parts, a.say("box.kind."+string(a.boxView().Kind)))
	case filesScreen:
		parts = append(parts, a.inspector.Name())
	}
	return strings.Join(append(parts, "Highwater"), " · ")
}

// Idle reports whether nothing on screen moves. A lesson or a figure does not play while it is
// hidden.
func (a *App) Idle() bool {
	defer a.guardLesson()
	switch {
	case a.history.ahead != nil:
		return false
	case a.isCovered():
		return true
	case a.screen == lessonScreen:
		return a.session.Idle() && !a.session.Study(0)
	}
	return !a.shownPage().isPlaying(!a.isTalking())
}

// isCovered is false for a menu, which leaves the picture in view.
func (a *App) isCovered() bool { return a.blank || a.dialog != nil && !a.dialog.isMenu() }

// studyPieces is how much of the trying of other settings fits beside a frame.
const studyPieces = 16

// pollInterval is how often settings are saved and the lesson file is checked for changes.
const pollInterval = 500 * time.Millisecond

// Tick advances playback and applies the results of background work.
func (a *App) Tick(elapsed time.Duration) {
	defer a.guardLesson()
	if a.history.ahead != nil {
		a.playPiece(laterPiece)
	} else if a.screen == lessonScreen && !a.Idle() {
		a.session.Tick(elapsed)
		a.session.Study(studyPieces)
	}
	a.tickFigures(elapsed)
	for len(a.results) > 0 {
		a.finishJob()
	}
	if now := time.Now(); now.Sub(a.lastPoll) >= pollInterval {
		a.lastPoll = now
		a.poll(now)
	}
}

func (a *App) poll(now time.Time) {
	if a.notice.text != "" && a.jobs == 0 && now.After(a.notice.until) {
		a.notify("")
	}
	a.reloadLessonFile()
	a.reloadArticle()
	a.recordScenes(now)
	if a.screen != filesScreen && !a.opening {
		a.closeInspector() // open files would keep a broker's deleted segments on disk
	}
	if a.Idle() || now.Sub(a.store.triedAt) > 10*time.Second {
		a.save()
	}
}

func (a *App) quit() { a.quitting = true }

// Quitting reports whether the user has asked to close the window.
func (a *App) Quitting() bool { return a.quitting }

// Close saves the settings and releases the open files.
func (a *App) Close() {
	a.noteSettings()
	a.writeSettings() // even unchanged ones, as another window may have replaced the open draft
	a.closeInspector()
}

// background runs work on a goroutine, then the function that it returns in Tick.
func (a *App) background(message string, work func() (done func())) {
	a.jobs++
	a.notify(message)
	go func() { a.results <- work() }()
}

func (a *App) finishJob() {
	done := <-a.results
	a.jobs--
	a.notify("")
	done()
}

// Wait blocks until all background work is finished.
func (a *App) Wait() {
	for a.jobs > 0 {
		a.finishJob()
	}
	for a.history.ahead != nil {
		a.playPiece(laterPiece)
	}
	a.followLanguage()
	for a.loadFigure(); a.book.loading; a.loadFigure() {
		a.finishLoading()
	}
}

func (a *App) say(key string, args ...any) string {
	return a.texts.Say(i18n.Lang(a.session.Status().Lang), key, args...)
}

// do runs a command that a control issued.
func (a *App) do(command string) {
	if act := a.historyAction(command); act != nil {
		act()
	} else if a.session.Do(command) != nil {
		a.notify(a.session.Status().Console.Error)
	}
}

func (a *App) content() Content {
	switch a.screen {
	case lessonScreen:
		return a.session
	case filesScreen:
		return a.inspector
	}
	return nil
}

func (a *App) show(s screen) {
	b := &a.book
	switch {
	case s == pageScreen:
		b.isLatest, b.leftByLink = true, false
	case s == lessonScreen:
		b.isLatest, b.leftByLink = false, b.leftByLink || a.screen == pageScreen
	default:
		b.leftByLink = false
	}
	a.screen, a.dirty = s, true
	if s == lessonScreen && !a.started {
		a.started = true
		a.session.DeferSlider(false)
	}
	a.setDialog(nil)
}

// replaceSessionPanel swaps the player's basic lists and link dialog for the desktop's.
func (a *App) replaceSessionPanel() {
	switch a.session.Status().Panel {
	case "lessons":
		a.do("panel lessons")
		a.showContents()
	case "link":
		a.do("panel link")
		a.showShare()
	case "keys":
		a.do("panel keys")
		a.showKeys()
	case "layout":
		a.do("panel layout")
		a.showOwnCluster()
	case "form":
		a.do("panel form")
		a.showOwnValue()
	case "review":
		a.do("panel review")
		if a.presenting && a.session.Status().Turn != nil { // the text was not a talk
			a.present(false)
		}
		a.backToBook()
	}
}

// rememberPlace records the position for "Continue".
func (a *App) rememberPlace() {
	if p := a.book.page; a.book.isLatest && p.chapter != nil {
		a.settings.Place = place{Title: p.title(), Link: p.address().Readable()}
		return
	}
	if !a.started || a.book.isLatest && a.book.page.scene != nil {
		return
	}
	status, s := a.session.Status(), &a.settings
	s.Place = place{Title: status.Title,
		Link: withoutLook(readLink(status.Link)).Without("lang").With("ui", "player").String()}
	if file := a.ownLessons[status.Lesson]; file != nil {
		s.Place.File = file.path
	}
}

// save writes the settings if they have changed.
func (a *App) save() {
	a.noteSettings()
	if a.store.lacks(&a.settings) {
		a.writeSettings()
	}
}

func (a *App) noteSettings() {
	a.rememberPlace()
	status, s := a.session.Status(), &a.settings
	s.Lang, s.Theme, s.Motion = status.Lang, status.Theme, status.Motion
}

// writeSettings reports a failure once, until it has succeeded again.
func (a *App) writeSettings() {
	err := a.store.save(&a.settings, a.history.draft)
	if err != nil && !a.store.reported {
		a.system.Log(err.Error())
		a.notify(a.say("desktop.settings-unsaved", "error", err.Error()))
	}
	a.store.reported = err != nil
}
