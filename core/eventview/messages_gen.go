// Code generated from views.txt by go generate. DO NOT EDIT.

package eventview

import (
	"highwater/core/api"
	"highwater/core/event"
)

// MessageFields are those of a Sent, Arrived or Lost event, or of a Faulted event about a message.
type MessageFields struct {
	APIKey        int64 // not in a Faulted event
	CorrelationID int64
	Due           api.Time // only in a Sent event
	IsResponse    bool
}

// Message reads the fields of e.
func Message(e *event.Event) MessageFields {
	return MessageFields{
		APIKey:        e.A,
		CorrelationID: e.B,
		Due:           api.Time(e.C),
		IsResponse:    e.D == 1,
	}
}

// MessageDelayFields are those of a Faulted event with the reason DelayedByCommand.
type MessageDelayFields struct {
	Delay api.Span
}

// MessageDelay reads the fields of e.
func MessageDelay(e *event.Event) MessageDelayFields {
	return MessageDelayFields{
		Delay: api.Span(e.A),
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f MessageDelayFields) Put(e *event.Event) {
	e.A = int64(f.Delay)
}

// FollowerDelayFields are those of a Faulted event with the reason FollowerDelayed.
type FollowerDelayFields struct {
	DelayMS int64 // 0 ends the delay
}

// FollowerDelay reads the fields of e.
func FollowerDelay(e *event.Event) FollowerDelayFields {
	return FollowerDelayFields{
		DelayMS: e.A,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f FollowerDelayFields) Put(e *event.Event) {
	e.A = f.DelayMS
}

// FetchGapFields are those of a Fetch response that leaves out offsets.
type FetchGapFields struct {
	MissingOffset int64
}

// Put stores the fields in e, and leaves its others as they are.
func (f FetchGapFields) Put(e *event.Event) {
	e.From = f.MissingOffset
}

// RefusedFields are those of a Refused event whose reason compares two numbers.
type RefusedFields struct {
	Wanted int64
	Got    int64
}

// Refused reads the fields of e.
func Refused(e *event.Event) RefusedFields {
	return RefusedFields{
		Wanted: e.A,
		Got:    e.B,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f RefusedFields) Put(e *event.Event) {
	e.A = f.Wanted
	e.B = f.Got
}

// TooFewReplicasFields are those of a Refused event whose reason is min.insync.replicas.
type TooFewReplicasFields struct {
	MinISR int64
	InSync int64
}

// TooFewReplicas reads the fields of e.
func TooFewReplicas(e *event.Event) TooFewReplicasFields {
	return TooFewReplicasFields{
		MinISR: e.A,
		InSync: e.B,
	}
}

// LeaderMovedFields are those of a Refused event with the reason LeaderMoved.
type LeaderMovedFields struct {
	Leader  api.NodeID
	Refuser api.NodeID
}

// LeaderMoved reads the fields of e.
func LeaderMoved(e *event.Event) LeaderMovedFields {
	return LeaderMovedFields{
		Leader:  api.NodeID(e.A),
		Refuser: api.NodeID(e.B),
	}
}

// MetadataRefusedFields are those of a MetadataRefused event.
type MetadataRefusedFields struct {
	OfferedEpoch int64
	KnownEpoch   int64
}

// MetadataRefused reads the fields of e.
func MetadataRefused(e *event.Event) MetadataRefusedFields {
	return MetadataRefusedFields{
		OfferedEpoch: e.A,
		KnownEpoch:   e.B,
	}
}
