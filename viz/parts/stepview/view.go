package stepview

import (
	"cmp"
	"slices"

	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/words/glossary"
)

// Node is a party to the conversation. Name is the one that a picture's groups have for it.
type Node struct {
	Name, Title string
	// Role is what it is to the others, such as their coordinator, or empty.
	Role string
	// Site names the box that stands for it in a picture of whole clusters.
	Site string
	// Rank orders the nodes from left to right.
	Rank int
}

// Shape is how a turn looks in the diagram.
type Shape uint8

// The shapes.
const (
	Band     Shape = iota // across all nodes: the start, a wait or a fold
	Note                  // at From: a decision or an action
	Request               // a solid arrow
	Response              // a dashed one
)

// Row is one turn in the diagram. It has a To only if it is a message.
type Row struct {
	ID       string
	Shape    Shape
	From, To Node
	Label    string
	// Rejects marks a response with an error code.
	Lost, Rejects bool
	// Message is the ID of the row's message.
	Message int64
	// Departs marks a message that is still on its way after this row. In the row of a message's
	// arrival, Flight is the number of rows since its departure. If the arrival has no row, Flight
	// is set in the row of the departure, and counts the rows up to the arrival.
	Departs bool
	Flight  int
	// Colour is that of the record in such an arrival, or zero.
	Colour draw.RGBA
	// Press goes to the row's turn, or opens its fold. It is zero in a printed diagram.
	Press ui.Say
}

func (r *Row) isMessage() bool { return r.Shape == Request || r.Shape == Response }

// Field is one value of a message, under Kafka's name.
type Field struct{ Name, Value, Meaning string }

// Card is what a message holds.
type Card struct {
	// Badge says whose message it is, unless it is Kafka's.
	Title, Badge  string
	Deciding, All []Field
	// Records are the first of RecordCount.
	Records     []logview.Cell
	RecordCount int
}

// Add adds a field.
func (c *Card) Add(field Field, isDeciding bool) {
	c.All = append(c.All, field)
	if isDeciding {
		c.Deciding = append(c.Deciding, field)
	}
}

// Mark is something that a turn is about: the groups of one name inside a node, or else the node.
type Mark struct {
	Node            Node
	Name, Partition string
	// End, unless it is empty, makes the mark refer to the log end after the named record, and is
	// the label for that place.
	End string
}

// TimedOut names the Mark of a producer's wait that ends without a response. The mark is needed
// because no world holds that state.
const TimedOut = "timed-out"

// Pressable is a record of the picture, with the command that follows it.
type Pressable struct {
	Mark
	Say ui.Say
}

// Sheet is what the reader has opened. Its value is the action of the command that does so.
type Sheet string

// The sheets.
const (
	NoSheet Sheet = ""
	Fields  Sheet = "fields"
	List    Sheet = "list"
	Faults  Sheet = "faults"
	Records Sheet = "records"
	// More has the rarer actions, on a page without a figure's menu.
	More Sheet = "more"
	// Definitions explains the underlined terms.
	Definitions Sheet = "terms"
)

// Line opens or closes the sheet.
func (s Sheet) Line() string { return "steps " + string(s) }

// View is all that "Step by step" draws around the cluster's picture for one turn. For example,
// when the high watermark moves, it has the sentence, the log ends that were compared, the marks on
// them, and "3 of 5".
//
// Its words are finished, and it changes no world. The screen draws the cluster, and only declares
// where its nodes are.
type View struct {
	// Rows are all the turns. Only the sheet List draws those after At.
	Rows []Row
	At   int

	// Heading is the sentence of a stop that has come true with this turn, or empty.
	Heading, Headline, Detail string
	Card                      *Card
	// Test is a comparison with this run's numbers, in markup.
	Test   string
	Tested []logview.Cell
	Marks  []Mark
	// Partition is the turn's, or empty.
	Partition string
	// Terms are underlined in the words, since a tap on one gives its definition.
	Terms glossary.Glossary

	Return, Unfold, Fold ui.Say
	Why, WhatIf, Follow  []ui.Say
	Pressable            []Pressable
	Sheet                Sheet

	Back, Next, Leave ui.Say
	Position          string
	Say               func(key string, args ...any) string

	// Mapped is the event of an offset map whose pass is still under way, or nil. No world has that
	// map, so a screen that draws one takes it from here.
	Mapped *event.Event
	// Sought is a lookup that has got as far as the index, and Overflow a roll for a batch that
	// does not fit. They too may be nil, and have yet to change the world.
	Sought, Overflow *event.Event
	// Commit is set if the turn is a consumer's commit.
	Commit *event.Event
	// Ahead are the events that have been told already, but belong to a step that the picture's
	// history does not include yet.
	Ahead []*event.Event

	Figure Figure
	// script has the words of all turns, or is nil while they are not known.
	script *Script

	// IsMoving leaves the messages to DrawFlight.
	IsMoving bool

	traffic Traffic
	fates   Fates
	front   *View   // see Behind
	motion  *Motion // that leads here

	// These are filled by drawing.
	declared declared
	drawn    scene
	tokens   []token
	// spare is the height that the picture leaves free, and endsHeight what the messages without a
	// wire take from the words.
	spare, endsHeight float32
}

func (v *View) row() *Row { return &v.Rows[v.At] }

// Draw draws the view in an area. picture draws the scene in the box that it gets, which depends
// only on the area. Only the records in the picture can be pressed, because the picture may show a
// moment between two steps of the trace.
func (v *View) Draw(k ui.Kit, area draw.Box, picture func(draw.Box)) {
	v.drawIn(k, area, arrange(area), picture)
}

// drawIn leaves out the picture or the diagram while a sheet has its place.
func (v *View) drawIn(k ui.Kit, area draw.Box, p plan, picture func(draw.Box)) {
	front := cmp.Or(v.front, v)
	opened := v.Sheet != NoSheet && (v.Sheet != List || p.diagram.Empty())
	v.tokens, v.spare, v.endsHeight = nil, 0, 0
	if v.Sheet == Records {
		v.drawFates(k, area, picture)
		return
	}
	if !opened || p.sheet == p.diagram {
		v.drawPicture(k, area, p, picture)
	}
	if opened {
		front.drawSheet(k, p.sheet)
	}
	if !p.diagram.Empty() && (!opened || p.sheet != p.diagram) {
		ground(k, p.diagram)
		Diagram(k, p.diagram.Inset(gap), front.Rows, front.At, front.earlier())
	}
	p.px = front.script.sizeIn(k.T, p.px, p.words)
	p.closeUp(front.spare)
	front.drawWords(k, p)
	front.drawLinks(k, p)
}

// drawPicture lets the screen draw in a box of an area, and shows the turn on what it declares.
func (v *View) drawPicture(k ui.Kit, area draw.Box, p plan, picture func(draw.Box)) {
	ops, hits, groups := len(k.Ops), len(k.Hits), len(k.Groups)
	v.declared = declared{frame: k.Frame, wires: map[int64]takenWire{}}
	picture(p.picture)
	k.Hits = k.Hits[:hits]
	v.drawn, v.spare = sceneOf(k.Groups, groups), v.declared.spareUnder(p.picture)
	for _, record := range v.Pressable {
		for _, b := range v.drawn.boxesOf(record.Mark) {
			if min(b.W, b.H) >= draw.TargetMin &&
				!slices.ContainsFunc(k.Hits[hits:], func(h draw.Hit) bool { return h.Box == b }) {
				record.Say.Tip = record.Say.Name
				press(k, b, record.Say)
			}
		}
	}
	v.light(k, v.drawn)
	p.closeUp(v.spare)
	v.placeTokens(k.T, obstaclesIn(k.Ops[ops:], k.Groups[groups:]),
		p.picture.Pad(-gutter, 0).Meet(area), p.words)
	if !v.IsMoving {
		v.drawTokens(k)
	}
}

// ink is the colour of a message.
func (r *Row) ink(t *theme.Theme) draw.RGBA {
	if r.Lost || r.Rejects {
		return t.Gone.Edge
	}
	return t.Flight.Edge
}

func ground(k ui.Kit, b draw.Box) {
	k.Rect(b, draw.Fill(k.T.Card).Edged(k.T.Line, 1).Round(radius))
}

// named makes a group, so that a transition moves or fades it as a whole.
func named(k ui.Kit, id string, b draw.Box, paint func()) {
	k.Group(draw.Group{ID: "steps " + id, Role: draw.RoleNote, Box: b},
		func() { k.At(draw.UI, paint) })
}

func press(k ui.Kit, b draw.Box, s ui.Say) {
	if s.Line != "" {
		k.Hit(draw.Hit{Box: b, Line: s.Line, Say: s.Name, Tip: s.Tip, Off: s.Off})
	}
}

// fitted is the largest type, up to the given one, in which a line fits a width.
func fitted(text string, w draw.Words, width float32) draw.Words {
	for w.Px > theme.Tiny && w.Width(text) > width {
		w.Px--
	}
	return w
}
