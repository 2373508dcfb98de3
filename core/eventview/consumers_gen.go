// Code generated from views.txt by go generate. DO NOT EDIT.

package eventview

import (
	"highwater/core/api"
	"highwater/core/event"
)

// ReadFields are those of a ConsumerRead or MemberFetched event.
type ReadFields struct {
	Records int64
}

// Read reads the fields of e.
func Read(e *event.Event) ReadFields {
	return ReadFields{
		Records: e.A,
	}
}

// MemberFields are those of an event about a member of a group.
type MemberFields struct {
	Epoch int64 // the group's in a MemberLeft event, and otherwise the member's
}

// Member reads the fields of e.
func Member(e *event.Event) MemberFields {
	return MemberFields{
		Epoch: e.A,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f MemberFields) Put(e *event.Event) {
	e.A = f.Epoch
}

// MemberLeftFields are those of a MemberLeft event.
type MemberLeftFields struct {
	GroupEpoch       int64
	SessionTimeoutMS int64 // only of a classic member that has timed out
	WasJoining       bool  // that member was outside poll, with its JoinGroup response unread
}

// MemberLeft reads the fields of e.
func MemberLeft(e *event.Event) MemberLeftFields {
	return MemberLeftFields{
		GroupEpoch:       e.A,
		SessionTimeoutMS: e.B,
		WasJoining:       e.C == 1,
	}
}

// Event returns the MemberLeft event that has these fields, and the others of rest.
func (f MemberLeftFields) Event(rest event.Event) event.Event {
	rest.Kind = event.MemberLeft
	rest.A = f.GroupEpoch
	rest.B = f.SessionTimeoutMS
	rest.C = flag(f.WasJoining)
	return rest
}

// MemberFetchedFields are those of a MemberFetched event.
type MemberFetchedFields struct {
	Records int64
	Reread  int64
}

// MemberFetched reads the fields of e.
func MemberFetched(e *event.Event) MemberFetchedFields {
	return MemberFetchedFields{
		Records: e.A,
		Reread:  e.B,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f MemberFetchedFields) Put(e *event.Event) {
	e.A = f.Records
	e.B = f.Reread
}

// Event returns the MemberFetched event that has these fields, and the others of rest.
func (f MemberFetchedFields) Event(rest event.Event) event.Event {
	rest.Kind = event.MemberFetched
	rest.A = f.Records
	rest.B = f.Reread
	return rest
}

// MemberBehindFields are those of a MemberBehind event.
type MemberBehindFields struct {
	Processed   int64
	Arrived     int64 // meanwhile
	PerRecordMS int64
	Unread      int64
}

// MemberBehind reads the fields of e.
func MemberBehind(e *event.Event) MemberBehindFields {
	return MemberBehindFields{
		Processed:   e.A,
		Arrived:     e.B,
		PerRecordMS: e.C,
		Unread:      e.D,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f MemberBehindFields) Put(e *event.Event) {
	e.A = f.Processed
	e.B = f.Arrived
	e.C = f.PerRecordMS
	e.D = f.Unread
}

// PositionResetFields are those of a PositionReset event.
type PositionResetFields struct {
	Deleted    int64 // records that the group never got, because they were gone
	PassedOver int64 // records that were still there
}

// PositionReset reads the fields of e.
func PositionReset(e *event.Event) PositionResetFields {
	return PositionResetFields{
		Deleted:    e.B,
		PassedOver: e.C,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f PositionResetFields) Put(e *event.Event) {
	e.B = f.Deleted
	e.C = f.PassedOver
}

// Event returns the PositionReset event that has these fields, and the others of rest.
func (f PositionResetFields) Event(rest event.Event) event.Event {
	rest.Kind = event.PositionReset
	rest.B = f.Deleted
	rest.C = f.PassedOver
	return rest
}

// GroupBlockedFields are those of a GroupBlocked event.
type GroupBlockedFields struct {
	InSync           int64
	MinISR           int64
	OffsetsPartition int32 // of __consumer_offsets
	Absent           api.NodeID
}

// GroupBlocked reads the fields of e.
func GroupBlocked(e *event.Event) GroupBlockedFields {
	return GroupBlockedFields{
		InSync:           e.A,
		MinISR:           e.B,
		OffsetsPartition: int32(e.C),
		Absent:           api.NodeID(e.D),
	}
}

// Event returns the GroupBlocked event that has these fields, and the others of rest.
func (f GroupBlockedFields) Event(rest event.Event) event.Event {
	rest.Kind = event.GroupBlocked
	rest.A = f.InSync
	rest.B = f.MinISR
	rest.C = int64(f.OffsetsPartition)
	rest.D = int64(f.Absent)
	return rest
}

// RebalanceStartedFields are those of a RebalanceStarted event.
type RebalanceStartedFields struct {
	Members int64
}

// RebalanceStarted reads the fields of e.
func RebalanceStarted(e *event.Event) RebalanceStartedFields {
	return RebalanceStartedFields{
		Members: e.A,
	}
}

// Event returns the RebalanceStarted event that has these fields, and the others of rest.
func (f RebalanceStartedFields) Event(rest event.Event) event.Event {
	rest.Kind = event.RebalanceStarted
	rest.A = f.Members
	return rest
}

// OffsetExpiredFields are those of an OffsetExpired event.
type OffsetExpiredFields struct {
	RetentionMS int64
}

// Event returns the OffsetExpired event that has these fields, and the others of rest.
func (f OffsetExpiredFields) Event(rest event.Event) event.Event {
	rest.Kind = event.OffsetExpired
	rest.A = f.RetentionMS
	return rest
}
