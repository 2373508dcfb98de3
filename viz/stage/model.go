package stage

import (
	"highwater/viz/parts/nodeview"
)

// Model is all that one moment shows. It keeps the world out of the planner and the painter.
type Model struct {
	// Header is a line of words above everything, such as a topic's configs.
	Header Words
	Notice Notice

	Partitions []Partition
	Hosts      []Host
	Clients    []Client

	// Gaps are rows between every two hosts.
	Gaps     []Row
	Ties     []Tie
	Messages []Message
	// HasWires joins the hosts by lines, for the messages of the steps.
	HasWires bool
}

// Partition is what the logs of one partition share: their columns, and the marks above them all.
type Partition struct {
	Name string
	// Ruler names the offsets, the fullest form first.
	Ruler []string
	// HasSubject is set if only some records have colours and labels.
	HasSubject bool
	// Offsets are only needed for planning.
	Offsets Offsets
	Rows    []Row
}

// Host is a broker, or several whose logs are alike.
type Host struct {
	Actor
	Label nodeview.Label
	// Memory follows the label, and says what the broker knows.
	Memory Text
	// Chip stands after the logs. Without labels, there is none.
	Chip Chip
	// Cut names the links that are down.
	Cut  Text
	Logs []Log
}

// Log is a partition's replica on a host. A host has the same logs throughout a scene.
type Log struct {
	// Partition is an index into those of the model.
	Partition int
	// Absent takes the place of a replica that the host does not have at present.
	Absent Text
	// State stands under the partition's name, in a picture of several.
	State Text
	// Select is the command that a click gives, if the log has no record to click.
	Select       string
	Leads, IsOff bool

	Cells []Cell
	// End is the log end offset, and Rest stands in the free room after it.
	End  int64
	Rest Text
	// Clashes are the offsets at which another replica has another record.
	Clashes []int64
	// Asked points at an offset that a fetch wants. Without labels, none does.
	Asked Chip
	// Visit is a cleaner without a row, which is over the log while it removes records. Without a
	// label, there is none.
	Visit Cleaner

	Rows []Row
}

// Row is a lane of marks. It lets a layer ask for height without knowing any size. One without
// marks only keeps the room, for what passes between two stops.
type Row struct {
	// Name is that of a warning, and of show= where the row has one. Index tells rows of one name
	// apart.
	Name  string
	Index int
	Shape RowShape
	// Rank orders the rows of a log from the top. Its records have rank 0.
	Rank int
	// Where room is short, the lowest Keep is dropped first, and a Named row last.
	Keep  int
	Named bool
	// IsForNarrow asks for the room only where the brokers' names stand above their logs.
	IsForNarrow bool
	// Title stands before the first column.
	Title Text
	Marks []Mark
}

// RowShape is what a row holds, and so how high it is.
type RowShape uint8

// The shapes of rows.
const (
	Flags RowShape = iota
	Bars
	Pills
	Tags // small words
	Pointers
	Sweep // of the cleaner
	Tables
	Wire      // for a message between two hosts
	Countdown // likewise
	Air       // for a note, which can also use a Wire
)

// Place is a boundary between two offsets, or a point on the way from one to others.
type Place struct {
	Offset int64
	Legs   []Leg
}

// Leg is a part of a mark's way, of which it has come the share Done.
type Leg struct {
	To   int64
	Done float32
}

// At is the boundary before an offset.
func At(offset int64) Place { return Place{Offset: offset} }

// Toward goes on from the place to an offset.
func (p Place) Toward(offset int64, done float32) Place {
	if done >= 1 {
		return At(offset)
	} else if done > 0 {
		p.Legs = append(p.Legs[:len(p.Legs):len(p.Legs)], Leg{To: offset, Done: done})
	}
	return p
}

// Tie is an arrow from the chip of one host to that of another.
type Tie struct {
	From, To string
	Tone     Tone
}

// Message is something on its way from one host to another.
type Message struct {
	Shape MessageShape
	ID    string
	// Label is what it says, and Short what a Held one says once it moves.
	Label, Short string
	// Select is the command that a click gives.
	Select string
	// From and To are the IDs of hosts, and Beside is the one of them in whose gap it travels.
	From, To, Beside string
	// Partition and Offset are what a Card is about.
	Partition int
	Offset    int64
	// Done is the share of its way that it has come.
	Done, Opacity float32
	Tone          Tone
	// IsRefused marks a Held one that has arrived in vain.
	IsRefused bool
}

// MessageShape is how a message is drawn.
type MessageShape uint8

// The shapes of messages.
const (
	Card  MessageShape = iota // with an arrow, over the offset that it is about
	Token                     // a pill that flies from host to host
	Held                      // a pill that waits above its receiver
)

// host finds one by its ID, or returns -1.
func (m *Model) host(id string) int {
	for i := range m.Hosts {
		if m.Hosts[i].ID == id {
			return i
		}
	}
	return -1
}

// hasChips reports whether the room after the logs is taken by chips.
func (m *Model) hasChips() bool {
	for i := range m.Hosts {
		if m.Hosts[i].Chip.Labels != nil {
			return true
		}
	}
	return false
}

// eachMark visits the marks of all logs.
func (m *Model) eachMark(visit func(*Log, Mark)) {
	for i := range m.Hosts {
		for j := range m.Hosts[i].Logs {
			log := &m.Hosts[i].Logs[j]
			for _, row := range log.Rows {
				for _, mark := range row.Marks {
					visit(log, mark)
				}
			}
		}
	}
}
