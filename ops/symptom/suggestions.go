package symptom

import (
	"slices"

	"highwater/text/amount"
	"highwater/viz/form"
)

// SuggestedMax is how many symptoms are suggested.
const SuggestedMax = 3

// Suggestions are causes for the reader to choose from. None of them is asserted.
type Suggestions struct {
	// Title is "" if the answer's headline introduces them.
	Title  string  `json:"title"`
	Groups []Group `json:"groups"`
	// All has every symptom, by area.
	All []Group `json:"all"`
}

// Group is a heading over some choices. The ID of each is SYMPTOM or SYMPTOM/CAUSE. The Lines
// of a cause say when it applies.
type Group struct {
	Title   string      `json:"title"`
	Choices []form.Part `json:"choices"`
}

// Suggest has all causes of some symptoms, by symptom.
func (c Case) Suggest(symptoms []string, lang amount.Lang) *Suggestions {
	lists := c.lists(lang)
	s := &Suggestions{Title: newList(lang).label("known"), All: allSymptoms(lists)}
	for _, symptom := range symptoms {
		group := Group{Title: Title(symptom, lang)}
		for _, cause := range c.rank(lists, symptom) {
			group.Choices = append(group.Choices, cause.choice(symptom))
		}
		s.Groups = append(s.Groups, group)
	}
	return s
}

// Title names a symptom.
func Title(symptom string, lang amount.Lang) string {
	return newList(lang).label("seen-" + symptom)
}

// List has all causes of one symptom, by area.
func (c Case) List(symptom string, lang amount.Lang) *Suggestions {
	lists, l := c.lists(lang), newList(lang)
	s := &Suggestions{Title: Title(symptom, lang), All: allSymptoms(lists)}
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
	like := causes()[c.key].like
	choice := form.Part{ID: symptom + "/" + c.key,
		Title: capitalised(c.list.label(like + ".title")),
		Lines: []string{c.list.label(like + ".if")}}
	if c.grounds == byMessage {
		choice.Lines = append(choice.Lines, c.list.label("logged"))
	}
	return choice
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
