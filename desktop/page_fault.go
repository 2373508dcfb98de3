package desktop

import (
	"fmt"
	"runtime/debug"

	"highwater/publish/article"
)

// fault is a panic that a figure or a lesson has caused. It stops only that, and leaves the window
// open. Its stack always goes to the terminal.
type fault struct {
	cause any
	stack []byte
}

func (f *fault) Error() string { return fmt.Sprintf("panic: %v\n\n%s", f.cause, f.stack) }

// contain returns the panic of some work as a *fault, or else the work's own error.
func contain(work func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = &fault{cause: cause, stack: debug.Stack()}
		}
	}()
	return work()
}

// guardFigure is deferred by the code that plays or draws a figure.
func (a *App) guardFigure(f *pageFigure) {
	if cause := recover(); cause != nil {
		a.stopFigure(f, &fault{cause: cause, stack: debug.Stack()})
	}
}

// guardInput is deferred by the handlers of the pointer and the keys. A panic goes on if the reader
// was operating no figure.
func (a *App) guardInput() {
	f := a.operatedFigure()
	if f == nil {
		return
	}
	if cause := recover(); cause != nil {
		a.pointer.pressed = ""
		a.stopFigure(f, &fault{cause: cause, stack: debug.Stack()})
	}
}

// operate notes that the input goes to a figure, though not through one of its controls.
func (p *page) operate(index int) { p.hand.operated = figureView{index: index}.id("") }

// operatedFigure is the one that the reader's input goes to, or nil.
func (a *App) operatedFigure() *pageFigure {
	p, t := a.shownPage(), &a.book.talk
	switch {
	case p == nil:
		return nil
	case a.isTalking() && len(t.slides) > 0 && t.slides[t.at].Kind == article.FigureBlock:
		return &p.figures[t.slides[t.at].Figure]
	}
	return p.figureOf(p.hand.operated)
}

// stopFigure drops a player whose state can no longer be trusted. The figure's moment is still the
// one from before the fault.
func (a *App) stopFigure(f *pageFigure, cause *fault) {
	a.system.Log(cause.Error())
	if f.player != nil && f == a.operatedFigure() {
		a.closeDialog() // its menu
	}
	f.player, f.problem, a.dirty = nil, cause, true
}

// recovery stands in the place of a figure that has stopped, as web/embed/recovery.js does. The
// reader's moves may lead to the same fault again, so there is also a way without them.
func (c pageColumn) recovery(index int) {
	f := &c.page.figures[index]
	reopen := func() { f.problem, c.page.checked = nil, false }
	afresh := func() {
		f.moment, f.startsAfresh = moment{}, true
		reopen()
	}
	offer := func(c pageColumn, key string, press func()) {
		stop := pageStop{id: figureView{index: index}.id(key), label: c.say(key), press: press}
		c.y += controlsGap
		c.option(stop, option{text: stop.label})
	}
	c.px = smallProseSize
	f.box = c.onCard(c.kit.T.Panel, func(inner pageColumn) {
		inner.marked(c.say("embed.died"), c.px)
		if f.moment.isOwn {
			offer(inner, "embed.died-go-on", reopen)
		}
		offer(inner, "embed.died-afresh", afresh)
	})
}
