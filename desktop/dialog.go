package desktop

import (
	"time"

	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// dialog is a modal box or, with an anchor, a drop-down menu.
type dialog struct {
	title  string
	anchor draw.Pt
	header func(*column) // stays in place while the body scrolls; may be nil
	body   func(*column)
	field  *field            // has the keyboard; may be nil
	submit func()            // what Enter does; may be nil
	paste  func(text string) // takes pasted text instead of the field; may be nil
	// pasteFile is like paste, but takes the text unchanged and at any length.
	pasteFile func(text string)
	// key gets every key first, and reports whether it used it; may be nil.
	key  func(chord string) bool
	wide bool

	scroller scroll.Area
	height   float32 // needed by the content in the last frame
}

func (d *dialog) isMenu() bool { return d.anchor != draw.Pt{} }

func (a *App) setDialog(d *dialog) { a.dialog, a.controls.selected, a.dirty = d, 0, true }

func (a *App) closeDialog() { a.setDialog(nil) }

const menuWidth, wideMenuWidth = 360, 480

func (a *App) drawDialog() {
	d, k, window := a.dialog, a.kit, a.layout.window
	if d == nil {
		return
	}
	a.controls.choices = nil
	isMenu := d.isMenu()
	b, outside := draw.B(0, window.H*0.08, min(680, window.W-16), window.H*0.86), window
	if d.wide {
		b.W = min(920, window.W-16)
	}
	b.X = (window.W - b.W) / 2
	if isMenu {
		top := min(d.anchor.Y, window.H-leastMenuHeight) // the window may have shrunk since
		width := float32(menuWidth)
		if d.wide {
			width = wideMenuWidth
		}
		b = draw.B(0, top, min(width, b.W), window.H-top-8)
		b.X = min(d.anchor.X, window.W-b.W-8)
		_, outside = window.CutTop(toolbarHeight, 0)
	} else {
		k.Rect(window, draw.Fill(draw.Hex(0).Fade(0.4)))
	}
	if d.height > 0 {
		b.H = min(b.H, d.height)
	}
	a.register(outside, "outside", "", control{click: a.closeDialog})
	a.register(b, "dialog", "", control{})
	k.Glow(b, 12, 16, k.T.Shade)
	k.Rect(b, draw.Fill(k.T.Paper).Edged(k.T.Line, 1).Round(12))
	const margin = 10
	top := &column{App: a, x: b.X + scrollBarWidth, y: b.Y + margin,
		width: b.W - 2*scrollBarWidth, view: window}
	if !isMenu {
		a.titleBar(top.row(buttonHeight), "dialog", d.title, a.closeDialog)
		top.y += 6
	}
	if d.header != nil {
		d.header(top)
		top.y += 6
	}
	body := draw.B(b.X, top.y, b.W, max(b.Bottom()-margin-top.y, 2))
	height := top.y - b.Y + a.scroll("dialog", &d.scroller, body, d.body) + margin
	if max(height-d.height, d.height-height) > 0.5 {
		d.height, a.dirty = height, true
	}
}

func (a *App) showMenu(title string, at draw.Pt, items []action) {
	if a.dialog != nil && a.dialog.anchor == at {
		a.closeDialog()
		return
	}
	a.setDialog(&dialog{title: title, anchor: at, body: func(c *column) {
		for i, item := range items {
			if item.apart && i > 0 {
				c.kit.Rect(c.row(9).Pad(0, 4), draw.Fill(c.kit.T.Line))
			}
			run := item.run
			item.run = func() {
				a.closeDialog()
				run()
			}
			c.menuItem(item)
		}
	}})
}

func (c *column) menuItem(item action) {
	b, t := c.row(28), c.kit.T
	if c.choice(b, "item/"+item.label, item.label, item.run) {
		c.highlight(b)
	}
	if !c.visible(b) {
		return
	}
	mark, label := b.CutLeft(26, 0)
	if item.on {
		c.kit.Icon(ui.Check, mark.Mid(), 12, t.Ink)
	}
	if item.icon != ui.NoIcon {
		c.kit.Icon(item.icon, draw.P(b.Right()-14, b.Mid().Y), 10, t.Mute)
	}
	keys := t.Words(theme.Small).In(t.Mute).At(draw.End)
	label.W -= 16 + c.kit.TextIn(b.Pad(8, 0), item.keys, keys)
	c.kit.TextIn(label, item.label, t.Words(theme.Body))
}

// showError reports a failure in the window and on the terminal.
func (a *App) showError(title string, err error) {
	a.system.Log(err.Error())
	a.setDialog(&dialog{title: title, submit: a.closeDialog, body: func(c *column) {
		c.verbatim(err.Error(), c.kit.T.Data(theme.Body).In(c.kit.T.Gone.Edge))
		c.y += 8
		c.buttons(action{label: a.say("ui.close"), run: a.closeDialog, on: true},
			action{label: a.say("front.copy"), run: func() { a.Copy(err.Error()) }})
	}})
}

// notice is a message that disappears by itself.
type notice struct {
	text  string
	until time.Time
}

func (a *App) notify(text string) {
	reading := 2*time.Second + time.Duration(len([]rune(text)))*50*time.Millisecond
	a.notice, a.dirty = notice{text, time.Now().Add(reading)}, true
}

func (a *App) drawNotice() {
	const overTransport = 68 // it must not cover Next
	if a.notice.text == "" {
		return
	}
	t, window := a.kit.T, a.layout.window
	if footer := a.layout.footer; !footer.Empty() {
		a.kit.TextIn(footer, a.notice.text, t.Words(theme.Small).In(t.Mute).At(draw.Middle))
		return
	}
	w := t.Words(theme.Body).In(t.Paper)
	width := min(w.Width(a.notice.text)+4, window.W-48, 640)
	height := float32(len(wrap(a.notice.text, w, width))) * theme.Leading(w.Px)
	b := draw.B((window.W-width)/2, window.H-height-overTransport, width, height)
	a.kit.Rect(b.Pad(-14, -10), draw.Fill(t.Ink).Round(10))
	a.clickable(b.Pad(-14, -10), "notice", a.notice.text, func() { a.notify("") })
	(&column{App: a, x: b.X, y: b.Y, width: width, view: window}).verbatim(a.notice.text, w)
}

// leastMenuHeight is the room that a menu keeps above the bottom of the window.
const leastMenuHeight = 150
