package claims

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"

	"highwater/core/lesson"
	"highwater/docs"
	"highwater/viz/cluster"
)

// Claim is something that articles say and that a built-in lesson contradicts. It is in English.
type Claim struct{ Said, Truth string }

//go:embed russian.txt
var russian string

// In translates a claim.
func (c Claim) In(lang string) Claim {
	_, rest, found := strings.Cut(strings.ReplaceAll(russian, "\r", ""), "\n"+c.Said+"\n")
	if found && lang == "ru" {
		c.Said, rest, _ = strings.Cut(rest, "\n")
		c.Truth, _, _ = strings.Cut(rest, "\n")
	}
	return c
}

var claimRow = regexp.MustCompile("(?m)^\\| (`[^|]+`) \\| ([^|]+) \\| ([^|]+) \\|")

// rows reads the table under "Articles" in docs/differences.md.
func rows() [][]string {
	_, section, _ := strings.Cut(string(docs.Differences), "\n## Articles")
	section, _, _ = strings.Cut(section, "\n## ")
	return claimRow.FindAllStringSubmatch(section, -1)
}

// Contradicted returns the claims that a built-in lesson contradicts.
func Contradicted(id string) (list []Claim) {
	for _, row := range rows() {
		if strings.Contains(row[1], "`"+id+"`") {
			list = append(list, Claim{Said: row[2], Truth: row[3]})
		}
	}
	return list
}

// Weakened returns the keys of the texts that name the rules switched off at a stop.
func Weakened(run *lesson.Run, stop *lesson.Stop) (keys []string) {
	w := run.Timeline.World(stop.Step)
	for i := range w.Clusters {
		for _, rule := range cluster.Weakened(w, i) {
			keys = append(keys, "weakened."+rule)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(keys)))
}
