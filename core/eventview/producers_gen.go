// Code generated from views.txt by go generate. DO NOT EDIT.

package eventview

import (
	"highwater/core/event"
)

// ClientBatchFields are those of a producer's event about a batch, from ClientAppended to SendDone.
type ClientBatchFields struct {
	ID int64 // as the producer numbers its batches, or 0 if there is none
}

// ClientBatch reads the fields of e.
func ClientBatch(e *event.Event) ClientBatchFields {
	return ClientBatchFields{
		ID: e.From,
	}
}

// SendFields are those of a ClientAppended, ClientBlocked or SendDone event, or of the decision
// Sends.
type SendFields struct {
	Number int64 // of the application's call of send
}

// Send reads the fields of e.
func Send(e *event.Event) SendFields {
	return SendFields{
		Number: e.A,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f SendFields) Put(e *event.Event) {
	e.A = f.Number
}

// SendDoneFields are those of a SendDone event.
type SendDoneFields struct {
	Send   int64
	Offset int64 // negative if the producer has not learned it
}

// SendDone reads the fields of e.
func SendDone(e *event.Event) SendDoneFields {
	return SendDoneFields{
		Send:   e.A,
		Offset: e.B,
	}
}

// NoRoomFields are those of a SendDone or TaskFailed event whose reason is a record's size or a
// full buffer.
type NoRoomFields struct {
	LimitBytes int64 // not in a TaskFailed event
	Bytes      int64 // that the record needs, before compression
}

// NoRoom reads the fields of e.
func NoRoom(e *event.Event) NoRoomFields {
	return NoRoomFields{
		LimitBytes: e.C,
		Bytes:      e.D,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f NoRoomFields) Put(e *event.Event) {
	e.C = f.LimitBytes
	e.D = f.Bytes
}

// ClientDrainedFields are those of a ClientDrained event.
type ClientDrainedFields struct {
	Attempts int64 // that the batch has failed before
}

// ClientDrained reads the fields of e.
func ClientDrained(e *event.Event) ClientDrainedFields {
	return ClientDrainedFields{
		Attempts: e.C,
	}
}

// ClientAckedFields are those of a ClientAcked event.
type ClientAckedFields struct {
	BaseOffset int64 // negative if the response has none
}

// ClientAcked reads the fields of e.
func ClientAcked(e *event.Event) ClientAckedFields {
	return ClientAckedFields{
		BaseOffset: e.A,
	}
}

// ClientRetryFields are those of a ClientRetry event.
type ClientRetryFields struct {
	PlaceInQueue int64
}

// ClientRetry reads the fields of e.
func ClientRetry(e *event.Event) ClientRetryFields {
	return ClientRetryFields{
		PlaceInQueue: e.A,
	}
}

// ClientEpochFields are those of a ClientEpoch event.
type ClientEpochFields struct {
	ProducerID int64 // negative if the producer has none
}

// ClientEpoch reads the fields of e.
func ClientEpoch(e *event.Event) ClientEpochFields {
	return ClientEpochFields{
		ProducerID: e.A,
	}
}

// ClientDisconnectedFields are those of a ClientDisconnected event.
type ClientDisconnectedFields struct {
	LostRequests int64
}

// ClientDisconnected reads the fields of e.
func ClientDisconnected(e *event.Event) ClientDisconnectedFields {
	return ClientDisconnectedFields{
		LostRequests: e.A,
	}
}

// ClientTimeoutFields are those of a ClientTimeout event.
type ClientTimeoutFields struct {
	AgeMS int64
}

// ClientTimeout reads the fields of e.
func ClientTimeout(e *event.Event) ClientTimeoutFields {
	return ClientTimeoutFields{
		AgeMS: e.B,
	}
}

// ClientMetadataFields are those of a ClientMetadata event.
type ClientMetadataFields struct {
	ChangedLeaders int64
}

// ClientMetadata reads the fields of e.
func ClientMetadata(e *event.Event) ClientMetadataFields {
	return ClientMetadataFields{
		ChangedLeaders: e.A,
	}
}

// ClientGoneFields are those of a ClientGone event.
type ClientGoneFields struct {
	PendingSends int64
}

// ClientGone reads the fields of e.
func ClientGone(e *event.Event) ClientGoneFields {
	return ClientGoneFields{
		PendingSends: e.A,
	}
}

// TxnCallDoneFields are those of a TxnCallDone event.
type TxnCallDoneFields struct {
	Call int64 // a producer.TxnOp
}

// TxnCallDone reads the fields of e.
func TxnCallDone(e *event.Event) TxnCallDoneFields {
	return TxnCallDoneFields{
		Call: e.A,
	}
}

// TaskFailedFields are those of a TaskFailed event.
type TaskFailedFields struct {
	OfCheckpoints   bool  // otherwise it is the source task
	HasStaleConfigs bool  // the copy lacks its source's configs
	SourceTopic     int64 // the number of the topic that has the refused record
}

// TaskFailed reads the fields of e.
func TaskFailed(e *event.Event) TaskFailedFields {
	return TaskFailedFields{
		OfCheckpoints:   e.A == 1,
		HasStaleConfigs: e.B == 1,
		SourceTopic:     e.C,
	}
}

// Event returns the TaskFailed event that has these fields, and the others of rest.
func (f TaskFailedFields) Event(rest event.Event) event.Event {
	rest.Kind = event.TaskFailed
	rest.A = flag(f.OfCheckpoints)
	rest.B = flag(f.HasStaleConfigs)
	rest.C = f.SourceTopic
	return rest
}

// TrafficSetFields are those of a TrafficSet event.
type TrafficSetFields struct {
	EveryMS int64
}

// TrafficSet reads the fields of e.
func TrafficSet(e *event.Event) TrafficSetFields {
	return TrafficSetFields{
		EveryMS: e.A,
	}
}

// Event returns the TrafficSet event that has these fields, and the others of rest.
func (f TrafficSetFields) Event(rest event.Event) event.Event {
	rest.Kind = event.TrafficSet
	rest.A = f.EveryMS
	return rest
}

// TrafficStoppedFields are those of a TrafficStopped event.
type TrafficStoppedFields struct {
	Records int64
}

// Event returns the TrafficStopped event that has these fields, and the others of rest.
func (f TrafficStoppedFields) Event(rest event.Event) event.Event {
	rest.Kind = event.TrafficStopped
	rest.A = f.Records
	return rest
}
