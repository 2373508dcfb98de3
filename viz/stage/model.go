package stage

import (
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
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
	Links      []Link
	// BetweenReads stands between the links of two consumers.
	BetweenReads Text

	// Gaps are rows between every two hosts, and the Footer has those of words under the last.
	Gaps     []Row
	Footer   []Row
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
	// Rows stand above its logs. Those with a rank above 0 have lines that hang under the hosts.
	Rows []Row

	// The rest is for logs that scroll.

	// Column is its place among the partitions that stand side by side.
	Column int
	// End is that of its longest log. The ruler has the offsets below Numbered.
	End, Numbered int64
	// IsMinor draws its logs low, and without a ruler.
	IsMinor bool
	// Users are the clients whose messages may concern it.
	Users []string
}

// Host is a broker, or several whose logs are alike.
type Host struct {
	Actor
	Label nodeview.Label
	// Memory follows the label, and says what the broker knows.
	Memory Text
	// Details follow that, where the label stands above the logs.
	Details []Text
	// Interim says what the cleaner has done, until the host has an outcome.
	Interim string
	// Bridge, if it has an ID, keeps a gap above the host.
	Bridge Bridge
	// Chip stands after the logs. Without labels, there is none.
	Chip Chip
	// Cut names the links that are down.
	Cut  Text
	Logs []Log
	// Number replaces its name in a narrow column.
	Number  string
	Above   []Divider
	Buttons Buttons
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
	// Others says on the first run of tiles that has room for it what those are.
	Others []string
	// Visit is a cleaner without a row, which is over the log while it removes records. Without a
	// label, there is none.
	Visit Cleaner

	Rows []Row
	// InFiles is set if its segments have the grounds.
	InFiles bool
	Cursors []Cursor
	// Body is OneLine for all logs of a scene, or for none. Shelf is for one that is OnShelf, and
	// Room for one that is Replaced.
	Body  Body
	Shelf Shelf
	Room  Room

	// The rest is for a log that scrolls.

	// Name stands before its records, above its State.
	Name Text
	// Node is its broker. Say and Topic are as in a logview.Log.
	Node, Say, Topic string
	Target           nodeview.Target
	IsSelected       bool
	// IsVacant keeps the place of a replica that is yet to come.
	IsVacant bool
	// Told is the offset of the record that the steps speak of.
	Told int64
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
	// InRuler puts the flags of the partition's first log among the offsets.
	InRuler bool
	// Title stands before the first column.
	Title Text
	Marks []Mark
	// Room is that of an Inset.
	Room Room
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
	Labels    // of segments
	Beside    // a file that lies beside the log
	Arcs
	Notes  // under a record
	Timers // the same, for a countdown
	// These belong to a log as a whole.
	Gauges
	Maps
	Inset // a diagram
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

// Message is something on its way between two actors.
type Message struct {
	Shape MessageShape
	ID    string
	// Label is what it says, and Short what it says where it has little room.
	Label, Short string
	// Say and Names are as in a draw.Group.
	Say, Names string
	// Select is the command that a click gives.
	Select string
	// From and To are the IDs of hosts, or one is a client's name. Of two hosts, Beside is the
	// follower.
	From, To, Beside string
	// Partition and Offset are what it is about.
	Partition int
	Offset    int64
	// Done is the share of its way that it has come.
	Done, Opacity float32
	Tone          Tone
	// IsRefused marks a Held one that has arrived in vain.
	IsRefused bool
	// One that IsLost ends in a cross.
	IsResponse, IsLost bool

	// Lines are those of a Fetch's card.
	Lines []string
	// Finding is what the leader learns from a Fetch: the forms of a line above the end of its
	// arrow, and of one below.
	Finding [2][]string
	// Cell is the record that it carries. That Lands if its column is free and in view.
	Cell  logview.Cell
	Lands bool
	// Batch is that of the first client's tray from which an Attempt leaves. It slants towards its
	// column, unless it IsUpright.
	Batch     int
	IsUpright bool
	// Moves are its buttons. With HidesMoves, they have only their targets.
	Moves      invite.Moves
	HidesMoves bool
}

// NoBatch is that of an Attempt whose sender has forgotten it.
const NoBatch = -1

// MessageShape is how a message is drawn.
type MessageShape uint8

// The shapes of messages.
const (
	Card  MessageShape = iota // with an arrow, over the offset that it is about
	Token                     // a pill that flies from host to host
	Held                      // a pill that waits above its receiver
	// These are for logs that scroll.
	Fetch   // an arrow along the link between two hosts
	Parcel  // a record or a word that follows a link
	Attempt // an arrow between a batch in a tray and its column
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
