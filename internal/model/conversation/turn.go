package conversation

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/network"
	"highwater/core/world"
	"highwater/internal/model/protocol"
)

// Address names a turn in a link. It depends on the timeline, and not on focus, range or language.
// Cut 0 is the time that passes before a happening. The zero Address names nothing.
type Address struct{ Step, Happening, Cut int }

// String prints an address as 21.4.1.
func (a Address) String() string { return fmt.Sprintf("%d.%d.%d", a.Step, a.Happening, a.Cut) }

// ParseAddress reads what String prints.
func ParseAddress(text string) (a Address, err error) {
	_, err = fmt.Sscanf(text, "%d.%d.%d", &a.Step, &a.Happening, &a.Cut)
	if err != nil || a.String() != text || min(a.Step-1, a.Happening, a.Cut) < 0 {
		return Address{}, fmt.Errorf("%.40q: expected three numbers, such as 21.4.1", text)
	}
	return a, nil
}

// Compare orders addresses in time.
func (a Address) Compare(b Address) int {
	return cmp.Or(cmp.Compare(a.Step, b.Step), cmp.Compare(a.Happening, b.Happening),
		cmp.Compare(a.Cut, b.Cut))
}

// Kind says how a turn is drawn.
type Kind string

// The kinds.
const (
	Message  Kind = "message"
	Decision Kind = "decision"
	Action   Kind = "action" // a command, or an exchange that is not simulated as messages
	Time     Kind = "time"
	Fold     Kind = "fold"   // routine work or repeats that change the picture
	Result   Kind = "result" // the harm, which is no message and no decision
)

// Turn is what one press shows.
type Turn struct {
	// Address of a Fold is that of its last turn.
	Address Address
	Kind    Kind
	// Name selects the words, such as "fetch-gap".
	Name string
	// Case, unless it is empty, selects other words than the event's reason would.
	Case string
	// Repeats says that an earlier press has explained a turn like this one.
	Repeats bool
	// At is when it ends. Only Time and Fold have a Span.
	At   api.Time
	Span api.Span
	// From sends, decides or acts, and To receives a message. Either is 0 if there is none.
	From, To api.NodeID
	// Message is what may be shown of Wire, whose Lost says whether it arrives.
	Message *protocol.Message
	Wire    *network.Message
	// Event has the partition and the numbers for the words. Its Kind is None unless the core
	// emitted it. For Time, its Group is the name of the turn that ends the wait.
	Event event.Event
	// Events are those to animate between Before and After.
	Events []event.Event
	// Records are the first few that it carries or decides on.
	Records []Record
	// Others are records that it affects besides, such as those that a consumer skips.
	Others []Record
	// Numbers are those that its words need, and that the event lacks.
	Numbers []Number
	// Harm is that of a Result.
	Harm []world.Damage
	Test *Test
	Lit  []Object
	// Cause is an earlier turn of the same conversation, or zero.
	Cause  Address
	Faults []Fault
	// Folded are the turns since the previous press. They are the content of a Fold. Before another
	// kind they change nothing that is in focus, and so get no press of their own.
	Folded []Turn
	// Before and After are only to be read. They are the same if the turn changes nothing yet.
	Before, After *world.World

	rule
	absorbed int64 // how many other turns it stands for
}

// Number is a value from the world, under the name of its placeholder in the words.
type Number struct {
	Name  string
	Value int64
}

// Test is a comparison that the core made, with the operands in the order of its formula.
type Test struct {
	Name     string
	Operands []int64
	// Set is what a minimum is taken of, or what is searched.
	Set []int64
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
	Replica       Part = "replica"
)

// Fault is a "What if": Timeline.With(Step, Command) branches the history before the turn.
type Fault struct {
	Name    string
	Node    api.NodeID
	Step    int
	Command string
	// Repair ends the fault, if it lasts.
	Repair string
}

// Conversation is the turns of steps First to Last. Each begins in the world in which the previous
// one ended, and the last ends in the world of step Last.
type Conversation struct {
	First, Last int
	Turns       []Turn

	end Turn // has only the last address, time and world
}

// Find returns the turn that has or folds an address, or else the nearest. It is -1 without turns.
func (c *Conversation) Find(a Address) int { return min(search(c.Turns, a), len(c.Turns)-1) }

func search(turns []Turn, a Address) int {
	i, _ := slices.BinarySearchFunc(turns, a,
		func(t Turn, a Address) int { return t.Address.Compare(a) })
	return i
}

func (t *Turn) partition() api.TP { return api.TP{Topic: t.Event.Topic, Partition: t.Event.Part} }

func (t *Turn) light(part Part, node api.NodeID, offset int64) {
	t.Lit = append(t.Lit, Object{Part: part, Node: node, TP: t.partition(), Offset: offset})
}

func (t *Turn) note(name string, value int64) {
	t.Numbers = append(t.Numbers, Number{Name: name, Value: value})
}

func (t *Turn) compare(name string, operands ...int64) {
	t.Test = &Test{Name: name, Operands: operands}
}

// call gives the turn a name, and the rule of that name.
func (t *Turn) call(name string) { t.Name, t.rule = name, rules[name] }
