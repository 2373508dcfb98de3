// Code generated from views.txt by go generate. DO NOT EDIT.

package eventview

import (
	"highwater/core/event"
)

// MapBuiltFields are those of a MapBuilt event.
type MapBuiltFields struct {
	Keys int64
}

// MapBuilt reads the fields of e.
func MapBuilt(e *event.Event) MapBuiltFields {
	return MapBuiltFields{
		Keys: e.A,
	}
}

// CleanDoneFields are those of a CleanDone event.
type CleanDoneFields struct {
	RemovedRecords int64
}

// CleanDone reads the fields of e.
func CleanDone(e *event.Event) CleanDoneFields {
	return CleanDoneFields{
		RemovedRecords: e.C,
	}
}

// Event returns the CleanDone event that has these fields, and the others of rest.
func (f CleanDoneFields) Event(rest event.Event) event.Event {
	rest.Kind = event.CleanDone
	rest.C = f.RemovedRecords
	return rest
}

// CleanBoundFields are those of an event whose reason is a bound of the cleaner, such as
// BoundByActiveSegment.
type CleanBoundFields struct {
	Offset int64
}

// CleanBound reads the fields of e.
func CleanBound(e *event.Event) CleanBoundFields {
	return CleanBoundFields{
		Offset: e.A,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f CleanBoundFields) Put(e *event.Event) {
	e.A = f.Offset
}

// RecordNewestFields are those of an event with the reason RecordNewest.
type RecordNewestFields struct {
	Offset int64
}

// Put stores the fields in e, and leaves its others as they are.
func (f RecordNewestFields) Put(e *event.Event) {
	e.A = f.Offset
}

// RecordSupersededFields are those of an event with the reason RecordSuperseded.
type RecordSupersededFields struct {
	Successor int64 // the offset of the later record
}

// RecordSuperseded reads the fields of e.
func RecordSuperseded(e *event.Event) RecordSupersededFields {
	return RecordSupersededFields{
		Successor: e.A,
	}
}

// RecordAbortedFields are those of an event with the reason RecordAborted.
type RecordAbortedFields struct {
	AbortMarker int64 // its offset
}

// RecordAborted reads the fields of e.
func RecordAborted(e *event.Event) RecordAbortedFields {
	return RecordAbortedFields{
		AbortMarker: e.B,
	}
}

// NewHorizonFields are those of a HorizonSet event, or of the reasons TombstoneGetsHorizon and
// MarkerGetsHorizon.
type NewHorizonFields struct {
	HorizonMS         int64
	DeleteRetentionMS int64
}

// NewHorizon reads the fields of e.
func NewHorizon(e *event.Event) NewHorizonFields {
	return NewHorizonFields{
		HorizonMS:         e.A,
		DeleteRetentionMS: e.B,
	}
}

// HorizonCheckFields are those of the reasons TombstoneWaits, TombstoneExpired, MarkerWaits and
// MarkerExpired.
type HorizonCheckFields struct {
	HorizonMS int64
	NowMS     int64
}

// HorizonCheck reads the fields of e.
func HorizonCheck(e *event.Event) HorizonCheckFields {
	return HorizonCheckFields{
		HorizonMS: e.A,
		NowMS:     e.B,
	}
}

// LimitCheckFields are those of the reasons TombstoneAboveLimit, TombstoneAgreed, MarkerAboveLimit
// and MarkerAgreed.
type LimitCheckFields struct {
	SegmentEnd int64
	Limit      int64 // the MTRO for a tombstone, and the MXRO for a marker
}

// LimitCheck reads the fields of e.
func LimitCheck(e *event.Event) LimitCheckFields {
	return LimitCheckFields{
		SegmentEnd: e.A,
		Limit:      e.B,
	}
}

// CleanBelowFields are those of a CleanBelow event.
type CleanBelowFields struct {
	MCCO int64
}

// CleanBelow reads the fields of e.
func CleanBelow(e *event.Event) CleanBelowFields {
	return CleanBelowFields{
		MCCO: e.A,
	}
}

// LimitsRaisedFields are those of a LimitsRaised event.
type LimitsRaisedFields struct {
	MTRO int64
}

// LimitsRaised reads the fields of e.
func LimitsRaised(e *event.Event) LimitsRaisedFields {
	return LimitsRaisedFields{
		MTRO: e.A,
	}
}

// LimitHeldFields are those of a LimitHeld event, or of the decision RecallsReport.
type LimitHeldFields struct {
	Reported int64 // by the slowest replica, or -1 if it has not answered
}

// LimitHeld reads the fields of e.
func LimitHeld(e *event.Event) LimitHeldFields {
	return LimitHeldFields{
		Reported: e.A,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f LimitHeldFields) Put(e *event.Event) {
	e.A = f.Reported
}
