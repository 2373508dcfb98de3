package symptom

import (
	"slices"

	"highwater/text/amount"
	"highwater/viz/form"
)

// SuggestedMax is how many symptoms are suggested, how many causes of each, and how many sections.
const SuggestedMax = 3

// Suggestions are causes for the reader to choose from. None of them is asserted.
type Suggestions struct {
	// Title is "" if the answer's headline introduces them.
	Title string `json:"title"`
	// Ranked is the answer to a complaint, best first. A front end shows the first SuggestedMax
	// entries that it can fill, and folds the others together with Groups.
	Ranked []Entry `json:"ranked,omitempty"`
	Groups []Group `json:"groups"`
	// All has every symptom, by area.
	All []Group `json:"all"`
}

// Entry lets causes and the book's sections stand in one list, although only a front end has the
// book. It has either a Section or all other fields.
type Entry struct {
	// Section is the number of a result of the search for the reader's words, counted from 1.
	Section int `json:"section,omitempty"`
	// ID is SYMPTOM/CAUSE, and Detail names that symptom.
	ID     string `json:"id,omitempty"`
	Title  string `json:"title,omitempty"`
	Detail string `json:"detail,omitempty"`
}

// Group is a heading over some choices. The ID of each is SYMPTOM or SYMPTOM/CAUSE.
type Group struct {
	Title   string      `json:"title"`
	Choices []form.Part `json:"choices"`
}

// Suggest ranks the first causes of some symptoms together with the book's sections.
func (c Case) Suggest(symptoms []string, lang amount.Lang) *Suggestions {
	lists, l := c.lists(lang), newList(lang)
	whole := Group{Title: l.label("whole")}
	for _, symptom := range symptoms {
		whole.Choices = append(whole.Choices,
			form.Part{ID: symptom, Title: l.label("seen-" + symptom)})
	}
	s := &Suggestions{Title: l.label("ask"), Groups: []Group{whole}, All: allSymptoms(lists)}
	merged := c.merge(lists, symptoms)
	for _, cause := range merged {
		choice := cause.choice(cause.symptom)
		s.Ranked = append(s.Ranked, Entry{ID: choice.ID, Title: choice.Title,
			Detail: l.label("cause-of", "symptom", l.label("seen-"+cause.symptom))})
	}
	for section, at := range sectionPlaces(merged) {
		s.Ranked = slices.Insert(s.Ranked, min(at, len(s.Ranked)), Entry{Section: section + 1})
	}
	return s
}

// sectionPlaces says where the book's results stand in the list, counted from 0. Words alone are
// answered by the book first. A cause comes before it only with the reader's own evidence.
func sectionPlaces(causes []suggested) [SuggestedMax]int {
	if len(causes) > 0 && causes[0].grounds <= byPastedValues {
		return [...]int{2, 4, 6}
	}
	return [...]int{0, 3, 5}
}

// suggested is a cause under the symptom whose card it opens. A lower distance stands first.
type suggested struct {
	candidate
	symptom  string
	distance int
}

// merge puts the first causes of each symptom into one order, each cause once.
func (c Case) merge(lists []*list, symptoms []string) (merged []suggested) {
	const (
		causeStep   = 2 // from one cause of a symptom to its next
		symptomStep = 3
		fitGain     = 2
		messageGain = 100 // more than any distance
	)
	for i, symptom := range symptoms {
		usual := 0
		for j, cause := range c.rank(lists, symptom) {
			if usual == SuggestedMax {
				break
			}
			if cause.grounds != byWords { // words may mislead, so they displace no cause
				usual++
			}
			distance := i*symptomStep + j*causeStep
			if cause.grounds == byMessage {
				distance -= messageGain
			} else if i > 0 && slices.Contains(c.Fits, cause.key) {
				distance -= fitGain
			}
			merged = append(merged,
				suggested{candidate: cause, symptom: symptom, distance: distance})
		}
	}
	slices.SortStableFunc(merged, func(a, b suggested) int { return a.distance - b.distance })
	seen := map[string]bool{}
	return slices.DeleteFunc(merged, func(cause suggested) bool {
		isRepeated := seen[cause.key]
		seen[cause.key] = true
		return isRepeated
	})
}

// List has all causes of one symptom, by area.
func (c Case) List(symptom string, lang amount.Lang) *Suggestions {
	lists, l := c.lists(lang), newList(lang)
	s := &Suggestions{Title: l.label("seen-" + symptom), All: allSymptoms(lists)}
	for _, cause := range c.rank(lists, symptom) {
		area := l.label(cause.list.area)
		i := slices.IndexFunc(s.Groups, func(g Group) bool { return g.Title == area })
		if i < 0 {
			i = len(s.Groups)
			s.Groups = append(s.Groups, Group{Title: area})
		}
		s.Groups[i].Choices = append(s.Groups[i].Choices, cause.choice(symptom))
	}
	return s
}

func (c candidate) choice(symptom string) form.Part {
	title := c.list.label(causes()[c.key].like + ".title")
	return form.Part{ID: symptom + "/" + c.key, Title: capitalised(title)}
}

func allSymptoms(lists []*list) (areas []Group) {
	for _, l := range lists {
		title := l.label(l.area)
		if !slices.ContainsFunc(areas, func(g Group) bool { return g.Title == title }) {
			areas = append(areas, Group{Title: title, Choices: l.offered()})
		}
	}
	return areas
}
