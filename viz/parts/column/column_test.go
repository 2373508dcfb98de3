package column

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// drawButtons writes buttons into a column of 200 by 100 points.
func drawButtons(c *Column, buttons ...ui.Say) *draw.Frame {
	colours, _ := theme.Named("light")
	frame := draw.New(220, 120, colours.Paper)
	c.Kit = ui.Kit{Pen: draw.On(frame), T: colours}
	c.Width, c.Body = 200, colours.Words(theme.Body)
	c.Scroll.Draw(c.Kit, draw.B(0, 0, 200, 100), func(top float32) float32 {
		c.Y = top
		c.Buttons(buttons...)
		return c.Y
	})
	c.Done()
	return frame
}

func TestALabelIsNotMarkup(t *testing.T) {
	const label = "a*b*c `d`"
	assert.Contains(t, drawButtons(new(Column), ui.Say{Name: label, Line: "x"}).String(), label)
}

func TestAButtonOutOfViewCanBeRevealed(t *testing.T) {
	c := new(Column)
	buttons := []ui.Say{{Name: strings.Repeat("a long label ", 10), Line: "first"},
		{Name: "Last", Line: "last"}}
	frame := drawButtons(c, buttons...)
	assert.NotContains(t, frame.String(), "Last")
	require.Len(t, c.Scroll.Controls, 2)

	c.Scroll.Reveal(c.Scroll.Controls[1].Box)
	require.True(t, c.Scroll.Stale())
	frame = drawButtons(c, buttons...)
	assert.Equal(t, "last", frame.HitAt(c.Scroll.Controls[1].Box.Mid()).Line)
	assert.Empty(t, draw.Check(frame))
}
