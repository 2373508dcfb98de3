package pastedtopic

import (
	"errors"
	"slices"
	"strings"

	"highwater/core/amount"
	"highwater/internal/model/forecast"
	"highwater/internal/ops/kafkaconfig"
	"highwater/internal/ui/form"
)

// toldNotes are the kinds of notes that bear on a forecast.
var toldNotes = []string{kafkaconfig.NoteUnknown, kafkaconfig.NoteLines, kafkaconfig.NoteTopics,
	kafkaconfig.NoteOverridden, kafkaconfig.NoteConverted, kafkaconfig.NoteTopicOnly}

// Command returns the player's command that takes over pasted configs, and a note on what they
// held.
func Command(text string, lang amount.Lang) (command, note string, err error) {
	reading, err := Paste(text, forecast.Topic{})
	if err != nil {
		return "", "", err
	}
	var read, notes []string
	for _, s := range reading.Settings {
		if s.Source != kafkaconfig.SourceDefault {
			read = append(read, s.Key+"="+s.Value)
		}
	}
	for _, name := range reading.Counted {
		read = append(read, name+"="+reading.Topic.Words(name, lang))
	}
	say := func(key string, items ...string) {
		notes = append(notes, forecast.Say(key, "items", strings.Join(items, ", ")).In(lang))
	}
	if read != nil {
		say("forecast.paste-read", read...)
	} else {
		say("forecast.paste-nothing")
	}
	if reading.NotModelled != nil {
		say("forecast.not-modelled", reading.NotModelled...)
	}
	for _, n := range reading.Resolved.Notes {
		if slices.Contains(toldNotes, n.Kind) {
			say("forecast.paste."+n.Kind, n.Summary())
		}
	}
	if note = strings.Join(notes, " "); read == nil { // the reader's fields stay as they are
		return "", "", errors.New(note)
	}
	return form.PasteCommand(reading.Topic, reading.Counted...), note, nil
}
