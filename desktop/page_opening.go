package desktop

import (
	"cmp"
	"errors"
	"maps"

	"highwater/desktop/figure"
	"highwater/publish/article"
)

// figureOpening is the work of opening one figure where the reader left it. It runs in the
// background, so it has its own copy of all that the window may change meanwhile.
type figureOpening struct {
	page          *page
	index         int
	options       article.Options
	look          figure.Look
	moment        moment
	levels, games map[string]string // as in the settings

	player *figure.Player
	// misfit says why the reader's game could not be opened. The player is then at its start.
	misfit error
}

func (a *App) openFigure(p *page, index int) {
	o := &figureOpening{page: p, index: index, moment: p.figures[index].moment,
		options: a.articleOptions(cmp.Or(p.doc.Lang(), p.lang)),
		look:    a.figureLook(figureWidthIn(cmp.Or(p.scroller.Box.W, wideFigure))),
		levels:  maps.Clone(a.settings.Levels)}
	o.options.TrustsTerms = p.path == ""
	if !p.figures[index].startsAfresh {
		o.games = maps.Clone(a.settings.Games)
	}
	a.load(o.run, func(err error) { a.placeFigure(o, err) })
}

func (o *figureOpening) run() error {
	live, err := o.page.doc.Open(o.index, o.options)
	if err != nil {
		return err
	}
	if scene := o.page.scene; scene != nil {
		o.player, err = scene.open(live, o.look)
	} else {
		o.player, err = figure.New(live, o.look, o.page.chapter != nil)
	}
	if err != nil {
		return err
	}
	if game := o.games[o.page.gameName(o.player)]; game != "" && !o.moment.isOwn {
		o.moment = moment{isOwn: true, game: game}
	}
	if o.moment.isOwn {
		o.misfit = o.moment.restore(o.player)
		if o.misfit == nil {
			return nil
		}
		if err := o.player.Restart(); err != nil {
			return err
		}
	}
	o.player.Resume(o.levels[o.player.Report.Lesson])
	return nil
}

// placeFigure puts the result of an opening into its page.
func (a *App) placeFigure(o *figureOpening, err error) {
	p, f := o.page, &o.page.figures[o.index]
	if cause, isFault := errors.AsType[*fault](err); isFault {
		a.stopFigure(f, cause)
	}
	f.problem = err
	if err != nil {
		return
	}
	defer a.guardFigure(f)
	if o.misfit != nil {
		a.system.Log(o.misfit.Error())
		a.notify(a.say("desktop.game-misfit", "error", o.misfit.Error()))
	}
	if o.misfit != nil || f.startsAfresh {
		delete(a.settings.Games, p.gameName(o.player))
	}
	f.player, f.moment, f.startsAfresh = o.player, momentOf(o.player), false
	if earlier := f.earlier; earlier != nil {
		f.earlier = nil
		f.player.TakeOver(earlier)
		f.hasOpenedSteps = f.player.HasOpenedSteps()
	}
	f.saved = o.levels[o.player.Report.Lesson]
	p.tieTerms(o.index, o.player.Live)
	p.noteSharedCues()
	if a.isTalking() && f.moment.isOwn && f == a.operatedFigure() {
		a.book.talk.fresh = false // the speaker goes on
	}
}
