package stepview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/tests/support/golden"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// planText lists the parts that have room. It checks that they lie in their area and apart.
func planText(t *testing.T, p plan, control, area draw.Box) string {
	text := fmt.Sprintln("  type", p.px)
	parts := []draw.Box{p.sheet, p.picture, p.words, p.links, p.diagram, control}
	for i, name := range []string{"sheet", "picture", "words", "links", "diagram", "control"} {
		if parts[i].Empty() {
			continue
		}
		text += fmt.Sprintln(" ", name, parts[i])
		assert.True(t, area.Holds(parts[i], 0), "%s leaves %v", name, area)
		for _, other := range parts[1:max(i, 1)] {
			assert.True(t, other.Meet(parts[i]).Empty(), "%s overlaps in %v", name, area)
		}
	}
	return text
}

func TestThePartsOfAPage(t *testing.T) {
	var all []string
	for _, row := range []struct {
		rule string
		w, h float32
	}{
		{rule: "A tall page has the words under the picture, beside a diagram.", w: 980, h: 660},
		{rule: "A lower one has them above the diagram.", w: 980, h: 659},
		{rule: "That is the lowest with a diagram.", w: 980, h: 440},
		{rule: "One that is too low has the words beside the picture.", w: 980, h: 439},
		{rule: "So has one that is too narrow.", w: 979, h: 440},
		{rule: "That is the narrowest with words beside the picture.", w: 620, h: 659},
		{rule: "A narrower one gives the words its lower third.", w: 619, h: 630},
		{rule: "So does a taller one.", w: 620, h: 660},
		{rule: "A very large page leaves its edges empty.", w: 1700, h: 900},
	} {
		area := draw.B(0, 0, row.w, row.h)
		all = append(all, fmt.Sprintf("# %s\n%v×%v\n%s", row.rule, row.w, row.h,
			planText(t, arrange(area), draw.Box{}, area)))
	}
	golden.File(t, "testdata/page.txt", strings.Join(all, "\n"))
}

func scriptOf(lines int) *Script {
	return NewScript([]Said{{Sentences: Sentences{Detail: linesOf(lines)}}, {}})
}

func TestThePartsOfAFigure(t *testing.T) {
	control := Control{Values: []Value{{Say: button("on")}}}
	var all []string
	for _, row := range []struct {
		rule   string
		width  float32
		figure Figure
	}{
		{rule: "A narrow figure has a row for its control.", width: 639,
			figure: Figure{Control: control}},
		{rule: "In a wide one, the control shares the row of the links.", width: 640,
			figure: Figure{Control: control, ExchangeRows: 30}},
		{rule: "An image has no links, and short words get the least room.", width: 799,
			figure: Figure{IsImage: true, measuredFor: scriptOf(1)}},
		{rule: "The longest words decide the room.", width: 400,
			figure: Figure{measuredFor: scriptOf(6), ExchangeRows: 22}},
		{rule: "A long exchange leaves room for a diagram. Words have a limit.", width: 400,
			figure: Figure{measuredFor: scriptOf(40), ExchangeRows: 23}},
		{rule: "A broad figure has the words beside the picture.", width: 800},
		{rule: "Long words make it higher.", width: 800, figure: Figure{measuredFor: scriptOf(15)}},
	} {
		v, area := &View{Figure: row.figure}, draw.B(0, 0, row.width, 800)
		p, control, least := v.arrangeFigure(theme.Light(), area)
		all = append(all, fmt.Sprintf("# %s\n%v×800, at least %v high\n%s", row.rule, row.width,
			least, planText(t, p, control, area)))
	}
	golden.File(t, "testdata/figure.txt", strings.Join(all, "\n"))
}

func TestWordsWrapAtTheWidthThatTheyAreMeasuredFor(t *testing.T) {
	long := NewScript([]Said{{Sentences: Sentences{Detail: strings.Repeat("many words ", 60)}}})
	for _, width := range []float32{300, 700} {
		v := &View{Figure: Figure{measuredFor: long}}
		p, _, _ := v.arrangeFigure(theme.Light(), draw.B(0, 0, width, 800))
		want := min(long.height(theme.Light(), p.px, p.words.W), figureWordsMost)
		assert.Equal(t, want, p.words.H, width)
	}
}

func TestAFigureIsDrawnOnlyIfItIsHighEnough(t *testing.T) {
	const least = figurePictureLeast + figureWordsUsual + linkHeight
	for _, row := range []struct {
		rule, want      string
		sheet           Sheet
		height, lacking float32
	}{
		{rule: "It says what it lacks.", height: least - 5, lacking: 5},
		{rule: "The least will do.", height: least, want: "control picture words links"},
		{rule: "The table has no control.", sheet: Records, height: least, want: "records"},
	} {
		v, k := viewOf(Row{}), newKit()
		v.Sheet, v.Figure.Control.Values = row.sheet, []Value{{Say: button("on")}}
		lacking := v.DrawFigure(k, draw.B(0, 0, 700, row.height), pictureOn(k))
		assert.Equal(t, row.lacking, lacking, row.rule)
		assert.Equal(t, row.want, kindsOf(k.Frame), row.rule)
	}
}

func TestAnImageThatIsTooLowHasTheLayoutOfAPage(t *testing.T) {
	const least = figurePictureLeast + figureWordsUsual + linkHeight + 2*gap
	for height, isPage := range map[float32]bool{least: false, least - 1: true} {
		k, area := newKit(), draw.B(0, 0, 700, height)
		viewOf(Row{}).DrawImage(k, area, pictureOn(k))
		assert.Equal(t, isPage, k.Groups[1].Box == arrange(area).picture, height)
	}
}

func TestASheetTakesThePlaceOfThePictureOrTheDiagram(t *testing.T) {
	tall, low, phone := draw.B(0, 0, 1200, 700), draw.B(0, 0, 1200, 500), draw.B(0, 0, 400, 700)
	const diagram = "light row"
	for _, row := range []struct {
		rule, want string
		area       draw.Box
		sheet      Sheet
	}{
		{rule: "A wide page has both.", area: tall, want: "picture " + diagram},
		{rule: "The list adds nothing to it.", area: tall, sheet: List, want: "picture " + diagram},
		{rule: "A tall one keeps its picture.", area: tall, sheet: More, want: "picture more"},
		{rule: "A low one keeps its diagram.", area: low, sheet: More, want: "more " + diagram},
		{rule: "A phone has only the picture.", area: phone, want: "picture"},
		{rule: "The list replaces that.", area: phone, sheet: List, want: diagram},
		{rule: "So does any other sheet.", area: phone, sheet: More, want: "more"},
	} {
		v, k := viewOf(Row{}), newKit()
		v.Sheet = row.sheet
		v.Draw(k, row.area, pictureOn(k))
		assert.Equal(t, row.want+" words links", kindsOf(k.Frame), row.rule)
		assert.NotContains(t, k.String(), "the screen's own", "the picture cannot be pressed")
	}
}

func TestOnlyWordsUnderThePictureMoveUpToIt(t *testing.T) {
	for top, want := range map[float32]draw.Box{100: draw.B(0, 78, 50, 72),
		99: draw.B(0, 99, 50, 50)} {
		p := plan{picture: draw.B(0, 0, 50, 100), words: draw.B(0, top, 50, 50)}
		p.closeUp(30)
		assert.Equal(t, want, p.words)
	}
}

func TestAControl(t *testing.T) {
	control := func(x, width float32, label string, names ...string) func(ui.Kit) {
		c := Control{Label: label}
		for i, name := range names {
			c.Values = append(c.Values, Value{Say: button(name), Place: -i})
		}
		c.Values[0].On = true
		return func(k ui.Kit) { c.draw(k, draw.B(x, 0, width, linkHeight)) }
	}
	tell(t, "control", []story{
		{rule: "The values stand after the label, in the order of their places.",
			paint: control(480, 300, "acks", "all", "1")},
		{rule: "Beside the links, it keeps to the right.", paint: control(481, 300, "acks", "all")},
		{rule: "The label takes two lines to make room for all values.",
			paint: control(0, 240, "time of the outage", "1h", "2h", "3h", "4h")},
		{rule: "If that is not enough, the last values are left out.",
			paint: control(0, 240, "time of outage", "1h", "2h", "3h", "4h", "5h", "6h")},
		{rule: "The label has only its share of a crowded row.",
			paint: control(0, 240, "the time for which a follower is away",
				"1h", "2h", "3h", "4h")},
		{rule: "Three values are shown even at the cost of the label, and are squeezed.",
			paint: control(0, 240, "mode", "read all", "read committed", "read none", "x")},
	})
	for _, c := range []Control{{Label: "acks"}, {Values: make([]Value, 1), IsHidden: true}} {
		assert.Empty(t, kindsOf(painted(func(k ui.Kit) { c.draw(k, k.Boxes[0]) })))
	}
}

func TestATextGetsTheLargestTypeThatFits(t *testing.T) {
	body := theme.Light().Words(theme.Body)
	for room, want := range map[float32]float32{0: 13, -1: 12, -12: theme.Tiny} {
		assert.Equal(t, want, fitted("words", body, bodyWidth("words")+room).Px)
		f := painted(func(k ui.Kit) { writeWithin(k, draw.B(0, 0, 90, 15+room), "words", body) })
		assert.Equal(t, want, f.Ops[0].Px)
	}
}

func TestAnExchange(t *testing.T) {
	exchange := func(rows int) *Exchange {
		return &Exchange{Rows: slices.Repeat([]Row{{Shape: Note, From: b1}}, rows), Result: "Done."}
	}
	drawIn := func(f Figure, sheet Sheet, w, h float32) func(ui.Kit) {
		v := &View{Figure: f, Sheet: sheet}
		return func(k ui.Kit) { assert.Zero(t, v.DrawFigure(k, draw.B(0, 0, w, h), nil)) }
	}
	caveats := exchange(2)
	caveats.Caveats = []string{"Kafka would do otherwise, and this sentence says how.", "And so."}
	tell(t, "exchange", []story{
		{rule: "Caveats stand above the diagram, whose rows are spread, and the result under it.",
			paint: drawIn(Figure{Exchange: caveats}, NoSheet, 360, 340)},
		{rule: "Thirteen rows take two columns.",
			paint: drawIn(Figure{Exchange: exchange(13)}, NoSheet, 640, 400)},
	})
	around := headRow + 4*gap + theme.Leading(theme.Lead)
	for _, row := range []struct {
		rule         string
		rows, height int // in rows
		width        float32
		isImage      bool
		sheet        Sheet
	}{
		{rule: "Twelve rows keep to one column.", rows: 12, width: 640, height: 12},
		{rule: "Fourteen take two.", rows: 14, width: 640, height: 7, isImage: true},
		{rule: "They do with the list open.", rows: 14, width: 640, height: 7, sheet: List},
		{rule: "A narrow figure has one.", rows: 14, width: 639, height: 14},
		{rule: "So has an image of the list.", rows: 14, width: 640, height: 14, isImage: true,
			sheet: List},
	} {
		v := &View{Figure: Figure{Exchange: exchange(row.rows), IsImage: row.isImage},
			Sheet: row.sheet}
		k, area := newKit(), draw.B(0, 0, row.width, around+float32(row.height*rowHeight))
		assert.Equal(t, float32(2), v.DrawFigure(k, area.Pad(0, 1), nil), row.rule)
		assert.Zero(t, v.DrawFigure(k, area, nil), row.rule)
		assert.Equal(t, "result lifeline row", kindsOf(k.Frame), row.rule)
	}
}
