package desktop

func (a *App) canPresent() bool { return a.screen == lessonScreen || a.screen == pageScreen }

func (a *App) toolbarHides() bool { return a.presenting && a.canPresent() }

func (a *App) presentAction() action {
	return action{label: a.say("desktop.present"), keys: "F5", on: a.presenting,
		run: func() { a.present(!a.presenting) }}
}

func (a *App) toggleFullscreen() {
	a.presenting = false
	a.system.SetFullscreen(!a.system.Fullscreen())
}

// present enters or leaves full screen without the toolbar.
func (a *App) present(on bool) {
	if on && !a.presenting {
		a.book.talk = talk{}
	}
	a.presenting, a.toolbarRevealed = on, false
	a.system.SetFullscreen(on)
	a.notify("")
	if on {
		a.panel.tab = ""
		a.closeDialog()
		a.notify(a.say("desktop.presenting"))
	}
}
