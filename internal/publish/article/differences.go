package article

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"highwater/docs"
)

// claim is something that articles say and that some built-in lessons contradict.
type claim struct {
	lessons     []string
	said, truth string
}

var claimRow = regexp.MustCompile("(?m)^\\| (`[^|]+`) \\| ([^|]+) \\| ([^|]+) \\|")

// claims reads the table under "Articles" in docs/differences.md.
func claims() (list []claim) {
	_, section, _ := strings.Cut(string(docs.Differences), "\n## Articles")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, row := range claimRow.FindAllStringSubmatch(section, -1) {
		list = append(list, claim{lessons: strings.Split(strings.ReplaceAll(row[1], "`", ""), ", "),
			said: row[2], truth: row[3]})
	}
	return list
}

// Differences tells the author of a document that has been played what its lessons contradict, each
// claim once, and where the model is known to differ from the real system.
func (d *Document) Differences() (list []string) {
	untold, bySection := claims(), map[string][]string{}
	for _, f := range d.Figures {
		if f.played == nil {
			continue
		}
		section := f.played.Differs
		if section != "" && !slices.Contains(bySection[section], f.Lesson) {
			bySection[section] = append(bySection[section], f.Lesson)
		}
		untold = slices.DeleteFunc(untold, func(c claim) bool {
			concerned := !f.isOwn() && slices.Contains(c.lessons, f.Lesson)
			if concerned {
				list = append(list, d.at(f.line, "%s contradicts the claim that %s. %s", f.Lesson,
					c.said, c.truth))
			}
			return concerned
		})
	}
	for _, section := range slices.Sorted(maps.Keys(bySection)) {
		list = append(list, "docs/differences.md#"+section+" lists the limits of the model behind "+
			strings.Join(bySection[section], ", "))
	}
	return list
}
