package rank

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"
)

// prefixMin is how many letters of an unfinished last word are enough.
const prefixMin = 3

// Terms returns the stems of a query's words. A name that no document has counts as its parts, and
// a last word that none has as the beginning of a word, if there is such a word.
func (x *Index) Terms(words []string) (terms []string) {
	for i, word := range words {
		parts := []string{word}
		if x.Words[x.Term(word)] == nil && strings.ContainsFunc(word, isJoiner) {
			parts = strings.FieldsFunc(word, isJoiner)
		}
		for _, part := range parts {
			term := x.Term(part)
			if x.Words[term] == nil && i == len(words)-1 && !IsNumber(part) {
				term = cmp.Or(x.complete(part), term)
			}
			if !x.Ignores(part) {
				terms = append(terms, term)
			}
		}
	}
	return terms
}

// termsAndPairs returns each of them once.
func (x *Index) termsAndPairs(words []string) []string {
	terms := x.Terms(words)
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

// Match is the best place of a document.
type Match struct{ Place, Score int }

// Rank returns the documents that have some of a query's words, best first.
func (x *Index) Rank(words []string) (matches []Match) {
	ofPlace, ofDocument := make([]int, len(x.Owners)), map[int]int{}
	for _, term := range x.termsAndPairs(words) {
		for place, score := range x.Words[term] {
			ofPlace[place] += score
		}
		for place, score := range x.Documents[term] {
			ofDocument[place] += score
		}
	}
	bestOf := map[int]int{}
	for place, owner := range x.Owners {
		if ofDocument[owner] > 0 && (place == owner || ofPlace[place] > ofPlace[bestOf[owner]]) {
			bestOf[owner] = place
		}
	}
	// Words that meet in one place count for more than words scattered over a document.
	for owner, place := range bestOf {
		matches = append(matches, Match{Place: place, Score: ofDocument[owner] + ofPlace[place]})
	}
	slices.SortFunc(matches,
		func(a, b Match) int { return cmp.Or(b.Score-a.Score, a.Place-b.Place) })
	return matches
}
