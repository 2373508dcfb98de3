package planner

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

// A broker of brokersOf needs 120 beside its rows, and a column of small cards 144.
func TestAColumnOfCardsNeedsItsWholeWidth(t *testing.T) {
	both, reader := castOf(client("billing", 1)), Cast{Consumers: []Client{client("billing", 0)}}
	four := castOf(client("billing", 4))
	for _, c := range []struct {
		name                string
		width, height, logs float32
		grows               bool
		cast                Cast
		first               draw.Side
	}{
		{"two columns just fit", 728, 400, 320, false, both, draw.Left},
		{"or else one is shared", 727, 400, 320, false, both, draw.Right},
		{"a consumer alone keeps its side", 584, 400, 320, false, reader, draw.Right},
		{"until the logs would be narrow", 583, 400, 320, false, reader, draw.Down},
		{"the narrowest stage with columns", 480, 400, 100, false, castOf(), draw.Left},
		{"the widest phone", 479, 400, 100, false, castOf(), draw.Up},
		{"the lowest stage that prefers rows", 560, 260, 320, false, castOf(), draw.Up},
		{"a lower one has a column", 560, 259, 320, false, castOf(), draw.Left},
		{"unless it grows", 560, 259, 320, true, castOf(), draw.Up},
		{"four records are too wide for it", 600, 400, 320, false, four, draw.Left},
		{"a low stage has it hold only two", 520, 200, 320, false, four, draw.Right},
	} {
		stage, brokers := stageOf(c.width, c.height), brokersOf(1)
		stage.Grows, brokers.Width.Usual, brokers.Width.Least = c.grows, c.logs, min(c.logs, 240)
		l := Plan(stage, c.cast, brokers)
		assert.Equal(t, c.first, slices.Concat(l.Producers, l.Consumers)[0].Side, c.name)
	}
}

func TestNamesStandBesideTheRowsIfThoseKeepTheirWidth(t *testing.T) {
	for _, c := range []struct {
		name            string
		width, least    float32
		grows           bool
		place           NamePlace
		nameWidth, rows float32
	}{
		{"the rows take no more than they can use", 900, 240, false, NamesAsRoomAllows, 100, 400},
		{"the narrowest stage with names beside", 460, 240, false, NamesAsRoomAllows, 100, 340},
		{"a narrower one has them above", 459, 240, false, NamesAsRoomAllows, 0, 447},
		{"the rows just keep their least width", 500, 380, false, NamesAsRoomAllows, 100, 380},
		{"the rows would lose it", 500, 381, false, NamesAsRoomAllows, 0, 468},
		{"a wide stage squeezes the rows", 600, 700, false, NamesAsRoomAllows, 100, 480},
		{"a figure rather grows", 600, 700, true, NamesAsRoomAllows, 0, 588},
		{"names that must stay beside get narrow", 360, 240, false, NamesBeside, 76, 272},
		{"names may always be above", 900, 240, false, NamesAbove, 0, 468},
	} {
		stage, brokers := stageOf(c.width, 400), brokersOf(1)
		stage.Grows, brokers.Names = c.grows, c.place
		brokers.Width.Least, brokers.Width.Usual = c.least, c.least
		l := Plan(stage, Cast{}, brokers)
		assert.Equal(t, c.nameWidth, l.Name, c.name)
		assert.Equal(t, c.rows, l.Rows, c.name)
		assert.Equal(t, c.nameWidth == 0, l.Brokers[0].NameInLine, c.name)
	}
}

func TestABrokersOutcomeNeedsRoomUnderItsNote(t *testing.T) {
	for _, c := range []struct {
		name, owner      string
		note             draw.Pt
		column, hasPlace bool
	}{
		{"nothing to say takes no column", "shop", draw.Pt{}, false, false},
		{"an outcome without an owner stands in no broker", "", draw.Pt{}, false, false},
		{"a note alone takes one", "shop", draw.P(80, 20), true, true},
		{"two lines just fit under the note", "b1", draw.P(80, 32), true, true},
		{"a higher note sends the outcome away", "b1", draw.P(80, 33), true, false},
	} {
		brokers := brokersOf(1)
		brokers.Note, brokers.Owners[0] = c.note, []string{"b1", ""}
		l := Plan(stageOf(900, 400), Cast{Outcomes: outcomeOf(c.owner)}, brokers)
		b := l.Brokers[0]
		assert.Equal(t, c.column, l.Outcome > 0, c.name)
		assert.GreaterOrEqual(t, b.Aside.W, c.note.X, c.name)
		assert.Equal(t, c.hasPlace, !b.Outcome.Empty(), c.name)
		assert.True(t, !c.hasPlace || b.Outcome.Y == b.Aside.Y+c.note.Y, c.name)
		assert.EqualValues(t, 74, b.Box.H, "a column adds no height")
	}
}

func TestALowerAndLowerPhoneLosesItsPartsInOrder(t *testing.T) {
	named, extra := client("billing", 0), unnamed("stats", 0)
	for _, c := range []struct {
		name               string
		producer, consumer Client
		names              NamePlace
		lost               []string
	}{
		{"of named clients, the producer stays", named, named, NamesAsRoomAllows,
			[]string{"consumer", "producer", "outcome"}},
		{"of unnamed ones, the consumer", extra, extra, NamesBeside,
			[]string{"producer", "consumer", "outcome"}},
		{"a name that is only a title goes first", extra, named, NamesAbove,
			[]string{"title", "producer", "consumer", "outcome"}},
	} {
		cast := Cast{Producers: []Client{c.producer}, Consumers: []Client{c.consumer},
			Outcomes: outcomeOf("b2")}
		brokers := brokersOf(2)
		brokers.Names = c.names
		var lost []string
		for height := float32(360); height > 100; height -= 5 {
			l := Plan(stageOf(360, height), cast, brokers)
			isGone := map[string]bool{"title": l.Brokers[0].Name.Empty(),
				"producer": l.Producers == nil, "consumer": l.Consumers == nil,
				"outcome": l.Brokers[1].Outcome.Empty()}
			for _, part := range []string{"outcome", "consumer", "producer", "title"} {
				if isGone[part] && !slices.Contains(lost, part) {
					lost = append(lost, part)
				}
			}
		}
		assert.Equal(t, c.lost, lost, c.name)
	}
}

func TestTheRowsOfAScreenStandInTheirOrder(t *testing.T) {
	row := func(name string) []Row { return []Row{{Name: name, Size: 20}} }
	brokers := brokersOf(2)
	brokers.Rows = func(Columns) Rows {
		return Rows{Header: row("header"), Above: row("ruler"), Between: row("fetch"),
			Below: row("axis"), Record: draw.P(50, 40),
			Inside: [][]Row{row("records"), {{Name: "records"}}}}
	}
	stage := stageOf(360, 600)
	l := Plan(stage, castOf(client("billing", 2)), brokers)
	assert.Equal(t, stage.Area.Y, l.Row("header").Y)
	assert.Equal(t, l.Row("header").Bottom(), l.Producers[0].Box.Y)
	assert.Equal(t, l.Body.Y, l.Row("ruler").Y)
	assert.Equal(t, l.Row("ruler").Bottom(), l.Brokers[0].Box.Y)
	assert.EqualValues(t, 30, l.Gap)
	assert.Equal(t, l.Brokers[0].Box.Bottom()+l.Gap, l.Brokers[1].Box.Y)
	assert.Zero(t, l.Brokers[1].Rows[0].H, "one broker may do without a row")
	assert.Equal(t, l.Brokers[1].Box.Bottom(), l.Row("axis").Y)
	assert.Equal(t, l.Body.Bottom(), l.Row("axis").Bottom())
	assert.EqualValues(t, 40, l.Consumers[0].Records.H, "records are as high as in the logs")
	l = Plan(stageOf(900, 600), castOf(), brokers)
	assert.Equal(t, l.Brokers[0].Rows[0].Mid().Y, l.Producers[0].Box.Mid().Y, "level with the log")
}

func TestLastingArrowsGetALane(t *testing.T) {
	reader := Cast{Consumers: []Client{client("billing", 0)}}
	for _, c := range []struct {
		name               string
		cast               Cast
		clients, brokers   bool
		left, right, below float32
	}{
		{"no arrows", castOf(reader.Consumers...), false, false, 0, 0, 14},
		{"from clients", castOf(reader.Consumers...), true, false, 16, 0, 32},
		{"only from consumers", reader, true, false, 0, 0, 32},
		{"between brokers", reader, false, true, 0, 16, 14},
	} {
		stage, brokers := stageOf(360, 600), brokersOf(2)
		c.cast.Linked, brokers.Linked = c.clients, c.brokers
		l := Plan(stage, c.cast, brokers)
		assert.Equal(t, c.left, l.Body.X-stage.Area.X, c.name)
		assert.Equal(t, c.right, stage.Area.Right()-l.Body.Right(), c.name)
		assert.Equal(t, c.below, l.Consumers[0].Box.Y-l.Body.Bottom(), c.name)
		wide := Plan(stageOf(900, 600), c.cast, brokers)
		assert.InDelta(t, 28+c.right, wide.Consumers[0].Box.X-wide.Body.Right(), 0.01, c.name)
	}
}
