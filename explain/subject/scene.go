package subject

import "slices"

// Scene is what a lesson declares for a few stops that tell one story. For example, "scene race
// control=uptime" gives the Name "race", and a slider for the parameter uptime.
//
// It holds for all those stops, which is why nothing jumps between them. The zero Scene is that of
// a file without such a line.
type Scene struct {
	Name string
	// From is the step after which it begins.
	From int
	// Screen, if set, draws it in place of the lesson's.
	Screen string
	// Cast names the brokers, clients and topics on stage. A kind of which it names none is left to
	// the screen.
	Cast Cast
	// Large names the parts that get the spare room.
	Large []string
	// Play names the kinds of events that get playback time; nil leaves that to the screen.
	Play []string
	// Control is the parameter that the reader can change at every stop, in the given Form.
	Control string
	Form    Form
	// HasNoSteps says that it offers no "Step by step". StepParts are drawn only there.
	HasNoSteps bool
	StepParts  []string
	// Tries are the settings that "Try it yourself" offers, each as NAME=VALUE.
	Tries []string
}

// Cast is who is on stage, in the author's order. Clients includes groups.
type Cast struct{ Brokers, Clients, Topics Names }

// Names are the members of a cast that are of one kind.
type Names []string

// Allows reports whether a name is listed, or none is.
func (n Names) Allows(name string) bool { return n == nil || slices.Contains(n, name) }

// Form is the look of a control.
type Form string

// The forms.
const (
	Handle  Form = "handle"
	Switch  Form = "switch"
	Buttons Form = "buttons"
	// Arrows are the two starts in the mirror's state machine, which the screen draws.
	Arrows Form = "arrows"
)

// Add extends a subject by the items of another.
func (s *Subject) Add(other *Subject) {
	s.All = s.All || other.All
	s.Keys = union(s.Keys, other.Keys)
	s.Offsets = union(s.Offsets, other.Offsets)
	s.Transactions = union(s.Transactions, other.Transactions)
	s.Segments = union(s.Segments, other.Segments)
	s.Clients = union(s.Clients, other.Clients)
}

func union[T comparable](list, more []T) []T {
	list = slices.Clip(list)
	for _, item := range more {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// The kinds of objects that a move can be on. It is then offered on each one in the picture.
const (
	AnyRequest  = "request"  // that carries records to a broker
	AnyResponse = "response" // to such a request
	AnyRecord   = "record"   // of the leader's log
)
