package callout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func TestButtonsStandOnOrNextToTheirObject(t *testing.T) {
	moves := invite.Moves{{Line: "move commit", Label: "Commit", Object: "shop", Urges: true},
		{Line: "move abort", Label: "Abort", Object: "shop", Urges: true}}
	for _, c := range []struct {
		name                        string
		stage, shop, broker, record draw.Box
		// within holds both buttons. It is empty if they have no good place.
		within draw.Box
		foot   float32
	}{
		{name: "inside a wide object", stage: draw.B(0, 0, 400, 200), shop: draw.B(0, 0, 400, 60),
			broker: draw.B(0, 70, 400, 60), within: draw.B(0, 0, 400, 60)},
		{name: "stacked in a narrow one", stage: draw.B(0, 0, 400, 90), shop: draw.B(0, 0, 100, 90),
			broker: draw.B(110, 0, 290, 90), within: draw.B(0, 0, 100, 90)},
		{name: "under a small one, and not in its neighbour", stage: draw.B(0, 0, 400, 100),
			shop: draw.B(0, 0, 60, 60), broker: draw.B(70, 0, 330, 60),
			within: draw.B(0, 60, 200, 40)},
		{name: "in a foot, and not on a record", stage: draw.B(0, 0, 400, 60),
			shop: draw.B(0, 0, 400, 60), record: draw.B(300, 10, 90, 40), foot: 32},
		{name: "nowhere without a lane", stage: draw.B(0, 0, 400, 60), shop: draw.B(0, 0, 60, 60),
			broker: draw.B(70, 0, 330, 60)},
	} {
		t.Run(c.name, func(t *testing.T) {
			var frame draw.Frame
			k := ui.Kit{Pen: draw.On(&frame), T: theme.Light()}
			frame.Reset(c.stage.W, c.stage.H, k.T.Paper)
			k.Group(draw.Group{ID: "shop", Role: draw.RoleClient, Box: c.shop}, func() {})
			k.Group(draw.Group{ID: "b1", Role: draw.RoleBroker, Box: c.broker}, func() {})
			k.Rect(c.record, draw.Fill(k.T.Card))

			left := DrawMoves(k, moves, Room{Bounds: c.stage})

			assert.Equal(t, c.foot, left.Feet["shop"])
			if c.within.Empty() {
				assert.Equal(t, moves, left.Moves)
				assert.Empty(t, frame.Hits)
				return
			}
			assert.Empty(t, left.Moves)
			for _, m := range moves {
				button, _ := invite.Find(&frame, m.Line)
				assert.True(t, m.Drawn(&frame), m.Label)
				assert.True(t, c.within.Holds(button, 0), "%s: %v", m.Label, button)
			}
		})
	}
}
