package replay

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
)

// Measure is one of the ways in which an outcome can be bad.
type Measure struct {
	ID string
	// A measure is the length of a Stall, or counts records, or Seconds.
	Seconds bool
	count   func(*world.Outcome) int64
	Stall   func(*world.Outcome) *world.Stall
	// Irreversible is set if the records are gone, or wrong, for good.
	Irreversible bool
	// Backlog is set if the records are still waiting.
	Backlog bool
}

// Measures are in order of severity.
var Measures = []Measure{
	{ID: "lost", Irreversible: true,
		count: func(o *world.Outcome) int64 { return o.Lost }},
	{ID: "deleted", Irreversible: true,
		count: func(o *world.Outcome) int64 { return o.Deleted }},
	{ID: "resurrected", Irreversible: true,
		count: func(o *world.Outcome) int64 { return o.Resurrected }},
	{ID: "skipped", Irreversible: true,
		count: func(o *world.Outcome) int64 { return o.Skipped + o.Unread }},
	{ID: "dropped", Irreversible: true,
		count: func(o *world.Outcome) int64 { return o.Dropped }},
	{ID: "stranded", Backlog: true,
		count: func(o *world.Outcome) int64 { return o.Stranded }},
	{ID: "duplicated", count: func(o *world.Outcome) int64 { return o.Duplicated }},
	{ID: "reordered", count: func(o *world.Outcome) int64 { return o.Reordered }},
	{ID: "failed", count: func(o *world.Outcome) int64 { return o.Failed }},
	{ID: "aborted", count: func(o *world.Outcome) int64 { return o.Aborted }},
	{ID: "writes", Stall: func(o *world.Outcome) *world.Stall { return &o.Writes }},
	{ID: "unreadable", Backlog: true,
		count: func(o *world.Outcome) int64 { return o.Unreadable.Records }},
	{ID: "unmirrored", Backlog: true,
		count: func(o *world.Outcome) int64 { return o.Unmirrored.Records }},
	{ID: "behind", Backlog: true,
		count: func(o *world.Outcome) int64 { return o.Behind.Records }},
	{ID: "reads", Stall: func(o *world.Outcome) *world.Stall { return &o.Reads }},
	{ID: "unassigned", Seconds: true,
		count: func(o *world.Outcome) int64 { return seconds(o.Unassigned) }},
	{ID: "reread", count: func(o *world.Outcome) int64 { return o.Reread }},
}

// measureIndex finds a measure by its ID.
func measureIndex(id string) int {
	return slices.IndexFunc(Measures, func(m Measure) bool { return m.ID == id })
}

// Of returns a number of records, or of whole seconds.
func (m *Measure) Of(o *world.Outcome) int64 {
	if m.Stall != nil {
		return seconds(m.Stall(o).Length)
	}
	return m.count(o)
}

func seconds(span api.Span) int64 { return int64((span + api.Second/2) / api.Second) }

// Another setting shifts the timing of everything, so small differences mean nothing.
const (
	// noise is a number of records or seconds, and noiseShare the divisor of the larger value.
	noise      = 2
	noiseShare = 5
	// unnoticedWait is the longest wait in seconds that is not yet a stall.
	unnoticedWait = 3
)

// compare is negative if the measure is clearly better in a than in b, and positive if it is worse.
// A stall that is still open is worse than one that has ended.
func (m *Measure) compare(a, b *world.Outcome) int {
	if m.Stall != nil && (m.Stall(a).Open || m.Stall(b).Open) {
		return cmp.Compare(openPartitions(m.Stall(a)), openPartitions(m.Stall(b)))
	}
	x, y := m.Of(a), m.Of(b)
	switch {
	case m.Stall != nil:
		x, y = max(x, unnoticedWait), max(y, unnoticedWait)
	case !m.Seconds && (x == 0 || y == 0):
		return cmp.Compare(x, y)
	}
	if difference := max(x-y, y-x); difference < noise || difference <= max(x, y)/noiseShare {
		return 0
	}
	return cmp.Compare(x, y)
}

func openPartitions(s *world.Stall) int {
	if !s.Open {
		return 0
	}
	return len(s.Partitions)
}
