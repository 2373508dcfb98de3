package stepview

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// numbered gives rows their indexes as their IDs.
func numbered(rows ...Row) []Row {
	for i := range rows {
		rows[i].ID = strconv.Itoa(i)
	}
	return rows
}

// diagramOf draws rows up to the current one, in a box at 10,20 that holds some of them.
func diagramOf(width float32, held, current int, rows ...Row) func(ui.Kit) {
	b := draw.B(10, 20, width, float32(headRow+held*rowHeight))
	return func(k ui.Kit) { Diagram(k, b, numbered(rows...), current, "earlier") }
}

func note(n Node, label string) Row { return Row{Shape: Note, From: n, Label: label} }

func TestTheRowsOfADiagram(t *testing.T) {
	const long = "a label that is much too long for one line"
	asks := Row{Shape: Request, From: shop, To: b1, Label: "ask", Press: button("go")}
	answers := Row{Shape: Response, From: b1, To: shop, Label: "answer"}
	lost, rejects := answers, answers
	lost.Lost, rejects.Rejects = true, true
	coordinator := b1
	coordinator.Role = "coordinator"
	tell(t, "diagram", []story{
		{rule: "Nodes stand by their rank. The current row is lit, and a response is dashed.",
			paint: diagramOf(300, 4, 3, Row{Label: "start"}, note(b1, "decides"), asks, answers)},
		{rule: "A lost message ends in the last gap. It has the colour of a rejection.",
			paint: diagramOf(300, 3, 2, lost, rejects, Row{Label: "wait"}), kinds: "row"},
		{rule: "A message to its own sender is a loop.", kinds: "row",
			paint: diagramOf(300, 1, 0, Row{Shape: Request, From: b1, To: b1, Label: "self"})},
		{rule: "A label stays within the edges, and a long note takes two lines.", kinds: "row",
			paint: diagramOf(200, 5, 4, note(shop, "a label at the left"), note(shop, long),
				note(b1, "a label at the right"), note(b1, long), note(b1, long+" "+long))},
		{rule: "A message's long label gets smaller type.", kinds: "row",
			paint: diagramOf(200, 1, 0,
				Row{Shape: Request, From: shop, To: b1,
					Label: "a label that is just a little too long"})},
		{rule: "Columns of 72 points have their names in one row.", kinds: "lifeline",
			paint: diagramOf(144, 1, 0, asks)},
		{rule: "In narrower ones, the names take two rows in turn.", kinds: "lifeline",
			paint: diagramOf(150, 3, 2, note(Node{Name: "a", Title: "a very long client name"}, ""),
				note(b1, ""), note(Node{Name: "c", Title: "controller", Rank: 9}, ""))},
		{rule: "A role stands under its node's name.", kinds: "lifeline",
			paint: diagramOf(300, 2, 1, note(shop, ""), note(coordinator, ""))},
		{rule: "In a narrow column it replaces that name.", kinds: "lifeline",
			paint: diagramOf(140, 2, 1, note(shop, ""), note(coordinator, ""))},
	})
}

func TestAMessageThatTakesSeveralRows(t *testing.T) {
	flight := func(label string, rows int) (leaves, arrives Row) {
		leaves = Row{Shape: Request, From: shop, To: b1, Label: label, Departs: true}
		return leaves, Row{Shape: Request, From: shop, To: b1, Label: label, Flight: rows}
	}
	leaves, arrives := flight("", 2)
	coloured, lost, alone, rejects := arrives, arrives, leaves, arrives
	coloured.Colour, alone.Flight = theme.Light().Key(1).Edge, 2
	lost.Lost, rejects.Rejects = true, true
	labelled := func(width float32, label string) func(ui.Kit) {
		leaves, arrives := flight(label, 1)
		return diagramOf(width, 2, 1, leaves, arrives)
	}
	flights := func(rule string, held, current int, rows ...Row) story {
		return story{rule: rule, paint: diagramOf(300, held, current, rows...), kinds: "flight"}
	}
	tell(t, "flight", []story{
		flights("It slants from its departure to its arrival.", 3, 2, leaves, Row{}, arrives),
		flights("At its departure, it ends in a dot.", 3, 0, leaves, Row{}, arrives),
		flights("Before that it is not drawn.", 4, 0, Row{}, leaves, Row{}, arrives),
		flights("While it is not current, it is quiet.", 3, 1, leaves, Row{}, arrives),
		flights("It has the colour of its record.", 3, 2, leaves, Row{}, coloured),
		flights("A rejection has its own.", 4, 3, leaves, Row{}, rejects, Row{}),
		flights("So has a loss, which ends in a cross.", 3, 2, leaves, Row{}, lost),
		flights("Until then, it only heads for that place.", 3, 1, leaves, Row{}, lost),
		flights("An arrival without a row ends above the row.", 3, 2, alone, Row{}, Row{}),
		flights("A departure that has scrolled away is at the top.", 1, 2, leaves, Row{}, arrives),
		flights("An arrival that has is not drawn.", 1, 3, leaves, Row{}, arrives, Row{}),
		{rule: "A note stands away from the arrow, and a band has no ground there.", kinds: "row",
			paint: diagramOf(300, 5, 4, alone, note(b1, "decides"), Row{Label: "wait"},
				note(b1, "later"), Row{})},
		{rule: "Its labels stand outside its ends.", paint: labelled(300, "ask"), kinds: "row"},
		{rule: "There they can take two lines.", paint: labelled(300, "ask for more"),
			kinds: "row"},
		{rule: "If that is not enough, they give way upwards and downwards.", kinds: "row",
			paint: labelled(300, "InitProducerId")},
	})
}

// namesIn lists what follows the first word in the names of a frame's groups of one kind.
func namesIn(f *draw.Frame, kind string) string {
	var names []string
	for _, g := range f.Groups {
		if name, isOfKind := strings.CutPrefix(g.ID, "steps "+kind+" "); isOfKind {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}

func TestADiagramShowsTheLatestRowsAndTheirNodes(t *testing.T) {
	rows := []Row{note(shop, ""), note(b2, ""), note(b1, ""), {From: Node{Name: "unseen"}},
		{Shape: Request, From: b1, To: b2, Flight: 2}}
	for _, row := range []struct {
		rule, want    string
		width         float32
		held, current int
	}{
		{rule: "All rows are shown if they fit.", width: 144, held: 5, current: 4,
			want: "0 1 2 3 4; shop b1 b2; 4"},
		{rule: "The first stands for the earlier ones.", width: 144, held: 4, current: 4,
			want: "earlier 2 3 4; shop b1 b2; 4"},
		{rule: "The current row is always itself.", width: 144, current: 4,
			want: "4; shop b1 b2; 4"},
		{rule: "Rows go until their nodes fit.", width: 143, held: 5, current: 4,
			want: "earlier 2 3 4; b1 b2; 4"},
		{rule: "The current row keeps its nodes.", width: 48, held: 5, current: 4,
			want: "4; b1 b2; 4"},
		{rule: "A flight needs its receiver.", width: 48, held: 5, current: 3,
			want: "earlier 3; b1; "},
	} {
		f := painted(diagramOf(row.width, row.held, row.current, rows...))
		got := fmt.Sprint(namesIn(f, "row"), "; ", namesIn(f, "lifeline"), "; ",
			namesIn(f, "flight"))
		assert.Equal(t, row.want, got, row.rule)
	}
}

func TestTheListShowsTheRowsAroundTheCurrentOne(t *testing.T) {
	for _, row := range []struct {
		rule, want string
		held, at   int
	}{
		{rule: "All rows are shown if they fit.", held: 10, want: "0 1 2 3 4 5 6 7 8 9"},
		{rule: "The last stands for the later ones.", held: 6, want: "0 1 2 3 4 later"},
		{rule: "A third lies ahead.", held: 6, at: 6, want: "earlier 4 5 6 7 later"},
		{rule: "The last row of all is itself.", held: 6, at: 7, want: "earlier 5 6 7 8 9"},
		{rule: "So is the current one.", held: 2, at: 4, want: "earlier 4"},
	} {
		v := viewOf(numbered(make([]Row, 10)...)...)
		v.At = row.at
		b := draw.B(0, 0, 300, float32(headRow+row.held*rowHeight))
		assert.Equal(t, row.want, namesIn(painted(func(k ui.Kit) { v.drawAround(k, b) }), "row"),
			row.rule)
	}
}

func TestANoteTakesTwoLinesOnlyIfItMust(t *testing.T) {
	words := theme.Light().Words(theme.Body)
	assert.Equal(t, []string{"a b", "longer"}, halves("a b longer", words))
	assert.Equal(t, []string{"a", "a a"}, halves("a a a", words), "the first of two equal ways")
	assert.Equal(t, []string{"one"}, halves("one", words))
	for room, want := range map[float32]string{1: "many words 13", -1: "many 11, words 11"} {
		f := painted(func(k ui.Kit) {
			d := diagram{Kit: k, box: draw.B(0, 0, bodyWidth("many words")+2*gap+room, 50)}
			d.note("many words", d.box.Mid(), words, draw.Style{})
		})
		assert.Equal(t, want, textsOf(f))
	}
}
