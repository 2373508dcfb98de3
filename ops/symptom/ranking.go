package symptom

import (
	"cmp"
	"slices"

	"highwater/text/amount"
	"highwater/viz/form"
)

// Case is what a reader has pasted. No sentence of theirs points to a cause, or rules one out.
type Case struct {
	// Pasted are the values of the kinds that the reader has given, the main one first. Assumed
	// are the defaults of the other kinds.
	Pasted, Assumed []form.Setup
	// Messages are the kinds of the pasted log messages.
	Messages []string
}

// candidate is a cause, with the list whose values it is worded with.
type candidate struct {
	key  string
	list *list
	// Causes stand by their grounds, and then by their place in their list.
	grounds, place int
}

// The grounds for listing a cause, the strongest first.
const (
	byMessage = iota
	byPastedValues
	byDefaults
	notRuledOut
)

func (c Case) lists(lang amount.Lang) (lists []*list) {
	for i, setup := range slices.Concat(c.Pasted, c.Assumed) {
		l := listOf(setup, lang)
		l.isPasted = i < len(c.Pasted)
		lists = append(lists, l)
	}
	return lists
}

// rank returns each cause of a symptom that no pasted value rules out.
func (c Case) rank(lists []*list, symptom string) []candidate {
	var excluded []string
	for _, l := range lists[:len(c.Pasted)] {
		excluded = append(excluded, l.excluded...)
	}
	return slices.DeleteFunc(c.rankAll(lists, symptom),
		func(cause candidate) bool { return slices.Contains(excluded, cause.key) })
}

// rankAll returns each cause that some kind lists for a symptom.
func (c Case) rankAll(lists []*list, symptom string) (ranked []candidate) {
	var all []candidate
	for _, l := range lists {
		s := l.entryOf(symptom)
		for place, key := range slices.Concat(s.causes, s.possible) {
			grounds := notRuledOut
			switch applies := place < len(s.causes); {
			case c.isLogged(key):
				grounds = byMessage
			case applies && l.isPasted:
				grounds = byPastedValues
			case applies && s.isOffered:
				grounds = byDefaults
			}
			all = append(all, candidate{key: key, list: l, grounds: grounds, place: place})
		}
	}
	slices.SortStableFunc(all, func(a, b candidate) int {
		return cmp.Or(a.grounds-b.grounds, a.place-b.place)
	})
	for _, cause := range all {
		isSame := func(other candidate) bool { return other.key == cause.key }
		if !slices.ContainsFunc(ranked, isSame) { // several kinds may list it
			ranked = append(ranked, cause)
		}
	}
	return ranked
}

func (c Case) isLogged(cause string) bool {
	return slices.ContainsFunc(causes()[cause].messages,
		func(kind string) bool { return slices.Contains(c.Messages, kind) })
}

// Causes returns the keys of a symptom's causes, in their order. An unknown symptom has none.
func (c Case) Causes(symptom string) (keys []string) {
	for _, cause := range c.rank(c.lists(amount.EN), symptom) {
		keys = append(keys, cause.key)
	}
	return keys
}

// HasCard reports whether Diagnose can word a cause of a symptom, even one that is ruled out.
func (c Case) HasCard(symptom, key string) bool {
	return slices.ContainsFunc(c.rankAll(c.lists(amount.EN), symptom),
		func(cause candidate) bool { return cause.key == key })
}

// Closest returns the symptoms that a complaint may be about: the one that its words fit best, and
// those that fit nearly as well. Those that it opens with stand first.
func (c Case) Closest(heard Complaint) (symptoms []string) {
	const (
		unpastedShare = 60 // percent of its score, if no pasted kind has a cause of it
		weakestShare  = 40 // percent of the best score
	)
	scores := map[string]int{}
	for _, l := range c.lists(amount.EN) {
		for _, s := range l.symptoms {
			if s.causes == nil || slices.Contains(symptoms, s.key) {
				continue
			}
			symptoms = append(symptoms, s.key)
			scores[s.key] = heard.symptoms[s.key]
			if !l.isPasted {
				scores[s.key] = scores[s.key] * unpastedShare / 100
			}
		}
	}
	slices.SortStableFunc(symptoms, func(a, b string) int { return scores[b] - scores[a] })
	best := scores[symptoms[0]]
	symptoms = slices.DeleteFunc(symptoms[:SuggestedMax],
		func(key string) bool { return 100*scores[key] < weakestShare*best })
	slices.SortStableFunc(symptoms, func(a, b string) int {
		return scores[b] + heard.opening[b] - scores[a] - heard.opening[a]
	})
	return symptoms
}
