package stepview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func group(k ui.Kit, g draw.Group, inner ...draw.Group) {
	k.Group(g, func() {
		for _, child := range inner {
			group(k, child)
		}
	})
}

func recordAt(offset int, b draw.Box) draw.Group {
	return draw.Group{Role: draw.RoleRecord, Names: fmt.Sprint("offset:", offset), Box: b}
}

// oneLog has two records of broker 1, a gauge and a record outside all nodes, and a flag.
func oneLog(k ui.Kit) {
	k.Group(draw.Group{Nodes: "b1", Box: draw.B(100, 100, 300, 100)}, func() {
		group(k, draw.Group{Partition: "orders-0", Box: draw.B(110, 110, 280, 60)},
			recordAt(0, draw.B(120, 120, 40, 40)), recordAt(1, draw.B(160, 120, 40, 40)),
			draw.Group{Names: "wide", Box: draw.B(120, 162, 260, 6)})
		group(k, draw.Group{Names: "hw", Box: draw.B(200, 100, 30, 70)},
			draw.Group{Names: logview.FlagName, Box: draw.B(200, 100, 30, 12)})
		group(k, recordAt(7, draw.B(340, 175, 20, 20)))
	})
	group(k, draw.Group{Nodes: "shop", Box: draw.B(10, 100, 60, 40)})
	group(k, draw.Group{Role: draw.RoleNote, Names: "gauge", Box: draw.B(100, 220, 80, 20)})
	group(k, draw.Group{Partition: "orders-0"}, recordAt(9, draw.B(100, 260, 40, 40)))
}

func TestWhatATurnLights(t *testing.T) {
	lights := func(rule string, row Row, marks ...Mark) story {
		v := viewOf(row)
		v.Marks = marks
		return story{rule: rule, kinds: "lit end", paint: func(k ui.Kit) {
			v.Draw(k, k.Boxes[0], func(draw.Box) { oneLog(k); v.Takes(k, toBroker) })
		}}
	}
	acts, first := note(shop, ""), Mark{Node: b1, Name: "offset:0"}
	end := func(name, label string) Mark { return Mark{Node: b1, Name: name, End: label} }
	tell(t, "marks", []story{
		lights("A record is ringed once.", acts, first, first),
		lights("A flag is ringed without its pole.", acts, Mark{Node: b1, Name: "hw"}),
		lights("A gauge may stand outside all nodes.", acts, Mark{Node: b1, Name: "gauge"}),
		lights("A record may not. Then the node that acts is ringed, on its edge.", acts,
			Mark{Node: b1, Name: "offset:9"}, end("offset:9", "end")),
		lights("A message on its wire needs no ring.", request()),
		lights("One without a wire has its nodes ringed.", Row{Shape: Request, From: shop, To: b2}),
		lights("A log's end has one bar and a label.", acts, end("offset:1", "end"),
			end("offset:1", "end")),
		lights("The label covers no record.", acts, end("offset:0", "end")),
		lights("Nor does it leave the log.", acts, end("offset:1", strings.Repeat("end ", 9))),
		lights("Outside a log there is none.", acts, end("offset:7", "end")),
	})
}

func TestANodeIsFoundByItsNameThenByItsCluster(t *testing.T) {
	k := newKit()
	group(k, draw.Group{ID: "site", Nodes: "cluster:1"})
	group(k, draw.Group{ID: "first", Nodes: "b0 b1"}, draw.Group{Partition: "orders-0"})
	group(k, draw.Group{ID: "second", Nodes: "b1"}, draw.Group{Partition: "orders-1"})
	s := sceneOf(k.Groups, 1)
	assert.Equal(t, "second", s.find(b1, "orders-1").ID)
	assert.Equal(t, "first", s.find(b1, "orders-2").ID)
	assert.Equal(t, "site", s.find(b2, "orders-1").ID)
	assert.Nil(t, s.find(shop, "orders-1"))
}

func TestARecordCanBePressedOnceIfItIsLargeEnough(t *testing.T) {
	for size, want := range map[float32]int{draw.TargetMin: 1, draw.TargetMin - 1: 0} {
		v := viewOf(Row{})
		v.Pressable = slices.Repeat([]Pressable{{Mark: Mark{Node: b1, Name: "offset:0"},
			Say: button("follow")}}, 2)
		f := drawn(v, func(k ui.Kit) {
			group(k, draw.Group{Nodes: "b1"}, recordAt(0, draw.B(50, 50, 40, size)))
		})
		assert.Len(t, f.Hits, want)
	}
}

func asking(id int64, stage Stage, labels ...string) Message {
	return Message{ID: id, Request: 10 * id, From: shop, To: b1, Stage: stage, Labels: labels}
}

func answering(id int64, stage Stage, labels ...string) Message {
	return Message{ID: id, From: b1, To: shop, Stage: stage, IsResponse: true, Labels: labels}
}

// carrying is a view of some messages. Its own is the one with the ID 1.
func carrying(messages ...Message) *View {
	v := viewOf(Row{Message: 1})
	v.Card = &Card{All: make([]Field, 1)}
	v.SetTraffic(Traffic{Messages: messages})
	return v
}

func TestAWireTakesTheMessagesBetweenItsEnds(t *testing.T) {
	all := func(Message) bool { return true }
	shown, within, point := toBroker, toBroker, toBroker
	shown.IsDrawn, within.From, within.To = true, "shop b1", "shop b1"
	point.Way = toBroker.Way[:1]
	for _, row := range []struct {
		rule             string
		message          Message
		wire             Wire
		isMeant          func(Message) bool
		isTaken, hasWire bool
	}{
		{rule: "A request takes it.", message: asking(1, Travelling), wire: toBroker, isTaken: true,
			hasWire: true},
		{rule: "An unsent one needs none.", message: asking(1, Unsent), wire: toBroker,
			hasWire: true},
		{rule: "It takes a wire of its own.", message: asking(1, Unsent), wire: toBroker,
			isMeant: all, isTaken: true, hasWire: true},
		{rule: "Another message's wire is not its own.", message: asking(1, Travelling),
			wire: toBroker, isMeant: func(Message) bool { return false }},
		{rule: "One box for both ends has no wire.", message: asking(1, Travelling), wire: within},
		{rule: "A wire needs a length.", message: asking(1, Travelling), wire: point},
		{rule: "It needs the receiver.", message: Message{From: b1, To: b2, Stage: Lost},
			wire: toBroker},
		{rule: "A screen may draw a loss itself.", message: asking(1, Lost), wire: shown,
			hasWire: true},
		{rule: "It does not draw the others.", message: asking(1, Arrived), wire: shown,
			isTaken: true, hasWire: true},
	} {
		v := carrying(row.message)
		drawn(v, func(k ui.Kit) {
			assert.Equal(t, row.isTaken, v.TakesOnly(k, row.wire, row.isMeant), row.rule)
			assert.Equal(t, row.hasWire, v.HasWire(), row.rule)
		})
	}
}

func TestAGeneralWireDoesNotReplaceAMessagesOwn(t *testing.T) {
	v := carrying(asking(1, Travelling))
	drawn(v, func(k ui.Kit) {
		assert.True(t, v.TakesOnly(k, toBroker, func(Message) bool { return true }))
		assert.False(t, v.Takes(k, toBroker))
		assert.Equal(t, draw.B(180, 89, 40, 22), v.Envelope())
	})
}

func TestAScreenLearnsWhichMessagesAreTold(t *testing.T) {
	v := viewOf(Row{}, Row{Message: 3}, Row{Message: 4})
	v.At, v.traffic.Messages = 1, []Message{asking(4, Unsent)}
	assert.Equal(t, []bool{true, false}, []bool{v.Tells(4), v.Tells(3)})
	assert.Equal(t, []bool{true, false}, []bool{v.TellsRequest(40), v.TellsRequest(4)})
	assert.Equal(t, []bool{true, false, false}, []bool{v.HasTold(3), v.HasTold(4), v.HasTold(0)})
	assert.True(t, v.HidesMessages())
	var none *View
	assert.False(t, none.Tells(4) || none.HidesMessages() || none.Takes(newKit(), toBroker))
}

func TestHowAMessageIsDrawn(t *testing.T) {
	rests := func(rule string, wire Wire, messages ...Message) story {
		v := carrying(messages...)
		return story{rule: rule, kinds: "wire message ends press", paint: func(k ui.Kit) {
			v.Draw(k, k.Boxes[0], func(draw.Box) { v.Takes(k, wire) })
		}}
	}
	tinted, refused, other := asking(1, Travelling, "a"), answering(2, Arrived), asking(3, Lost)
	tinted.Tint, refused.IsError, other.To = theme.Light().Key(1), true, b2
	bent, shown := toBroker, toBroker
	bent.Way, shown.IsDrawn = []draw.Pt{{X: 100, Y: 100}, {X: 100, Y: 150}, {X: 250, Y: 150}}, true
	tell(t, "messages", []story{
		rests("It rests halfway, in its record's colour, and opens its fields.", bent, tinted),
		rests("An error has its own colour, and an arrival a whole arrow.", toBroker, refused),
		rests("A lost message has a cross.", toBroker, answering(2, Lost, "OK")),
		rests("The screen may draw that itself.", shown, answering(2, Lost, "OK")),
		rests("Without a wire, each two nodes share a row.", Wire{}, asking(1, Arrived),
			answering(2, Travelling), other),
		rests("There is no row for one that only waits.", Wire{}, asking(2, Arrived)),
	})
}

func TestWhereAMessageRests(t *testing.T) {
	const long = "a label that is too long to share"
	words := func(x, y float32, text string) func(ui.Kit) {
		return func(k ui.Kit) { k.Text(x, y, text, k.T.Words(theme.Body).At(draw.Middle)) }
	}
	wall := func(from, to float32) func(ui.Kit) { // of words, with a gap between two values of x
		return func(k ui.Kit) {
			for y := float32(60); y < 150; y += 12 {
				k.Text(from, y, strings.Repeat("m", 30), k.T.Words(theme.Body).At(draw.End))
				k.Text(to, y, strings.Repeat("m", 30), k.T.Words(theme.Body))
			}
		}
	}
	box := func(g draw.Group) func(ui.Kit) { return func(k ui.Kit) { group(k, g) } }
	node := func(name string, x, w float32) func(ui.Kit) {
		return box(draw.Group{Nodes: name, Box: draw.B(x, 105, w, 40)})
	}
	one := []Message{asking(1, Travelling, "alice paid", "paid")}
	var stories []story
	for _, row := range []struct {
		rule     string
		screen   func(ui.Kit)
		messages []Message
	}{
		{rule: "It has its fullest label, in the middle.", messages: one},
		{rule: "It moves up from words under it.", screen: words(200, 113, "words"), messages: one},
		{rule: "It moves down from words above it.", screen: words(200, 94, "words"),
			messages: one},
		{rule: "It moves aside from words on it.", screen: words(190, 104, "w"), messages: one},
		{rule: "It moves along the wire to a gap.", screen: wall(70, 180), messages: one},
		{rule: "A narrow gap has the briefer label.", screen: wall(165, 235), messages: one},
		{rule: "A narrower one has a bare envelope.", screen: wall(185, 215), messages: one},
		{rule: "It may cover a small record.", messages: one,
			screen: box(recordAt(0, draw.B(197, 97, 6, 6)))},
		{rule: "It avoids a large one.", screen: box(recordAt(0, draw.B(180, 100, 40, 40))),
			messages: one},
		{rule: "It moves on past another node.", screen: node("b2", 180, 10), messages: one},
		{rule: "It stops well before its own end.", screen: node("b2", 100, 200), messages: one},
		{rule: "Its sender is no other node.", screen: node("shop", 180, 10), messages: one},
		{rule: "Nor is its receiver.", screen: node("b1", 180, 10), messages: one},
		{rule: "A lost one moves on too.", screen: node("b2", 180, 10),
			messages: []Message{asking(1, Lost)}},
		{rule: "An arrival leaves its arrowhead in view.", messages: []Message{asking(1, Arrived)}},
		{rule: "Alone, it may be long.", messages: []Message{asking(1, Travelling, long, "a")}},
		{rule: "In company it is brief. Each direction divides the wire by itself.",
			messages: []Message{asking(1, Travelling, long, "a"), asking(2, Travelling),
				answering(3, Travelling), asking(4, Arrived)}},
		{rule: "It gives way to a lost one.",
			messages: []Message{asking(1, Travelling), answering(2, Lost)}},
	} {
		stories = append(stories, story{rule: row.rule, paint: func(k ui.Kit) {
			v := carrying(row.messages...)
			drawn(v, func(k ui.Kit) {
				v.Takes(k, toBroker)
				if row.screen != nil {
					row.screen(k)
				}
			})
			for _, t := range v.tokens {
				named(k, fmt.Sprintf("message %d %q", t.ID, t.label), t.box, func() {})
			}
		}})
	}
	tell(t, "places", stories)
}

func TestAMessageStaysWithinItsBounds(t *testing.T) {
	look, size := theme.Light(), draw.P(20, 10)
	m := token{Message: asking(1, Travelling, "label"), bounds: draw.B(100, 50, 200, 100),
		way: toBroker.Way, share: halfway}
	assert.Equal(t, draw.B(101, 51, 20, 10), m.boxAt(draw.P(0, 0), size))
	assert.Equal(t, draw.B(279, 75, 20, 10), m.boxAt(draw.P(900, 80), size))
	for room, want := range map[float32]string{2: "label", 1: ""} {
		m.bounds.W = tokenSize(look, "label").X + room
		m.settle(look, nil, false)
		assert.Equal(t, want, m.label)
	}
	m.From.Title, m.ends = strings.Repeat("long ", 20), draw.B(0, 0, 300, endsRow)
	names, _ := m.nameBoxes(look)
	assert.Equal(t, float32(100), names[0].W, "a name takes at most a third of its row")
}

func TestAnArrivalStaysInItsReceiversHalfOfTheWire(t *testing.T) {
	words := []obstacle{{Box: draw.B(120, 0, 200, 200), cost: wordsCost}}
	for stage, isLeft := range map[Stage]bool{Arrived: false, Travelling: true} {
		m := token{Message: asking(1, stage), bounds: draw.B(0, 0, 400, 200), share: 1,
			way: []draw.Pt{{X: 100, Y: 100}, {X: 160, Y: 100}}}
		m.settle(theme.Light(), words, false)
		assert.Equal(t, isLeft, m.box.Right() <= words[0].X)
	}
}

func TestWordsAreObstaclesFromTheirAscentToBelowTheirBaseline(t *testing.T) {
	ops := []draw.Op{{Kind: draw.KindText, X: 10, Y: 100, W: 50, Px: 20}, {Kind: draw.KindRect}}
	assert.Equal(t, []obstacle{{Box: draw.B(9, 83, 52, 23), cost: wordsCost}},
		obstaclesIn(ops, nil))
}

func TestAWayIsShortenedAlongItsBends(t *testing.T) {
	way := []draw.Pt{{}, {X: 30}, {X: 30, Y: 10}, {X: 70, Y: 10}}
	for share, want := range map[float32]draw.Pt{0: {}, 0.25: {X: 20}, 0.4375: {X: 30, Y: 5},
		0.75: {X: 50, Y: 10}, 1: {X: 70, Y: 10}} {
		assert.Equal(t, want, pointAt(way, share), share)
	}
}
