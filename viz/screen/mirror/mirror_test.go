package mirror

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/viewtest"
	"highwater/viz/draw"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// tapes are stories of mirrors and of MirrorMaker 2, played.
func tapes(t testing.TB) []*viewtest.Tape {
	list, err := viewtest.Tapes("mirroring/first-mirror", "mirroring/two-clusters",
		"mirroring/source-topic-deleted", "mirroring/throttled", "mirrormaker/")
	require.NoError(t, err)
	return list
}

// after is the input of a world after a step, with what the run as a whole tells.
func after(p *viewtest.Tape, m *view.Mirrors, step int) *view.Input {
	in := p.After(step)
	in.Copies, in.Mirrors = p.Copies(), m
	return in
}

// TestEveryStepCanBeDrawn: after each step of each story, in four sizes, no text is cut, covered,
// crossed, too small or too pale.
func TestEveryStepCanBeDrawn(t *testing.T) {
	for _, p := range tapes(t) {
		m := view.NewMirrors(p.Run)
		for n := 1; n <= p.Run.Len(); n++ {
			for _, size := range []draw.Pt{{X: 1440, Y: 560}, {X: 760, Y: 290}, {X: 390, Y: 430},
				{X: 320, Y: 200}} {
				in := after(p, m, n)
				in.W, in.H = size.X, size.Y
				f := draw.New(in.W, in.H, in.Theme.Paper)
				pen := draw.On(f)
				Screen{}.Draw(ui.Kit{Pen: pen, T: in.Theme}, in, draw.B(0, 0, in.W, in.H),
					view.FormFigure)
				pen.Done()
				for _, x := range draw.Check(f) {
					t.Errorf("%s step %d %v: %v", p.Name, n, size, x)
				}
			}
		}
	}
}
