package world

import (
	"slices"

	"highwater/core/api"
)

// Measure is one of the ways in which an outcome can be bad.
type Measure struct {
	ID string
	// A measure is the length of a Stall, or counts records, or Seconds.
	Seconds bool
	count   func(*Outcome) int64
	Stall   func(*Outcome) *Stall
	// Irreversible is set if the records are gone, or wrong, for good.
	Irreversible bool
	// Backlog is set if the records are still waiting.
	Backlog bool
}

// Measures are in order of severity.
var Measures = []Measure{
	{ID: "lost", Irreversible: true,
		count: func(o *Outcome) int64 { return o.Lost }},
	{ID: "deleted", Irreversible: true,
		count: func(o *Outcome) int64 { return o.Deleted }},
	{ID: "resurrected", Irreversible: true,
		count: func(o *Outcome) int64 { return o.Resurrected }},
	{ID: "skipped", Irreversible: true,
		count: func(o *Outcome) int64 { return o.Skipped + o.Unread }},
	{ID: "dropped", Irreversible: true,
		count: func(o *Outcome) int64 { return o.Dropped }},
	{ID: "stranded", Backlog: true,
		count: func(o *Outcome) int64 { return o.Stranded }},
	{ID: "duplicated", count: func(o *Outcome) int64 { return o.Duplicated }},
	{ID: "reordered", count: func(o *Outcome) int64 { return o.Reordered }},
	{ID: "failed", count: func(o *Outcome) int64 { return o.Failed }},
	{ID: "aborted", count: func(o *Outcome) int64 { return o.Aborted }},
	{ID: "writes", Stall: func(o *Outcome) *Stall { return &o.Writes }},
	{ID: "unreadable", Backlog: true,
		count: func(o *Outcome) int64 { return o.Unreadable.Records }},
	{ID: "unmirrored", Backlog: true,
		count: func(o *Outcome) int64 { return o.Unmirrored.Records }},
	{ID: "behind", Backlog: true,
		count: func(o *Outcome) int64 { return o.Behind.Records }},
	{ID: "reads", Stall: func(o *Outcome) *Stall { return &o.Reads }},
	{ID: "unassigned", Seconds: true,
		count: func(o *Outcome) int64 { return wholeSeconds(o.Unassigned) }},
	{ID: "reread", count: func(o *Outcome) int64 { return o.Reread }},
}

// MeasureOf returns the measure with an ID, or nil.
func MeasureOf(id string) *Measure {
	if i := slices.IndexFunc(Measures, func(m Measure) bool { return m.ID == id }); i >= 0 {
		return &Measures[i]
	}
	return nil
}

// Of returns a number of records, or of whole seconds.
func (m *Measure) Of(o *Outcome) int64 {
	if m.Stall != nil {
		return wholeSeconds(m.Stall(o).Length)
	}
	return m.count(o)
}

func wholeSeconds(span api.Span) int64 { return int64((span + api.Second/2) / api.Second) }
