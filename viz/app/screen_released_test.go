package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/base/subject"
	"highwater/viz/draw"
	"highwater/viz/svg"
	"highwater/viz/ui"
	"highwater/viz/view"
)

func TestAReleasedPartsNameHidesWhatItsSuccessorDoes(t *testing.T) {
	places := map[string]struct{ lesson, stop string }{
		"broker-names":   {"partitions", "setting"},
		"lso":            {"transactions", "undecided"},
		"pointers":       {"retention", "paused"},
		"recovery-point": {"recovery", "files"},
	}
	for _, part := range subject.MergedParts {
		at := places[part.Released]
		s := builtinLesson(t, at.lesson)
		without := func(name string) string {
			require.NoError(t, s.OpenLink("#at="+at.stop+"&hide="+name))
			return svg.String(s.Frame(900, 560))
		}
		assert.True(t, without(part.Released) == without(part.Current), part.Released)
		assert.False(t, without(part.Released) == without("legend"), part.Released)
	}
}

// No screen of ours uses these functions any more, but other programs may.
func TestClientsAreLaidAroundTheLogsOfAnotherProgram(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	do(t, s, "seek stop=back")
	area, all := draw.B(20, 30, 1100, 400), func(*view.Action) bool { return true }
	for _, beside := range []bool{false, true} {
		lay, in := view.LayClients, s.frameInput(shot{size: draw.P(area.Right(), area.Bottom())})
		if beside {
			lay = view.LayClientsBeside
		}
		clients, logs := lay(in, area, nil, all)
		var frame draw.Frame
		frame.Reset(in.W, in.H, in.Theme.Paper)
		clients.Draw(ui.Kit{Pen: draw.On(&frame), T: in.Theme},
			func(*view.Action) (draw.Box, bool) { return logs, true })
		cards := groupsWithRole(&frame, draw.RoleClient)
		require.Len(t, cards, 2)
		shop, billing := cards[0].Box, cards[1].Box
		assert.Equal(t, beside, shop.Right() < logs.X && billing.X > logs.Right())
		assert.Equal(t, !beside, shop.Bottom() < logs.Y && billing.Y > logs.Bottom())
		assert.False(t, slices.ContainsFunc([]draw.Box{shop, billing, logs},
			func(b draw.Box) bool { return !area.Holds(b, 0.1) }))
	}
}
