package events

import (
	"slices"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/text/sorting"
)

// Event is an event with named accessors for its numbers. The other fields are set only for a
// world.Notable.
type Event struct {
	event.Event
	Limit             int64
	Last, OnlyUnclean bool
}

// Of wraps an event.
func Of(e event.Event) Event { return Event{Event: e} }

// Tones of the entries in the event list.
const (
	Action  = "action"
	Plain   = "event"
	Warning = "warning"
	Damage  = "damage"
)

// row describes a kind of event. Only kind is required.
type row struct {
	kind     event.Kind
	outcome  int       // rank among the consequences of a command, lowest first; 0 if it is none
	ask      int       // rank among the "Why?" questions offered unasked; 0 if it is not offered
	seconds  float32   // how long it plays; 0 if it accompanies other events
	state    bool      // it changes a label or a colour, and moves nothing
	tone     string    // in the event list; Plain if empty
	variants []variant // the first that matches replaces the kind's own sentence
}

// variant is an outcome with its own short sentence, its own entry in the event list, or both.
type variant struct {
	key     string
	matches condition
	short   bool
	tone    string // empty if it has no entry of its own
}

type condition func(Event) bool

func of(list ...variant) []variant { return list }

// short replaces the sentence in a caption, long the entry in the event list, and both does both.
func short(key string, c condition) variant             { return variant{key, c, true, ""} }
func long(key string, c condition, tone string) variant { return variant{key, c, false, tone} }
func both(key string, c condition, tone string) variant { return variant{key, c, true, tone} }

func because(reasons ...why.Why) condition {
	return func(e Event) bool { return slices.Contains(reasons, e.Why) }
}

// atReplica matches an event that has the reason and names a partition.
func atReplica(reason why.Why) condition {
	return func(e Event) bool { return e.Why == reason && e.Topic >= 0 }
}

func becomes[State ~int8](state State) condition {
	return func(e Event) bool { return e.To == int64(state) }
}

// Kinds by rank, the most important first: for captions, for the consequences of a command, and for
// "Why?" questions.
var (
	Told         = ranked(func(row) int { return 1 })
	Consequences = ranked(func(r row) int { return r.outcome })
	Asked        = ranked(func(r row) int { return r.ask })
)

// ranked sorts the kinds whose rank is not 0. Equal ranks keep the order of the table.
func ranked(rank func(row) int) (kinds []event.Kind) {
	rows := slices.DeleteFunc(slices.Clone(table), func(r row) bool { return rank(r) == 0 })
	sorting.Stable(rows, func(a, b row) int { return rank(a) - rank(b) })
	for _, r := range rows {
		kinds = append(kinds, r.kind)
	}
	return kinds
}

var byKind = func() (rows [256]row) {
	for _, r := range table {
		rows[r.kind] = r
	}
	return rows
}()

// Seconds is how long one event of a kind plays, or 0 if it accompanies others.
func Seconds(k event.Kind) float32 { return byKind[k].seconds }

// ChangesState reports whether a kind changes a label or a colour and moves nothing.
func ChangesState(k event.Kind) bool { return byKind[k].state }
