// Code generated from views.txt by go generate. DO NOT EDIT.

package eventview

import (
	"highwater/core/event"
)

// TopicMadeFields are those of a TopicMade event.
type TopicMadeFields struct {
	Partitions        int64
	ReplicationFactor int64
}

// TopicMade reads the fields of e.
func TopicMade(e *event.Event) TopicMadeFields {
	return TopicMadeFields{
		Partitions:        e.A,
		ReplicationFactor: e.B,
	}
}

// ConfigWarningFields are those of a ConfigWarning event.
type ConfigWarningFields struct {
	Setting string
}

// ConfigWarning reads the fields of e.
func ConfigWarning(e *event.Event) ConfigWarningFields {
	return ConfigWarningFields{
		Setting: e.Group,
	}
}

// Event returns the ConfigWarning event that has these fields, and the others of rest.
func (f ConfigWarningFields) Event(rest event.Event) event.Event {
	rest.Kind = event.ConfigWarning
	rest.Group = f.Setting
	return rest
}

// BrokerDownFields are those of a BrokerDown event.
type BrokerDownFields struct {
	WasKilled bool
}

// BrokerDown reads the fields of e.
func BrokerDown(e *event.Event) BrokerDownFields {
	return BrokerDownFields{
		WasKilled: e.A == 1,
	}
}

// Event returns the BrokerDown event that has these fields, and the others of rest.
func (f BrokerDownFields) Event(rest event.Event) event.Event {
	rest.Kind = event.BrokerDown
	rest.A = flag(f.WasKilled)
	return rest
}

// BrokerUpFields are those of a BrokerUp event.
type BrokerUpFields struct {
	StoppedCleanly bool // otherwise its logs had to be recovered
}

// BrokerUp reads the fields of e.
func BrokerUp(e *event.Event) BrokerUpFields {
	return BrokerUpFields{
		StoppedCleanly: e.A == 1,
	}
}

// HighWatermarkMovedFields are those of a HighWatermarkMoved event.
type HighWatermarkMovedFields struct {
	LeaderEpoch int32
}

// HighWatermarkMoved reads the fields of e.
func HighWatermarkMoved(e *event.Event) HighWatermarkMovedFields {
	return HighWatermarkMovedFields{
		LeaderEpoch: int32(e.A),
	}
}

// LeaderChangedFields are those of a LeaderChanged event.
type LeaderChangedFields struct {
	LeaderEpoch   int32
	WasRecovering bool // from an earlier unclean election
}

// LeaderChanged reads the fields of e.
func LeaderChanged(e *event.Event) LeaderChangedFields {
	return LeaderChangedFields{
		LeaderEpoch:   int32(e.A),
		WasRecovering: e.B == 1,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f LeaderChangedFields) Put(e *event.Event) {
	e.A = int64(f.LeaderEpoch)
	e.B = flag(f.WasRecovering)
}

// ISRChangedFields are those of an ISRChanged event.
type ISRChangedFields struct {
	Joined bool  // otherwise the replica has left
	Size   int64 // of the ISR after the change
}

// ISRChanged reads the fields of e.
func ISRChanged(e *event.Event) ISRChangedFields {
	return ISRChangedFields{
		Joined: e.A == 1,
		Size:   e.B,
	}
}

// FencedFields are those of a Fenced event with the reason SessionExpired.
type FencedFields struct {
	SessionTimeoutMS int64
}

// Fenced reads the fields of e.
func Fenced(e *event.Event) FencedFields {
	return FencedFields{
		SessionTimeoutMS: e.A,
	}
}

// ReassignedFields are those of a Reassigned event.
type ReassignedFields struct {
	Adding   int64
	Removing int64
}

// Reassigned reads the fields of e.
func Reassigned(e *event.Event) ReassignedFields {
	return ReassignedFields{
		Adding:   e.B,
		Removing: e.C,
	}
}

// MaintenanceFields are those of a Maintenance event.
type MaintenanceFields struct {
	LimitMS int64 // how long a phase may last
}

// Event returns the Maintenance event that has these fields, and the others of rest.
func (f MaintenanceFields) Event(rest event.Event) event.Event {
	rest.Kind = event.Maintenance
	rest.A = f.LimitMS
	return rest
}

// QuorumMissedFields are those of a QuorumMissed event.
type QuorumMissedFields struct {
	WaitedMS int64
}

// Event returns the QuorumMissed event that has these fields, and the others of rest.
func (f QuorumMissedFields) Event(rest event.Event) event.Event {
	rest.Kind = event.QuorumMissed
	rest.A = f.WaitedMS
	return rest
}

// TxnStateFields are those of a TxnState event.
type TxnStateFields struct {
	ProducerID int64
}

// TxnState reads the fields of e.
func TxnState(e *event.Event) TxnStateFields {
	return TxnStateFields{
		ProducerID: e.A,
	}
}

// MirrorStateFields are those of a MirrorState event.
type MirrorStateFields struct {
	Version     int64
	LeaderEpoch int64
	Failures    int64 // in a row
}

// MirrorState reads the fields of e.
func MirrorState(e *event.Event) MirrorStateFields {
	return MirrorStateFields{
		Version:     e.A,
		LeaderEpoch: e.B,
		Failures:    e.C,
	}
}

// Put stores the fields in e, and leaves its others as they are.
func (f MirrorStateFields) Put(e *event.Event) {
	e.A = f.Version
	e.B = f.LeaderEpoch
	e.C = f.Failures
}

// MirrorEndsFields are those of a MirrorEnds event.
type MirrorEndsFields struct {
	LeaderEpoch int64 // of the last batch, or negative if there is none
	Offset      int64
}

// MirrorEnds reads the fields of e.
func MirrorEnds(e *event.Event) MirrorEndsFields {
	return MirrorEndsFields{
		LeaderEpoch: e.A,
		Offset:      e.B,
	}
}

// SameLSOFields are those of a violation of the invariant same-lso.
type SameLSOFields struct {
	AtLeader   int64
	AtFollower int64
}

// SameLSO reads the fields of v.
func SameLSO(v *event.Violation) SameLSOFields {
	return SameLSOFields{
		AtLeader:   v.A,
		AtFollower: v.B,
	}
}
