package planner

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

var light = theme.Light()

func stageOf(width, height float32) Stage {
	return Stage{Area: draw.B(10, 5, width, height), Theme: light}
}

// client has a line for one short status.
func client(name string, records float32) Client {
	return Client{Name: name, Shape: nodeview.Client, Role: "client", Records: records,
		Owners: []string{name}, Named: true,
		Lines: []Line{{Texts: []string{"waits"}, Words: light.Words(theme.Body)}}}
}

func unnamed(name string, priority int) Client {
	c := client(name, 0)
	c.Named, c.Priority = false, priority
	return c
}

func group(members ...Client) Client {
	return Client{Name: "Group billing", Owners: []string{"billing"}, Members: members, Named: true}
}

// castOf has the producer shop, and some consumers.
func castOf(consumers ...Client) Cast {
	return Cast{Producers: []Client{client("shop", 0)}, Consumers: consumers,
		Record: draw.P(68, 48), RecordLeast: draw.P(48, 32)}
}

func outcomeOf(owner string) []subject.Outcome {
	return []subject.Outcome{{Owner: owner, Text: "Nothing lost", Note: "With acks=all"}}
}

// brokersOf are some brokers with one log each, and some more rows under it.
func brokersOf(count int, more ...Row) Brokers {
	b := Brokers{Name: draw.P(90, 59), NameLeast: draw.P(76, 43),
		Width: Width{Least: 240, Usual: 320, Most: 400}}
	for i := range count {
		b.Owners = append(b.Owners, []string{fmt.Sprint("b", i+1)})
	}
	rows := append([]Row{{Name: "records", Size: 60, Least: 40, Priority: fit.Essential}}, more...)
	b.Rows = func(Columns) Rows { return Rows{Inside: slices.Repeat([][]Row{rows}, count)} }
	return b
}

func namesOf(cards []Card) (names []string) {
	for _, card := range cards {
		names = append(append(names, card.Client.Name), namesOf(card.Members)...)
	}
	return names
}

func TestClientsTakeTheClearestSidesThatLeaveTheLogsTheirWidth(t *testing.T) {
	linked := func(c *Cast) { c.Linked = true }
	for _, c := range []struct {
		name                 string
		width, height        float32
		change               func(*Cast)
		producers, consumers draw.Side
	}{
		{"a wide stage has them left and right", 900, 400, nil, draw.Left, draw.Right},
		{"a narrower one has one column for both", 650, 400, nil, draw.Right, draw.Right},
		{"lasting arrows never share a side", 650, 400, linked, draw.Left, draw.Down},
		{"without room for a column they stand in rows", 520, 400, nil, draw.Up, draw.Down},
		{"a phone has no columns", 470, 400, nil, draw.Up, draw.Down},
		{"a low stage rather narrows the logs", 560, 250, nil, draw.Right, draw.Right},
		{"a screen may prefer its consumers below", 900, 400,
			func(c *Cast) { c.ConsumersBelow = true }, draw.Left, draw.Down},
		{"but not if they are then left out", 900, 140,
			func(c *Cast) { c.ConsumersBelow = true }, draw.Left, draw.Right},
	} {
		t.Run(c.name, func(t *testing.T) {
			cast := castOf(client("billing", 2))
			if c.change != nil {
				c.change(&cast)
			}
			l := Plan(stageOf(c.width, c.height), cast, brokersOf(2+int(c.height)/400))
			require.Empty(t, l.Dropped)
			assert.Equal(t, c.producers, l.Producers[0].Side)
			assert.Equal(t, c.consumers, l.Consumers[0].Side)
			assert.GreaterOrEqual(t, l.Rows, float32(240))
		})
	}
}

func TestAnOutcomeStandsInsideItsOwner(t *testing.T) {
	for _, c := range []struct {
		name  string
		width float32
		names NamePlace
		// where compares the places of a broker's outcome and of its log.
		where func(outcome, log draw.Box) bool
	}{
		{"after the log", 900, NamesAsRoomAllows,
			func(outcome, log draw.Box) bool { return outcome.X > log.Right() }},
		{"beside a name that a phone has above the log", 360, NamesAsRoomAllows,
			func(outcome, log draw.Box) bool { return outcome.Bottom() <= log.Y }},
		{"beside a name that is always above", 900, NamesAbove,
			func(outcome, log draw.Box) bool { return outcome.Bottom() <= log.Y }},
		{"under a log that keeps its name beside it", 360, NamesBeside,
			func(outcome, log draw.Box) bool { return outcome.Y >= log.Bottom() }},
	} {
		t.Run(c.name, func(t *testing.T) {
			brokers := brokersOf(2)
			brokers.Names = c.names
			l := Plan(stageOf(c.width, 400), Cast{Outcomes: outcomeOf("b2")}, brokers)
			owner := l.Brokers[1]
			require.False(t, owner.Outcome.Empty())
			assert.True(t, owner.Box.Holds(owner.Outcome, 0))
			assert.True(t, c.where(owner.Outcome, owner.Rows[0]))
			assert.LessOrEqual(t, l.Brokers[0].Box.H, owner.Box.H)
		})
	}
}

func TestACardTakesTheLowestFormThatItsWidthAllows(t *testing.T) {
	for _, c := range []struct {
		name                         string
		width, records               float32
		recordsBeside, outcomeBeside bool
	}{
		{"name, records and outcome in one row", 460, 2, true, true},
		{"the name above the other two", 460, 4, false, true},
		{"all three above each other", 320, 4, false, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			cast := castOf(client("billing", c.records))
			cast.Outcomes = outcomeOf("billing")
			card := Plan(stageOf(c.width, 500), cast, brokersOf(1)).Consumers[0]
			assert.Equal(t, c.recordsBeside, card.Records.X > card.Name.Right())
			assert.Equal(t, c.outcomeBeside, card.Outcome.X >= card.Records.Right())
			assert.GreaterOrEqual(t, card.Records.W, c.records*cast.Record.X)
		})
	}
}

func TestRecordsNarrowUntilAConsumerHoldsThemAll(t *testing.T) {
	for records, width := range map[float32]float32{4: 68, 6: 56, 12: 48} {
		l := Plan(stageOf(356, 500), castOf(client("billing", records)), brokersOf(1))
		assert.InDelta(t, width, l.Record, 0.01, records)
	}
}

func TestWhatIsNeededLeastIsLeftOutFirst(t *testing.T) {
	three := []Client{unnamed("first-producer", 2), unnamed("second-producer", 1),
		unnamed("third-producer", 3)}
	for _, c := range []struct {
		name           string
		width, height  float32
		cast           Cast
		shown, dropped []string
	}{
		{"a row keeps the highest priorities", 320, 400, Cast{Producers: three},
			[]string{"first-producer", "third-producer"}, nil},
		{"named clients get a second row instead", 320, 400,
			castOf(client("billing", 4), client("stats", 4)),
			[]string{"shop", "billing", "stats"}, nil},
		{"a low column keeps the highest priority", 900, 62, Cast{Producers: three},
			[]string{"third-producer"}, nil},
		{"a group loses its idle member before its readers", 320, 175,
			Cast{Consumers: []Client{group(client("billing-1", 2), client("billing-2", 2),
				unnamed("billing-3", 0))}, Record: draw.P(68, 48), RecordLeast: draw.P(48, 32)},
			[]string{"Group billing", "billing-1", "billing-2"}, nil},
		{"a named row without room is reported", 320, 75,
			Cast{Producers: []Client{client("shop", 0)}, Outcomes: outcomeOf("shop")},
			nil, []string{"producers"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := Plan(stageOf(c.width, c.height), c.cast, brokersOf(1))
			assert.Equal(t, c.shown, namesOf(slices.Concat(l.Producers, l.Consumers)))
			assert.Equal(t, c.dropped, l.Dropped)
		})
	}
}

func TestFewerBrokersAreChosenOnlyToKeepWhatIsNamed(t *testing.T) {
	bar := Row{Name: "epochs", Size: 24}
	for _, c := range []struct {
		name   string
		height float32
		named  []string
		choice int
		hasBar bool
	}{
		{"everything fits", 400, []string{"epochs"}, 0, true},
		{"an unnamed row goes first", 180, nil, 0, false},
		{"a named row stays", 180, []string{"epochs"}, 1, true},
		{"the records always stay", 110, nil, 1, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			stage := stageOf(900, c.height)
			stage.Demands.Named = c.named
			l := Plan(stage, Cast{}, brokersOf(3, bar), brokersOf(2, bar))
			assert.Equal(t, c.choice, l.Choice)
			assert.Equal(t, c.hasBar, l.Brokers[0].Rows[1].H > 0)
			assert.Empty(t, l.Dropped)
		})
	}
}

func TestNamesGiveUpTheirRowsBeforeRecordsAreCut(t *testing.T) {
	assert.Zero(t, Plan(stageOf(320, 220), Cast{}, brokersOf(3)).Name)
	low := Plan(stageOf(320, 160), Cast{}, brokersOf(3))
	assert.EqualValues(t, 76, low.Name)
	assert.GreaterOrEqual(t, low.Brokers[0].Rows[0].H, float32(40))
}

func TestAFigureThatGetsWhatItLacksIsWhole(t *testing.T) {
	for _, width := range []float32{340, 720} {
		stage, cast := stageOf(width, 100), castOf(client("billing", 2))
		stage.Grows = true
		stage.Area.H += Plan(stage, cast, brokersOf(3), brokersOf(1)).Lacking
		l := Plan(stage, cast, brokersOf(3), brokersOf(1))
		assert.InDelta(t, 0, l.Lacking, 0.01, width)
		assert.Len(t, l.Brokers, 3, width)
		assert.InDelta(t, 60, l.Brokers[0].Rows[0].H, 0.01, width)
	}
}

func TestAColumnIsLevelWithTheLogs(t *testing.T) {
	l := Plan(stageOf(900, 400), castOf(), brokersOf(3))
	assert.InDelta(t, l.Brokers[1].Rows[0].Mid().Y, l.Producers[0].Box.Mid().Y, 0.01)
}

// anyScene draws a stage with some clients and brokers.
func anyScene(t *rapid.T) (Stage, Cast, Brokers) {
	number := func(least, most int, name string) int {
		return rapid.IntRange(least, most).Draw(t, name)
	}
	cast := castOf()
	cast.Linked, cast.ConsumersBelow = number(0, 1, "linked") > 0, number(0, 1, "below") > 0
	for i := range number(0, 2, "more producers") {
		cast.Producers = append(cast.Producers, unnamed(fmt.Sprint("bank-", i), i))
	}
	for i := range number(0, 3, "consumers") {
		cast.Consumers = append(cast.Consumers,
			client(fmt.Sprint("billing-", i), float32(number(0, 4, "records"))))
	}
	if len(cast.Consumers) > 1 && number(0, 1, "grouped") > 0 {
		cast.Consumers = []Client{group(cast.Consumers...)}
	}
	cast.Outcomes = outcomeOf(rapid.SampledFrom([]string{"", "shop", "b1", "billing", "billing-0"}).
		Draw(t, "owner"))
	brokers := brokersOf(number(1, 3, "brokers"))
	brokers.Names = NamePlace(number(0, 2, "names"))
	return stageOf(float32(number(300, 1400, "width")), float32(number(160, 700, "height"))),
		cast, brokers
}

func TestNothingOverlapsOrLeavesItsPlace(t *testing.T) {
	const rounding = 0.1
	var check func(t *rapid.T, outer draw.Box, others []draw.Box, cards []Card)
	check = func(t *rapid.T, outer draw.Box, others []draw.Box, cards []Card) {
		for _, card := range cards {
			others = append(others, card.Box)
			inside := []draw.Box{card.Name, card.Records, card.Outcome}
			check(t, card.Box, append(inside, card.Lines...), card.Members)
		}
		others = slices.DeleteFunc(others, draw.Box.Empty)
		for i, b := range others {
			require.True(t, outer.Holds(b, rounding), "%v leaves %v", b, outer)
			for _, other := range others[:i] {
				require.True(t, b.Inset(rounding).Meet(other).Empty(), "%v meets %v", b, other)
			}
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		stage, cast, brokers := anyScene(t)
		l := Plan(stage, cast, brokers)
		var boxes []draw.Box
		for _, b := range l.Brokers {
			boxes = append(boxes, b.Box)
			check(t, b.Box, []draw.Box{b.Name, b.Rows[0]}, nil)
		}
		check(t, stage.Area, boxes, slices.Concat(l.Producers, l.Consumers))
	})
}

func TestARouteJoinsItsEndsAndCrossesNoOtherBroker(t *testing.T) {
	const reach, corner = 3, 4
	rapid.Check(t, func(t *rapid.T) {
		stage, cast, brokers := anyScene(t)
		l := Plan(stage, cast, brokers)
		target := rapid.IntRange(0, len(l.Brokers)-1).Draw(t, "target")
		for _, card := range slices.Concat(l.Producers, l.Consumers) {
			to := l.Brokers[target].Box
			if cast.Linked && card.Side == draw.Down { // it reads from all of them
				to = l.Body
			}
			route := l.Route(&card, to)
			require.True(t, card.Box.Inset(-reach).Has(route[0]), "%v starts apart", route)
			require.True(t, to.Inset(-reach).Has(route[len(route)-1]), "%v ends apart", route)
			for i := range route[1:] {
				from, next := route[i], route[i+1]
				segment := draw.B(from.X, from.Y, 1, 1).Join(draw.B(next.X, next.Y, 1, 1))
				for _, other := range l.Brokers {
					crosses := !other.Box.Inset(corner).Meet(segment).Empty()
					require.False(t, crosses && !to.Holds(other.Box, 1), "%v crosses", route)
				}
			}
		}
	})
}
