package desktop

import (
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/ui"
)

func (a *App) menuAnchor() draw.Pt { return draw.P(a.layout.window.W, toolbarHeight) }

func (a *App) showMainMenu() {
	a.showMenu(a.say("desktop.menu"), a.menuAnchor(), a.mainMenu())
}

// submenu is a menu item that replaces the menu with another list.
func (a *App) submenu(title string, items func() []action) action {
	return action{label: title, icon: ui.Right, run: func() {
		list := append([]action{{label: "← " + a.say("desktop.menu"), run: a.showMainMenu}},
			items()...)
		if len(list) > 1 {
			list[1].apart = true
		}
		a.showMenu(title, a.menuAnchor(), list)
	}}
}

func (a *App) mainMenu() []action {
	var items []action
	if a.screen != startScreen {
		items = append(items, action{label: a.say("desktop.home"), run: a.showStart})
	}
	items = append(items, a.submenu(a.say("desktop.file"), a.fileMenu),
		a.submenu(a.say("desktop.view"), a.viewMenu))
	items = append(items, a.answerTools()...)
	switch a.screen {
	case startScreen, answerScreen:
		return items
	case pageScreen:
		return append(items, a.contentsAction(),
			action{label: a.say("front.terms"), run: a.showGlossary},
			action{label: a.say("ui.keys"), run: a.showKeys})
	case filesScreen:
		return append(items, a.inspectorTools()...)
	}
	items = append(items, a.submenu(a.say("front.lesson"), a.lessonMenu),
		action{label: a.say("page.contents") + "…", keys: "L", run: a.showContents})
	if a.session.Status().History != nil {
		items = append(items, a.linesAction(), a.examplesAction())
	}
	return append(append(items, a.panelActions()...),
		action{label: a.say("front.differences"), run: a.showDifferences, apart: true},
		action{label: a.say("front.terms"), run: a.showGlossary},
		action{label: a.say("ui.keys"), keys: "?", run: a.showKeys})
}

func (a *App) languageActions() []action {
	lang := a.session.Status().Lang
	return []action{
		{label: "English", on: lang == "en", run: a.restyle("lang en"), apart: true},
		{label: "Русский", on: lang == "ru", run: a.restyle("lang ru")},
	}
}

func (a *App) fileMenu() []action {
	items := []action{
		{label: a.say("desktop.open-file") + "…", keys: "Ctrl O",
			run: func() { a.chooseAndOpen(OpenFile) }},
		{label: a.say("desktop.open-folder") + "…", keys: "Ctrl Shift O",
			run: func() { a.chooseAndOpen(OpenFolder) }},
		{label: a.say("desktop.open-link") + "…", keys: "Ctrl L", run: a.showOpenLink},
		{label: a.say("front.sandbox-open"), run: a.openSandbox},
	}
	if a.hasLink() {
		items = append(items,
			action{label: a.say("desktop.copy-link"), keys: "Ctrl C", run: a.copyLink, apart: true})
	}
	quit := action{label: a.say("desktop.quit"), keys: "Ctrl Q", run: a.quit, apart: true}
	if a.screen != lessonScreen {
		return append(items, quit)
	}
	items = append(items, action{label: a.say("page.share") + "…", run: a.showShare})
	if a.session.Status().Incident != nil {
		items = append(items, action{label: a.say("page.incident-copy"), run: a.copyReport})
	}
	return append(append(items, a.pictureActions()...), quit)
}

func (a *App) viewMenu() []action {
	status := a.session.Status()
	resize := func(percent int) func() { return func() { a.setTextSize(percent) } }
	size := a.settings.TextSize
	items := []action{
		a.presentAction(),
		{label: a.say("desktop.fullscreen"), keys: "F11", on: a.system.Fullscreen(),
			run: a.toggleFullscreen},
		{label: a.say("desktop.blank"), keys: "B", run: func() { a.blank = true }},
		{label: a.say("desktop.larger"), keys: "Ctrl +", run: resize(size + textSizeStep),
			apart: true},
		{label: a.say("desktop.smaller"), keys: "Ctrl −", run: resize(size - textSizeStep)},
		{label: a.say("desktop.normal-size"), keys: "Ctrl 0", run: resize(100)},
	}
	for i, name := range themes {
		items = append(items, action{label: a.say("desktop.theme-" + name), apart: i == 0,
			on: status.Theme == name, run: a.restyle("theme " + name)})
	}
	motion := "motion none"
	if status.Reduced {
		motion = "motion full"
	}
	items = append(items, action{label: a.say("page.motion"), on: !status.Reduced,
		run: a.restyle(motion), apart: true})
	return append(items, a.languageActions()...)
}

// lessonMenu includes what the player leaves out in a small window or with large text.
func (a *App) lessonMenu() []action {
	status := a.session.Status()
	var items []action
	if status.CanUndo {
		items = append(items, action{label: a.say("ui.undo"), run: a.command("undo")})
	}
	if f := status.Form; isSliderValue(f) {
		items = append(items, action{label: f.Title + "…", run: a.showOwnValue, apart: true})
	}
	if status.History != nil {
		return append(items, a.examplesAction())
	}
	if status.Incident != nil {
		return append(items, action{label: a.say("menu.scenarios") + "…",
			run: a.command("menu * scenarios"), apart: true})
	}
	for i, v := range status.Variants {
		items = append(items,
			action{label: font.Plain(v.Label), on: v.On, run: a.command(v.Line), apart: i == 0})
	}
	for _, group := range status.Choices {
		if group.ID == "" {
			continue // the variants
		}
		for i, c := range group.Options {
			items = append(items, action{label: group.Label + ": " + c.Label, on: c.On,
				run: a.command(c.Line), apart: i == 0})
		}
	}
	if c := status.Beside; c != nil {
		items = append(items, action{label: c.Label, on: c.On, run: a.command(c.Line), apart: true})
	}
	return items
}

// restyle returns a function that changes the language, theme or motion everywhere.
func (a *App) restyle(command string) func() {
	return func() {
		a.do(command)
		a.styleInspector()
	}
}

func (a *App) setTextSize(percent int) {
	a.settings.TextSize = min(max(percent, minTextSize), maxTextSize)
	a.notify(a.say("desktop.text-size", "n", a.settings.TextSize))
}
