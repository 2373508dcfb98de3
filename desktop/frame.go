package desktop

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

const toolbarHeight, footerHeight = 44, 20

// The smallest layout, in points. Text is enlarged only as far as this still fits.
const minWidth, minHeight = 320, 400

// In a narrower window the lines and the picture take turns.
const linesBesideFrom = 900

// A presentation is laid out in this size, and enlarged as a whole to fill the screen.
const slideWidth, slideHeight = 1024, 576

// layout divides the window. Its boxes are in points before zoom is applied.
type layout struct {
	zoom                   float32
	window, content, panel draw.Box
	// form has the sheet. With formInColumn, it takes the place of the content's column.
	form         draw.Box
	formInColumn bool
	// footer has the notices of a presentation, so that they cover nothing.
	footer draw.Box
}

func (a *App) arrange(w, h float32) layout {
	zoom := float32(a.settings.TextSize) / 100
	if a.toolbarHides() {
		zoom *= max(1, min(w/slideWidth, h/slideHeight))
	}
	l := layout{zoom: min(zoom, max(1, min(w/minWidth, h/minHeight)))}
	l.window = draw.B(0, 0, w/l.zoom, h/l.zoom)
	l.content = l.window
	if a.toolbarHides() {
		l.footer, l.content = l.window.CutBottom(footerHeight, 0)
	} else {
		_, l.content = l.window.CutTop(toolbarHeight, 0)
	}
	switch {
	case !a.panelVisible():
	case a.panel.tab == historyTab && l.window.W >= linesBesideFrom:
		l.panel, l.content = l.content.CutLeft(min(max(l.window.W*0.28, 300), 440), 0)
	case a.panel.tab == historyTab:
		l.panel, l.content = l.content, draw.Box{}
	case l.window.W >= 700:
		l.panel, l.content = l.content.CutRight(min(max(l.window.W*0.32, 330), 520), 0)
	case l.window.H >= 740:
		l.panel, l.content = l.content.CutBottom(l.window.H*0.38, 0)
	default:
		l.panel, l.content = l.content, draw.Box{}
	}
	a.placeForm(&l)
	return l
}

// Frame draws the window. It returns the same pointer until the picture changes.
func (a *App) Frame(w, h float32) *draw.Frame {
	if f := a.guardedFrame(w, h); f != nil {
		return f
	}
	return a.compose(w, h)
}

// guardedFrame is nil if the lesson player has just stopped.
func (a *App) guardedFrame(w, h float32) *draw.Frame {
	defer a.guardLesson()
	return a.compose(w, h)
}

func (a *App) compose(w, h float32) *draw.Frame {
	a.followHistory()
	l := a.arrange(w, h)
	if a.history.yields && a.panel.tab == historyTab && l.content.Empty() {
		a.panel.tab = ""
		l = a.arrange(w, h)
	}
	a.session.HideHeader(true)
	a.session.Present(a.toolbarHides())
	a.followLanguage()
	a.followCluster()
	var inner *draw.Frame
	if content := a.content(); content != nil && !l.content.Empty() {
		inner = content.Frame(l.content.W, l.content.H)
	}
	if l.formInColumn {
		l.form = a.session.Column().Box.Shift(l.content.X, l.content.Y)
	}
	if a.panelVisible() {
		a.refreshPanel()
	}
	if !a.dirty && l == a.layout && inner == a.inner {
		return &a.frames[a.front]
	}
	a.layout, a.inner, a.front = l, inner, 1-a.front
	a.build(w, h)
	if a.dirty { // a list scrolled once it knew its height
		a.build(w, h)
	}
	return &a.frames[a.front]
}

func (a *App) build(w, h float32) {
	colours, _ := theme.Named(a.session.Status().ThemeName)
	frame := &a.frames[a.front]
	a.dirty = false
	a.controls.reset()
	if a.blank {
		frame.Reset(w, h, draw.Hex(0))
		return
	}
	frame.Reset(w, h, colours.Paper)
	a.kit = ui.Kit{Pen: draw.On(frame), T: colours}
	a.kit.Scaled(draw.Pt{}, a.layout.zoom, func() {
		if a.inner != nil {
			draw.Nest(frame, a.inner, a.layout.content, a.layout.form)
		}
		a.kit.At(draw.UI, func() {
			if a.screen == startScreen {
				a.drawStart(a.layout.content)
			}
			if a.screen == pageScreen {
				a.drawPage(a.layout.content)
			}
			if s := a.sheet(); s != nil && !a.layout.form.Empty() {
				a.drawSheet(s, a.layout.form)
			}
			if a.panelVisible() {
				a.drawPanel(a.layout.panel)
			}
		})
		a.kit.At(draw.Over, func() {
			a.drawToolbar()
			a.drawFocus()
			a.drawDialog()
			a.drawNotice()
		})
	})
	a.kit.Done()
}
