package pastedtopic

import (
	"errors"
	"regexp"
	"slices"

	"highwater/explain/delivery"
	"highwater/explain/forecast"
	"highwater/ops/kafkaconfig"
	"highwater/viz/form"
)

// workerName matches a setting of Kafka Connect, which overrides some of a producer's defaults.
var workerName = regexp.MustCompile(
	`((key|value)\.converter|connector\.class|offset\.storage\.\w+)$`)

// Producer reads a producer's configs. One that leaves all modelled settings alone has no entries.
func Producer(text *kafkaconfig.Text) (form.Paste, error) {
	p, err := text.Producer()
	if errors.Is(err, kafkaconfig.ErrProducerYAML) {
		err = &forecast.Error{Text: forecast.Say("delivery.bad-yaml")}
	}
	if err != nil {
		return form.Paste{}, err
	}
	n := notesOn(p.Selection)
	n.add("producer-ignored", p.Ignored...)
	n.add("producer-foreign", p.Foreign...)
	n.add(form.NoteWrongCase, p.WrongCase...)
	n.add(kafkaconfig.NoteConverted, p.Converted...)
	n.add(form.NoteOthers, p.Others...)
	if text.Sets(workerName) {
		n.flag("producer-of-connect")
	}
	if p.Skipped {
		n.flag(form.NoteSkipped)
	}
	return screened(p.Entries, n, form.Producer{}), nil
}

// ClusterOfProducer is what a text says of the topic and the broker to which a producer writes.
// Of several values none counts, because they may be those of different topics.
func ClusterOfProducer(text *kafkaconfig.Text) form.Paste {
	s := text.Select(delivery.ClusterSettings())
	s.Unread = append(s.Unread, s.Conflicts...)
	s.Entries = slices.DeleteFunc(s.Entries,
		func(e forecast.Entry) bool { return slices.Contains(s.Conflicts, e.Name) })
	return screened(s.Entries, notesOn(s), form.Producer{})
}
