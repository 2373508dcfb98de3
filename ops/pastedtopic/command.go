package pastedtopic

import (
	"errors"
	"slices"
	"strings"

	"highwater/explain/forecast"
	"highwater/text/amount"
	"highwater/viz/form"
)

// Command returns the player's command that adds pasted configs to the reader's topic, and a note
// on what they held.
func Command(text string, lang amount.Lang) (command, note string, err error) {
	topics, err := ReadTopics(text)
	if err != nil {
		return "", "", err
	}
	return topics.Command("", lang)
}

// Command is the function Command for one of the topics.
func (t Topics) Command(name string, lang amount.Lang) (command, note string, err error) {
	p, err := t.Paste(name)
	if errors.Is(err, ErrNoStorage) {
		err = errors.New(forecast.Say("forecast.paste-nothing").In(lang))
	}
	if err != nil {
		return "", "", err
	}
	var read []string
	for _, e := range slices.Concat(p.Entries, p.Inherited, p.Deleted) {
		read = append(read, e.Name+"="+e.Text)
	}
	if read != nil {
		note = forecast.Say("forecast.paste-read", "items", strings.Join(read, ", ")).In(lang)
	}
	return form.PasteCommand(p), note, nil
}
