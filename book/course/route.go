package course

import (
	"slices"
	"strings"
	"sync"

	"highwater/assets"
	"highwater/book/link"
)

// DefaultLesson is the lesson of `highwater-desktop -at STOP` without -lesson.
const DefaultLesson = "segments"

// Sandbox is the lesson that follows the last chapter.
const Sandbox = "sandbox"

// Route is some lessons in reading order.
type Route struct {
	ID string
	// IsChapter is false for a route without a page, which only links name.
	IsChapter bool
	// Picture stands for the chapter. A link that names the route alone leads to Opening, if there
	// is one.
	Picture, Opening Stop
	Lessons          []Lesson
	Moved            []Moved

	hook bool
}

// Lesson is a lesson's place on a route.
type Lesson struct {
	ID       string
	Optional bool
	// Answer marks an optional lesson that plays the answers of the box.
	Answer bool
}

// Moved is a released anchor of a chapter's page whose section is now elsewhere.
type Moved struct {
	Anchor string
	To     string // an address in the anchor's language
}

// Stop is a stop of a lesson.
type Stop struct{ Lesson, ID string }

// Routes are in the order of their file.
type Routes []*Route

// Builtin returns the routes of assets/routes.txt. Callers must not change them.
var Builtin = sync.OnceValue(func() Routes {
	routes, err := Parse(assets.Routes)
	if err != nil {
		panic(err) // the file is embedded and tested
	}
	return routes
})

// Find returns the route with the id, or nil.
func (rs Routes) Find(id string) *Route {
	for _, r := range rs {
		if r.ID == id {
			return r
		}
	}
	return nil
}

// Hook returns the route whose picture a newcomer sees first, or nil.
func (rs Routes) Hook() *Route {
	for _, r := range rs {
		if r.hook {
			return r
		}
	}
	return nil
}

// Chapters are the routes that have a page.
func (rs Routes) Chapters() Routes {
	return slices.DeleteFunc(slices.Clone(rs), func(r *Route) bool { return !r.IsChapter })
}

// After returns the chapter that follows a route, or nil.
func (rs Routes) After(r *Route) *Route {
	chapters := rs.Chapters()
	if i := slices.Index(chapters, r); i >= 0 && i+1 < len(chapters) {
		return chapters[i+1]
	}
	return nil
}

// Names lists the routes' ids for a message.
func (rs Routes) Names() string {
	var ids []string
	for _, r := range rs {
		ids = append(ids, r.ID)
	}
	return strings.Join(ids, ", ")
}

// Within reports whether a set of lessons has all that the routes lead to.
func (rs Routes) Within(has func(lesson string) bool) bool {
	for _, r := range rs {
		if slices.ContainsFunc(r.Lessons, func(l Lesson) bool { return !has(l.ID) }) {
			return false
		}
	}
	return has(Sandbox)
}

// Of returns the route that a learner follows in a lesson: the one they came by if it has the
// lesson, or else the first that does. It is nil for a lesson on no route.
func (rs Routes) Of(lesson, cameBy string) *Route {
	if r := rs.Find(cameBy); r != nil && r.Index(lesson) >= 0 {
		return r
	}
	for _, r := range rs {
		if r.Index(lesson) >= 0 {
			return r
		}
	}
	return nil
}

// TitleKey names the text of the route's title.
func (r *Route) TitleKey() string { return "route.title-" + r.ID }

// AboutKey names the text that says what the route covers.
func (r *Route) AboutKey() string { return "route.about-" + r.ID }

// Link opens a lesson on this route.
func (r *Route) Link(lesson string) string { return link.To(lesson).With("route", r.ID).String() }

// Index is the lesson's position in Lessons, or -1.
func (r *Route) Index(lesson string) int {
	return slices.IndexFunc(r.Lessons, func(l Lesson) bool { return l.ID == lesson })
}

// Required lists the lessons that are not optional.
func (r *Route) Required() []string {
	var ids []string
	for _, l := range r.Lessons {
		if !l.Optional {
			ids = append(ids, l.ID)
		}
	}
	return ids
}

// Neighbour returns the nearest required lesson after (direction 1) or before (-1) a lesson of the
// route, "" if there is none, and the optional lessons on the way to it.
func (r *Route) Neighbour(lesson string, direction int) (id string, skipped []string) {
	for i := r.Index(lesson) + direction; i >= 0 && i < len(r.Lessons); i += direction {
		if !r.Lessons[i].Optional {
			return r.Lessons[i].ID, skipped
		}
		skipped = append(skipped, r.Lessons[i].ID)
	}
	return "", skipped
}
