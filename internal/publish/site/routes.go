package site

import (
	"fmt"
	"html/template"
	"path"
	"slices"
	"strings"

	"highwater/internal/course"
	"highwater/internal/course/lessonsearch"
)

// reviewDir holds the routes' end pages, as LANG/routes/ID/.
const reviewDir = "routes"

// routeCard is a route on the front page.
type routeCard struct {
	*course.Route
	Start   string // its beginning, relative to the root of the site
	Review  string
	Before  []*course.Route // the routes that it assumes
	Entries []routeEntry
}

type routeEntry struct {
	course.Lesson
	summary
}

func reviewPath(lang string, r *course.Route) string {
	return path.Join(lang, reviewDir, r.ID) + "/"
}

func reviewPages(base sheet) (pages []string) {
	for _, r := range course.Builtin() {
		pages = append(pages, reviewPath(base.Lang, r)+"index.html")
	}
	return pages
}

func lessonPath(lang string, r *course.Route, lesson string) string {
	return path.Join(lang, lesson) + "/#route=" + r.ID
}

func startPath(lang string, r *course.Route) string {
	lesson, link := r.Start()
	return path.Join(lang, lesson) + "/#" + strings.TrimPrefix(link, "#lesson="+lesson+"&")
}

func routeCards(base sheet, lessons []account) ([]routeCard, error) {
	var cards []routeCard
	for _, r := range course.Builtin() {
		card := routeCard{Route: r, Start: startPath(base.Lang, r),
			Review: reviewPath(base.Lang, r)}
		for _, id := range r.Assumes {
			card.Before = append(card.Before, course.Builtin().Find(id))
		}
		for _, l := range r.Lessons {
			about, err := summarize(base.Lang, lessons, lessonsearch.Place{Lesson: l.ID})
			if err != nil {
				return nil, fmt.Errorf("route %s: %w", r.ID, err)
			}
			about.Href = lessonPath(base.Lang, r, l.ID)
			card.Entries = append(card.Entries, routeEntry{l, about})
		}
		cards = append(cards, card)
	}
	return cards, nil
}

// Optional reports whether no route requires the lesson.
func (a account) Optional() bool { return course.Builtin().Optional(a.ID) }

// reviewPage is the data of web/review.html.
type reviewPage struct {
	sheet
	course.Review
	Languages []link
	Still     *chapterPicture
	Figures   link // the article's page; empty if there is none
}

// Rich marks up a text of the review.
func (reviewPage) Rich(text string) template.HTML { return rich(text) }

// Href is the address of the place that a note comes from.
func (p reviewPage) Href(n course.Note) string {
	return p.Up + path.Join(p.Lang, n.Lesson) + "/" + n.Link
}

// Onward is the address of the next chapter's beginning.
func (p reviewPage) Onward() string { return p.Up + startPath(p.Lang, p.Next) }

// addReviews renders the end page of every route, unless the site lacks some of their lessons.
func (s site) addReviews(t *template.Template, base sheet, lessons []account) error {
	index := func(id string) int {
		return slices.IndexFunc(lessons, func(a account) bool { return a.ID == id })
	}
	routes := course.Builtin()
	if !routes.Within(func(id string) bool { return index(id) >= 0 }) {
		return nil
	}
	base.Up = "../../../"
	for _, r := range routes {
		review, err := routes.Review(r, base.texts, base.Lang,
			func(id string) (course.Played, error) { return lessons[index(id)].played, nil })
		if err != nil {
			return err
		}
		p := reviewPage{sheet: base, Review: review}
		if r.Picture.Lesson != "" {
			p.Still = lessons[index(r.Picture.Lesson)].chapterPictures[r.Picture.ID]
		}
		for _, lang := range languages {
			p.Languages = append(p.Languages, link{lang, lang, reviewPath(lang, r)})
		}
		if r.Article != "" && !base.partial() {
			p.Figures = base.docs.articleLink(r.Article, base.Lang)
		}
		if err := s.render(t, p, reviewPath(base.Lang, r)+"index.html"); err != nil {
			return err
		}
	}
	return nil
}

// chapterPicture is the still that leads a route's end page.
type chapterPicture struct {
	Wide, Tall picture
	Alt        string
}

// addChapterPictures draws those stops of a lesson that lead an end page, by their names.
func (s site) addChapterPictures(draw *studio, p still,
	moments []moment) (pictures map[string]*chapterPicture, err error) {
	pictures = map[string]*chapterPicture{}
	for _, m := range moments {
		leads := func(r *course.Route) bool {
			return r.Picture == course.Stop{Lesson: p.lesson, ID: m.ID}
		}
		if draw.content.partial() || !slices.ContainsFunc(course.Builtin(), leads) {
			continue
		}
		still := &chapterPicture{Alt: m.Plain}
		p.stop, p.shape = m.ID, chapterShape
		if still.Wide, err = s.picture(draw, p); err != nil {
			return nil, err
		}
		p.shape = tallShape
		if still.Tall, err = s.picture(draw, p); err != nil {
			return nil, err
		}
		pictures[m.ID] = still
	}
	return pictures, nil
}
