package symptom

import (
	"maps"
	"slices"

	"highwater/core/amount"
	"highwater/internal/ui/form"
)

// Case is all that is known of a reader's trouble.
type Case struct {
	// Pasted are the values of the kinds that the reader has given, the main one first. Assumed
	// are the defaults of the other kinds.
	Pasted, Assumed []form.Setup
	// Messages are the kinds of the pasted log messages.
	Messages  []string
	Complaint Complaint
}

// What speaks for a cause, in points. A rare word among its cues gives about 140.
const (
	messagePoints = 250
	valuePoints   = 130
	placePoints   = 20 // for each place by which it stands higher in its list
	usualPoints   = 40 // for the first place
	pastedPoints  = 150
	cuePointsMax  = 240
	cueDivisor    = 13
)

// causesMax is how many causes an answer has.
const causesMax = 9

func (c Complaint) pointsFor(cause string) int {
	const aboveAll = 1 << 20
	if cause == c.likeliest {
		return aboveAll
	}
	return min(c.causes[cause]/cueDivisor, cuePointsMax)
}

// candidate is a cause, with the list whose values it is worded with.
type candidate struct {
	key    string
	list   *list
	points int
}

func (c Case) lists(lang amount.Lang) (lists []*list) {
	for i, setup := range slices.Concat(c.Pasted, c.Assumed) {
		l := listOf(setup, lang)
		l.isPasted = i < len(c.Pasted)
		lists = append(lists, l)
	}
	return lists
}

// rank returns the causes of a symptom, the likeliest first.
func (c Case) rank(lists []*list, symptom string) (ranked []candidate) {
	for _, l := range lists {
		if !l.isPasted && l.isRare && ranked != nil {
			continue
		}
		for place, key := range l.causesOf(symptom) {
			points := c.Complaint.pointsFor(key) - place*placePoints
			if place == 0 {
				points += usualPoints
			}
			if l.isPasted {
				points += pastedPoints
			}
			if l.favours(key) {
				points += valuePoints
			}
			if c.isLogged(key) {
				points += messagePoints
			}
			if !slices.ContainsFunc(ranked, func(r candidate) bool { return r.key == key }) {
				ranked = append(ranked, candidate{key: key, list: l, points: points})
			}
		}
	}
	for _, l := range lists[:len(c.Pasted)] {
		ranked = slices.DeleteFunc(ranked,
			func(r candidate) bool { return slices.Contains(l.excluded, r.key) })
	}
	slices.SortStableFunc(ranked, func(a, b candidate) int { return b.points - a.points })
	return ranked[:min(len(ranked), causesMax)]
}

func (c Case) isLogged(cause string) bool {
	return slices.ContainsFunc(causes()[cause].messages,
		func(kind string) bool { return slices.Contains(c.Messages, kind) })
}

// Causes returns the keys of a symptom's causes, the likeliest first. An unknown symptom has none.
func (c Case) Causes(symptom string) (keys []string) {
	for _, cause := range c.rank(c.lists(amount.EN), symptom) {
		keys = append(keys, cause.key)
	}
	return keys
}

// Explains reports whether the likeliest cause of a symptom accounts for a kind of log messages.
func (c Case) Explains(symptom, message string) bool {
	keys := c.Causes(symptom)
	return keys != nil && slices.Contains(causes()[keys[0]].messages, message)
}

// How a symptom's score changes, and what it must reach. Shares are in percent.
const (
	unpastedShare = 60  // if none of the pasted kinds has a cause of it
	loggedShare   = 125 // if a log message points to its likeliest cause
	favouredShare = 120 // if a value does
	sureScore     = 1300
	sureLead      = 200 // over every symptom with another likeliest cause
	unaidedLead   = 600 // the same, if no value is there to tell them apart
)

// FitsAny reports whether some symptom fits the words well, whether or not others do too.
func (c Complaint) FitsAny() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(c.symptoms)),
		func(score int) bool { return score >= sureScore })
}

// Symptoms orders all by how well the complaint fits them, and then as the kinds list them. isSure
// says that the first fits well, and that no rival with another cause comes close.
func (c Case) Symptoms() (symptoms []string, isSure bool) {
	lists := c.lists(amount.EN)
	scores, likeliest := map[string]int{}, map[string]string{}
	maps.Copy(scores, c.Complaint.symptoms)
	for _, l := range lists {
		for _, s := range l.symptoms {
			if likeliest[s.key] != "" || l.causesOf(s.key) == nil {
				continue
			}
			ranked := c.rank(lists, s.key)
			if len(ranked) == 0 {
				continue
			}
			symptoms = append(symptoms, s.key)
			first := ranked[0]
			likeliest[s.key] = first.key
			if first.list.favours(first.key) {
				scores[s.key] = scores[s.key] * favouredShare / 100
			}
			if !l.isPasted && c.Pasted != nil {
				scores[s.key] = scores[s.key] * unpastedShare / 100
			}
			if c.isLogged(likeliest[s.key]) {
				scores[s.key] = scores[s.key] * loggedShare / 100
			}
		}
	}
	slices.SortStableFunc(symptoms, func(a, b string) int { return scores[b] - scores[a] })
	best, lead := symptoms[0], sureLead
	if c.Pasted == nil && c.Messages == nil {
		lead = unaidedLead
	}
	isRival := func(s string) bool {
		return likeliest[s] != likeliest[best] && scores[best]-scores[s] < lead
	}
	return symptoms, scores[best] >= sureScore && !slices.ContainsFunc(symptoms, isRival)
}
