package ebit

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

// filled is how many pixels the triangles of a batch cover, one over the other.
func filled(b *batch) float64 {
	sum := 0.0
	for i := 0; i+2 < len(b.indices); i += 3 {
		p, q, r := b.vertices[b.indices[i]], b.vertices[b.indices[i+1]], b.vertices[b.indices[i+2]]
		ax, ay, bx, by := q.DstX-p.DstX, q.DstY-p.DstY, r.DstX-p.DstX, r.DstY-p.DstY
		sum += math.Abs(float64(ax*by-bx*ay)) / 2
	}
	return sum
}

// TestAnEdgeCostsWhatIsSeen: the edge of a card does not touch the pixels in its middle; that of a
// small box is one quad.
func TestAnEdgeCostsWhatIsSeen(t *testing.T) {
	var b batch
	card := draw.B(10, 20, 800, 300)
	b.ring(card, 10, 1.5, tint{a: 1})
	assert.Less(t, filled(&b), 0.13*float64(card.W*card.H))
	assert.Greater(t, filled(&b), 2*float64(card.W+card.H))
	assert.Len(t, b.indices, 24)
	b.reset()
	b.ring(draw.B(10, 20, 30, 24), 6, 1.5, tint{a: 1})
	assert.Len(t, b.indices, 6)
}
