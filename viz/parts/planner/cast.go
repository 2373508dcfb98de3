package planner

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
)

// Stage is the room for a picture.
type Stage struct {
	Area  draw.Box
	Theme *theme.Theme
	// Grows is set if the stage will get the height that the picture lacks, as a figure does.
	Grows   bool
	Demands fit.Demands
}

// Cast is the clients of a scene.
type Cast struct {
	Producers, Consumers []Client
	// Outcomes are those of all stops. Each gets room in the client or the broker that owns it.
	Outcomes []subject.Outcome
	// Record and RecordLeast are the room for one record in a client.
	Record, RecordLeast draw.Pt
	// Linked is set if every client keeps an arrow to its logs, and so needs a lane for it.
	Linked bool
	// ConsumersBelow is set if the consumers are clearer under the brokers than beside them.
	ConsumersBelow bool
	// ProducersAbove keeps the producers above the brokers and the consumers below, at any width.
	ProducersAbove bool
	// Dense gives cards and brokers their least padding, and the least gaps between them.
	Dense bool
	// LinksHaveLabel keeps room for a line of words between the arrows to Dense consumers.
	LinksHaveLabel bool
	// UnlinkedConsumers is set if no arrow leads to the consumers, although the cast is Linked.
	UnlinkedConsumers bool

	// Every arrangement that Plan tries measures the same texts again.
	outcomeSizes map[outcomeKey]outcomeSize
	cardWidths   map[cardKey]cardWidths
}

// Client is what a producer, a consumer or a group of consumers needs throughout a scene.
type Client struct {
	Name  string
	Shape nodeview.Shape
	// Role follows the name. In a row of cards it shares its place with the first line.
	Role  string
	Lines []Line
	// Records is how many records it must hold, and SpareWidth what it would like beyond those.
	Records, SpareWidth float32
	// LeastWidth is what it keeps even if it is crowded, for labels that cannot be cut.
	LeastWidth float32
	// Owners are the names whose outcome stands in it.
	Owners                 []string
	OutcomeReplacesRecords bool
	// OutcomeBesideName saves a group the row of its outcome, if that fits there.
	OutcomeBesideName bool
	// Members are the consumers inside a group.
	Members []Client
	// Where room is short, the lowest Priority is left out first, and a Named client last.
	Priority int
	Named    bool
}

// Line is a place for words in a client, with every text that it has during the scene.
type Line struct {
	Texts []string
	Words draw.Words
}

// Brokers is one way to draw the brokers of a scene.
type Brokers struct {
	// Owners has, for each broker, the names whose outcome stands in it.
	Owners [][]string
	// Name and NameLeast are the room for a broker's name and state.
	Name, NameLeast draw.Pt
	Names           NamePlace
	// NameRow, if set, is the height of a name's row above the others, in place of the usual one.
	NameRow float32
	// Head, if set, is the width of a name above the rows that stays in one line. An outcome then
	// stands at the end of that line or, where that is short, at the broker's foot.
	Head float32
	// Note is room for the screen's own words, above a broker's outcome.
	Note draw.Pt
	// AsideLeast is the width that stays of that room where narrow names stand beside the rows.
	AsideLeast float32
	// Linked keeps a lane at the right, for arrows from one broker to another.
	Linked bool
	// Width is that of the rows inside a broker.
	Width Width
	Rows  func(Columns) Rows
}

// NamePlace is where the names of brokers stand.
type NamePlace uint8

// The places of names.
const (
	NamesAsRoomAllows NamePlace = iota // beside the rows or, on a narrow stage, above them
	NamesAbove
	NamesBeside
)

// Width is what the rows inside a broker can do with, what they need to be read with ease, and the
// most that they can use.
type Width struct{ Least, Usual, Most float32 }

// Columns are the widths inside a broker. Name and Outcome are 0 if those have a row instead.
type Columns struct {
	Name, Rows, Outcome float32
	// Record is the widest record of which every consumer can hold all that it must.
	Record float32
}

// Row is a part of a picture that needs some height. Rows with the same name get the same height.
type Row = fit.Part[struct{}]

// Rows are the rows of a screen, from top to bottom.
type Rows struct {
	Header []Row   // above everything
	Above  []Row   // above the first broker
	Inside [][]Row // for each broker
	// Between are added to the gap between two brokers.
	Between []Row
	// Over, if set, has a row for each broker, which widens only the gap above that one.
	Over  []Row
	Below []Row // under the last broker
	// Record, if set, replaces that of the Cast.
	Record draw.Pt
	// Cramped lets the brokers give up most of their padding.
	Cramped bool
}

// The priorities of the planner's own rows. A screen puts its own between them.
const (
	KeepProducers = 100 * (iota + 1)
	KeepConsumers
	KeepNamedProducers
	KeepOutcomes
)

// spacing chooses the size of a gap.
func (c *Cast) spacing(dense, usual float32) float32 {
	if c.Dense {
		return dense
	}
	return usual
}

func isOwnedBy(o *subject.Outcome, owners []string) bool {
	return o.Owner != "" && slices.Contains(owners, o.Owner)
}

func (c *Cast) hasOutcome(owners []string) bool {
	return slices.ContainsFunc(c.Outcomes,
		func(o subject.Outcome) bool { return isOwnedBy(&o, owners) })
}

type outcomeKey struct {
	outcome subject.Outcome
	width   float32
}

type outcomeSize struct {
	whole       draw.Pt
	leastHeight float32
}

// outcomeSize is the room for the outcomes of some owners, if they may be of some width. The least
// height leaves out their notes.
func (c *Cast) outcomeSize(t *theme.Theme, owners []string,
	width float32) (size draw.Pt, leastHeight float32) {
	for _, o := range c.Outcomes {
		if !isOwnedBy(&o, owners) {
			continue
		}
		key := outcomeKey{outcome: o, width: width}
		own, known := c.outcomeSizes[key]
		if !known {
			own.whole = verdict.Size(t, o, width)
			o.Note = ""
			own.leastHeight = verdict.Size(t, o, width).Y
			c.outcomeSizes[key] = own
		}
		size = draw.P(max(size.X, own.whole.X), max(size.Y, own.whole.Y))
		leastHeight = max(leastHeight, own.leastHeight)
	}
	return size, leastHeight
}

// leastNeeded returns the path to the client that is left out first: its index and, if it is one of
// several members of a group, its index there. Otherwise member is -1.
func leastNeeded(clients []Client) (least *Client, index, member int) {
	consider := func(c *Client, i, j int) {
		if least == nil || c.isLessNeededThan(least) {
			least, index, member = c, i, j
		}
	}
	for i := range clients {
		if len(clients[i].Members) < 2 {
			consider(&clients[i], i, -1)
			continue
		}
		for j := range clients[i].Members {
			consider(&clients[i].Members[j], i, j)
		}
	}
	return least, index, member
}

func (c *Client) isLessNeededThan(other *Client) bool {
	if c.Named != other.Named {
		return other.Named
	}
	return c.Priority < other.Priority
}

// withoutLeastNeeded returns a copy of some clients that lacks one, and that one.
func withoutLeastNeeded(clients []Client) ([]Client, *Client) {
	least, i, member := leastNeeded(clients)
	rest := slices.Clone(clients)
	if member < 0 {
		return slices.Delete(rest, i, i+1), least
	}
	rest[i].Members = slices.Delete(slices.Clone(rest[i].Members), member, member+1)
	return rest, least
}
