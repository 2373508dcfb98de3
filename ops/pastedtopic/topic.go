package pastedtopic

import (
	"errors"
	"slices"
	"strings"

	"highwater/explain/forecast"
	"highwater/ops/kafkaconfig"
	"highwater/text/amount"
	"highwater/viz/form"
)

// replication are the settings for which the failure table answers.
var replication = []string{"min.insync.replicas", "unclean.leader.election.enable"}

// Topics is a pasted text about a broker, or any number of topics.
type Topics struct{ fragment *kafkaconfig.Fragment }

// ReadTopics takes configs in any form, also among prose or code.
func ReadTopics(text string) (Topics, error) {
	scanned, err := kafkaconfig.Scan([]byte(text))
	if err != nil {
		return Topics{}, err
	}
	return TopicsOf(scanned), nil
}

// TopicsOf is ReadTopics for a text that was already scanned.
func TopicsOf(text *kafkaconfig.Text) Topics {
	return Topics{fragment: text.Fragment(brokerTimers)}
}

// Names are those of the topics, Kafka's own last.
func (t Topics) Names() []string {
	var own, internal []string
	for _, name := range t.fragment.Topics() {
		if strings.HasPrefix(name, "_") {
			internal = append(internal, name)
		} else {
			own = append(own, name)
		}
	}
	return append(own, internal...)
}

// ErrNoStorage says that a text has nothing for a forecast.
var ErrNoStorage = errors.New("no setting decides how long records stay")

// Paste is what the text says about a topic, whose name may be empty if it has at most one.
func (t Topics) Paste(name string) (form.Paste, error) {
	if names := t.Names(); name == "" && len(names) == 1 {
		name = names[0]
	}
	request := kafkaconfig.Request{Topic: name, Files: []*kafkaconfig.File{t.fragment.File}}
	reading, err := Read(request, forecast.Topic{})
	if err != nil {
		return form.Paste{}, err
	}
	entry := func(field string) forecast.Entry {
		return forecast.Entry{Name: field, Text: reading.Topic.Words(field, amount.EN)}
	}
	var p form.Paste
	for _, s := range reading.Settings {
		switch {
		case s.BrokerKey != "" && !reading.lifts(s.Key):
			p.Inherited = append(p.Inherited, entry(s.Key))
		case s.Source != kafkaconfig.SourceDefault, reading.lifts(s.Key):
			p.Entries = append(p.Entries, entry(s.Key))
		case t.fragment.Deletes(name, s.Key):
			p.Deleted = append(p.Deleted, entry(s.Key))
		}
	}
	for _, field := range reading.Counted {
		p.Entries = append(p.Entries, entry(field))
	}
	notes := t.notes(reading.Resolved)
	rejectedNames, rejectedValues := t.fragment.Rejected(name)
	notes.add(form.NoteRejectedName, rejectedNames...)
	notes.add(form.NoteRejectedValue, rejectedValues...)
	notes.remove(noteMisspelt, rejectedNames...)
	notes.remove(kafkaconfig.NoteConverted, rejectedValues...)
	if reading.HasNoPolicy {
		notes.flag(noteEmptyPolicy)
	}
	if len(p.Listed())+len(notes[form.NoteUnread])+len(notes[noteMisspelt])+
		len(notes[kafkaconfig.NoteTopicOnly])+len(rejectedNames)+len(rejectedValues) == 0 {
		return p, ErrNoStorage
	}
	notes.add(form.NoteUnread, ofFields(t.fragment.Named)...)
	p.Notes = notes.public()
	return p, nil
}

func isField(name string) bool {
	return slices.ContainsFunc(forecast.Fields(),
		func(f forecast.Field) bool { return f.Name == name })
}

func ofFields(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(s string) bool { return !isField(s) })
}

// Rejects reports whether a broker refuses the settings of a topic.
func (t Topics) Rejects(name string) bool {
	names, values := t.fragment.Rejected(name)
	return len(names)+len(values) > 0
}

func (t Topics) notes(resolved *kafkaconfig.Result) notebook {
	n := notebook{}
	n.add(form.NoteFallbacks, ofFields(t.fragment.Fallbacks)...)
	n.add(form.NotePicked, ofFields(t.fragment.Picked)...)
	n.add(form.NoteConflict, ofFields(t.fragment.Conflicting)...)
	n.add(form.NoteUnread, ofFields(t.fragment.Unread)...)
	n.add(noteMisspelt, t.fragment.Misspelt...)
	if t.fragment.Hides {
		n.flag(noteHidden)
	}
	_, unused := resolved.Used(0)
	for _, note := range resolved.Notes {
		for _, item := range note.Items {
			name, _, _ := strings.Cut(item, "=")
			switch note.Kind {
			case kafkaconfig.NoteUnknown:
				unused = append(unused, name)
			case kafkaconfig.NoteLines:
				n.flag(form.NoteSkipped)
			case kafkaconfig.NoteConverted:
				if len(t.fragment.Picked) == 0 { // prose and code have their own spelling
					n.add(note.Kind, name)
				}
			case kafkaconfig.NoteOverridden, kafkaconfig.NoteTopicOnly:
				n.add(note.Kind, name)
			}
		}
	}
	for _, name := range unused {
		switch {
		case isField(name), name == "create.topics" && len(t.Names()) > 0:
		case slices.Contains(replication, name):
			n.add(noteReplication, name)
		case kafkaconfig.ConcernsStorage(name):
			n.add(noteRelated, name)
		default:
			n.add(form.NoteOthers, name)
		}
	}
	return n
}
