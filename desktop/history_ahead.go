package desktop

import (
	"iter"
	"time"

	"highwater/book/lesson"
	"highwater/viz/app"
	"highwater/viz/theme"
)

// playingAhead is a history that is simulated in pieces, between which the window takes input. It
// goes on for as long as its dialog is open.
type playingAhead struct {
	text     string
	next     func() (progress string, goesOn bool)
	stop     func()
	then     func() error
	progress string
	dialog   *dialog // nil during the first piece
}

// Most histories end within the first piece, and so show no progress.
var firstPiece, laterPiece = 250 * time.Millisecond, 40 * time.Millisecond

// playAhead calls then once a history would open without a wait, unless the reader stops it. It
// returns the error of then if that is at once, as it is for a source without a text.
func (a *App) playAhead(src app.Source, then func() error) error {
	a.endAhead()
	if src.Text == "" || a.history.isRequired {
		return then()
	}
	p := &playingAhead{text: src.Text, then: then}
	p.next, p.stop = iter.Pull(a.session.PlayAhead(src))
	if p.advance(firstPiece) {
		return then()
	}
	p.dialog = &dialog{title: a.say("desktop.history-long"), submit: a.closeDialog,
		body: func(c *column) {
			c.verbatim(p.progress, c.kit.T.Words(theme.Lead))
			c.y += controlsGap
			c.buttons(action{label: a.say("page.history-stop"), run: a.closeDialog})
		}}
	a.history.ahead = p
	a.setDialog(p.dialog)
	return nil
}

// advance plays for about as long as it is given, and reports whether the history has ended.
func (p *playingAhead) advance(length time.Duration) (hasEnded bool) {
	for end := time.Now().Add(length); ; {
		progress, goesOn := p.next()
		if !goesOn {
			return true
		}
		p.progress = progress
		if !time.Now().Before(end) {
			return false
		}
	}
}

func (a *App) playPiece(length time.Duration) {
	p := a.history.ahead
	a.dirty = true
	switch {
	case a.dialog == nil: // the reader has stopped it, and may want to shorten it
		a.endAhead()
		a.setLines(lesson.Normalize([]byte(p.text)))
		if a.needHistory() {
			a.history.isStopped = true
			a.editLines()
		}
	case a.dialog != p.dialog:
		a.endAhead()
	case p.advance(length):
		a.endAhead()
		a.reportOpenError(p.then())
	}
}

// endAhead drops the history that is being played, if there is one.
func (a *App) endAhead() {
	if p := a.history.ahead; p != nil {
		p.stop()
		a.history.ahead = nil
		if a.dialog == p.dialog {
			a.closeDialog()
		}
	}
}
