package site

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/book/lessonsearch"
	"highwater/book/migrate"
	"highwater/viz/app"
)

// Content selects what a site contains. The zero value is the whole site.
type Content struct {
	// Posts is the path, from the root, of a list of posts that is published beside the site.
	Posts    string
	Lessons  []string // names of built-in lessons
	Files    []string // paths of lesson files
	Articles []string // add their pages and lessons
	Lang     string   // limits stills and link previews to one language
	Dark     bool     // a partial site gets dark stills too
	// FewerStills keeps, of the stills of stops, those that the site's own pages need: the light
	// ones of each lesson's first variant.
	FewerStills bool
	// Lean leaves out what a reader of the book does not use: the link previews of stops that no
	// page shows, the contact sheets, and the recordings of the plans' figures.
	Lean bool

	// forArticle limits a site to what an author's figures and their links to the lessons need.
	forArticle bool
	extras     []string // those of allExtras that such a site has
}

// selection is Content with its lesson files read.
type selection struct {
	Content
	published map[string]string // lesson id → path of its file in the site
}

func (c Content) partial() bool { return len(c.Lessons)+len(c.Files)+len(c.Articles) > 0 }

func (c Content) hasStills(lang string) bool { return cmp.Or(c.StillsLang(), lang) == lang }

// HasDarkStills reports whether the stills of stops come in both themes.
func (c Content) HasDarkStills() bool { return !c.FewerStills && (c.Dark || !c.partial()) }

func (c Content) stillThemes() []string {
	if !c.HasDarkStills() {
		return themes[:1]
	}
	return themes
}

// articles are the chapters whose pages the site has.
func (c Content) articles() (names []string) {
	for _, r := range course.Builtin().Chapters() {
		if !c.partial() || slices.Contains(c.Articles, r.ID) {
			names = append(names, r.ID)
		}
	}
	return names
}

// furtherLessons go with a chapter although they are not its own. Published sites have them, so a
// name may be added here but not removed.
var furtherLessons = map[string][]string{
	"storage":        {"why-not-compacted"},
	"compaction-bug": {"transactions"},
}

// lessonsOf lists those that a chapter brings to a partial site. That has no box, and so does
// without the lesson that plays the box's answers.
func lessonsOf(chapter *course.Route) []string {
	names := slices.Clone(furtherLessons[chapter.ID])
	for _, l := range chapter.Lessons {
		if !l.Answer {
			names = append(names, l.ID)
		}
	}
	return names
}

// publishedPath is where a lesson file appears in the site.
func publishedPath(file string) string { return "lessons/" + filepath.Base(file) }

// choose narrows the sources down to the selected content.
func (src *sources) choose(c Content) error {
	src.selection = selection{Content: c, published: map[string]string{}}
	switch {
	case c.Lang != "" && !slices.Contains(languages, c.Lang):
		return fmt.Errorf("-lang %s: expected en or ru", c.Lang)
	case c.Lang != "" && !c.partial():
		return errors.New("-lang requires a lesson, a lesson file or -article")
	case c.Dark && c.FewerStills:
		return errors.New("-dark adds stills that -fewer-stills leaves out; choose one of them")
	case !c.partial():
		return nil
	}
	var names []string
	for _, name := range c.Lessons {
		names = append(names, migrate.Successor(name))
	}
	if slices.ContainsFunc(c.Files, isHistoryFile) {
		names = append(names, course.DefaultLesson) // the player needs a lesson to start
	}
	for _, name := range c.Articles {
		chapters := course.Builtin().Chapters()
		if chapters.Find(name) == nil {
			return fmt.Errorf("-article %s: expected one of %s", name, chapters.Names())
		}
		names = append(names, lessonsOf(chapters.Find(name))...)
	}
	for _, name := range names {
		if src.lessonIndex(name) < 0 {
			return fmt.Errorf("%q is neither a lesson nor a file; `highwater lessons` lists the "+
				"lessons", name)
		}
	}
	src.lessons = slices.DeleteFunc(src.lessons, func(l app.Source) bool {
		return !slices.Contains(names, idOf(l))
	})
	maps.DeleteFunc(src.plain,
		func(name string, _ []byte) bool { return strings.HasPrefix(name, guidesDir+"/") })
	var problems []error
	for _, file := range c.Files {
		problems = append(problems, src.addLessonFile(file))
	}
	return errors.Join(problems...)
}

func idOf(l app.Source) string { return strings.TrimSuffix(l.Name, ".lesson") }

func hasID(id string) func(app.Source) bool {
	return func(l app.Source) bool { return idOf(l) == id }
}

func (src *sources) lessonIndex(id string) int { return slices.IndexFunc(src.lessons, hasID(id)) }

// addLessonFile replaces a built-in lesson with the same id.
func (src *sources) addLessonFile(file string) error {
	body, err := readLessonFile(file)
	if err != nil {
		return err
	}
	body = lessonfile.Compose(body)
	l, err := lessonfile.Load(file, body)
	if err == nil && l.History != nil { // it is only a draft, and has no page of its own
		return nil
	}
	if err == nil {
		err = checkPublishable(l)
	}
	if err != nil {
		return err
	}
	target := publishedPath(file)
	if src.published[l.ID] != "" || src.plain[target] != nil {
		return fmt.Errorf("%s: another file has the same name or the same id, %s", file, l.ID)
	}
	source := app.Source{Name: l.ID + ".lesson", Text: lesson.Normalize(body)}
	src.published[l.ID], src.plain[target] = target, []byte(source.Text)
	if i := src.lessonIndex(l.ID); i >= 0 {
		src.lessons[i] = source
	} else {
		src.lessons = append(src.lessons, source)
	}
	return nil
}

func readLessonFile(file string) ([]byte, error) {
	info, err := os.Stat(file)
	switch {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, notALesson(file)
	case info.Size() > lesson.BytesMax:
		return nil, fmt.Errorf("%s is larger than %d bytes", file, lesson.BytesMax)
	}
	body, err := os.ReadFile(file)
	if err == nil && !strings.EqualFold(filepath.Ext(file), ".lesson") && !lesson.IsHistory(body) {
		return nil, notALesson(file)
	}
	return body, err
}

func notALesson(file string) error {
	return fmt.Errorf("%s: expected a file whose name ends in .lesson, or commands that begin "+
		"with cluster", file)
}

func isHistoryFile(file string) bool {
	body, err := readLessonFile(file) // addLessonFile reports the error
	return err == nil && lesson.IsHistory(body)
}

// reservedIDs are the directories that lie beside the lessons.
var reservedIDs = []string{"articles", "files", contentsPage, openPage, lessonsearch.ScenePage}

// checkPublishable plays every variant, and rejects names that would collide as file names.
func checkPublishable(l *lesson.Lesson) error {
	var names []string
	variants := l.Variants
	if len(variants) == 0 {
		variants = []lesson.Variant{{}}
	}
	for _, v := range variants {
		run, err := l.Play(v.ID, nil)
		if err == nil {
			err = errors.Join(run.Failed...)
		}
		if err != nil {
			return err
		}
		names = append(names, v.ID)
		for _, stop := range run.Stops {
			names = append(append(names, stop.ID), stop.Aliases...)
		}
	}
	if _, dark := l.Variant("dark"); dark || slices.Contains(reservedIDs, l.ID) {
		return fmt.Errorf("%s: the site reserves the variant name dark and the lesson ids %s",
			l.Name, strings.Join(reservedIDs, ", "))
	}
	for _, name := range append(names, l.ID) {
		if strings.Contains(name, ".") || name != strings.ToLower(name) {
			return fmt.Errorf("%s: %q becomes part of a file name, so it cannot contain dots or "+
				"capital letters", l.Name, name)
		}
	}
	return nil
}

// StillsLang is the only language that has stills of every stop, "none", or "" if all have them.
func (c Content) StillsLang() string {
	if c.forArticle {
		return "none"
	}
	return c.Lang
}
