package lessonsearch

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

const (
	// WordsMax is how many words a query may have.
	WordsMax = 50
	// ResultsMax is how many lessons a search returns.
	ResultsMax = 10
)

var javaPackage = regexp.MustCompile(`\borg\.apache\.(?:[a-z]+\.)+`)

var wordPattern = regexp.MustCompile(`[\p{L}\p{N}]+(?:[._][\p{L}\p{N}]+)*`)

func isJoiner(r rune) bool { return r == '.' || r == '_' }

func splitWords(text string) []string {
	text = strings.ToLower(javaPackage.ReplaceAllString(text, ""))
	return wordPattern.FindAllString(strings.ReplaceAll(text, "ё", "е"), -1)
}

// similarity rates an indexed word against a query word: 4 if equal, 3 if only the ending differs,
// 2 if the query is its beginning, else 0.
func similarity(query, word []rune) int {
	shared := 0
	for shared < len(query) && shared < len(word) && query[shared] == word[shared] {
		shared++
	}
	switch ending := max(len(query), len(word)) - shared; {
	case ending == 0:
		return 4
	case shared >= 4 && ending <= min(3, shared-3):
		return 3
	case shared >= 3 && shared == len(query):
		return 2
	}
	return 0
}

// scores rates every place for one query word.
func (x *Index) scores(query string) []int {
	scores, letters := make([]int, len(x.Places)), []rune(query)
	for word, weights := range x.Words {
		if factor := similarity(letters, []rune(word)); factor > 0 {
			for place, weight := range weights {
				scores[place] = max(scores[place], factor*weight)
			}
		}
	}
	return scores
}

type result struct{ place, score int }

// Search returns the best place in each matching lesson, best lesson first. A lesson matches if it
// has at least half of the query's words. ok is false if the query is too long.
func (x *Index) Search(query string) (places []Place, ok bool) {
	words := splitWords(query)
	if len(words) > WordsMax {
		return nil, false
	}
	var byWord [][]int
	for _, word := range words {
		if !slices.Contains(x.Ignored, word) {
			byWord = append(byWord, x.scores(word))
		}
	}
	var results []result
	for start, end := 0, 0; start < len(x.Places); start = end {
		for end < len(x.Places) && x.Places[end].Lesson == x.Places[start].Lesson {
			end++
		}
		if r := rateLesson(byWord, start, end); r.score > 0 {
			results = append(results, r)
		}
	}
	slices.SortStableFunc(results, func(a, b result) int { return cmp.Compare(b.score, a.score) })
	for _, r := range results[:min(len(results), ResultsMax)] {
		places = append(places, x.Places[r.place])
	}
	return places, true
}

// rateLesson scores the places from start to end. The best place counts most; other mentions show
// that the lesson is about the subject.
func rateLesson(byWord [][]int, start, end int) result {
	totals := make([]int, end-start)
	found, mentions := 0, 0
	for _, scores := range byWord {
		if slices.Max(scores[start:end]) > 0 {
			found++
		}
		for i, score := range scores[start:end] {
			totals[i] += score
			mentions += score
		}
	}
	if 2*found < len(byWord) {
		return result{}
	}
	best := slices.Max(totals)
	return result{start + slices.Index(totals, best), found * (8*best + mentions)}
}
