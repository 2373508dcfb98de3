package ledger

import (
	"slices"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/core/producer"
	"highwater/core/record"
)

// settledMax is how many sends are remembered, besides those that are still being delivered.
const settledMax = 64

// ID tells a record from all others but its own copies.
type ID struct{ Key, Value string }

// IDOf copies what it takes from the record.
func IDOf(r *record.Record) ID { return ID{Key: string(r.Key), Value: string(r.Value)} }

// Send is a record that an application has taken on.
type Send struct {
	ID
	TP               api.TP
	HasKey, HasValue bool
	Timestamp        int64
	// Call is its latest call of send.
	Call producer.SendID
	// AckedAt is 0 without an OK, and RetryAt unless an outbox waits to send it again.
	TakenAt, AckedAt, RetryAt api.Time
	// Without an outbox, it is given up when its send has Failed, and Forgotten in a crash.
	Failed, Forgotten bool
}

// Record is the one to send again.
func (s *Send) Record() record.Record {
	r := record.Record{Timestamp: s.Timestamp}
	if s.HasKey {
		r.Key = []byte(s.Key)
	}
	if s.HasValue {
		r.Value = []byte(s.Value)
	}
	return r
}

// IsOpen reports whether the application still means to deliver it.
func (s *Send) IsOpen() bool { return s.AckedAt == 0 && !s.Failed && !s.Forgotten }

// Sends are those of a producer's application, oldest first. The zero value follows none.
type Sends struct {
	IsKept, IsOutbox bool
	List             []Send
}

// Take notes a new record.
func (l *Sends) Take(now api.Time, call producer.SendID, tp api.TP, r *record.Record) {
	if !l.IsKept {
		return
	}
	send := Send{ID: IDOf(r), TP: tp, HasKey: r.Key != nil, HasValue: r.Value != nil,
		Timestamp: r.Timestamp, Call: call, TakenAt: now}
	if r.Timestamp < 0 {
		send.Timestamp = now.MS()
	}
	l.List = append(l.List, send)
	for len(l.List) > settledMax && !l.List[0].IsOpen() {
		l.List = l.List[1:]
	}
}

// Settle notes the result of a call. After a failure, an outbox waits as long as the record has
// waited so far, and so tries a hopeless one ever more rarely.
func (l *Sends) Settle(now api.Time, o *producer.Outcome) {
	i := slices.IndexFunc(l.List,
		func(s Send) bool { return s.IsOpen() && s.RetryAt == 0 && s.Call == o.Send })
	switch {
	case i < 0:
	case o.Ok():
		l.List[i].AckedAt = now
	case l.IsOutbox:
		l.List[i].RetryAt = now.Add(max(api.Span(now-l.List[i].TakenAt), api.Second))
	default:
		l.List[i].Failed = true
	}
}

// Crash ends the process, and leaves an outbox to the next one.
func (l *Sends) Crash(now api.Time) {
	for i := range l.List {
		if s := &l.List[i]; s.IsOpen() && l.IsOutbox {
			s.RetryAt = now
		} else if s.IsOpen() {
			s.Forgotten = true
		}
	}
}

// OutboxWrites counts one for each remembered record, and another for marking it after its OK.
func (l *Sends) OutboxWrites() (writes int64) {
	if !l.IsOutbox {
		return 0
	}
	for i := range l.List {
		writes += 1 + key.Flag(l.List[i].AckedAt != 0)
	}
	return writes
}

// NextRetry is api.Never if no record waits for one.
func (l *Sends) NextRetry() api.Time {
	at := api.Never
	for i := range l.List {
		if retry := l.List[i].RetryAt; retry != 0 {
			at = min(at, retry)
		}
	}
	return at
}

// Mix adds nothing for the zero value.
func (l *Sends) Mix(k *key.Key) {
	if l.IsKept || l.IsOutbox {
		k.Two(key.Flag(l.IsKept), key.Flag(l.IsOutbox))
	}
	for i := range l.List {
		s := &l.List[i]
		k.Text(s.Key)
		k.Text(s.Value)
		k.Two(key.Flag(s.HasKey), key.Flag(s.HasValue))
		k.Millis(s.Timestamp)
		k.Two(int64(s.TP.Topic), int64(s.TP.Partition))
		k.Two(int64(s.Call), key.Flag(s.Failed)<<1|key.Flag(s.Forgotten))
		for _, at := range [...]api.Time{s.TakenAt, s.AckedAt, s.RetryAt} {
			k.Time(int64(at))
		}
	}
}
