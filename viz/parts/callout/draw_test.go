package callout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func TestAnArrowStandsOutFromItsGround(t *testing.T) {
	light := theme.Light()
	for _, ground := range []draw.RGBA{light.Panel, light.Off().Fill} {
		k := ui.Kit{Pen: draw.On(draw.New(100, 100, light.Paper)), T: light}
		k.Rect(draw.B(0, 0, 100, 60), draw.Fill(ground))
		pointer(k, spot{from: draw.P(50, 40), to: draw.P(50, 60)}, light.Focus, true, false)
		head := k.Ops[len(k.Ops)-1]
		assert.Greater(t, draw.Contrast(head.Fill, ground), float32(3))
	}
}
