//go:build full

package figure

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestATalkPassesTheMomentOfEveryCue(t *testing.T) {
	const pressesMost = 40
	forEachScene(t, func(t *testing.T, p *Player) {
		require.NoError(t, p.Begin())
		seen := map[[2]string]bool{}
		note := func() {
			report := p.Session.FigureReport()
			p.Report = report
			if at := p.Position(); at == float32(int(at)) {
				seen[[2]string{p.choice(), report.Stops[int(at)].ID}] = true
			}
		}
		for presses, goesOn := 0, true; goesOn; presses++ {
			require.Less(t, presses, pressesMost)
			for note(); !p.Session.Idle(); note() {
				p.pass(tick)
			}
			p.update()
			goesOn = p.Advance()
		}
		assert.Empty(t, p.Refusal)
		for _, m := range p.Moments() {
			assert.True(t, seen[[2]string{cmp.Or(m.Choice, p.usualChoice), m.Stop}], "%+v", m)
		}
	})
}
