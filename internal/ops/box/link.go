package box

import (
	"slices"
	"strings"

	"highwater/internal/model/forecast"
	"highwater/internal/ops/symptom"
)

// A link is #setup=KIND&values=VALUES. That of a complaint goes on with the keys below.
const (
	kindKey   = "#setup="
	valuesKey = "&values="

	withKey     = "&with." // and a kind, with the values of one more paste
	messagesKey = "&messages="
	namedKey    = "&named="
	fitsKey     = "&fits="
	factsKey    = "&facts="
	askKey      = "&ask="
	symptomKey  = "&symptom="
	likelyKey   = "&likely=" // in older links, the cause unless they have causeKey
	causeKey    = "&cause="
)

// mergedSymptoms has today's names for those of older links.
var mergedSymptoms = strings.NewReplacer("gone-early", "lost", "skipped", "lost")

// unescaped undoes what a chat or a mail program may do to a link.
var unescaped = strings.NewReplacer("%3A", ":", "%2C", ",", "%2F", "/", "%20", " ", "&amp;", "&")

// IsLink reports whether a text is an address that Open takes.
func IsLink(text string) bool {
	return strings.Contains(text, kindKey) && len(strings.Fields(text)) == 1
}

func (b *Box) link() string {
	switch {
	case defaults[b.kind] != nil:
		return kindKey + string(b.kind) + valuesKey + b.setup.String() + b.complaintKeys()
	case b.kind == Log:
		return kindKey + string(b.kind) + valuesKey + b.log.lead().Summary() + b.complaintKeys()
	case b.kind == Question && b.complaint.isOpen():
		return kindKey + string(b.kind) + b.complaintKeys()
	}
	return ""
}

// complaintKeys have only Highwater's own names, and none of the reader's words.
func (b *Box) complaintKeys() (keys string) {
	c := b.complaint
	if !c.isOpen() {
		return ""
	}
	for _, kind := range assumedKinds {
		if setup, ok := b.pasted(kind); ok && kind != b.kind {
			keys += withKey + string(kind) + "=" + setup.String()
		}
	}
	add := func(key string, names ...string) {
		if list := strings.Join(names, ","); list != "" {
			keys += key + list
		}
	}
	add(messagesKey, slices.Compact(slices.Sorted(slices.Values(c.messages)))...)
	add(namedKey, c.named...)
	add(fitsKey, c.fits...)
	add(factsKey, c.facts...)
	add(askKey, c.suggested...)
	if c.place != suggestions {
		key, cause, _ := strings.Cut(c.place, "/")
		add(symptomKey, key)
		add(causeKey, cause)
	}
	return keys
}

// valueIn returns what follows a key in a link, and whether the link has that key.
func valueIn(fragment, key string) (string, bool) {
	_, value, found := strings.Cut(fragment, key)
	value, _, _ = strings.Cut(value, "&")
	return value, found
}

// openComplaint reads complaintKeys. The first step has the values of the link's own kind.
func (b *Box) openComplaint(fragment string) error {
	for _, kind := range assumedKinds {
		if values, found := valueIn(fragment, withKey+string(kind)+"="); found && kind != b.kind {
			b.found[kind] = nil
			b.steps[0].entries[kind] = forecast.Entries(values)
			if _, err := b.replay(kind); err != nil {
				return err
			}
		}
	}
	list := func(key string) []string {
		value, _ := valueIn(fragment, key)
		return strings.FieldsFunc(value, func(r rune) bool { return r == ',' })
	}
	c := &b.complaint
	c.messages = slices.DeleteFunc(list(messagesKey),
		func(kind string) bool { return linkedLog(kind) == nil })
	c.named = symptom.NamedIn(strings.Join(list(namedKey), " "))
	c.fits = slices.DeleteFunc(list(fitsKey),
		func(key string) bool { return !symptom.IsCause(key) })
	c.facts = slices.DeleteFunc(list(factsKey),
		func(key string) bool { return !symptom.IsFact(key) })
	for _, key := range list(askKey) {
		key = mergedSymptoms.Replace(key)
		if !slices.Contains(c.suggested, key) {
			c.suggested = append(c.suggested, key)
		}
		c.place = suggestions
	}
	if keys := list(symptomKey); len(keys) > 0 {
		c.place = mergedSymptoms.Replace(keys[0])
	}
	isUnknown := func(key string) bool { return b.evidence().Causes(key) == nil }
	hasBadSuggestions := len(list(askKey)) > symptom.SuggestedMax ||
		slices.ContainsFunc(c.suggested, isUnknown)
	if hasBadSuggestions || !b.has(c.place) || b.kind == Question && !c.isOpen() {
		return refuse("box.bad-link")
	}
	if causes := slices.Concat(list(causeKey), list(likelyKey)); len(causes) > 0 {
		c.place += "/" + causes[0]
	}
	return nil
}

// Open replaces all that the box holds by what a link says.
func (b *Box) Open(link string) error {
	_, fragment, _ := strings.Cut(unescaped.Replace(strings.TrimSpace(link)), kindKey)
	name, _, _ := strings.Cut(fragment, "&")
	values, _ := valueIn(fragment, valuesKey)
	next := Box{kind: Kind(name), found: map[Kind]error{}}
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
	if err := next.openComplaint(fragment); err != nil {
		return err
	}
	if err := b.become(next); err != nil {
		return err
	}
	// An earlier release may have offered a cause that the same values rule out today.
	place := next.complaint.place
	if key, cause, isCard := strings.Cut(place, "/"); isCard && b.evidence().HasCard(key, cause) {
		b.complaint.place = place
	}
	return nil
}
