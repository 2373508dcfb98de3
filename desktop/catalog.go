package desktop

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/desktop/art"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// catalog is the search, on the start screen and in a dialog.
type catalog struct {
	query    field
	scroller scroll.Area
	results  []lessonsearch.Place
	tooLong  bool
}

func (c *catalog) searching() bool { return strings.TrimSpace(c.query.String()) != "" }

func (a *App) search(query string) {
	c := &a.catalog
	query = strings.TrimSpace(query)
	results, ok := builtinIndex().Search(query)
	// An author finds any lesson by its name, and their own by its title too.
	for _, l := range a.session.Status().Lessons {
		found := func(p lessonsearch.Place) bool { return p.Lesson == l.ID && p.Section == nil }
		isOwn := a.ownLessons[l.ID] != nil &&
			strings.Contains(strings.ToLower(l.ID+" "+l.Title), strings.ToLower(query))
		if (l.ID == query || isOwn) && !slices.ContainsFunc(results, found) {
			results = append(results, lessonsearch.Place{Lesson: l.ID})
		}
	}
	c.results, c.tooLong, c.scroller.Offset = results, !ok, 0
	a.controls.selected, a.controls.reveal = 1, true
}

func (a *App) findLesson(id string) (app.LessonItem, bool) {
	for _, l := range a.session.Status().Lessons {
		if l.ID == id {
			return l, true
		}
	}
	return app.LessonItem{}, false
}

func (c *column) searchField() {
	c.drawField(c.row(fieldHeight), &c.catalog.query, c.say("front.search"), c.kit.T.Words(14))
}

func (c *column) searchResults() {
	c.y += 6
	if c.catalog.tooLong {
		c.hint(c.say("front.search-long"))
	} else if len(c.catalog.results) == 0 {
		c.hint(c.say("front.nothing"))
	}
	var found []card
	for _, p := range c.catalog.results {
		found = append(found, c.resultCard(p))
	}
	c.cards("result", c.width, found)
}

func (a *App) resultCard(p lessonsearch.Place) card {
	l, _ := a.findLesson(p.Lesson)
	lang := string(a.lang())
	entry := card{title: p.Heading(a.texts, lang, l.Title),
		detail: cmp.Or(p.Summary.In(lang), l.Part), open: a.lessonOpener(p)}
	if p.Section != nil {
		entry.open = a.sectionOpener(p.Section)
	}
	return entry
}

type card struct {
	title, detail string
	note          string // under the detail
	accent, done  bool
	picture       *art.Picture // at the left; it may be nil
	open          func()
}

// The picture of a card, in points.
const cardPictureWidth, cardPictureMargin = 88, 5

func (a *App) lessonOpener(p lessonsearch.Place) func() {
	return func() {
		if l := a.libraryLesson(p.Lesson); l != nil && lessonsearch.HasScenes(l) {
			place := link.To(p.Lesson).WithOptional("variant", p.Variant).WithOptional("at", p.Stop)
			a.reportOpenError(a.openScene(place))
			return
		}
		a.leaveAnswer(p.Lesson)
		a.do("lesson " + p.Lesson)
		if p.Variant != "" {
			a.do("variant " + p.Variant)
		}
		if p.Stop != "" {
			a.do("seek stop=" + p.Stop)
		}
		a.show(lessonScreen)
	}
}

// cards draws a grid with as many columns of at least minWidth as fit.
func (c *column) cards(id string, minWidth float32, list []card) {
	const gap = 8
	columns := max(min(int((c.width+gap)/(minWidth+gap)), max(len(list), 2)), 1)
	width := (c.width+gap)/float32(columns) - gap
	for row := range slices.Chunk(list, columns) {
		var height float32
		for _, entry := range row {
			height = max(height, c.cardText(entry, draw.B(0, 0, width, 0), draw.Box{}))
		}
		top := c.row(height + gap).Y
		for i, entry := range row {
			c.card(id+"/"+strconv.Itoa(len(c.controls.choices)), entry,
				draw.B(c.x+float32(i)*(width+gap), top, width, height))
		}
	}
}

func (c *column) card(id string, entry card, b draw.Box) {
	t := c.kit.T
	style := draw.Fill(t.Card).Edged(t.Line, 1)
	if entry.accent {
		style = draw.Fill(t.Panel).Edged(t.Wood, 1.4)
	}
	if c.choice(b, id, entry.title, entry.open) {
		style = style.Edged(t.Focus, 2)
	}
	if !c.visible(b) {
		return
	}
	c.kit.Rect(b, style.Round(9))
	if entry.picture != nil {
		picture, _ := b.Inset(cardPictureMargin).CutLeft(cardPictureWidth-cardPictureMargin, 0)
		entry.picture.Draw(c.kit, picture, cardPictureMargin)
	}
	c.cardText(entry, b, c.view)
	mark := draw.B(b.Right()-25, b.Y+11, 18, 18)
	if entry.done {
		c.kit.Icon(ui.Check, mark.Mid(), 13, t.Live.Edge)
	}
}

// cardText draws the part of a card's text that is in view, and returns the card's height.
func (a *App) cardText(entry card, b, view draw.Box) float32 {
	text := column{App: a, x: b.X + 12, y: b.Y + 10, width: b.W - 40, view: view}
	if entry.picture != nil {
		text.x, text.width = text.x+cardPictureWidth, text.width-cardPictureWidth+cardPictureMargin
	}
	if entry.detail == "" {
		text.rich(entry.title, a.kit.T.Words(14))
	} else {
		text.rich(entry.title, a.kit.T.Words(theme.Lead).Bold())
		text.y -= 5
		text.hint(entry.detail)
	}
	if entry.note != "" {
		text.y -= 5
		text.rich(entry.note, a.kit.T.Words(theme.Small).Bold().In(a.kit.T.Mute))
	}
	return text.y - b.Y + 2
}
