package desktop

import (
	"slices"
	"time"

	"highwater/assets"
	"highwater/desktop/figure"
	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// pageFigure is the place of a figure in a page. It has a player or a problem once it is open.
type pageFigure struct {
	player   *figure.Player
	problem  error
	spoken   []string          // the objects that terms point at
	standIns map[string]string // for those, while a machine does not draw them
	ledTo    figure.Place      // by the last term or link
	height   float32           // that it took in the last frame
	box      draw.Box          // of its picture and controls
	saved    string            // the progress of a level
	inTalk   bool              // when it was last in view
	// share is how much of it was in view in the last frame, and seenAt when most of it came there.
	share  float32
	seenAt time.Time
	// moment outlives the player. With startsAfresh, the next player ignores the saved game too.
	moment       moment
	startsAfresh bool
	// hasOpenedSteps is as of the last frame.
	hasOpenedSteps bool
	pin            pin
	press          press
	tryCard        tryCard
	// reached is the last of its cues that the reader had come to in the last frame, or nil.
	reached *article.Cue
	// question is the card of its exercise. It and hasStillInView are as of the last frame.
	question       draw.Box
	hasStillInView bool
	// earlier is its player in the other language, until the new one has taken over. It may be nil.
	earlier *figure.Player
}

func (f *pageFigure) isOpen() bool { return f.player != nil || f.problem != nil }

// shownPage is the one whose figures are on screen, or nil.
func (a *App) shownPage() *page {
	switch {
	case a.screen == pageScreen:
		return a.book.page
	case a.screen == startScreen && !a.catalog.searching():
		return a.book.hook
	case a.screen == answerScreen:
		return a.own.figure.page
	}
	return nil
}

func (a *App) figureLook(width float32) figure.Look {
	status := a.session.Status()
	colours, _ := theme.Named(status.ThemeName)
	return figure.Look{Width: width, Theme: status.Theme, Reduced: status.Reduced,
		Page: theme.Page{Text: colours.Ink, Ground: colours.Paper}}
}

func (a *App) articleOptions(lang string) article.Options {
	return article.Options{Lessons: a.sources, Texts: assets.Texts, Lang: lang}
}

// loadFigure opens one more figure or still in the background, so that the text need not wait.
// Those in view come first. After the last figure, it checks the links into them.
func (a *App) loadFigure() {
	p := a.shownPage()
	if p != nil && p.checked {
		a.loadShop(p)
	}
	if p == nil || a.book.loading || a.loadStill(p) || p.checked {
		return
	}
	index := p.nextFigure()
	if index < 0 && slices.ContainsFunc(p.figures, func(f pageFigure) bool { return !f.isOpen() }) {
		p.checked = true
		return
	}
	if index >= 0 {
		a.openFigure(p, index)
		return
	}
	a.load(p.doc.Err, func(err error) {
		p.checked = true
		a.showProblems(p, err)
	})
}

// load does a page's work in the background, and then gives its error or its fault to store.
func (a *App) load(work func() error, store func(error)) {
	a.book.loading = true
	go func() {
		err := contain(work)
		a.book.loaded <- func() { store(err) }
	}()
}

// nextFigure is the first one that is not open, from those in view on, or -1. Those of a
// chapter's closed asides wait; an author needs to learn of their mistakes.
func (p *page) nextFigure() int {
	isInView := func(f pageFigure) bool { return f.share > 0 || f.hasStillInView }
	from := max(slices.IndexFunc(p.figures, isInView), 0)
	for i := range p.figures {
		index := (from + i) % len(p.figures)
		waits := p.chapter != nil && p.hides(p.doc.Figures[index].Aside)
		if !waits && !p.figures[index].isOpen() {
			return index
		}
	}
	return -1
}

func (a *App) finishLoading() {
	store := <-a.book.loaded
	a.book.loading, a.dirty = false, true
	store()
}

// playsFrom is the share of a figure that must be in view for it to begin, and to count as seen.
const playsFrom = 0.6

// tickFigures moves those in view.
func (a *App) tickFigures(elapsed time.Duration) {
	if len(a.book.loaded) > 0 {
		a.finishLoading()
	}
	a.loadFigure()
	p := a.shownPage()
	if p == nil || a.isCovered() {
		return
	}
	for i := range p.figures {
		if f := &p.figures[i]; f.player != nil && f.share > 0 {
			a.tickFigure(p, f, elapsed)
		}
	}
	if s := p.playingStill(); s != nil {
		a.operateStill(s, func() error {
			s.Tick(elapsed)
			return nil
		})
	}
}

func (a *App) tickFigure(p *page, f *pageFigure, elapsed time.Duration) {
	defer a.guardFigure(f)
	playing := f.player.Report.Playing
	p.followPress(f)
	if f.awaitsCue() && !a.isTalking() {
		p.followReading(f)
		a.dirty = true
	}
	a.dirty = a.dirty || f.player.HasCueDue()
	if f.share >= playsFrom {
		f.player.Arrive()
	}
	moved := f.player.Tick(elapsed)
	a.dirty = a.dirty || moved || f.player.Report.Playing != playing
	a.saveLevel(p, f)
	a.keepMoment(p, f)
}

// isPlaying reports whether a still or a figure in view moves, or with cues is about to.
func (p *page) isPlaying(withCues bool) bool {
	moves := func(f pageFigure) bool {
		movesInView := f.player != nil && f.share > 0 && f.player.Report.Playing
		return movesInView || withCues && f.awaitsCue()
	}
	return p != nil && (p.playingStill() != nil || slices.ContainsFunc(p.figures, moves))
}

// recordScenes adds to the progress those of a chapter that have been in view for a while.
func (a *App) recordScenes(now time.Time) {
	const readingTime = 2 * time.Second
	p := a.shownPage()
	if p == nil || p.chapter == nil {
		return
	}
	for i := range p.figures {
		switch f := &p.figures[i]; {
		case f.player == nil || f.player.Scene == "" || f.share < playsFrom:
			f.seenAt = time.Time{}
		case f.seenAt.IsZero():
			f.seenAt = now
		case now.Sub(f.seenAt) >= readingTime &&
			!slices.Contains(a.settings.Scenes, f.player.Scene):
			a.settings.RecordScene(f.player.Scene)
			a.dirty = true
		}
	}
}
