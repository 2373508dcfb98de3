package desktop

import (
	"highwater/internal/course"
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

// showRoute opens a route's chapter. One without a chapter has only the list of lessons.
func (a *App) showRoute(id string) {
	if r := course.Builtin().Find(id); r.IsChapter {
		a.chapterOpener(r, continueAnchor)()
	} else {
		a.showLessonList()
	}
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
	if name > 0 && a.clickable(area, "place", place.Title, func() { a.showRoute(place.ID) }) {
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

// linkedChapter returns the route whose page an address names, or nil.
func linkedChapter(link string) *course.Route {
	if m := bookAddress.FindStringSubmatch(link); m != nil {
		return course.Builtin().Find(m[2])
	}
	return nil
}
