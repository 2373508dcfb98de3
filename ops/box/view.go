package box

import (
	"cmp"
	"strings"

	"highwater/ops/layout"
	"highwater/ops/symptom"
	"highwater/text/amount"
	"highwater/text/markup"
	"highwater/viz/form"
)

// View is what a front end shows.
type View struct {
	Kind  Kind     `json:"kind"`
	Kinds []Choice `json:"kinds"`
	// Topics are listed if the pastes describe several.
	Topics []Choice `json:"topics,omitempty"`
	// Answer is nil for a query of the search. Table follows the answer for a layout.
	Answer *form.Answer  `json:"answer,omitempty"`
	Table  *layout.Table `json:"-"`
	// Place is "" unless the answer is a list of causes or a card. Its form is then folded.
	Place string `json:"place"`
	// Ways lead to other places, and stand above the headline. With HasParent, the first goes back.
	Ways      []form.Part `json:"ways,omitempty"`
	HasParent bool        `json:"-"`
	// Suggestions follow the answer's parts.
	Suggestions *symptom.Suggestions `json:"suggestions,omitempty"`
	// Query is the first words of a complaint, by which a front end declines another subject.
	Query string `json:"query"`
	// Diagnosis is set if the answer is a cause's card.
	Diagnosis *symptom.Diagnosis `json:"diagnosis,omitempty"`
	// Figure plays under the headline. It may be nil.
	Figure *symptom.Figure `json:"figure,omitempty"`
	// Link is a fragment for the front page and for Open, or "" if the answer needs the text.
	Link string `json:"link"`
}

// Choice is a kind or a topic.
type Choice struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	On    bool   `json:"on"`
	// Found marks a kind of which the pastes had something.
	Found bool `json:"found"`
}

// View answers in a language.
func (b *Box) View(lang amount.Lang) View {
	say := sayIn(lang)
	v := View{Kind: cmp.Or(b.kind, Question), Link: b.link(),
		Place: b.complaint.place, Ways: b.ways(lang), Query: b.complaint.query}
	for _, kind := range kinds {
		_, found := b.found[kind]
		v.Kinds = append(v.Kinds, Choice{ID: string(kind), Label: say("box.kind." + string(kind)),
			On: kind == v.Kind, Found: found})
	}
	if names := b.topics(); b.kind == Topic && len(names) > 1 {
		for _, name := range names {
			v.Topics = append(v.Topics, Choice{ID: name, Label: name, On: name == b.topic})
		}
	}
	switch v.Kind {
	case Question:
		if !b.complaint.isOpen() {
			return v
		}
		v.Answer = &form.Answer{}
	case Log:
		v.Answer = b.log.answer(lang)
		v.Figure = symptom.FigureOfStop(b.log.lead().Lesson, b.log.lead().Stop, lang)
		if v.Figure != nil {
			v.Answer.Scene = nil
		}
	case Layout:
		v.Answer, v.Table = b.cluster.answer(lang)
	default:
		v.Answer = b.setup.Answer(lang)
		v.Answer.Symptoms = symptom.Of(b.setup, lang)
		_, found := b.found[b.kind]
		if b.log != nil && (!found || b.kind == Topic && b.setup.String() == "") {
			v.Answer.Warnings = append(v.Answer.Warnings, say("box.not-found"))
		}
	}
	if c := b.complaint; c.isOpen() {
		b.showPlace(&v, lang)
	} else if c.suggested != nil && b.kind == Log {
		v.Suggestions = b.evidence().Suggest(c.suggested, lang)
	}
	if problem := b.found[Layout]; problem != nil {
		v.Answer.Warnings = append(v.Answer.Warnings,
			say("box.layout.unread", "cause", markup.Escape(Explain(problem, lang))))
	}
	if b.log != nil && b.log.UnrecognisedLines > 0 {
		v.Answer.Warnings = append(v.Answer.Warnings,
			say("box.unknown-errors", "n", b.log.UnrecognisedLines))
	}
	return v
}

// showPlace puts a list or a card in the place of the kind's own answer, and keeps its form.
func (b *Box) showPlace(v *View, lang amount.Lang) {
	own := v.Answer
	v.Table, v.Figure = nil, nil
	v.HasParent = v.Place != suggestions && v.Ways != nil
	switch key, cause, isCard := strings.Cut(v.Place, "/"); {
	case isCard:
		v.Answer, v.Diagnosis, v.Figure = b.evidence().Diagnose(key, cause, lang)
	case v.Place == suggestions:
		v.Suggestions = b.evidence().Suggest(b.complaint.suggested, lang)
	default:
		v.Suggestions = b.evidence().List(key, lang)
	}
	if s := v.Suggestions; s != nil {
		v.Answer = &form.Answer{Headline: s.Title, Conditions: sayIn(lang)("box.choose")}
		s.Title = ""
	}
	v.Answer.Fields, v.Answer.Question = own.Fields, own.Question
	v.Answer.Remarks = own.Warnings
}

func (b *Box) ways(lang amount.Lang) (ways []form.Part) {
	c, say := b.complaint, sayIn(lang)
	add := func(exists bool, place, title string) {
		if exists && place != c.place {
			ways = append(ways, form.Part{ID: place, Title: title})
		}
	}
	add(c.suggested != nil, suggestions, say("box.way.suggestions"))
	for _, key := range c.suggested {
		add(c.place == suggestions && len(c.suggested) > 1, key, symptom.Title(key, lang))
	}
	if key, _, isCard := strings.Cut(c.place, "/"); isCard {
		others := len(b.evidence().Causes(key)) - 1
		add(others > 0, key, say("box.way.causes", "n", others))
	}
	add(b.kind == Log, ownAnswer, say("box.way.log"))
	add(b.kind != Log && b.kind != Question, ownAnswer, say("box.way.settings"))
	add(b.kind == Question && c.query != "", ownAnswer, say("box.way.search"))
	return ways
}
