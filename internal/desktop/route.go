package desktop

import (
	"strconv"
	"strings"

	"highwater/internal/course"
	"highwater/internal/course/lessonsearch"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// recordVisit adds what the learner has seen of the lesson on screen to the saved progress.
func (a *App) recordVisit() {
	if a.started {
		status := a.session.Status()
		a.settings.Record(status.Lesson, status.Visit)
	}
}

// follow returns a function that opens a link.
func (a *App) follow(link string) func() {
	return func() { a.reportOpenError(a.openLink(link)) }
}

func (a *App) progressText(r *course.Route) string {
	all := len(r.Required())
	return a.say("route.progress", "n", all-len(a.settings.Remaining(r)), "of", all)
}

func (a *App) routeCard(r *course.Route) card {
	return card{title: a.say(r.TitleKey()), open: func() { a.showRoute(r) },
		still:  func() *app.Session { return a.still(stillKey{stop: r.Picture}) },
		detail: a.say(r.AboutKey()) + " *" + a.progressText(r) + "*",
		done:   len(a.settings.Remaining(r)) == 0}
}

// continuation leads to the first lesson of a route that is not completed, or to the next chapter.
func (a *App) continuation(r *course.Route) action {
	left, next := a.settings.Remaining(r), course.Builtin().After(r)
	switch {
	case len(left) == 0 && next != nil:
		return action{label: a.say("route.next", "title", a.say(next.TitleKey())),
			run: a.continuation(next).run}
	case len(left) == 0 || len(left) == len(r.Required()):
		return action{label: a.say("route.start"), run: a.follow(r.Link(r.Required()[0]))}
	}
	return action{label: a.say("route.continue"), run: a.follow(r.Link(left[0]))}
}

// showRoute lists a route's lessons with the learner's progress.
func (a *App) showRoute(r *course.Route) {
	a.setDialog(&dialog{title: a.say(r.TitleKey()), body: func(c *column) {
		c.hint(c.say(r.AboutKey()))
		next := c.continuation(r)
		list := []card{{title: next.label, detail: c.progressText(r), open: next.run, accent: true}}
		for _, id := range r.Assumes {
			if first := course.Builtin().Find(id); len(c.settings.Remaining(first)) > 0 {
				list = append(list, card{open: func() { c.showRoute(first) },
					title: c.say("route.assumes", "title", c.say(first.TitleKey()))})
			}
		}
		c.cards("route", c.width/2-8, list)
		list = nil
		number := 0
		for _, l := range r.Lessons {
			if l.Absorbed || l.Prerequisite {
				continue
			}
			entry := c.lessonCard(lessonsearch.Place{Lesson: l.ID})
			entry.open, entry.optional = c.follow(r.Link(l.ID)), l.Optional
			if !l.Optional {
				number++
				entry.title = strconv.Itoa(number) + ". " + entry.title
			}
			list = append(list, entry)
		}
		c.cards("route", c.width, list)
	}})
}

// drawPlace draws the route, a mark for each of its lessons and the position, as far as they fit
// beside a title of the given width. It returns the room that is left.
func (a *App) drawPlace(b draw.Box, place *course.Place, titleWidth float32) draw.Box {
	const pitch, radius, gap = 10, 3.5, 10
	t, current := a.kit.T, a.session.Status().Lesson
	words := t.Words(theme.Body).In(t.Mute)
	name, marks := words.Width(place.Title)+gap, float32(len(place.Lessons)*pitch+gap)
	position := words.Width(place.Position) + 2*gap
	if name+marks+position+titleWidth > b.W {
		name = 0
	}
	if marks+position+titleWidth > b.W {
		marks = 0
	}
	area, rest := b.CutLeft(name+marks+position, 0)
	if name > 0 && a.clickable(area, "place", place.Title,
		func() { a.showRoute(course.Builtin().Find(place.ID)) }) {
		words = words.In(t.Ink)
	}
	if name > 0 {
		a.kit.TextIn(area, place.Title, words)
	}
	for i, id := range place.Lessons {
		style := draw.Edge(t.Mute.Fade(0.5), 1)
		if a.settings.Done(id) {
			style = draw.Fill(t.Live.Edge)
		}
		if id == current {
			style = draw.Fill(t.Ink)
		}
		if marks > 0 {
			a.kit.Circle(draw.P(b.X+name+float32(i*pitch)+radius, b.Mid().Y), radius, style)
		}
	}
	_, area = area.CutLeft(name+marks, 0)
	a.kit.TextIn(area, place.Position, words)
	return rest
}

// optionalActions open the lessons that Next skips.
func (a *App) optionalActions() (list []action) {
	if place := a.session.Status().Route; place != nil {
		for _, step := range place.Optional {
			list = append(list, action{label: step.Label, run: a.command(step.Line)})
		}
	}
	return list
}

// linkedChapter returns the route whose page a site's address names, or nil.
func linkedChapter(link string) *course.Route {
	path, _, _ := strings.Cut(link, "#")
	for _, r := range course.Builtin() {
		if strings.HasSuffix(path, "/articles/"+r.ID+"/") ||
			strings.HasSuffix(path, "/routes/"+r.ID+"/") {
			return r
		}
	}
	return nil
}
