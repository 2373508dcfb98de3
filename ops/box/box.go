package box

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"highwater/explain/forecast"
	"highwater/ops/layout"
	"highwater/ops/pastedtopic"
	"highwater/ops/symptom"
	"highwater/text/amount"
	"highwater/viz/form"
)

// Kind is what a text is taken for. Its name is the text box.kind.KIND.
type Kind string

// The kinds. A Question has only words: a complaint, or else a query for the search.
const (
	Question Kind = "question"
	Log      Kind = "log"
	Topic    Kind = "topic"
	Producer Kind = "producer"
	Mirror   Kind = "mirror"
	Layout   Kind = "layout"
	Consumer Kind = "consumer"
	// Replication is those of a topic's or broker's configs that are not about storage.
	Replication Kind = "replication"
)

// kinds are in the order in which they claim a text that has several.
var kinds = []Kind{Log, Layout, Mirror, Producer, Topic, Consumer, Replication, Question}

// defaults are the values of the kinds that have a form.
var defaults = map[Kind]form.Values{Topic: form.TopicValues{}, Mirror: form.MirrorValues{},
	Producer: form.Producer{}, Consumer: symptom.Consumer, Replication: symptom.Replication}

// Box is all that a reader has entered. The zero value is empty, and an error changes nothing.
type Box struct {
	kind  Kind
	topic string // the chosen one, if the pastes name any
	// steps are replayed for each answer, so that another kind or topic loses nothing.
	steps   []step
	setup   form.Setup // what they give for the present kind
	log     *logReading
	cluster cluster
	// found is nil for each kind that some paste had, or else says why it could not be read.
	found     map[Kind]error
	complaint complaint
}

// step is a paste, an edit or a link.
type step struct {
	entries map[Kind][]forecast.Entry
	topics  *pastedtopic.Topics
	// topic is the one that was chosen then. A step that names no topic is about that one.
	topic string
}

// Paste adds a text, and turns to its kind or to what its sentences complain of. A question is for
// the search, unless it has a value and names a symptom.
func (b *Box) Paste(text string) error { return b.paste(text, false) }

// Enter is Paste for a text that the reader has finished. Even a short complaint then gets its
// symptoms, and not the search.
func (b *Box) Enter(text string) error {
	err := b.Paste(text)
	if err == nil && b.kind == Question && isComplaint(text) {
		return b.See(suggestions)
	}
	return err
}

// Add is Paste beside an answer, where a question is about that answer's values.
func (b *Box) Add(text string) error { return b.paste(text, true) }

func (b *Box) paste(text string, isAdded bool) error {
	r, err := b.read(text)
	if err != nil {
		return err
	}
	next := b.with(r)
	kind, err := r.classify()
	isQuery := kind == Question ||
		r.isQuestion() && !r.heard.NamesSymptom && next.faultyKind() == ""
	switch {
	case (err != nil || kind == Question) && r.isReport():
		next.kind = cmp.Or(b.kind, Question)
	case err != nil:
		return err
	case !isQuery:
		next.kind = kind
	case !isAdded:
		next.kind, next.complaint.place = Question, ownAnswer
		next.suggest([]string{r.text})
		return b.become(next)
	case r.sentences == nil || b.kind == "":
		return refuse("box.nothing-to-add")
	}
	next.hear(r)
	return b.become(next)
}

// with has the values and messages of one more text.
func (b *Box) with(r *reading) Box {
	next := *b
	next.found = maps.Clone(r.found)
	for earlier, problem := range b.found {
		if problem == nil {
			next.found[earlier] = nil
		}
	}
	if r.topics != nil {
		if names := r.topics.Names(); len(names) > 0 && !slices.Contains(names, b.topic) {
			next.topic = names[0]
		}
	}
	if r.has(Log) || b.log == nil {
		next.log = r.log
	}
	if r.has(Layout) {
		next.cluster = r.cluster
	}
	next.steps = append(slices.Clip(b.steps), r.step)
	return next
}

// TakeAs corrects the kind. A form that no paste has filled has Kafka's defaults.
func (b *Box) TakeAs(kind Kind) error {
	switch problem, found := b.found[kind]; {
	case !slices.Contains(kinds, kind):
		return refuse("box.bad-link")
	case problem != nil:
		return problem
	case !found && (kind == Log || kind == Layout):
		return refuse("box.no-" + string(kind))
	}
	next := *b
	next.kind = kind
	next.complaint.place = ownAnswer
	return b.become(next)
}

// Choose turns to one of the pasted topics.
func (b *Box) Choose(topic string) error {
	if !slices.Contains(b.topics(), topic) {
		return refuse("box.no-topic")
	}
	next := *b
	next.topic = topic
	return b.become(next)
}

// Set gives a field of the present answer a typed value.
func (b *Box) Set(name, text string) error {
	if b.kind == Layout {
		return b.cluster.set(name, text)
	}
	if defaults[b.kind] == nil {
		return refuse("forecast.unknown-setting", "typed", name)
	}
	next := *b
	next.steps = append(slices.Clip(b.steps), step{topic: b.topic,
		entries: map[Kind][]forecast.Entry{b.kind: {{Name: name, Text: text}}}})
	return b.become(next)
}

// become takes another state, if its values are valid.
func (b *Box) become(next Box) (err error) {
	if defaults[next.kind] != nil {
		next.setup, err = next.replay(next.kind)
	}
	if c := &next.complaint; !next.has(c.place) { // the values now rule out the cause
		c.place, _, _ = strings.Cut(c.place, "/")
	}
	if err == nil {
		*b = next
	}
	return err
}

func (b *Box) replay(kind Kind) (form.Setup, error) {
	setup := form.Setup{Values: defaults[kind]}
	for _, s := range b.steps {
		entries, err := s.entries[kind], error(nil)
		if kind == Topic {
			entries, err = s.about(b.topic)
		}
		if err == nil {
			setup, err = setup.With(entries)
		}
		if err != nil {
			return setup, err
		}
	}
	return setup, nil
}

// about is what a step says of a topic. A broker's defaults hold for all.
func (s step) about(topic string) ([]forecast.Entry, error) {
	isOther := s.topic != "" && s.topic != topic
	if s.topics == nil && isOther {
		return nil, nil
	} else if s.topics == nil {
		return s.entries[Topic], nil
	}
	if names := s.topics.Names(); len(names) == 0 {
		topic = ""
	} else if slices.Contains(names, topic) {
		isOther = false
	} else {
		return nil, nil
	}
	p, err := s.topics.Paste(topic)
	if errors.Is(err, pastedtopic.ErrNoStorage) || isOther && p.Inherited == nil {
		return nil, nil
	}
	return p.Listed(), err
}

func (b *Box) topics() (names []string) {
	seen := map[string]bool{}
	for _, s := range b.steps {
		if s.topics == nil {
			continue
		}
		for _, name := range s.topics.Names() {
			if !seen[name] {
				seen[name] = true
				names = append(names, name)
			}
		}
	}
	return names
}

func refuse(key string, args ...any) error {
	return &forecast.Error{Text: forecast.Say(key, args...)}
}

// sayIn fills in the texts of a language.
func sayIn(lang amount.Lang) layout.Say {
	return func(key string, args ...any) string { return forecast.Say(key, args...).In(lang) }
}

// Explain words an error of a Box. It may quote the text, so it is only for the screen.
func Explain(err error, lang amount.Lang) string {
	if refused, ok := errors.AsType[*forecast.Error](err); ok {
		return refused.Text.In(lang)
	}
	return layout.Explain(err, sayIn(lang))
}
