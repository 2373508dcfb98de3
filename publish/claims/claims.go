package claims

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"sync"

	"highwater/book/lesson"
	"highwater/docs"
	"highwater/viz/cluster"
)

// Claim is something that articles say, and what really happens. It is in English.
type Claim struct {
	Name, Said, Truth string
	Evidence          string // names of code and of recordings, which need no translation

	lessons []string // the built-in ones that contradict it
}

//go:embed russian.txt
var russian string

// In translates a claim.
func (c Claim) In(lang string) Claim {
	_, rest, found := strings.Cut(strings.ReplaceAll(russian, "\r", ""), "\n"+c.Name+"\n")
	if found && lang == "ru" {
		c.Said, rest, _ = strings.Cut(rest, "\n")
		c.Truth, _, _ = strings.Cut(rest, "\n")
	}
	return c
}

var claimRow = regexp.MustCompile(
	"(?m)^\\| `([^|]+)` \\|([^|]+)\\| ([^|]+) \\| ([^|]+) \\| ([^|]+) \\|")

// all reads the table under "Articles" in docs/reference/differences.md.
var all = sync.OnceValue(func() (list []Claim) {
	_, section, _ := strings.Cut(string(docs.Differences), "\n## Articles")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, row := range claimRow.FindAllStringSubmatch(section, -1) {
		lessons := strings.Fields(strings.NewReplacer("`", "", ",", "").Replace(row[2]))
		list = append(list,
			Claim{Name: row[1], lessons: lessons, Said: row[3], Truth: row[4], Evidence: row[5]})
	}
	return list
})

// Named finds a claim.
func Named(name string) (Claim, bool) {
	for _, c := range all() {
		if c.Name == name {
			return c, true
		}
	}
	return Claim{}, false
}

// Contradicted returns the claims that a built-in lesson contradicts.
func Contradicted(id string) (list []Claim) {
	for _, c := range all() {
		if slices.Contains(c.lessons, id) {
			list = append(list, c)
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
