package desktop

import (
	"runtime/debug"

	"highwater/viz/theme"
)

// guardLesson is deferred wherever the window enters the app. After a panic it replaces the lesson
// player, whose state can no longer be trusted, and offers the place that was last saved.
func (a *App) guardLesson() {
	cause := recover()
	if cause == nil {
		return
	}
	stopped := &fault{cause: cause, stack: debug.Stack()}
	a.system.Log(stopped.Error())
	a.session, a.started = builtin(a.newSession()), false
	a.ownLessons, a.pointer = map[string]*lessonFile{}, pointer{}
	a.history = newHistory()
	a.present(false)
	a.showStart()
	a.setDialog(&dialog{title: a.say("desktop.stopped"), submit: a.closeDialog,
		body: func(c *column) {
			c.verbatim(a.say("embed.died"), c.kit.T.Words(theme.Lead))
			c.y += controlsGap
			c.buttons(action{label: a.say("embed.died-go-on"), run: a.resume, on: true,
				off: a.settings.Place.Link == ""},
				action{label: a.say("ui.close"), run: a.closeDialog},
				action{label: a.say("front.copy"), run: func() { a.Copy(stopped.Error()) }})
		}})
}
