package form

import (
	"highwater/explain/forecast"
	"highwater/text/amount"
)

// Values are the modelled settings of a topic, a producer or a drill. They never change.
type Values interface {
	// With returns them with other values, as people write them. An error is a *forecast.Error.
	With(entries []forecast.Entry) (Values, error)
	// Entries are what With needs to restore them from the defaults. Their texts are written by
	// the model, and have neither commas nor spaces.
	Entries() []forecast.Entry
	// Answer leaves the sources of the fields, and the notes on pastes, to Setup.
	Answer(lang amount.Lang) *Answer
}

// Paste is what a reader of configs takes from a text.
type Paste struct {
	// Entries are only the settings that the text states.
	Entries []forecast.Entry
	// Inherited are a broker's defaults, which lose to a topic's own values.
	Inherited []forecast.Entry
	// Deleted are the settings that the text removes, with their defaults.
	Deleted []forecast.Entry
	Notes   []Note
}

// Note is a sentence about a paste: the text box.note.KIND, with the names of settings as {items}.
// It goes into links, so it never holds a value.
type Note struct {
	Kind  string
	Names []string
}

// The kinds of notes that all configs have.
const (
	// NoteOthers names the settings that the answer does not use.
	NoteOthers = "others"
	// NoteSkipped has no names. It says that some lines were not read.
	NoteSkipped = "skipped"
	// NoteUnread names modelled settings whose pasted values could not be used.
	NoteUnread = "unread"
	// NotePicked names those that stood in prose or code, and NoteConflict those with two values.
	NotePicked   = "picked"
	NoteConflict = "conflict"
	// NoteOverridden names those that lose to another by Kafka's rules.
	NoteOverridden = "overridden"
	// NoteFallbacks names those that have the default of a variable. Links have its first name.
	NoteFallbacks = "producer-fallbacks"
)

// The kinds of notes that say why a config cannot work. Each has a headline, box.fault.KIND.
const (
	NoteWrongCase     = "wrong-case"
	NoteRejectedName  = "rejected-name"
	NoteRejectedValue = "rejected-value"
	NoteLoop          = "loop"
	NoteMayLoop       = "may-loop"
	NoteWrongWorker   = "connect-cluster"
	NotePolicies      = "policies"
)

// Source says where the value of a field came from. Its text is box.source.SOURCE.
type Source string

// The sources.
const (
	Default   Source = "default"
	Pasted    Source = "pasted"
	Inherited Source = "inherited"
	Typed     Source = "typed"
	// A workload has no defaults in Kafka: a value is Assumed, or Optional and empty.
	Assumed  Source = "assumed"
	Optional Source = "optional"
)
