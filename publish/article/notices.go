package article

import (
	"slices"
	"strings"

	"highwater/book/lesson"
)

// partNotice is the sentence over a picture that says whose system it shows, if not Kafka's.
const partNotice = "notice"

// shortenNotices leaves each system's notice in the first figure that every reader sees with it.
// It sets repeatsNotice in the later ones, which then get a badge.
func (d *Document) shortenNotices(o Options) {
	told := map[string]bool{}
	for _, f := range d.Figures {
		l := d.skimLesson(f, o)
		if l == nil || !d.showsNotice(f, l) {
			continue
		}
		isAskedFor := slices.Contains(listItems(f.value("show")), partNotice)
		f.repeatsNotice = told[l.Differs] && !isAskedFor
		// A reader may never unfold a figure, and a scene's note may replace the notice.
		if !f.isFolded() && !hasNote(l, f.value("scene")) {
			told[l.Differs] = true
		}
	}
}

// skimLesson returns nil for a lesson that cannot be read, which checkLesson reports.
func (d *Document) skimLesson(f *Figure, o Options) *lesson.Lesson {
	source, _ := o.builtin(f.value("lesson"))
	text := []byte(source.Text)
	if f.holder != nil {
		text = []byte(f.holder.inline)
	} else if f.isOwn() {
		text, _ = readFile(d.resolve(f.value("lesson")), lesson.BytesMax)
	}
	l, _ := lesson.Skim(source.Name, []byte(lesson.Normalize(text)))
	return l
}

// showsNotice reports whether a figure has a notice that its block does not hide.
func (d *Document) showsNotice(f *Figure, l *lesson.Lesson) bool {
	hidden := listItems(f.value("hide"))
	isHidden := slices.Contains(hidden, "notes") || slices.Contains(hidden, partNotice)
	return d.texts.Has("premise."+l.Differs) && !l.IsMachine() && !isHidden
}

// hasNote reports whether a scene's own note may stand in the notice's place. Without a name, any
// scene counts. The lesson has only been skimmed, so its texts are still lines.
func hasNote(l *lesson.Lesson, scene string) bool {
	isNoted := func(line string) bool { return strings.HasPrefix(line, "note ") }
	return slices.ContainsFunc(l.Blocks, func(b lesson.Block) bool {
		return b.Verb == "scene" && slices.ContainsFunc(b.Input, isNoted) &&
			(scene == "" || slices.Contains(strings.Fields(b.Text)[1:], scene))
	})
}

// impliedHidden are the parts that a figure hides although its block does not say so.
func (f *Figure) impliedHidden() (parts []string) {
	if f.lineReplacesOutcome() {
		parts = append(parts, "outcome")
	}
	if f.repeatsNotice {
		parts = append(parts, partNotice)
	}
	return parts
}
