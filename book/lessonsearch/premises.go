package lessonsearch

import (
	_ "embed" // for the premises
	"fmt"
	"slices"
	"strings"
	"sync"

	"highwater/book/premise"
)

//go:embed premises.txt
var premises string

var premiseReader = sync.OnceValue(premise.NewReader)

// listsIn reads lines of the form "NAME: words". Those of one name add up.
func listsIn(text string) map[string][]string {
	lists := map[string][]string{}
	for line := range strings.Lines(text) {
		if name, words, ok := strings.Cut(line, ": "); ok && line[0] != '#' {
			lists[name] = append(lists[name], strings.Fields(words)...)
		}
	}
	return lists
}

// addPremises fills in RuledOut. Without a book, the names of its sections are passed over.
func (x *Index) addPremises(text string, hasBook bool) error {
	x.Premises, x.RuledOut = premise.Rules(), map[string][]int{}
	for key, names := range listsIn(text) {
		if !premise.Exists(key) {
			return fmt.Errorf("premises.txt: there is no premise %q", key)
		}
		for _, name := range names {
			isLesson := func(p Place) bool { return p.Lesson == name }
			exists := slices.ContainsFunc(x.Places, isLesson) ||
				!hasBook && strings.Contains(name, "#")
			for i, place := range x.Places {
				if x.Owners[i] == i && place.isNamed(name) {
					x.RuledOut[key], exists = append(x.RuledOut[key], i), true
				}
			}
			if !exists {
				return fmt.Errorf("premises.txt: there is no section, lesson or scenario %q", name)
			}
		}
	}
	return nil
}

func (p Place) isNamed(name string) bool {
	if s := p.Section; s != nil {
		return name == s.Chapter+"#" || name == s.Chapter+"#"+s.Anchor.EN
	}
	return name == p.Lesson || name == p.Lesson+"/"+p.Variant
}

func (x *Index) isRuledOut(place int, keys []string) bool {
	return slices.ContainsFunc(keys,
		func(key string) bool { return slices.Contains(x.RuledOut[key], x.Owners[place]) })
}
