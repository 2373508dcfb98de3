package stepview

import (
	"slices"
	"strings"

	"highwater/viz/ui"
)

// Report is a View for a page, which has its own bar, and tells a screen reader the rest.
type Report struct {
	At       int    `json:"at"`
	Last     int    `json:"last"`
	Position string `json:"position"`
	Back     Button `json:"back"`
	Next     Button `json:"next"`
	Leave    Button `json:"leave"`
	// Facts are the card's or the test's, with markup. Rows end with the current one.
	Facts []string `json:"facts"`
	Links []Button `json:"links"`
	Rows  []Button `json:"rows"`
	// Fates is the table of fates while that is open, for JSON.
	Fates any `json:"fates,omitempty"`
}

// Button is a command with its words.
type Button struct {
	Label string `json:"label"`
	Line  string `json:"line"`
	Off   bool   `json:"off"`
}

func buttonOf(s ui.Say) Button { return Button{Label: s.Name, Line: s.Line, Off: s.Off} }

// Report has all that Draw shows besides the picture and the sentences.
func (v *View) Report() *Report {
	r := &Report{At: v.At, Last: len(v.Rows) - 1, Position: v.Position, Back: buttonOf(v.Back),
		Next: buttonOf(v.Next), Leave: buttonOf(v.Leave), Facts: v.facts()}
	links := slices.Concat(v.Why, []ui.Say{v.Return}, v.WhatIf, []ui.Say{v.Fold}, v.Menu())
	if v.Sheet == Records {
		r.Fates, links = v.fates.report(), v.Follow
		if !v.fates.IsHome {
			links = append(links, ui.Say{Line: Records.Line(), Name: v.Say("ui.close")})
		}
	}
	for _, link := range links {
		if link.Line != "" {
			r.Links = append(r.Links, buttonOf(link))
		}
	}
	for i := range v.At + 1 {
		if press := v.Rows[i].Press; press.Line != "" {
			r.Rows = append(r.Rows, buttonOf(press))
		}
	}
	return r
}

func (v *View) facts() (facts []string) {
	if v.Test != "" {
		facts = append(facts, v.Test)
	}
	if v.Sheet == Definitions {
		facts = append(facts, v.definitions()...)
	}
	if v.Card == nil {
		return facts
	}
	facts = append(facts, v.row().From.Title+" → "+v.row().To.Title+": "+
		strings.TrimSpace(v.Card.Title+" "+v.Card.Badge))
	fields := v.Card.Deciding
	if v.Sheet == Fields {
		fields = v.Card.All
	}
	for _, f := range fields {
		facts = append(facts, f.Name+" "+f.Value)
		if v.Sheet == Fields {
			facts = append(facts, f.Meaning)
		}
	}
	for _, record := range v.Card.Records {
		if words := record.Words(); words != "" {
			facts = append(facts, words)
		}
	}
	return facts
}
