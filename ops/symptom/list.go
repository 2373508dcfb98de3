package symptom

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"highwater/assets"
	"highwater/ops/advice"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/viz/form"
)

var texts = sync.OnceValue(func() *i18n.Texts { return builtIn(i18n.Parse(assets.Symptoms)) })

// Of lists the symptoms that are offered for the values of a form, each with an ID and a title.
func Of(setup form.Setup, lang amount.Lang) []form.Part { return listOf(setup, lang).offered() }

func (l *list) offered() (symptoms []form.Part) {
	for _, s := range l.symptoms {
		if s.isOffered && s.causes != nil {
			symptoms = append(symptoms, form.Part{ID: s.key, Title: l.label("seen-" + s.key)})
		}
	}
	return symptoms
}

// list collects the symptoms of one kind of config, and the causes that its values allow.
type list struct {
	lang     amount.Lang
	symptoms []entry
	// excluded are the causes that a value rules out.
	excluded []string
	// ownScenes are lessons with the reader's values, by cause.
	ownScenes map[string]*form.Scene
	// isPasted is false if the values are only defaults.
	isPasted bool
	setup    form.Setup
	// area is the key of the heading over its symptoms and causes.
	area string

	unread []string          // the fields whose values are not the reader's
	lacks  []string          // the causes that are not true of the reader's client
	values map[string]string // in words, by field
	args   []any
	notes  advice.Notes // of all that it has said
}

// entry is a symptom with its causes, the usual ones first.
type entry struct {
	key       string
	causes    []string
	isOffered bool
	// possible are the causes that need a value of which the reader has said nothing.
	possible []string
}

func newList(lang amount.Lang) *list {
	return &list{lang: lang, values: map[string]string{}, notes: advice.Notes{Lang: lang}}
}

func listOf(setup form.Setup, lang amount.Lang) *list {
	l := newList(lang)
	l.setup = setup
	l.unread = setup.Unread()
	switch v := setup.Values.(type) {
	case form.TopicValues:
		l.topic(v.Topic())
	case form.Producer:
		l.producer(v.Settings)
	case form.MirrorValues:
		l.mirror(v.Workload())
	case Stated:
		l.stated(v)
		v.kind.symptoms(l, v)
	}
	return l
}

// fill gives the texts a value. They name retention.ms as {retention-ms}.
func (l *list) fill(name string, value any) {
	l.values[name] = fmt.Sprint(l.known(name, value))
	l.args = append(l.args, strings.ReplaceAll(name, ".", "-"), l.known(name, value))
}

// known is a field's value if that is the reader's, or else its name.
func (l *list) known(name string, value any) any {
	if slices.Contains(l.unread, name) {
		return name
	}
	return value
}

// say words a statement, and notes what it rests on. It leaves out the brackets of a value that was
// not given.
func (l *list) say(key string) string {
	text := l.notes.Say(texts(), "symptoms."+key, l.args...)
	for _, name := range l.unread {
		text = strings.ReplaceAll(text, name+" (`"+name+"`)", "`"+name+"`")
	}
	return strings.ReplaceAll(text, " ()", "")
}

// label words a title, which has no values of the reader's.
func (l *list) label(key string, args ...any) string {
	return texts().Say(i18n.Lang(l.lang), "symptoms."+key, args...)
}

// symptom starts one that is offered with this kind of config.
func (l *list) symptom(key string) {
	l.symptoms = append(l.symptoms, entry{key: key, isOffered: true})
}

// alsoExplains starts a symptom of another kind, which these values can cause too.
func (l *list) alsoExplains(key string) { l.symptoms = append(l.symptoms, entry{key: key}) }

// add gives the latest symptom some causes.
func (l *list) add(keys ...string) {
	s := &l.symptoms[len(l.symptoms)-1]
	s.causes = append(s.causes, slices.DeleteFunc(keys, l.isLacking)...)
}

func (l *list) isLacking(cause string) bool { return slices.Contains(l.lacks, cause) }

func (l *list) addIf(applies bool, keys ...string) {
	if applies {
		l.add(keys...)
	}
}

// addBy is addIf for causes that one setting decides. They stay possible until it is stated.
func (l *list) addBy(setting string, applies bool, keys ...string) {
	s := &l.symptoms[len(l.symptoms)-1]
	l.addIf(applies, keys...)
	if !applies && !l.setup.States(setting) {
		s.possible = append(s.possible, slices.DeleteFunc(keys, l.isLacking)...)
	}
}

// excludeIf keeps other kinds from listing some causes, because a value rules them out.
func (l *list) excludeIf(isRuledOut bool, keys ...string) {
	if isRuledOut {
		l.excluded = append(l.excluded, keys...)
	}
}

func (l *list) entryOf(symptom string) entry {
	for _, s := range l.symptoms {
		if s.key == symptom {
			return s
		}
	}
	return entry{}
}
