package article

import (
	"maps"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/publish/claims"
	"highwater/text/i18n"
)

// findWeakened notes the rules of Kafka that are switched off at the figure's stops.
func (f *Figure) findWeakened(runs []*lesson.Run) {
	var rules []string
	for _, run := range runs {
		for _, stop := range run.Stops {
			if slices.Contains(f.stops, stop.ID) {
				rules = append(rules, claims.Weakened(run, &stop)...)
			}
		}
	}
	f.weakened = slices.Compact(slices.Sorted(slices.Values(rules)))
}

// Differences tells the author of a document that has been played which claims are wrong, where the
// model is known to differ from the real system, and which figures get no link. It is in the
// document's language. A block that names its section or its claims gets none from its lesson.
func (d *Document) Differences() (list []string) {
	told, bySection := map[toldClaim]bool{}, map[string][]string{}
	list = slices.Concat(d.notesOnChanges(), d.notesOnSentences(), d.notesOnDeclaredClaims())
	for _, f := range d.Figures {
		if f.played == nil {
			continue
		}
		isExplained := f.Section() != "" && f.value("caption") != "" // by its plan
		if len(f.weakened) > 0 && !isExplained {
			var rules []string
			for _, key := range f.weakened {
				rules = append(rules, d.say(key))
			}
			list = append(list, d.note(f, "author.weakened", "rules", strings.Join(rules, "; ")))
		}
		if f.Section() != "" || f.value("claims") != "" {
			continue
		}
		section := f.played.Differs
		if section != "" && !slices.Contains(bySection[section], f.Lesson) {
			bySection[section] = append(bySection[section], f.Lesson)
		}
		list = append(list, d.notesOnLesson(f, told)...)
	}
	for _, section := range slices.Sorted(maps.Keys(bySection)) {
		list = append(list, d.say("author.limits", "page", "docs/reference/differences.md#"+section,
			"lessons", strings.Join(bySection[section], ", ")))
	}
	list = append(list, d.notesOnOwnLessons()...)
	return append(d.atOrigins(list), d.tellMisses(noParagraph)...)
}

// notesOnOwnLessons say what a hosted site cannot do for the author's own lessons. A site whose
// address is a path is on the origin of the post.
func (d *Document) notesOnOwnLessons() []string {
	own := slices.IndexFunc(d.Figures, func(f *Figure) bool {
		return f.needsItsFile() || f.isOwn() && d.images == ""
	})
	switch {
	case own < 0 || d.Site == "":
	case d.images != "":
		return []string{d.note(d.Figures[own], "author.own-images", "site", d.Site)}
	case strings.Contains(d.Site, "//"):
		return []string{d.note(d.Figures[own], "author.own-figures", "site", d.Site)}
	}
	return nil
}

func (d *Document) say(key string, args ...any) string {
	return d.texts.Say(i18n.Lang(d.notesLang), key, args...)
}

// note stands at the heading of the block's section if it names one, and else at the block.
func (d *Document) note(f *Figure, key string, args ...any) string {
	line := f.line
	if f.Section() != "" {
		if headings := d.sections().Find(f.Section()); len(headings) == 1 {
			line = headings[0] + 1
		}
	}
	return d.at(line, "%s", d.say(key, args...))
}
