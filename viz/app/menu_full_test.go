//go:build full

package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestDrawnMenuFitsEveryFrame(t *testing.T) {
	s := open(t, Options{Motion: "none", Lang: "ru"})
	do(t, s, "lesson deleted-comes-back", "seek stop=back", "kill b2")
	for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 760, Y: 460}, {X: 320, Y: 300}} {
		for _, page := range []string{"b3", "accounts-0/b3/3",
			"topic:accounts topic-settings", "*"} {
			do(t, s, "menu")
			s.Frame(size.X, size.Y)
			do(t, s, "menu "+page)
			for _, item := range s.menuStatus().Items {
				hits := s.Frame(size.X, size.Y).Hits
				assert.True(t, slices.ContainsFunc(hits, func(h draw.Hit) bool {
					return h.Line == item.Line && h.Box.H >= 24 && h.Layer == draw.Over
				}), "%s at %v", item.Line, size)
				s.Key("ArrowDown")
			}
			look(t, s, page, []draw.Pt{size})
		}
	}
}
