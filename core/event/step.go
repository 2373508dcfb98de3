package event

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/key"
	"highwater/core/why"
)

// Event is one thing that happened. It is flat and comparable; what From, To and A to D hold is
// written at each Kind, or at the reason where a kind says "numbers of the reason Why" (core/log
// and core/cleaner list them). Fields that a kind does not name are zero.
type Event struct {
	Kind Kind
	// Node is the broker or client at which it happened, Peer the other side, if there is one.
	Node, Peer api.NodeID
	// Topic is an index into World.Topics, Part the partition's number. Topic is -1 when the event
	// is not about a partition.
	Topic, Part int32
	// Msg is the message that was sent, arrived or was lost; 0 if none.
	Msg      int64
	From, To int64
	A, B, C  int64
	D        int64
	Why      why.Why
	Code     errcode.Code
	// Group is a consumer group by its name.
	Group string
	// Time is what a step that lasts long cannot tell. For SegmentRemoved it is the timestamp of
	// the segment's first batch. For Appended and BrokerDown within a jump it is their moment.
	Time api.Time
}

// CauseKind says what set a step off.
type CauseKind uint8

// Causes.
const (
	// CauseLine is a line of the lesson or of the learner.
	CauseLine CauseKind = iota
	// CauseTimer is a timer that fell due: a background task or a deadline.
	CauseTimer
	// CauseMessage is the arrival or the loss of a message.
	CauseMessage
)

// Cause is what set a step off: exactly one of a line, a timer, a message.
type Cause struct {
	Kind CauseKind
	// Line is the command as it is printed, for CauseLine.
	Line string
	// Timer is what fell due, for CauseTimer.
	Timer TimerKind
	// Node is where it fell due, or who received.
	Node api.NodeID
	// Msg is the message, for CauseMessage; 0 if it is not one of a client's. Then API says what it
	// is, and Answer that it is a response.
	Msg    int64
	API    api.RequestKind
	Answer bool
}

// String prints the cause in English, for traces and golden files.
func (c Cause) String() string {
	switch c.Kind {
	case CauseLine:
		return c.Line
	case CauseTimer:
		return c.Timer.String() + " " + c.Node.String()
	default:
		if c.Msg == 0 {
			return c.API.String() + answer(c.Answer) + " at " + c.Node.String()
		}
		return "message " + itoa(c.Msg) + " at " + c.Node.String()
	}
}

func answer(is bool) string {
	if is {
		return " answer"
	}
	return ""
}

// Violation is one invariant that does not hold. It is flat and comparable.
type Violation struct {
	// Name is the invariant's stable kebab-case name; its sentence is the text invariant.<name>.
	Name        string
	Node        api.NodeID
	Topic, Part int32
	A, B        int64
}

// Step is one cause with everything that followed from it at once.
type Step struct {
	// N counts from 1.
	N int
	// At is the clock after the step.
	At     api.Time
	Cause  Cause
	Events []Event
	Broken []Violation
	// Words is what Kafka answered, word for word, if it refused something.
	Words string
	// Hash chains the hashes of all steps so far, so equal hashes mean equal histories.
	Hash uint64
}

// Link returns the hash of a chain of steps up to s, given the hash before it.
func (s *Step) Link(before uint64) uint64 {
	h := key.Hash(before)
	h.Int(int64(s.N))
	h.Int(int64(s.At))
	h.Text(s.Cause.String())
	for _, e := range s.Events {
		e.mix(&h)
	}
	return uint64(h)
}

func (e *Event) mix(h *key.Hash) {
	h.Int(int64(e.Kind)<<32 | int64(e.Why)<<16 | int64(uint16(e.Code)))
	h.Int(int64(e.Node)<<32 ^ int64(e.Peer))
	h.Int(int64(e.Topic)<<32 ^ int64(e.Part))
	h.Int(e.Msg)
	h.Int(e.From)
	h.Int(e.To)
	h.Int(e.A)
	h.Int(e.B)
	h.Int(e.C)
	h.Int(e.D)
	if e.Group != "" {
		h.Text(e.Group)
	}
}
