package vector_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/paint/vector"
	"highwater/viz/paint/vector/vectortest"
)

func frameOf(ops ...draw.Op) *draw.Frame {
	return &draw.Frame{W: 100, H: 50, Transparent: true, Ops: ops,
		Boxes: []draw.Box{draw.B(0, 0, 100, 50), draw.B(5, 5, 20, 20)}}
}

func TestChangesNameOnlyWhatDiffers(t *testing.T) {
	box := draw.Op{Kind: draw.KindRect, W: 10, H: 5, Fill: draw.Hex(0xFF0000)}
	label := draw.Op{Kind: draw.KindText, Text: "я<\"😀"}
	moved := box
	moved.X = -1.26
	squeezed := box
	squeezed.H = -1
	var e vector.Encoder
	for _, c := range []struct {
		frame *draw.Frame
		want  string
	}{
		{frameOf(box), `[{"k":"svg","w":100,"h":50},{"k":"rect","w":10,"h":5,"f":"ff0000"}]`},
		{frameOf(box), `[]`},
		{frameOf(moved), `[1,{"x":-1.3}]`},
		{frameOf(label, moved), `[1,{"k":"text","t":"\u044f<\u0022\ud83d\ude00","c":"s"}]`},
		{frameOf(label), `[2,-1]`},
		{frameOf(label, squeezed), `[2,{"k":"rect","w":10,"f":"ff0000"}]`},
	} {
		assert.Equal(t, c.want, string(e.Append(nil, c.frame)))
	}
}

func TestChangesLeadFromAnyFrameToAnyOther(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	small := func() float32 { return float32(random.IntN(3)) }
	colours := []draw.RGBA{{}, draw.Hex(0x102030), {R: 0x10, G: 0x20, B: 0x30, A: 99}}
	anyOp := func() draw.Op {
		return draw.Op{Kind: []draw.Kind{draw.KindRect, draw.KindText}[random.IntN(2)],
			Clip: uint16(random.IntN(5) / 4), X: small(), R: small(), W: 9, H: 9, Stroke: small(),
			Fill: colours[random.IntN(3)], Edge: colours[random.IntN(3)],
			Text: []string{"", "a"}[random.IntN(2)]}
	}
	var (
		encoder vector.Encoder
		picture vectortest.Picture
		ops     []draw.Op
	)
	for range 2000 {
		for range random.IntN(5) {
			i := random.IntN(len(ops) + 1)
			switch {
			case i == len(ops) || len(ops) < 20 && random.IntN(2) == 0:
				ops = slices.Insert(ops, i, anyOp())
			case random.IntN(3) == 0:
				ops[0], ops[i] = ops[i], ops[0]
			default:
				ops = slices.Delete(ops, i, i+1)
			}
		}
		require.NoError(t, picture.Apply(encoder.Append(nil, frameOf(ops...))))
		require.Equal(t, vectortest.Of(frameOf(ops...)), picture)
	}
}
