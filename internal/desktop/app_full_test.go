//go:build full

package desktop

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// TestRandomInput also checks that every text is translated and has its glyphs.
func TestRandomInput(t *testing.T) {
	u, random := launch(t, Options{Lesson: "reorder"}), rand.New(rand.NewPCG(1, 1))
	keys := strings.Fields("Escape Enter Tab ArrowUp ArrowDown Shift+ArrowLeft Backspace PageDown " +
		"Control+KeyX Control+KeyV Control+Digit1 Control+Digit2 Control+Digit3 Control+Digit4")
	sizes := []draw.Pt{{X: 1440, Y: 900}, {X: 760, Y: 460}, {X: 390, Y: 844}, {X: 320, Y: 480}}
	for range 400 {
		switch hits, n := u.look().Hits, random.IntN(10); {
		case n == 0:
			u.size = sizes[random.IntN(len(sizes))]
		case n == 1:
			u.Type("c ")
		case n < 6 || len(hits) == 0:
			u.press(keys[random.IntN(len(keys))])
		default:
			at := hits[len(hits)-1-random.IntN(min(len(hits), 20))].Box.Mid()
			u.drag(at, at)
		}
		require.NotContains(t, u.text(), "desktop.")
		for _, fault := range draw.Check(u.look()) {
			require.NotContains(t, []draw.FaultKind{draw.Broken, draw.Missing}, fault.Kind, fault)
		}
	}
}
