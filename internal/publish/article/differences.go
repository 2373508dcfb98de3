package article

import (
	"maps"
	"slices"
	"strings"

	"highwater/core/lesson"
	"highwater/internal/course/published"
	"highwater/internal/publish/claims"
	"highwater/viz/i18n"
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
	for _, rule := range slices.Compact(slices.Sorted(slices.Values(rules))) {
		f.weakened = append(f.weakened, f.texts.Say(i18n.EN, rule))
	}
}

// Differences tells the author of a document that has been played what its lessons contradict, each
// claim once, and where the model is known to differ from the real system.
func (d *Document) Differences() (list []string) {
	told, bySection := map[claims.Claim]bool{}, map[string][]string{}
	for _, f := range d.Figures {
		if f.played == nil {
			continue
		}
		if len(f.weakened) > 0 {
			list = append(list, d.at(f.line,
				"this figure runs with a rule changed on purpose: %s. "+
					"Say so in your text, or add `show: notes`", strings.Join(f.weakened, "; ")))
		}
		if f.version > 0 && f.version < published.Version {
			list = append(list, d.at(f.line, "this block shows %s as release %d told it; for "+
				"today's story, name a scene from `highwater lessons %[1]s`", f.Lesson, f.version))
		}
		section := f.played.Differs
		if section != "" && !slices.Contains(bySection[section], f.Lesson) {
			bySection[section] = append(bySection[section], f.Lesson)
		}
		for _, c := range claims.Contradicted(f.Lesson) {
			if !f.isOwn() && !told[c] {
				told[c] = true
				list = append(list, d.at(f.line, "%s contradicts the claim that %s. %s", f.Lesson,
					c.Said, c.Truth))
			}
		}
	}
	for _, section := range slices.Sorted(maps.Keys(bySection)) {
		list = append(list, "docs/differences.md#"+section+" lists the limits of the model behind "+
			strings.Join(bySection[section], ", "))
	}
	return list
}
