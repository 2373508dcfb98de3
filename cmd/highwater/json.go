package main

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"highwater/core/cleaner"
	"highwater/ops/inspect"
)

// jsonSchema is the version of what -json prints. Fields are added without a new one; a new one
// means that a field has gone or means something else.
const jsonSchema = 1

// printJSON writes one object, indented, with a newline behind it. Control characters come out
// escaped, also those that JSON would let through.
func printJSON(out io.Writer, v any) error {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	_, err = io.WriteString(out, escaped(string(text))+"\n")
	return err
}

// escaped writes what inspect.Visible would escape as JSON does.
func escaped(text string) string {
	beyond := func(r rune) bool { return r >= 0x7f }
	if strings.IndexFunc(text, beyond) < 0 {
		return text // the encoder has escaped what lies below a space
	}
	out := make([]byte, 0, len(text))
	for _, r := range text {
		if r == '\n' || inspect.VisibleRune(r) {
			out = utf8.AppendRune(out, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			out = fmt.Appendf(out, `\u%04x`, unit)
		}
	}
	return string(out)
}

// jsonBytes is a text, or {"base64": …} for what is none, or null.
type jsonBytes []byte

// MarshalJSON writes them.
func (b jsonBytes) MarshalJSON() ([]byte, error) {
	switch {
	case b == nil:
		return []byte("null"), nil
	case utf8.Valid(b):
		return json.Marshal(string(b))
	}
	return json.Marshal(map[string][]byte{"base64": b})
}

type jsonChange struct {
	Do    string `json:"do"`
	Key   string `json:"key,omitempty"`
	Value int64  `json:"value"`
}

type jsonCheck struct {
	Question string       `json:"question"`
	Answer   string       `json:"answer"`
	Have     int64        `json:"have"`
	Want     int64        `json:"want"`
	Changes  []jsonChange `json:"changes"`
}

type jsonWhy struct {
	Schema   int         `json:"schema"`
	Name     string      `json:"name"`
	Now      int64       `json:"now"`
	Eligible bool        `json:"eligible"`
	Reason   string      `json:"reason"`
	Checks   []jsonCheck `json:"checks"`
	// Retention is null for a topic that only compacts.
	Retention *jsonRetention `json:"retention"`
	evidence
	Settings *settingsReport `json:"settings,omitempty"`
}

func (a *whyAnswer) json() any {
	out := jsonWhy{Schema: jsonSchema, Name: a.l.Name, Now: a.now, Eligible: a.choice.Eligible,
		Reason: a.choice.Why.Key(), Settings: a.settings, evidence: a.evidence}
	if !a.assumesCompact() {
		out.Retention = retentionJSON(a.retention, a.l.Config.Copies())
	}
	for _, c := range a.checks {
		x := jsonCheck{c.Question.String(), c.Answer.String(), c.Have, c.Want, []jsonChange{}}
		for _, change := range c.Changes {
			if c.Answer != cleaner.Green {
				x.Changes = append(x.Changes,
					jsonChange{change.Kind.String(), change.Key, change.Value})
			}
		}
		out.Checks = append(out.Checks, x)
	}
	return out
}
