package site

import (
	"maps"
	"slices"

	"highwater/book/course"
	"highwater/book/lesson"
)

// manual stands for the published pages of docs/.
const manual = "manual"

// allExtras are the parts of a site that an article gets only if one of its lessons uses them.
var allExtras = []string{exporter, finder, manual}

// articleContent selects the content of the player that is published with an article: the given
// built-in lessons, and the extras that the played lessons use. The links to the article's lessons
// open that player. Figures need the same content if they start the simulator.
func articleContent(builtin []string, played []*lesson.Lesson) Content {
	if len(builtin) == 0 {
		builtin = []string{course.DefaultLesson} // the player needs a lesson to start
	}
	used := map[string]bool{}
	for _, l := range played {
		used[finder] = used[finder] || l.Find != "" || l.Study != ""
		isSandbox := l.ClockRuns && !l.IsMachine()
		used[exporter] = used[exporter] || isSandbox // it checks a reader's own layout
		used[manual] = used[manual] || l.Differs != ""
	}
	maps.DeleteFunc(used, func(_ string, needed bool) bool { return !needed })
	return Content{Lessons: builtin, forArticle: true, extras: sorted(used)}
}

func (c Content) omits(name string) bool {
	return c.forArticle && slices.Contains(allExtras, name) && !slices.Contains(c.extras, name)
}

// Extra is like File, but empty if the site omits the file.
func (p sheet) Extra(name string) (string, error) {
	if p.omits(name) {
		return "", nil
	}
	return p.File(name)
}
