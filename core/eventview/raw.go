package eventview

import (
	"highwater/core/event"
	"highwater/core/why"
)

// Raw returns the fields A to D, for code that prints or compares events of any kind. Code that
// knows the kind uses its view.
func Raw(e *event.Event) (a, b, c, d int64) { return e.A, e.B, e.C, e.D }

// RawViolation is Raw for a violation of any invariant.
func RawViolation(v *event.Violation) (a, b int64) { return v.A, v.B }

// PutReason passes on any reason of core/log or core/cleaner, with the numbers that they give it.
func PutReason(e *event.Event, reason why.Why, a, b, c int64) {
	e.Why, e.A, e.B, e.C = reason, a, b, c
}

func flag(isSet bool) int64 {
	if isSet {
		return 1
	}
	return 0
}
