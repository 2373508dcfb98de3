package machine

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func examplePanel(count string) *Panel {
	return &Panel{
		Moves: invite.Moves{
			{Line: "move delete", Label: "delete", Setting: "cleanup.policy"},
			{Line: "move compact", Label: "compact", Setting: "cleanup.policy", Chosen: true},
			{Line: "move wind", Label: "Подождать сутки"}},
		Counters: []Counter{{Value: count, Label: "подтверждено"},
			{Value: count, Label: "только на одном диске"}, {Value: count, Label: "потеряно"}},
		Dares: []Dare{{Text: "Уберите с диска любую старую запись.", Done: true},
			{Text: "Удалите `alice` без одного брокера и подождите три дня.", Next: true}},
	}
}

func TestAPanelKeepsItsHeightAndFitsIt(t *testing.T) {
	light := theme.Light()
	for _, width := range []float32{320, 360, 720} {
		height := examplePanel("0").Height(light, width)
		for _, count := range []string{"0", "12 345"} {
			t.Run(fmt.Sprint(count, " in ", width), func(t *testing.T) {
				const air = 4
				var frame draw.Frame
				frame.Reset(width, height+2*air, light.Paper)
				panel, k := examplePanel(count), ui.Kit{Pen: draw.On(&frame), T: light}

				panel.Draw(k, draw.B(0, air, width, height))
				k.Done()

				assert.Equal(t, height, panel.Height(light, width))
				assert.Empty(t, draw.Check(&frame))
				for _, m := range panel.Moves {
					assert.True(t, m.Drawn(&frame), m.Label)
				}
			})
		}
	}
}
