package box

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"highwater/ops/pastesigns"
	"highwater/ops/symptom"
	"highwater/text/rank"
	"highwater/viz/form"
)

// A place says what the answer shows, and has one of four forms:
//   - ownAnswer shows what is computed for the kind.
//   - suggestions shows all causes of the symptoms that fit the reader's sentences.
//   - SYMPTOM shows all causes of a symptom.
//   - SYMPTOM/CAUSE shows the card of one cause.
const (
	ownAnswer   = ""
	suggestions = "*"
)

// complaint holds the place that is shown, and what the pastes say about the reader's trouble.
type complaint struct {
	place string
	// suggested are the symptoms that fit the reader's sentences, and query is their first words.
	suggested []string
	query     string
	// messages are the kinds of all pasted log messages.
	messages []string
}

// isOpen reports whether a list or a card takes the place of the kind's own answer.
func (c complaint) isOpen() bool { return c.place != ownAnswer }

// pasted returns the values that the reader has given for a kind, and whether there are any. Those
// that cannot be read are refused once the reader turns to their kind.
func (b *Box) pasted(kind Kind) (form.Setup, bool) {
	problem, found := b.found[kind]
	isAbsent := !found && kind != b.kind
	isUnreadable := problem != nil
	if isAbsent || isUnreadable {
		return form.Setup{}, false
	}
	switch {
	case kind == Layout:
		return symptom.SetupOf(b.cluster.result.Layout), true
	case defaults[kind] != nil:
		setup, err := b.replay(kind)
		return setup, err == nil
	}
	return form.Setup{}, false
}

// assumedKinds are in the order in which their defaults are tried.
var assumedKinds = []Kind{Topic, Producer, Consumer, Replication, Mirror}

func (b *Box) evidence() symptom.Case {
	c := symptom.Case{Messages: b.complaint.messages}
	var given []Kind
	for _, kind := range append([]Kind{b.kind}, kinds...) {
		if setup, ok := b.pasted(kind); ok && !slices.Contains(given, kind) {
			given = append(given, kind)
			c.Pasted = append(c.Pasted, setup)
		}
	}
	// A layout states replication settings, so the defaults of Replication are not assumed as well.
	if slices.Contains(given, Layout) {
		given = append(given, Replication)
	}
	for _, kind := range assumedKinds {
		if !slices.Contains(given, kind) {
			c.Assumed = append(c.Assumed, form.Setup{Values: defaults[kind]})
		}
	}
	return c
}

// hear suggests symptoms for a paste's sentences. A config that cannot work keeps the headline, and
// so does an error in the log.
func (b *Box) hear(r *reading) {
	c := &b.complaint
	for _, f := range r.log.Findings {
		c.messages = append(slices.Clip(c.messages), f.Key)
	}
	tellsOfTrouble := r.heard.NamesSymptom || r.complain
	if tellsOfTrouble {
		b.suggest(r.prose)
	}
	faulty := b.faultyKind()
	wouldHideFault := faulty != "" && (tellsOfTrouble || c.isOpen())
	if wouldHideFault {
		b.kind = faulty
	}
	switch {
	case wouldHideFault || r.claims(Log):
		c.place = ownAnswer
	case tellsOfTrouble:
		c.place = suggestions
	}
}

func (b *Box) suggest(sentences []string) {
	c := &b.complaint
	words := rank.Words(strings.Join(sentences, " "))
	c.query = strings.Join(words[:min(len(words), questionWordsMax)], " ")
	c.suggested = b.evidence().Closest(symptom.Hear(sentences))
}

// faultyKind is the first whose values cannot work, or "".
func (b *Box) faultyKind() Kind {
	for _, kind := range kinds {
		if setup, ok := b.pasted(kind); ok && setup.CannotWork() {
			return kind
		}
	}
	return ""
}

// isReport reports whether a text in which nothing was read is answered by its sentences alone. A
// line of a few words is for the search.
func (r *reading) isReport() bool {
	isBrief := r.isShortLine() && utf8.RuneCountInString(r.text) < pastesigns.ReportLengthMin
	isRoutineLog := len(r.found) == 1 && r.has(Log)
	hasNothingToRead := len(r.found) == 0 || isRoutineLog
	return r.complain && r.heard.SharesWords() && !isBrief && hasNothingToRead
}

var lookup = regexp.MustCompile(pastesigns.Lookup)

// isComplaint tells a short line about trouble from one that asks for a subject.
func isComplaint(line string) bool {
	line = strings.TrimSpace(line)
	if lookup.MatchString(strings.ToLower(line)) {
		return false
	}
	isSentence := len(strings.Fields(line)) > sentenceWordsMin || doubt.MatchString(line)
	return isSentence && symptom.Hear([]string{line}).NamesSymptom
}

// has reports whether a place exists for the present values.
func (b *Box) has(place string) bool {
	switch place {
	case ownAnswer:
		return true
	case suggestions:
		return b.complaint.suggested != nil
	}
	key, cause, isCard := strings.Cut(place, "/")
	causes := b.evidence().Causes(key)
	return causes != nil && (!isCard || slices.Contains(causes, cause))
}

// See turns to the place that a choice of the View has as its ID.
func (b *Box) See(place string) error {
	if !b.has(place) {
		return refuse("box.bad-link")
	}
	b.complaint.place = place
	return nil
}
