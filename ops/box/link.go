package box

import (
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/explain/forecast"
	"highwater/ops/symptom"
)

// A link is #setup=KIND&values=VALUES. That of a complaint goes on with the keys below.
const (
	kindKey   = "setup"
	valuesKey = "values"

	withPrefix  = "with." // and a kind, with the values of one more paste
	messagesKey = "messages"
	askKey      = "ask"
	symptomKey  = "symptom"
	causeKey    = "cause"
)

// IsLink reports whether a text is an address for Open.
func IsLink(text string) bool {
	l, _ := link.Parse(text) // Open refuses a key that cannot be read
	return l.Has(kindKey) && strings.Contains(text, "#") && len(strings.Fields(text)) == 1
}

func (b *Box) link() string {
	l := link.Link{}.With(kindKey, string(b.kind))
	switch {
	case defaults[b.kind] != nil:
		l = l.With(valuesKey, b.setup.String())
	case b.kind == Log:
		l = l.With(valuesKey, b.log.lead().Summary())
	case b.kind != Question || !b.complaint.isOpen():
		return ""
	}
	return l.Merge(b.complaintKeys()).Readable()
}

// complaintKeys have only Highwater's own names, and none of the reader's words.
func (b *Box) complaintKeys() (keys link.Link) {
	c := b.complaint
	if !c.isOpen() {
		return keys
	}
	for _, kind := range assumedKinds {
		if setup, ok := b.pasted(kind); ok && kind != b.kind {
			keys = keys.With(withPrefix+string(kind), setup.String())
		}
	}
	add := func(key string, names ...string) {
		keys = keys.WithOptional(key, strings.Join(names, ","))
	}
	add(messagesKey, slices.Compact(slices.Sorted(slices.Values(c.messages)))...)
	add(askKey, c.suggested...)
	if c.place != suggestions {
		key, cause, _ := strings.Cut(c.place, "/")
		add(symptomKey, key)
		add(causeKey, cause)
	}
	return keys
}

// openComplaint reads complaintKeys. The first step has the values of the link's own kind.
func (b *Box) openComplaint(l link.Link) error {
	for _, kind := range assumedKinds {
		if key := withPrefix + string(kind); l.Has(key) && kind != b.kind {
			b.found[kind] = nil
			b.steps[0].entries[kind] = forecast.Entries(l.Get(key))
			if _, err := b.replay(kind); err != nil {
				return err
			}
		}
	}
	list := func(key string) []string {
		return strings.FieldsFunc(l.Get(key), func(r rune) bool { return r == ',' })
	}
	c := &b.complaint
	c.messages = slices.DeleteFunc(list(messagesKey),
		func(kind string) bool { return linkedLog(kind) == nil })
	for _, key := range list(askKey) {
		if !slices.Contains(c.suggested, key) {
			c.suggested = append(c.suggested, key)
		}
		c.place = suggestions
	}
	if keys := list(symptomKey); len(keys) > 0 {
		c.place = keys[0]
	}
	isUnknown := func(key string) bool { return b.evidence().Causes(key) == nil }
	hasBadSuggestions := len(list(askKey)) > symptom.SuggestedMax ||
		slices.ContainsFunc(c.suggested, isUnknown)
	if hasBadSuggestions || !b.has(c.place) || b.kind == Question && !c.isOpen() {
		return refuse("box.bad-link")
	}
	if causes := list(causeKey); len(causes) > 0 {
		c.place += "/" + causes[0]
	}
	return nil
}

// Open replaces all that the box holds by what a link says.
func (b *Box) Open(address string) error {
	l, err := link.Parse(address)
	if err != nil {
		return refuse("box.bad-link")
	}
	l = migrate.BoxLink(l)
	values := l.Get(valuesKey)
	next := Box{kind: Kind(l.Get(kindKey)), found: map[Kind]error{}}
	if values != "" {
		next.found[next.kind] = nil
	}
	if next.kind == Log {
		next.log = linkedLog(values)
	}
	if next.log == nil && defaults[next.kind] == nil && next.kind != Question {
		return refuse("box.bad-link")
	}
	next.steps = []step{{entries: map[Kind][]forecast.Entry{next.kind: forecast.Entries(values)}}}
	if err := next.openComplaint(l); err != nil {
		return err
	}
	if err := b.become(next); err != nil {
		return err
	}
	// A link opens its cause's card, even if its values rule that cause out.
	place := next.complaint.place
	if key, cause, isCard := strings.Cut(place, "/"); isCard && b.evidence().HasCard(key, cause) {
		b.complaint.place = place
	}
	return nil
}
