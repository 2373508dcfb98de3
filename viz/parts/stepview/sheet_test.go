package stepview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/fateview"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/words/glossary"
)

// termsOf has the terms ISR and HW, and the basic term broker.
func termsOf(t *testing.T) glossary.Glossary {
	source := "term-basics\nall: broker\n"
	for _, id := range []string{"isr", "hw", "broker"} {
		source += fmt.Sprintf("\nterm.%[1]s\nall: %[1]s: about %[1]s\n", id)
		source += fmt.Sprintf("\nterm-match.%[1]s\nall: %[1]s\n", id)
	}
	texts, err := i18n.Parse(source)
	require.NoError(t, err)
	return glossary.Load(texts, i18n.EN)
}

// fullView has something for every sheet and every link.
func fullView(t *testing.T) *View {
	v := viewOf(Row{Press: button("to 0")}, Row{}, request())
	v.Say = func(key string, _ ...any) string { return strings.TrimPrefix(key, "steps.") }
	v.Headline, v.Detail, v.Terms = "A broker joins the ISR.", "The ISR moves the HW.", termsOf(t)
	v.Card.All[0].Meaning, v.Card.Records = "who confirms", []logview.Cell{{Key: "a"}, {}}
	v.Card.Add(Field{Name: "timeoutMs", Value: "30000", Meaning: "how long"}, false)
	v.Why = []ui.Say{button("why step 1"), button("or step 2 as well")}
	v.WhatIf = []ui.Say{button("if it is lost"), button("if the broker is switched off")}
	v.Unfold, v.Follow = button("unfold"), []ui.Say{button("unfollow")}
	return v
}

func TestTheSheets(t *testing.T) {
	sheet := func(sheet Sheet, w, h float32) func(ui.Kit) {
		v := fullView(t)
		v.Sheet = sheet
		return func(k ui.Kit) { v.drawSheet(k, draw.B(10, 20, w, h)) }
	}
	fields := func(w, h float32) func(ui.Kit) {
		return func(k ui.Kit) { drawFields(k, draw.B(10, 20, w, h), fullView(t).Card.All) }
	}
	tell(t, "sheets", []story{
		{rule: "A title closes its sheet. A field has its meaning under it.",
			paint: sheet(Fields, 300, 300)},
		{rule: "26 points are enough for both lines.", paint: fields(200, 52)},
		{rule: "With less, there are only the values.", paint: fields(200, 50)},
		{rule: "A narrow sheet has smaller type.", paint: fields(120, 50)},
		{rule: "In the smallest type, the name gives way.", paint: fields(90, 50)},
		{rule: "Fields without room are left out.", paint: fields(200, 24)},
		{rule: "The last may overhang by a point.", paint: fields(200, 25)},
		{rule: "Each fault is a button.", paint: sheet(Faults, 240, 300)},
		{rule: "So is each rarer action.", paint: sheet(More, 240, 300), kinds: "press"},
		{rule: "Each term is defined once, unless it is basic.",
			paint: sheet(Definitions, 240, 300)},
		{rule: "The list has no title.", paint: sheet(List, 240, 300), kinds: "light press"},
	})
}

func TestASheetShrinksItsTypeAndThenLeavesOutWhatHasNoRoom(t *testing.T) {
	buttons := func(k ui.Kit, b draw.Box) { drawButtons(k, b, []ui.Say{button("a"), button("b")}) }
	wraps := func(k ui.Kit, b draw.Box) { drawButtons(k, b, []ui.Say{button("mmmm mmmm")}) }
	terms := func(k ui.Kit, b draw.Box) { drawDefinitions(k, b, []string{"a", "b"}) }
	lead, body := theme.Leading(theme.Lead), theme.Leading(theme.Body)
	tiny := theme.Leading(theme.Tiny)
	for _, row := range []struct {
		paint  func(ui.Kit, draw.Box)
		height float32
		want   string
	}{
		{paint: buttons, height: 2*lead + 40, want: "a 15, b 15"},
		{paint: buttons, height: 2*lead + 39, want: "a 13, b 13"},
		{paint: buttons, height: 2*body + 20, want: "a 13, b 13"},
		{paint: buttons, height: 2*body + 19, want: "a 13"},
		{paint: wraps, height: 2*lead + 19, want: "mmmm 13, mmmm 13"},
		{paint: terms, height: 2*lead + 16, want: "a 15, b 15"},
		{paint: terms, height: 2*lead + 15, want: "a 14, b 14"},
		{paint: terms, height: 2*tiny + 8, want: "a 11, b 11"},
		{paint: terms, height: 2*tiny + 7, want: "a 11"},
	} {
		f := painted(func(k ui.Kit) { row.paint(k, draw.B(0, 0, 110, row.height)) })
		assert.Equal(t, row.want, textsOf(f), row.height)
	}
}

func tableOf(rows int) *fateview.Table {
	row := fateview.Row{Cells: []fateview.Cell{{Text: "alice"}}}
	return &fateview.Table{Title: "Fates", Moment: "At the end.", Hint: "Press a row.",
		Sections: []fateview.Section{{Head: []fateview.Cell{{Text: "record"}},
			Rows: slices.Repeat([]fateview.Row{row}, rows)}}}
}

func TestTheTableOfFates(t *testing.T) {
	fates := func(f Fates, isImage bool, w, h float32) func(ui.Kit) {
		v := fullView(t)
		v.Sheet, v.Figure.IsImage = Records, isImage
		v.SetFates(f)
		return func(k ui.Kit) { v.Draw(k, draw.B(10, 20, w, h), pictureOn(k)) }
	}
	table, onPage := tableOf(1), Fates{IsHome: true, isOnPage: true}
	tell(t, "fates", []story{
		{rule: "It shows the progress of its reading.",
			paint: fates(Fates{Progress: "Reading", IsHome: true}, false, 400, 500)},
		{rule: "Over the steps, it fills the area and can be closed.",
			paint: fates(Fates{Table: table}, false, 400, 500)},
		{rule: "By itself, it takes only its own height, and has the picture under it.",
			paint: fates(Fates{Table: table, IsHome: true}, false, 1300, 500)},
		{rule: "A narrow one keeps only the hint.", kinds: "records",
			paint: fates(Fates{Table: tableOf(0), IsHome: true}, false, 180, 300)},
		{rule: "An image keeps only the moment.", kinds: "records",
			paint: fates(Fates{Table: tableOf(0), IsHome: true}, true, 400, 300)},
		{rule: "Beside a page's own table, only the picture is drawn.",
			paint: fates(onPage, false, 400, 240)},
		{rule: "A picture without room is not.", paint: fates(onPage, false, 400, 239)},
		{rule: "Nor is one under the steps.", paint: fates(Fates{isOnPage: true}, false, 400, 500)},
	})
}

func labelsOf(buttons []Button) string {
	var labels []string
	for _, b := range buttons {
		labels = append(labels, b.Label)
	}
	return strings.Join(labels, ", ")
}

func TestAReportHasTheFactsAndLinksOfItsSheet(t *testing.T) {
	const head = "shop → Broker 1: Produce request; acks 1; "
	const links = "why step 1, or step 2 as well, if it is lost, if the broker is switched off, " +
		"fields, unfold, records, unfollow"
	for _, row := range []struct {
		rule, test, facts, links string
		sheet                    Sheet
		isHome                   bool
	}{
		{rule: "A message has its deciding fields and records.", facts: head + "a", links: links},
		{rule: "A test comes first.", test: "1 < 2", facts: "1 < 2; " + head + "a", links: links},
		{rule: "The fields come with their meanings.", sheet: Fields, links: links,
			facts: head + "who confirms; timeoutMs 30000; how long; a"},
		{rule: "The terms are defined.", sheet: Definitions, links: links,
			facts: "*isr*: about isr; *hw*: about hw; " + head + "a"},
		{rule: "The table can be closed.", sheet: Records, facts: head + "a",
			links: "unfollow, ui.close"},
		{rule: "A table by itself cannot.", sheet: Records, isHome: true, facts: head + "a",
			links: "unfollow"},
	} {
		v := fullView(t)
		v.Sheet, v.Test, v.fates.IsHome = row.sheet, row.test, row.isHome
		r := v.Report()
		assert.Equal(t, row.facts, strings.Join(r.Facts, "; "), row.rule)
		assert.Equal(t, row.links, labelsOf(r.Links), row.rule)
		assert.Equal(t, row.sheet == Records, r.Fates != nil, row.rule)
	}
}

func TestAReportEndsWithTheCurrentRow(t *testing.T) {
	v := viewOf(Row{Press: button("a")}, Row{}, Row{Press: button("c")}, Row{Press: button("d")})
	v.At = 2
	r := v.Report()
	assert.Equal(t, "a, c", labelsOf(r.Rows))
	assert.Equal(t, 3, r.Last)
	assert.Empty(t, r.Facts)
	assert.Empty(t, r.Links)
	assert.Equal(t, 1, Fates{Table: tableOf(3), First: 9}.report().Count(), "the last row stays")
	assert.Equal(t, "Reading", Fates{Progress: "Reading"}.report().Title)
}

func TestTheLinksGetBrieferUntilTheyFit(t *testing.T) {
	const why = "why step 1 14, or step 2 as well 14, "
	for _, row := range []struct {
		rule, want string
		width      float32
		change     func(v *View, p *plan)
	}{
		{rule: "Each fault has its link.", width: 700,
			want: "list 14, " + why +
				"if it is lost 14, if the broker is switched off 14, more 14"},
		{rule: "The faults go to a sheet.", width: 400,
			want: "list 14, " + why + "faults 14, more 14"},
		{rule: "The causes lose their numbers.", width: 300,
			want: "list 14, why 14, why-else 14, faults 14, more 14"},
		{rule: "The second cause goes.", width: 200, want: "list 14, why 14, faults 14, more 14"},
		{rule: "The type shrinks.", width: 134, want: "list 11, why 11, faults 11, more 11"},
		{rule: "An open list leads back to the picture, and a menu has the rarer actions.",
			width: 200, want: "picture 14, why 14, faults 14",
			change: func(v *View, p *plan) { v.Sheet, p.hasMenu = List, true }},
		{rule: "Nothing leads to a diagram that is in view, or to an empty sheet.", width: 200,
			want: "why step 1 14", change: func(v *View, p *plan) {
				v.Card.All, v.Unfold, v.Follow, v.WhatIf = nil, ui.Say{}, nil, nil
				v.Why, p.diagram = v.Why[:1], p.links
			}},
		{rule: "An image opens no sheet.", width: 100, want: "why 14",
			change: func(v *View, _ *plan) { v.Figure.IsImage, v.WhatIf = true, v.WhatIf[:1] }},
	} {
		v, p := fullView(t), plan{links: draw.B(0, 0, row.width, linkHeight)}
		if row.change != nil {
			row.change(v, &p)
		}
		assert.Equal(t, row.want, textsOf(painted(func(k ui.Kit) { v.drawLinks(k, p) })), row.rule)
	}
}

func TestTheWordsAndTheLinks(t *testing.T) {
	links := func(width float32, faults int) func(ui.Kit) {
		v := fullView(t)
		v.Why, v.WhatIf = nil, v.WhatIf[2-faults:]
		p := plan{links: draw.B(20, 10, width, linkHeight), hasMenu: true}
		return func(k ui.Kit) { v.drawLinks(k, p) }
	}
	words := func(height float32, hasMenu bool) func(ui.Kit) {
		v := fullView(t)
		v.Heading, v.Card.Badge = "The stop.", "KIP"
		p := plan{words: draw.B(20, 10, 400, height), px: theme.Lead, hasMenu: hasMenu}
		return func(k ui.Kit) { v.drawWords(k, p) }
	}
	tell(t, "words", []story{
		{rule: "An only fault opens its branch at once.", paint: links(83, 1)},
		{rule: "Links that do not fit move closer, in smaller type.", paint: links(82, 2)},
		{rule: "The first use of each term is underlined, and opens the definitions.",
			paint: words(200, true)},
	})
}

func TestWordsThatDoNotFitShrinkAndLoseTheirHeading(t *testing.T) {
	// In type of 15 points, the three lines take 22, 21 and 20.
	for height, want := range map[float32]string{63: "A 16, B 15, C 14", 62: "A 15, B 14, C 13",
		57: "A 14, B 13, C 12", 56: "A 16, B 15", 42: "A 15, B 14", 10: "A 12, B 11"} {
		v := viewOf(Row{})
		v.Headline, v.Detail, v.Heading = "A", "B", "C"
		p := plan{words: draw.B(0, 0, 400, height), px: theme.Lead}
		assert.Equal(t, want, textsOf(painted(func(k ui.Kit) { v.drawWords(k, p) })), height)
	}
}

func TestAShortEndingIsTiedToItsSentence(t *testing.T) {
	for text, want := range map[string]string{"at offset 999.": "at offset\u00a0999.",
		"at offset 1000.": "at offset 1000.", "1.": "1.", " 1.": "\u00a01."} {
		assert.Equal(t, want, tieEnding(text))
	}
}

func TestTheLineOfNumbers(t *testing.T) {
	roll := new(event.Event)
	one := []logview.Cell{{Key: "a", Value: "1"}}
	for _, row := range []struct {
		rule, want string
		view       View
	}{
		{rule: "A turn without a message or a test has none."},
		{rule: "Nor has a message without deciding fields.", view: View{Card: &Card{Title: "T"}}},
		{rule: "A message has its deciding fields.", want: "Produce request: acks 1",
			view: *viewOf(request())},
		{rule: "A test goes before them.", want: "1>0", view: View{Test: "1>0", Tested: one}},
		{rule: "So does the row of a message without a wire.",
			view: View{Card: viewOf(request()).Card, endsHeight: endsRow}},
		{rule: "A batch that does not fit, and is drawn nowhere, is named.", want: "a 1: 1>0",
			view: View{Test: "1>0", Tested: one, Overflow: roll}},
		{rule: "It is not without a test.", view: View{Tested: one, Overflow: roll}},
		{rule: "Nor is it beside its message.", want: "1>0",
			view: View{Test: "1>0", Tested: one, Overflow: roll, tokens: make([]token, 1)}},
		{rule: "Nor if the screen draws it.", want: "1>0", view: View{Test: "1>0", Tested: one,
			Overflow: roll, drawn: scene{named: map[string][]*thing{WaitingBatch: {{}}}}}},
		{rule: "Nor if it has two records.", want: "1>0",
			view: View{Test: "1>0", Tested: slices.Repeat(one, 2), Overflow: roll}},
		{rule: "Nor if it has no key.", want: "1>0",
			view: View{Test: "1>0", Tested: make([]logview.Cell, 1), Overflow: roll}},
	} {
		assert.Equal(t, row.want, row.view.numbers(), row.rule)
	}
}

func TestAScriptIsAsHighAsItsLongestTurn(t *testing.T) {
	look, card := theme.Light(), viewOf(request()).Card
	tall := &Card{Title: linesOf(3), Deciding: card.Deciding}
	for _, row := range []struct {
		rule string
		said Said
		want float32
	}{
		{rule: "A test takes a line.", said: Said{Test: "1>0"}, want: 20},
		{rule: "A message may need a row besides.", said: Said{Test: "1>0", Card: card}, want: 44},
		{rule: "That row replaces its fields.", said: Said{Card: card}, want: 24},
		{rule: "The fields may be higher.", said: Said{Card: tall}, want: 56},
	} {
		assert.Equal(t, row.want, NewScript([]Said{row.said, {}}).height(look, 15, 400), row.rule)
	}
	// Two lines of 15 points take 40, and each smaller type takes 2 less.
	for height, want := range map[float32]float32{39.5: 15, 39: 14, 36: 13, 35: 15} {
		assert.Equal(t, want, scriptOf(2).sizeIn(look, 15, draw.B(0, 0, 400, height)), height)
	}
}
