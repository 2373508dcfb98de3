package symptom

import (
	"cmp"
	"slices"
	"strings"

	"highwater/text/amount"
	"highwater/viz/form"
)

// Case is all that is known of a reader's trouble.
type Case struct {
	// Pasted are the values of the kinds that the reader has given, the main one first. Assumed
	// are the defaults of the other kinds.
	Pasted, Assumed []form.Setup
	// Messages are the kinds of the pasted log messages.
	Messages []string
	// Named are the words that NamedIn has found.
	Named []string
	// Fits are the causes that Fitting has found.
	Fits []string
	// Facts are the keys that FactsIn has found.
	Facts []string
}

// candidate is a cause, with the list whose values it is worded with.
type candidate struct {
	key  string
	list *list
	// Causes stand by their grounds, and then by their place in their list, or in Fits.
	grounds, place int
}

// The grounds for listing a cause, the strongest first.
const (
	byMessage = iota
	byName
	byPastedValues
	byWords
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

// rank returns each cause of a symptom that no pasted value and no stated fact rules out.
func (c Case) rank(lists []*list, symptom string) []candidate {
	_, excluded := c.contradicted(lists)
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
			case slices.Contains(c.Named, causes()[key].named):
				grounds = byName
			case applies && l.isPasted:
				grounds = byPastedValues
			case slices.Contains(c.Fits, key):
				grounds, place = byWords, slices.Index(c.Fits, key)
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

// NamedIn returns the words of a text that point to some cause, as the causes spell them.
func NamedIn(text string) (words []string) {
	text = strings.ToLower(text)
	for _, cause := range causes() {
		if cause.named != "" && strings.Contains(text, cause.named) {
			words = append(words, cause.named)
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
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

// Closest returns the symptoms that fit a complaint best. Equals stand as the kinds list them.
func (c Case) Closest(heard Complaint) (symptoms []string) {
	const unpastedShare = 60 // percent of its score, if no pasted kind has a cause of it
	scores := map[string]int{}
	lists := c.lists(amount.EN)
	excluded, _ := c.contradicted(lists)
	for _, l := range lists {
		for _, s := range l.symptoms {
			isExcluded := s.causes == nil || slices.Contains(excluded, s.key)
			if isExcluded || slices.Contains(symptoms, s.key) {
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
	return symptoms[:SuggestedMax]
}
