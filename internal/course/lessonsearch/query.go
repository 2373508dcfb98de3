package lessonsearch

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	// WordsMax is how many words a query may have.
	WordsMax = 50
	// ResultsMax is how many lessons a search returns.
	ResultsMax = 10
	// prefixMin is how many letters of an unfinished last word are enough.
	prefixMin = 3
	// weakestShare leaves out lessons with less than that fraction of the best score.
	weakestShare = 3
)

// terms returns the distinct stems of a query's words, and their pairs. A name that no lesson has
// counts as its parts, and a last word that none has as the beginning of a word.
func (x *Index) terms(words []string) (terms []string) {
	for i, word := range words {
		parts := []string{word}
		if x.Words[x.term(word)] == nil && strings.ContainsFunc(word, isJoiner) {
			parts = strings.FieldsFunc(word, isJoiner)
		}
		for _, part := range parts {
			term := x.term(part)
			if x.Words[term] == nil && i == len(words)-1 {
				term = x.complete(part)
			}
			if !slices.Contains(x.Ignored, part) {
				terms = append(terms, term)
			}
		}
	}
	terms = append(terms, pairs(terms)...)
	slices.Sort(terms)
	return slices.Compact(terms)
}

// complete returns the most often used term of the stems that begin with a prefix, or "".
func (x *Index) complete(prefix string) (best string) {
	stems := slices.AppendSeq(slices.Collect(maps.Keys(x.Words)), maps.Keys(x.Synonyms))
	for _, stem := range stems {
		term := cmp.Or(x.Synonyms[stem], stem)
		if utf8.RuneCountInString(prefix) >= prefixMin && strings.HasPrefix(stem, prefix) &&
			!strings.Contains(stem, " ") &&
			cmp.Or(len(x.Words[term])-len(x.Words[best]), strings.Compare(best, term)) > 0 {
			best = term
		}
	}
	return best
}

// Search returns the best place in each matching lesson or scenario, best first. ok is false if
// the query is too long.
func (x *Index) Search(query string) (places []Place, ok bool) {
	words := splitWords(query)
	if len(words) > WordsMax {
		return nil, false
	}
	ofPlace, ofLesson := make([]int, len(x.Places)), map[int]int{}
	for _, term := range x.terms(words) {
		for place, score := range x.Words[term] {
			ofPlace[place] += score
		}
		for place, score := range x.Lessons[term] {
			ofLesson[place] += score
		}
	}
	bestOf := map[int]int{}
	for place, owner := range x.Owners {
		if ofLesson[owner] > 0 && (place == owner || ofPlace[place] > ofPlace[bestOf[owner]]) {
			bestOf[owner] = place
		}
	}
	// Words that meet in one caption or question count for more than words scattered over a lesson.
	score := func(place int) int { return ofLesson[x.Owners[place]] + ofPlace[place] }
	best := slices.SortedFunc(maps.Values(bestOf),
		func(a, b int) int { return cmp.Or(score(b)-score(a), a-b) })
	for _, place := range best[:min(len(best), ResultsMax)] {
		if weakestShare*score(place) >= score(best[0]) {
			places = append(places, x.Places[place])
		}
	}
	return places, true
}
