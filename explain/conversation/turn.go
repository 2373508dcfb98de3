package conversation

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/explain/chain"
	"highwater/explain/fate"
	"highwater/explain/protocol"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Address names a turn in a link. It depends on the timeline, and not on question, range or
// language. Cut 0 is the time that passes before a happening. The zero Address names nothing.
//
// Published links contain the cuts, so these must not be renumbered. A turn without a cut of its
// own, such as a departure, takes the cut before it and counts in Extra: 21.4.1.1 follows 21.4.1.
type Address struct{ Step, Happening, Cut, Extra int }

// String prints an address as 21.4.1, or 21.4.1.2.
func (a Address) String() string {
	text := fmt.Sprintf("%d.%d.%d", a.Step, a.Happening, a.Cut)
	if a.Extra > 0 {
		text += fmt.Sprint(".", a.Extra)
	}
	return text
}

// ParseAddress reads what String prints.
func ParseAddress(text string) (a Address, err error) {
	_, err = fmt.Sscanf(text+".0", "%d.%d.%d.%d", &a.Step, &a.Happening, &a.Cut, &a.Extra)
	if err != nil || a.String() != text || min(a.Step-1, a.Happening, a.Cut) < 0 {
		return Address{}, fmt.Errorf("%.40q: expected three or four numbers, such as 21.4.1", text)
	}
	return a, nil
}

// Compare orders addresses in time.
func (a Address) Compare(b Address) int {
	return cmp.Or(cmp.Compare(a.Step, b.Step), cmp.Compare(a.Happening, b.Happening),
		cmp.Compare(a.Cut, b.Cut), cmp.Compare(a.Extra, b.Extra))
}

// SharesHappening reports whether two turns have one cause and one instant.
func (a Address) SharesHappening(b Address) bool {
	return a.Step == b.Step && a.Happening == b.Happening
}

// happeningStart is the address of the time that passes before a turn's happening.
func (a Address) happeningStart() Address { return Address{Step: a.Step, Happening: a.Happening} }

// Kind says how a turn is drawn.
type Kind string

// The kinds.
const (
	Message  Kind = "message"
	Decision Kind = "decision"
	Action   Kind = "action" // a command, or an exchange that is not simulated as messages
	Time     Kind = "time"
	Fold     Kind = "fold"   // routine work or repeats that change the picture
	Result   Kind = "result" // what it all comes to
)

// Leg is the part of its way that a message's turn shows.
type Leg uint8

// A message is told whole unless something else is told between its departure and its arrival.
const (
	Whole Leg = iota
	Departure
	Arrival // or its loss
)

// Turn is one thing that "Step by step" can tell: a message, a decision, a command or a pause. For
// example, a follower's Fetch is one turn, and the leader's moving of the high watermark that it
// causes is the next.
//
// It repeats what the core has reported, and decides no fact of Kafka. Its Address depends only on
// the trace, so a link to it holds in either language and for any question.
type Turn struct {
	// Address of a Fold is that of its last turn.
	Address Address
	Kind    Kind
	Name    Name
	// Case is the verdict of the core's report, unless the caseOf function of its kind says more.
	// Only retell changes it afterwards.
	Case Case
	// Verb is that of a command, and empty for any other turn.
	Verb string
	// Repeats counts the earlier presses of the same name, case and reason.
	Repeats int
	// At is when it ends. Only Time and Fold have a Span.
	At   api.Time
	Span api.Span
	// From sends, decides or acts, and To receives a message. Either is 0 if there is none.
	From, To api.NodeID
	// Likewise are the other replicas that decide the same within a minute, without a press.
	Likewise []api.NodeID
	// Message is what may be shown of Wire, whose Lost says whether it arrives.
	Message *protocol.Message
	Wire    *network.Message
	Leg     Leg
	// Left is the press at which an Arrival has departed, or zero if none shows that.
	Left Address
	// Arrival is the same message at the end of its way, if this is its Departure.
	Arrival *Turn
	// Event has the partition and the numbers for the words. Its Kind is None unless the core
	// emitted it.
	Event event.Event
	// Events are those to animate between Before and After.
	Events []event.Event
	// Records are those that it carries or decides on, and Others those that it affects besides.
	Records, Others Records
	Numbers         []decision.Number
	Test            decision.Test
	Lit             []Object
	// Causes are the one or two earlier presses on which it rests, if any are known.
	Causes []Address
	Faults []Fault
	// Awaited is the turn that ends a pause, and Stay says why a record outlasts the pause.
	// Outcome is what a Result says. Each may be nil.
	Awaited, Stay *Turn
	Outcome       *Outcome
	// Edit is the last one that matches it, or nil.
	Edit *Edit
	// Folded are the turns since the previous press.
	Folded  []*Turn
	Omitted Omitted
	// Before and After are the worlds of its picture, and World is that after its own happening.
	// They are only to be read.
	Before, After, World *world.World
	// Prior is the world just before it, after all that is folded.
	Prior *world.World

	links
	role    role
	traits  trait
	reports []trace.Decision // all that the core has said of its event
}

// Omitted counts the repeats just before a turn that were too many to keep, so that the numbers of
// a fold stay true.
type Omitted struct {
	Turns, Records int64
	name           Name
}

func (o *Omitted) add(t *Turn) {
	o.name = t.Name
	o.Turns, o.Records = o.Turns+t.Omitted.Turns+1, o.Records+t.Omitted.Records+t.Records.Count
}

// links tie a turn to others. All but partOf lead to earlier ones.
type links struct {
	// ref is its event among the happenings, if it has one.
	ref chain.Ref
	// after are the turns that have set it off, as the messages show.
	after []*Turn
	// partOf is the turn whose words cover this one too, or nil.
	partOf *Turn
	// departure is a message as it left. It is nil if that was before the conversation.
	departure *Turn
}

// Object is something in a replica that a turn compares or changes.
type Object struct {
	Part Part
	Node api.NodeID
	api.TP
	// Offset is that of a record or a bound, or the base of a segment.
	Offset int64
}

// Part says what an Object is.
type Part string

// The parts. A record may be absent, and then its gap is meant.
const (
	RecordAt      Part = "record"
	Segment       Part = "segment"
	LogEnd        Part = "log-end"
	HighWatermark Part = "high-watermark"
	CleanOffset   Part = "clean-offset"
	GroupCommit   Part = "group-commit"
	Replica       Part = "replica"
)

// Partition is the one that a turn is about. Its topic is -1 if there is none.
func (t *Turn) Partition() api.TP { return api.TP{Topic: t.Event.Topic, Partition: t.Event.Part} }

// sharesLog reports whether two turns are of one node and about one partition.
func (t *Turn) sharesLog(other *Turn) bool {
	return t.From == other.From && t.Partition() == other.Partition()
}

// IsInternal reports whether a turn is about one of Kafka's own topics.
func (t *Turn) IsInternal() bool { return fate.IsInternal(t.World, t.Event.Topic) }

func (t *Turn) light(part Part, node api.NodeID, offset int64) {
	t.Lit = append(t.Lit, Object{Part: part, Node: node, TP: t.Partition(), Offset: offset})
}

func (t *Turn) lightRecords(node api.NodeID, records Records) {
	for _, r := range records.Named {
		t.light(RecordAt, node, r.Offset)
	}
}

// call gives the turn a name, with its role and traits.
func (t *Turn) call(name Name) {
	t.Name, t.role, t.traits = name, kinds[name].role, kinds[name].traits|t.traits&(extra|struck)
}

func (t *Turn) has(traits trait) bool { return t.traits&traits != 0 }

// follow notes a turn that has set this one off. It may be nil.
func (t *Turn) follow(earlier *Turn) {
	if earlier != nil && !slices.Contains(t.after, earlier) {
		t.after = append(t.after, earlier)
	}
}

// whole is the turn that this one is a part of, or else this turn itself.
func (t *Turn) whole() *Turn {
	for t.partOf != nil {
		t = t.partOf
	}
	return t
}

// first returns the first turn that matches, or nil.
func first(turns []*Turn, matches func(*Turn) bool) *Turn {
	if i := slices.IndexFunc(turns, matches); i >= 0 {
		return turns[i]
	}
	return nil
}

// latest returns the last turn that matches, or nil.
func latest(turns []*Turn, matches func(*Turn) bool) *Turn {
	for _, t := range slices.Backward(turns) {
		if matches(t) {
			return t
		}
	}
	return nil
}

func called(names ...Name) func(*Turn) bool {
	return func(t *Turn) bool { return slices.Contains(names, t.Name) }
}

// search is the index of the first turn that is not before an address.
func search(turns []*Turn, a Address) int {
	i, _ := slices.BinarySearchFunc(turns, a,
		func(t *Turn, a Address) int { return t.Address.Compare(a) })
	return i
}
