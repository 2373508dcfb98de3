// Code generated from views.txt by go generate. DO NOT EDIT.

package eventview

import (
	"highwater/core/event"
)

// AppendedFields are those of an Appended event.
type AppendedFields struct {
	SegmentBase  int64
	BaseSequence int64 // negative if the batch has none
}

// Appended reads the fields of e.
func Appended(e *event.Event) AppendedFields {
	return AppendedFields{
		SegmentBase:  e.C,
		BaseSequence: e.D,
	}
}

// DuplicateFields are those of a Duplicate event.
type DuplicateFields struct {
	BaseSequence int64
	LastSequence int64
}

// Duplicate reads the fields of e.
func Duplicate(e *event.Event) DuplicateFields {
	return DuplicateFields{
		BaseSequence: e.A,
		LastSequence: e.B,
	}
}

// ProducerExpiredFields are those of a ProducerExpired event.
type ProducerExpiredFields struct {
	ProducerID   int64
	IdleMS       int64
	ExpirationMS int64
}

// ProducerExpired reads the fields of e.
func ProducerExpired(e *event.Event) ProducerExpiredFields {
	return ProducerExpiredFields{
		ProducerID:   e.A,
		IdleMS:       e.B,
		ExpirationMS: e.C,
	}
}

// LookedUpFields are those of a LookedUp event.
type LookedUpFields struct {
	ScannedBytes int64
	Position     int64 // in the segment, at which the scan began
	SegmentBase  int64
	TimestampMS  int64 // that was asked for, if no offset was
}

// LookedUp reads the fields of e.
func LookedUp(e *event.Event) LookedUpFields {
	return LookedUpFields{
		ScannedBytes: e.A,
		Position:     e.B,
		SegmentBase:  e.C,
		TimestampMS:  e.D,
	}
}

// SegmentFullFields are those of an event with the reason SegmentFull.
type SegmentFullFields struct {
	Size         int64
	Incoming     int64
	SegmentBytes int64
}

// SegmentFull reads the fields of e.
func SegmentFull(e *event.Event) SegmentFullFields {
	return SegmentFullFields{
		Size:         e.A,
		Incoming:     e.B,
		SegmentBytes: e.C,
	}
}

// SegmentOldFields are those of an event with the reason SegmentOld.
type SegmentOldFields struct {
	AgeMS   int64
	LimitMS int64
}

// SegmentOld reads the fields of e.
func SegmentOld(e *event.Event) SegmentOldFields {
	return SegmentOldFields{
		AgeMS:   e.A,
		LimitMS: e.B,
	}
}

// RetentionTimeFields are those of an event whose reason is a retention by time, such as
// RetentionMs.
type RetentionTimeFields struct {
	AgeMS           int64 // of the segment's newest record
	LimitMS         int64
	NewestTimestamp int64
}

// RetentionTime reads the fields of e.
func RetentionTime(e *event.Event) RetentionTimeFields {
	return RetentionTimeFields{
		AgeMS:           e.A,
		LimitMS:         e.B,
		NewestTimestamp: e.C,
	}
}

// RetentionSizeFields are those of an event with the reason RetentionBytes.
type RetentionSizeFields struct {
	SizeAfter  int64 // of the log without the segment
	LimitBytes int64
}

// RetentionSize reads the fields of e.
func RetentionSize(e *event.Event) RetentionSizeFields {
	return RetentionSizeFields{
		SizeAfter:  e.B,
		LimitBytes: e.C,
	}
}

// RemoteReadFields are those of a RemoteRead event.
type RemoteReadFields struct {
	Bytes    int64
	TookMS   int64
	Requests int64
}

// RemoteRead reads the fields of e.
func RemoteRead(e *event.Event) RemoteReadFields {
	return RemoteReadFields{
		Bytes:    e.A,
		TookMS:   e.B,
		Requests: e.C,
	}
}

// RemoteUnreadFields are those of a RemoteUnread event.
type RemoteUnreadFields struct {
	RequestMS int64 // how long a request takes
	MaxWaitMS int64
}

// RemoteUnread reads the fields of e.
func RemoteUnread(e *event.Event) RemoteUnreadFields {
	return RemoteUnreadFields{
		RequestMS: e.A,
		MaxWaitMS: e.B,
	}
}
