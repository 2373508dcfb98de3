package box

import (
	"cmp"
	"slices"
	"strings"

	"highwater/internal/ops/pastesigns"
	"highwater/internal/ops/symptom"
	"highwater/internal/ui/form"
)

// askedMax is how many symptoms a question offers, besides "none of these".
const askedMax = 3

// complaint is where the reader stands with what they see. It holds none of their words.
type complaint struct {
	heard symptom.Complaint
	// symptom is the one that is answered, and cause the one that the reader has turned to.
	symptom, cause string
	// asked are the symptoms that a question offers, and rejected those that are not the reader's.
	asked, rejected []string
	// isOverruled is set once an error in the log has been answered instead.
	isOverruled bool
	// messages are the kinds of all pasted log messages.
	messages []string
}

// isOpen reports whether a cause or a question takes the place of the kind's own answer.
func (c complaint) isOpen() bool { return c.symptom != "" || c.asked != nil }

func (c *complaint) turnTo(symptom string, asked []string) {
	c.symptom, c.cause, c.asked = symptom, "", asked
}

// pasted returns the values that the reader has given for a kind, and whether there are any. Those
// that cannot be read are refused once the reader turns to their kind.
func (b *Box) pasted(kind Kind) (form.Setup, bool) {
	problem, found := b.found[kind]
	switch {
	case !found && kind != b.kind || problem != nil:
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
	c := symptom.Case{Complaint: b.complaint.heard, Messages: b.complaint.messages}
	var given []Kind
	for _, kind := range append([]Kind{b.kind}, kinds...) {
		if setup, ok := b.pasted(kind); ok && !slices.Contains(given, kind) {
			given = append(given, kind)
			c.Pasted = append(c.Pasted, setup)
		}
	}
	if slices.Contains(given, Layout) {
		given = append(given, Replication)
		c.Messages = slices.Concat(c.Messages, symptom.MessagesOf(b.cluster.result.Layout))
	}
	for _, kind := range assumedKinds {
		if !slices.Contains(given, kind) {
			c.Assumed = append(c.Assumed, form.Setup{Values: defaults[kind]})
		}
	}
	return c
}

// hear lets a paste's sentences choose the symptom. A config that cannot work comes first, and so
// does an error in the log, unless the symptom's likeliest cause accounts for it.
func (b *Box) hear(r *reading) {
	c := &b.complaint
	for _, f := range r.log.Findings {
		c.messages = append(slices.Clip(c.messages), f.Key)
	}
	if r.sentences != nil {
		c.heard, c.rejected = symptom.Hear(r.sentences), nil
		symptoms, isSure := b.evidence().Symptoms()
		if isSure {
			c.turnTo(symptoms[0], nil)
		} else if r.complain {
			c.turnTo("", symptoms[:askedMax])
		}
	}
	if !c.isOpen() {
		return
	}
	if kind := b.faultyKind(); kind != "" {
		b.kind = kind
		c.turnTo("", nil)
		return
	}
	if r.claims(Log) && !b.evidence().Explains(c.symptom, r.log.lead().Key) {
		c.turnTo("", nil)
		c.isOverruled = true
	}
	b.findForm()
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

// takesWords answers a text in which nothing was read by its sentences alone, and reports whether
// they fit. An unknown error stays unanswered, and the search gets each line that it can take,
// unless that is a report with a sure symptom.
func (b *Box) takesWords(r *reading) bool {
	if !r.complain || r.hasMessages() || len(r.found) > 0 {
		return false
	}
	b.kind = cmp.Or(b.kind, Question)
	b.hear(r)
	if r.isShortLine() {
		isReport := len(strings.Fields(r.text)) >= pastesigns.ReportWordsMin
		return isReport && b.complaint.symptom != ""
	}
	return b.complaint.heard.FitsAny()
}

// findForm gives an open complaint a kind with a form: a pasted one, or else one with its symptom.
func (b *Box) findForm() {
	if !b.complaint.isOpen() || b.kind != Log && b.kind != Question {
		return
	}
	for _, kind := range kinds {
		if _, ok := b.pasted(kind); ok {
			b.kind = kind
			return
		}
	}
	wanted := b.complaint.symptom
	if wanted == "" {
		wanted = b.complaint.asked[0]
	}
	i := slices.IndexFunc(assumedKinds, func(kind Kind) bool {
		return symptom.Offers(form.Setup{Values: defaults[kind]}, wanted)
	})
	b.kind = assumedKinds[max(i, 0)]
}

// See turns to a symptom or, with "", back to the kind's own answer.
func (b *Box) See(key string) error {
	if key != "" && b.evidence().Causes(key) == nil {
		return refuse("box.bad-link")
	}
	next := *b
	next.complaint.turnTo(key, nil)
	next.findForm()
	return b.become(next)
}

// Suspect turns to one of the symptom's causes.
func (b *Box) Suspect(cause string) error {
	if !slices.Contains(b.evidence().Causes(b.complaint.symptom), cause) {
		return refuse("box.bad-link")
	}
	b.complaint.cause = cause
	return nil
}

// Reject says that the symptom is not the reader's, and asks about the next best ones.
func (b *Box) Reject() {
	c := &b.complaint
	c.rejected = append(slices.Clip(c.rejected), c.symptom)
	symptoms, _ := b.evidence().Symptoms()
	symptoms = slices.DeleteFunc(symptoms,
		func(key string) bool { return slices.Contains(c.rejected, key) })
	if len(symptoms) < askedMax {
		c.turnTo("", nil)
		return
	}
	c.turnTo("", symptoms[:askedMax])
}
