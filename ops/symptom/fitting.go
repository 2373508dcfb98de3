package symptom

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"highwater/text/amount"
	"highwater/text/rank"
)

// causeIndex scores the causes by their own titles and explanations.
var causeIndex = sync.OnceValue(func() *namedIndex {
	x := newIndex(weakWords())
	for _, key := range slices.Sorted(maps.Keys(causes())) {
		x.addPlace(key)
		for _, lang := range []amount.Lang{amount.EN, amount.RU} {
			l := newList(lang)
			x.AddHeading(rank.QuestionWeight, x.marked(l.label(causes()[key].like+".title")))
			x.Add(rank.CaptionWeight, x.marked(l.label(key)))
		}
	}
	x.Finish()
	return x
})

// Fitting returns the few causes of some symptoms that a complaint's words single out, best first.
func (c Case) Fitting(symptoms, sentences []string) (keys []string) {
	const (
		scoreMin     = 3500 // a word or two in common do not reach it
		weakestShare = 75   // percent of the best score
	)
	x := causeIndex()
	scores := x.scores(x.markDenials(strings.Join(sentences, ". ")))
	lists := c.lists(amount.EN)
	for _, symptom := range symptoms {
		for _, cause := range c.rank(lists, symptom) {
			if scores[cause.key] >= scoreMin && !slices.Contains(keys, cause.key) {
				keys = append(keys, cause.key)
			}
		}
	}
	slices.SortStableFunc(keys, func(a, b string) int { return scores[b] - scores[a] })
	for i, key := range keys {
		if i == SuggestedMax || 100*scores[key] < weakestShare*scores[keys[0]] {
			return keys[:i]
		}
	}
	return keys
}

// IsCause reports whether a key names a cause.
func IsCause(key string) bool { return causes()[key] != nil }
