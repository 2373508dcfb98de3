package desktop

import (
	"path/filepath"
	"strings"

	"highwater/viz/theme"
)

func (a *App) inspect(paths []string) {
	if a.opening {
		a.notify(a.say("desktop.still-opening"))
		return
	}
	var current Inspector
	if a.screen == filesScreen {
		current = a.inspector
	}
	a.opening = true
	lang := a.session.Status().Lang
	a.background(a.say("desktop.opening", "name", filepath.Base(paths[0])), func() func() {
		opened, err := a.system.Inspect(current, lang, paths)
		return func() {
			a.opening = false
			a.reportOpenError(err)
			if err != nil {
				return
			}
			if opened != a.inspector {
				a.closeInspector()
			}
			a.inspector = opened
			a.styleInspector()
			a.show(filesScreen)
		}
	})
}

func (a *App) styleInspector() {
	if a.inspector == nil {
		return
	}
	status := a.session.Status()
	for _, command := range []string{"lang " + status.Lang, "theme " + status.ThemeName} {
		if err := a.inspector.Do(command); err != nil {
			a.notify(err.Error())
		}
	}
}

func (a *App) closeInspector() {
	if a.inspector == nil {
		return
	}
	if err := a.inspector.Close(); err != nil {
		a.system.Log(err.Error())
	}
	a.inspector = nil
}

// inspectorTools are the toolbar's buttons while Kafka files are shown.
func (a *App) inspectorTools() []action {
	return []action{
		{label: a.say("front.own-find") + "…", run: a.showFind},
		{label: a.say("front.own-settings") + "…", run: a.showTopicSettings},
	}
}

func (a *App) showFind() {
	var query field
	find := func() {
		a.closeDialog()
		_ = a.inspector.Do("find " + query.String()) // the inspector displays its own error
	}
	a.setDialog(&dialog{title: a.say("front.own-find"), field: &query, submit: find,
		body: func(c *column) {
			a.drawField(c.row(fieldHeight), &query, a.say("front.own-ask"), c.kit.T.Data(14))
			c.y += 6
			c.buttons(action{label: a.say("front.own-find"), run: find, on: true})
		}})
}

// showTopicSettings collects the configs for the compaction preview, typed or pasted.
func (a *App) showTopicSettings() {
	var input field
	var lines string
	var problem error
	add := func(text string) {
		lines = strings.TrimSpace(lines + "\n" + input.String() + text)
		input.set("")
	}
	apply := func() {
		add("")
		problem = a.inspector.Do("settings " + lines)
		if problem == nil {
			problem = a.inspector.Do("tab clean")
		}
		if problem == nil {
			a.closeDialog()
		}
	}
	a.setDialog(&dialog{title: a.say("front.own-settings"), field: &input, paste: add,
		submit: func() { add("") },
		header: func(c *column) {
			c.hint(a.say("front.own-paste"))
			a.drawField(c.row(fieldHeight), &input, "cleanup.policy=compact", c.kit.T.Data(14))
			c.y += 6
			c.buttons(action{label: a.say("front.own-apply"), run: apply, on: true},
				action{label: a.say("desktop.paste"), run: a.paste},
				action{label: a.say("desktop.clear"), run: a.showTopicSettings})
		},
		body: func(c *column) {
			words := c.kit.T.Data(theme.Small)
			if problem != nil {
				c.verbatim(problem.Error(), words.In(c.kit.T.Gone.Edge))
			}
			c.verbatim(lines, words)
		}})
}
