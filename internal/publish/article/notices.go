package article

import (
	"slices"
	"strings"

	"highwater/core/lesson"
)

// partNotice is the sentence over a picture that says whose system it shows, if not Kafka's.
const partNotice = "notice"

// shortenNotices leaves each system's notice in the first figure that every reader sees with it.
// The later ones get a badge.
func (d *Document) shortenNotices(stories []*story) {
	told := map[string]bool{}
	for _, s := range stories {
		f, system := s.figure, s.file.Differs
		shown, hidden := listItems(f.value("show")), listItems(f.value("hide"))
		if !d.texts.Has("premise."+system) || s.file.IsMachine() ||
			slices.Contains(hidden, "notes") || slices.Contains(hidden, partNotice) {
			continue
		}
		f.repeatsNotice = told[system] && !slices.Contains(shown, partNotice)
		told[system] = told[system] || !f.isFolded() && !hasNote(s.file, f.value("scene"))
	}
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
