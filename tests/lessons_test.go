package tests

import (
	"slices"
	"testing"

	"highwater/tests/support/suite"
	"highwater/viz/app"
)

// lessonSessions has a lesson in the two front ends. All its checks use these sessions, which
// keep the runs that they have played and the scenes that they have laid out.
type lessonSessions struct {
	name string
	// window draws everything, and canvas only the stage of a page.
	window, canvas *app.Session
}

// reset returns both sessions to the lesson's first stop and to the default settings.
func (l lessonSessions) reset(t *testing.T) {
	for _, s := range []*app.Session{l.window, l.canvas} {
		s.System(false, false)
		say(t, s, "lang en", "theme auto", "motion auto", "ui player", "picture subject",
			"lesson "+l.name)
	}
}

type lessonCheck struct {
	name string
	run  func(*testing.T, lessonSessions)
}

// TestEveryLesson runs the checks of whole lessons. -run 'EveryLesson/^NAME$' selects one lesson,
// and a further /CHECK one of its checks.
func TestEveryLesson(t *testing.T) {
	golden := goldenFiles{words: keep(t, "words"), digests: keep(t, "digests")}
	checks := slices.Concat([]lessonCheck{
		{"LayoutAndGoldenFiles", golden.checkLayout},
		{"ActorsAndLogsKeepTheirPlacesWithinAScene", checkPlaces},
		{"TasksNeedThoughtAndCanBeSolved", checkTasks},
	}, fullLessonChecks)
	for _, name := range suite.Lessons() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := lessonSessions{name: name, window: session(t, app.Options{Start: name})}
			l.canvas = session(t,
				app.Options{Start: name, Chrome: app.Canvas, SharesWith: l.window})
			for _, check := range checks {
				t.Run(check.name, func(t *testing.T) {
					l.reset(t)
					check.run(t, l)
				})
			}
		})
	}
}
