package planner

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

func TestTextWrapsOnlyAtPlainSpaces(t *testing.T) {
	words := light.Words(theme.Body)
	for text, want := range map[string][]string{
		"aa bb aa":          {"aa bb", "aa"},
		"aa bb\u00a0aa":     {"aa", "bb\u00a0aa"},
		"uninterrupted  aa": {"uninterrupted", "aa"},
	} {
		assert.Equal(t, want, Wrap(text, words, words.Width("aa bb")), text)
	}
}

func TestACardsLinesFlowLikeWords(t *testing.T) {
	long := strings.Repeat("waits for it ", 6)
	for _, c := range []struct {
		name  string
		texts []string
		// rows has, for each line, the number of the row in which it begins; -1 if it has none.
		rows []int
	}{
		{"short lines follow the name", []string{"waits", "acks=1"}, []int{0, 0}},
		{"one that does not fit begins a row", []string{long[:48], "ok"}, []int{1, 1}},
		{"a wrapped one has its rows to itself", []string{long, "ok"}, []int{1, 3}},
		{"an empty one takes no room", []string{long, "", "ok"}, []int{1, -1, 3}},
	} {
		shop := client("a-long-name", 0)
		shop.Lines = nil
		for _, text := range c.texts {
			shop.Lines = append(shop.Lines,
				Line{Texts: []string{text}, Words: light.Words(theme.Body)})
		}
		card := Plan(stageOf(360, 400), Cast{Producers: []Client{shop}}, brokersOf(1)).Producers[0]
		var rows []int
		for i, line := range card.Lines {
			row := int((line.Y - card.Name.Bottom() + 17) / 17)
			if line.Empty() {
				row = -1
			}
			rows = append(rows, row)
			assert.True(t, i == 0 || line.Meet(card.Lines[0]).Empty(), c.name)
		}
		assert.Equal(t, c.rows, rows, c.name)
		assert.Equal(t, card.Box.Right()-10, card.Lines[len(rows)-1].Right(), c.name)
	}
}

func TestCardsWithRecordsOrAnOutcomeFillTheirRow(t *testing.T) {
	a, b := client("a", 0), client("b", 0)
	for _, c := range []struct {
		name, owner  string
		left, right  Client
		fills, equal bool
	}{
		{"names take only what they need", "", a, a, false, true},
		{"so does a single record", "", a, client("b", 1), false, false},
		{"two records take the rest", "", a, client("b", 2), true, false},
		{"an outcome takes the rest", "b", a, b, true, false},
		{"a group takes the rest", "", a, group(b), true, false},
		{"two such cards share it equally", "", client("a", 2), client("b", 3), true, true},
		{"unless one needs more than half", "", client("a", 2), client("b", 5), true, false},
	} {
		cast := castOf(c.left, c.right)
		cast.Outcomes = outcomeOf(c.owner)
		stage := stageOf(470, 500)
		cards := Plan(stage, cast, brokersOf(1)).Consumers
		left, right := cards[0].Box, cards[1].Box
		assert.Equal(t, c.fills, right.Right() > stage.Area.Right()-0.1, c.name)
		assert.Equal(t, c.equal, left.W == right.W, c.name)
		assert.Equal(t, left.Bottom(), right.Bottom(), c.name)
		assert.GreaterOrEqual(t, cards[1].Records.W, 48*c.right.Records, c.name)
	}
}

// A card with three records needs 165, and a group 12 around its members.
func TestCardsShareARowWhileEachHoldsItsRecords(t *testing.T) {
	a, b := client("a", 3), client("b", 3)
	for width, abreast := range map[float32]bool{338: true, 337: false} {
		cards := Plan(stageOf(width, 500), castOf(a, b), brokersOf(1)).Consumers
		assert.Equal(t, !abreast, cards[0].Box.Bottom() < cards[1].Box.Y, width)
		cards = Plan(stageOf(width+12, 500), castOf(group(a, b)), brokersOf(1)).Consumers[0].Members
		assert.Equal(t, abreast, cards[0].Box.Y == cards[1].Box.Y, width)
	}
	b.Named = false
	cards := Plan(stageOf(337, 500), castOf(a, b), brokersOf(1)).Consumers
	assert.Len(t, cards, 2, "an unnamed card rather loses records than its place")
}

func TestALowColumnLeavesOutTheUnnamedAndReportsTheNamed(t *testing.T) {
	for _, c := range []struct {
		name           string
		clients        []Client
		shown, dropped []string
	}{
		{"a name counts for more than a priority", []Client{client("a", 0), unnamed("b", 9)},
			[]string{"a"}, nil},
		{"in either order", []Client{unnamed("a", 9), client("b", 0)}, []string{"b"}, nil},
		{"of equals, the first goes", []Client{client("a", 0), client("b", 0)},
			[]string{"b"}, []string{"a"}},
	} {
		l := Plan(stageOf(900, 62), Cast{Producers: c.clients}, brokersOf(1))
		assert.Equal(t, c.shown, namesOf(l.Producers), c.name)
		assert.Equal(t, c.dropped, l.Dropped, c.name)
	}
}

// turns tells the directions in which a route goes.
func turns(route []draw.Pt) string {
	var ways []string
	for i, to := range route[1:] {
		switch from := route[i]; {
		case to.X != from.X && to.Y != from.Y:
			ways = append(ways, "curve")
		case to.X < from.X:
			ways = append(ways, "left")
		case to.X > from.X:
			ways = append(ways, "right")
		case to.Y < from.Y:
			ways = append(ways, "up")
		case to.Y > from.Y:
			ways = append(ways, "down")
		}
	}
	return strings.Join(slices.Compact(ways), " ")
}

func TestARouteIsStraightUnlessSomethingIsInItsWay(t *testing.T) {
	const phone, wide = 360, 900
	one, two := []Client{client("a", 0)}, []Client{client("a", 0), client("b", 0)}
	stacked := []Client{client("a", 5), client("b", 5)}
	writers := func(list []Client) Cast { return Cast{Producers: list} }
	readers := func(list []Client) Cast { return Cast{Consumers: list} }
	for _, c := range []struct {
		name         string
		width        float32
		cast         Cast
		linked       bool
		card, broker int
		want         string
	}{
		{"to the broker that a card faces", wide, writers(one), false, 0, 1, "right"},
		{"from the other side", wide, readers(one), false, 0, 1, "left"},
		{"to one that it does not face", wide, writers(one), false, 0, 0, "right curve right"},
		{"from a card that partly faces it", wide, writers(two), false, 0, 1, "right"},
		{"lasting arrows fan out", wide, writers(two), true, 0, 1, "right curve right"},
		{"to the first broker", phone, writers(one), false, 0, 0, "down"},
		{"around it", phone, writers(one), false, 0, 1, "down left down right"},
		{"around another card", phone, writers(stacked), false, 0, 0, "down left down right"},
		{"from the card before that", phone, writers(stacked), false, 1, 0, "down"},
		{"a lasting arrow takes its lane", phone, writers(two), true, 0, 0, "left down right"},
		{"under its neighbour", phone, writers(two), true, 1, 0, "down left down right"},
		{"to the last broker", phone, readers(one), false, 0, 2, "up"},
		{"around the last broker", phone, readers(one), false, 0, 1, "up left up right"},
		{"from the upper card", phone, readers(stacked), false, 0, 2, "up"},
		{"around the upper card", phone, readers(stacked), false, 1, 2, "up left up right"},
		{"a lasting arrow ends at all brokers", phone, readers(two), true, 1, 0, "up"},
		{"stacked cards share a lane", phone, readers(stacked), true, 0, 0, "left up"},
		{"so do stacked members", phone, readers([]Client{group(stacked...)}), true, 0, 0,
			"left up"},
	} {
		c.cast.Linked, c.cast.Record, c.cast.RecordLeast = c.linked, draw.P(68, 48), draw.P(48, 32)
		l := Plan(stageOf(c.width, 700), c.cast, brokersOf(3))
		card := slices.Concat(l.Producers, l.Consumers)[c.card]
		assert.Equal(t, c.want, turns(l.Route(&card, l.Brokers[c.broker].Box)), c.name)
	}
}
