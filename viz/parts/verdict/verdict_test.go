package verdict

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func TestAnOutcomeIsAsLargeAsItsBoxAllows(t *testing.T) {
	light := theme.Light()
	width := func(px float32, text string) float32 { return light.Words(px).Bold().Width(text) }
	noted := subject.Outcome{Text: "`All` kept", Note: "Yes"}
	large := subject.Outcome{Text: "All kept", Note: "Yes", Large: true}
	const note, title = noteSize + lineGap, textMost + lineGap
	for _, c := range []struct {
		name    string
		outcome subject.Outcome
		w, h    float32
		want    string
	}{
		{"its note stands first", noted, width(20, "All kept"), 99, "Yes;All kept 20;"},
		{"it wraps before it shrinks", noted, width(20, "kept"), 99, "Yes;All 20;kept 20;"},
		{"a word is never broken", noted, width(17, "kept"), 99, "Yes;All 17;kept 17;"},
		{"it shrinks to keep two lines", subject.Outcome{Text: "on on  on on"}, width(15, "on on"),
			99, "on on 15;on on 15;"},
		{"it shrinks to keep its note", noted, 200, note + title - 6, "Yes;All kept 15;"},
		{"a lower box has no note", noted, 200, note + title - 7, "All kept 20;"},
		{"a large one", large, width(28, "All kept"), note + 31, "Yes;All kept 28;"},
		{"needs its height", large, 200, note + 30, "Yes;All kept 20;"},
		{"and a single line", large, width(27, "All kept"), 99, "Yes;All kept 20;"},
		{"even for one word", subject.Outcome{Text: "kept", Large: true}, width(27, "kept"), 99,
			"kept 20;"},
		{"nothing until it is known", subject.Outcome{Note: "Yes"}, 200, 99, ""},
		{"nothing without a place", noted, 200, 0, ""},
	} {
		var frame draw.Frame
		frame.Reset(300, 100, light.Paper)
		Draw(ui.Kit{Pen: draw.On(&frame), T: light}, c.outcome, draw.B(0, 0, c.w, c.h))
		got := ""
		for _, op := range frame.Ops {
			got += op.Text
			if op.Px != noteSize {
				got += fmt.Sprint(" ", op.Px)
			}
			got += ";"
		}
		assert.Equal(t, c.want, got, c.name)
	}
}

func TestAnOutcomeAsksForTheRoomOfItsLines(t *testing.T) {
	light := theme.Light()
	assert.EqualValues(t, widthUnknown, Size(light, subject.Outcome{}, 400).X)
	assert.EqualValues(t, 90, Size(light, subject.Outcome{}, 90).X)
	size := Size(light, subject.Outcome{Text: "0", Note: "Records lost"}, 400)
	assert.Equal(t, light.Words(noteSize).Width("Records lost")+1, size.X)
	assert.EqualValues(t, noteSize+textMost+2*lineGap, size.Y)
}
