package lessonsearch

import (
	_ "embed" // for the subjects
	"slices"
	"strings"

	"highwater/text/rank"
)

//go:embed subjects.txt
var subjects string

func (x *Index) addSubjects() {
	x.Subjects = map[string][]string{}
	for line := range strings.Lines(subjects) {
		if name, words, ok := strings.Cut(line, ": "); ok && line[0] != '#' {
			for word := range strings.FieldsSeq(words) {
				if name != "product" {
					word = x.Term(rank.Words(word)[0])
				}
				x.Subjects[name] = append(x.Subjects[name], word)
			}
		}
	}
}

// Covers reports whether a query is on the book's subject. Nearly any sentence shares a word or
// two with the book, so a match alone does not show that.
func (x *Index) Covers(query string) bool {
	terms := x.Terms(rank.Words(query))
	has := func(list string) bool {
		return slices.ContainsFunc(terms,
			func(term string) bool { return slices.Contains(x.Subjects[list], term) })
	}
	isProduct := func(word string) bool { return slices.Contains(x.Subjects["product"], word) }
	if slices.ContainsFunc(rank.Words(query), isProduct) && !has("kafka") {
		return false
	}
	isConfig := func(term string) bool { return strings.ContainsAny(term, "._") }
	if has("own") || has("trouble") && has("part") || slices.ContainsFunc(terms, isConfig) {
		return true
	}
	if has("foreign") {
		return false
	}
	known, unknown := 0, 0
	for _, term := range terms {
		switch {
		case rank.IsNumber(term) || slices.Contains(x.Subjects["plain"], term):
		case x.Words[term] == nil:
			unknown++
		default:
			known++
		}
	}
	// The less a query sounds like Kafka, the more of its words the book must have.
	switch {
	case has("part"):
		return known >= unknown
	case has("trouble"):
		return known > unknown
	}
	return known >= 3*unknown
}
