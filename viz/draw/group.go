package draw

import "math"

// Role is the kind of thing that a group of ops shows.
type Role uint8

// The roles. The first six are the parts from which every screen is drawn.
const (
	RoleClient Role = iota + 1
	RoleBroker
	RoleLog
	RoleRecord
	RoleMarker
	RoleBar
	RoleMessage // a request, a response or an attempt
	RoleOutcome
	RoleControl // a switch or buttons
	RoleHandle
	RoleNote // any other words
)

// Group is one thing in a picture, with the shapes that draw it. Groups nest: the group "b1" holds
// that of its log, which holds one for each record.
//
// A thing has the same ID in every frame, which is how a transition moves it and a test finds it. A
// group draws nothing itself.
type Group struct {
	// ID is the same in every frame that shows the thing. It need only differ from its siblings'.
	ID   string
	Role Role
	// Say tells the thing in words, without a full stop. A note without one says its own labels.
	Say string
	// Names are those by which prose can point at it, with spaces between.
	Names string
	// Nodes are the clients, brokers or clusters that it stands for, by their names in commands and
	// with spaces between. Partition is set on a log. Both also hold for the groups inside it.
	Nodes, Partition string
	// Invites is set if it asks the reader to act, so that an image can leave it out.
	Invites bool
	// IsMove is set on a move's button, and on the marks that tie it to its object.
	IsMove bool
	// IsPremise is set on the words that say what the whole picture rests on, so that a row of
	// stills can say them once.
	IsPremise bool
	// Box is its place.
	Box Box
	// Parent is an index into Frame.Groups, which the pen sets.
	Parent uint16
}

// Group makes all that do writes one thing, inside the group that is open.
func (p *Pen) Group(g Group, do func()) {
	g.Parent = p.group
	if len(p.Groups) <= math.MaxUint16 {
		p.group = uint16(len(p.Groups))
		p.Groups = append(p.Groups, g)
	}
	do()
	p.group = g.Parent
}

// Path joins the ID of a group to those of the groups around it, as in b1/orders-0/7.
func (f *Frame) Path(group int) string {
	g := &f.Groups[group]
	if g.Parent == 0 {
		return g.ID
	}
	return f.Path(int(g.Parent)) + "/" + g.ID
}
