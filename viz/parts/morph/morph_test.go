package morph

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

var (
	white, blue = draw.Hex(0xFFFFFF), draw.Hex(0x0000FF)
	words       = draw.Words{Px: 13, Colour: blue}
)

// record is a cell of a picture: its id, its place and its label.
type record struct {
	name  string
	x     float32
	label string
}

func picture(records ...record) *draw.Frame {
	pen := draw.On(draw.New(400, 100, white))
	for _, r := range records {
		b := draw.B(r.x, 10, 60, 30)
		pen.Group(draw.Group{ID: r.name, Role: draw.RoleRecord, Box: b}, func() {
			pen.Rect(b, draw.Fill(blue))
			pen.TextIn(b, r.label, words)
		})
	}
	return pen.Frame
}

func blended(from, to *draw.Frame, t float32) []draw.Op {
	var out draw.Frame
	Blend(&out, from, to, t)
	return out.Ops
}

func TestAnObjectMovesEvenIfAnotherTakesItsPlace(t *testing.T) {
	from := picture(record{"0", 0, "a"}, record{"1", 100, "a"})
	to := picture(record{"0", 100, "a"}, record{"1", 200, "a"})
	var places []float32
	for _, op := range blended(from, to, 0.25) {
		assert.Equal(t, blue, op.Fill)
		places = append(places, op.X)
	}
	assert.Equal(t, []float32{25, 25, 125, 125}, places)
}

func TestAChangedLabelFadesOnItsMovingObject(t *testing.T) {
	from, to := picture(record{"0", 0, "old"}), picture(record{"0", 100, "new"})
	for share, want := range map[float32]string{0.25: "old", 0.75: "new"} {
		ops := blended(from, to, share)
		require.Len(t, ops, 2, "the cell and one label")
		for _, op := range ops {
			assert.Equal(t, 100*share, op.X)
			if op.Kind == draw.KindText {
				assert.Equal(t, want, op.Text)
				assert.Equal(t, blue.Fade(0.5), op.Fill)
			}
		}
	}
}

func TestALookAlikeWithAnotherIDDoesNotMove(t *testing.T) {
	ops := blended(picture(record{"0", 0, "a"}), picture(record{"1", 100, "a"}), 0.25)
	require.Len(t, ops, 2)
	for _, op := range ops {
		assert.Zero(t, op.X)
		assert.Equal(t, blue.Fade(0.5), op.Fill)
	}
}
