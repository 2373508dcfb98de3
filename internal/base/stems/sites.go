package stems

import (
	"regexp"
	"strings"
)

// Up to version 11, "Cluster A" was "Site A", and posts have renamed it by that word.

// siteForms has the former word for each form of the present one.
var siteForms = map[string]string{"cluster": "site", "clusters": "sites",
	"кластер": "площадка", "кластера": "площадки", "кластеру": "площадке",
	"кластером": "площадкой", "кластере": "площадке", "кластеры": "площадки",
	"кластеров": "площадок", "кластерами": "площадками", "кластерах": "площадках"}

// lettered matches a code span, which stays whole, or a word before a cluster's letter.
var lettered = regexp.MustCompile("`[^`]*`|" + `(\pL+)[ \x{a0}][A-Z]\b`)

// respellAsSites renames the lettered clusters of a text, if a pair matches their former word.
func (p Pairs) respellAsSites(text string) string {
	return lettered.ReplaceAllStringFunc(text, func(name string) string {
		word := lettered.FindStringSubmatch(name)[1]
		former := siteForms[strings.ToLower(word)]
		if word != strings.ToLower(word) {
			former = capitalised(former)
		}
		if renamed := p.respellWords(former); former != "" && renamed != former {
			return renamed + name[len(word):]
		}
		return name
	})
}
