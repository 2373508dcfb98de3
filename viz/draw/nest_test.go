package draw_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

var (
	nestedInk  = draw.Edge(draw.Hex(0x000000), 1)
	nestedArea = draw.B(100, 200, 80, 60)
)

func TestANestedFrameMovesToItsAreaWithItsPointsClipsAndHits(t *testing.T) {
	dst := draw.On(draw.New(400, 400, draw.RGBA{}))
	dst.Line(nestedInk, draw.P(1, 2), draw.P(3, 4))
	src := draw.On(draw.New(nestedArea.W, nestedArea.H, draw.RGBA{}))
	src.Rect(draw.B(1, 2, 3, 4), nestedInk)
	src.Group(draw.Group{ID: "wire"}, func() {
		src.Clipped(draw.B(5, 6, 50, 40), func() {
			src.Inside(draw.B(7, 8, 30, 20),
				func() { src.Line(nestedInk, draw.P(10, 20), draw.P(30, 25)) })
		})
	})
	src.Hit(draw.Hit{Box: draw.B(9, 11, 24, 24), Line: "press"})

	draw.Nest(dst.Frame, src.Frame, nestedArea, draw.Box{})

	require.Len(t, dst.Ops, 3)
	own, rect, line := &dst.Ops[0], &dst.Ops[1], &dst.Ops[2]
	assert.Equal(t, []draw.Pt{draw.P(1, 2), draw.P(3, 4)}, dst.Points(own), "it stays")
	assert.Equal(t, draw.B(101, 202, 3, 4), rect.Box())
	assert.Equal(t, nestedArea, dst.Boxes[rect.Clip], "what had no clip is clipped to the area")
	assert.Equal(t, []draw.Pt{draw.P(110, 220), draw.P(130, 225)}, dst.Points(line))
	assert.Equal(t, draw.B(105, 206, 50, 40), dst.Boxes[line.Clip])
	assert.Equal(t, draw.B(107, 208, 30, 20), dst.Boxes[line.In])
	assert.Zero(t, line.Group, "the groups are not copied")
	assert.Equal(t, []draw.Hit{{Box: draw.B(109, 211, 24, 24), Line: "press"}}, dst.Hits)
}

func TestAHoleKeepsOnlyMenusAndTips(t *testing.T) {
	hole := draw.B(110, 210, 40, 30)
	for _, row := range []struct {
		rule      string
		hole, box draw.Box
		layer     draw.Layer
		want      int
	}{
		{rule: "What lies in the hole is left out.", hole: hole, box: draw.B(10, 10, 40, 30)},
		{rule: "It may overhang by a point.", hole: hole, box: draw.B(9, 9, 42, 32)},
		{rule: "What overhangs further stays.", hole: hole, box: draw.B(8, 10, 40, 30), want: 1},
		{rule: "A menu in the hole stays.", hole: hole, box: draw.B(10, 10, 40, 30),
			layer: draw.Over, want: 1},
		{rule: "A hole without an area hides nothing.", hole: draw.B(110, 210, 0, 0),
			box: draw.B(10, 10, 1, 1), want: 1},
	} {
		dst := draw.New(400, 400, draw.RGBA{})
		src := draw.On(draw.New(nestedArea.W, nestedArea.H, draw.RGBA{}))
		src.At(row.layer, func() {
			src.Clipped(row.box, func() { src.Rect(row.box, nestedInk) })
			src.Hit(draw.Hit{Box: row.box})
		})
		draw.Nest(dst, src.Frame, nestedArea, row.hole)
		assert.Len(t, dst.Ops, row.want, row.rule)
		assert.Len(t, dst.Hits, row.want, row.rule)
	}
}
