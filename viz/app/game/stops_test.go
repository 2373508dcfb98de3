package game

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/gameplay"
	"highwater/core/api"
	"highwater/text/i18n"
	"highwater/text/markup"
)

// eachGame opens the built-in lessons that match a pattern.
func eachGame(t *testing.T, pattern string, isStill bool, check func(*testing.T, *reader)) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	files, err := fs.Glob(assets.Lessons(), pattern+".lesson")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		name := strings.TrimSuffix(file, ".lesson")
		t.Run(name, func(t *testing.T) {
			r := &reader{t: t, texts: texts}
			r.open(name, "", isStill)
			check(t, r)
		})
	}
}

func (r *reader) game() *scripted {
	if l, isLevel := r.machine.(*level); isLevel {
		return l.scripted
	}
	return r.machine.(*scripted)
}

func (r *reader) must(actions string) { require.Empty(r.t, r.play(actions)) }

func TestEveryDareIsWonWithoutMotionAndItsEndingIsTold(t *testing.T) {
	eachGame(t, "machine-*", true, func(t *testing.T, r *reader) {
		require.NotEmpty(t, r.machine.Dares())
		for i, dare := range r.machine.Dares() {
			r.start()
			require.NoError(t, r.game().beginDare(i))
			solution, _, err := gameplay.ParseScript(dare.Solution)
			require.NoError(t, err)
			for _, press := range solution {
				r.must(press.Move + " " + press.Object)
				require.False(t, r.head.Playing)
			}
			for r.view().Panel.Board.Action.Line == "machine forward" {
				r.must("machine forward")
			}
			assert.True(t, r.machine.Dares()[i].Won, dare.ID)
			assert.Contains(t, r.view().Report.Speech.Results, "Done. "+markup.Plain(dare.Text.EN))
		}
	})
}

// walkShow gives a talk's presses up to the next ending, and returns the times of their stops.
func (r *reader) walkShow() (stops []api.Span) {
	for made := -1; stops == nil || r.view().Report.IsUnderWay; {
		r.must("machine advance; rest")
		g := r.game()
		require.NotContains(r.t, stops, g.now)
		require.LessOrEqual(r.t, g.pressAt(g.now), made+1, "one press has made two moves")
		assert.Equal(r.t, g.now.MS(), r.view().Report.Speech.Stop)
		stops, made = append(stops, g.now), g.pressAt(g.now)
	}
	return stops
}

func TestATalkAndTheButtonsGoThroughTheSameStops(t *testing.T) {
	check := func(t *testing.T, r *reader) {
		for range r.game().worlds { // a solution or an attack, and then its replay
			stops := r.walkShow()
			ending := r.board()
			results := r.view().Report.Speech.Results
			require.NotEmpty(t, results)
			if r.game().shown > 0 {
				assert.NotContains(t, results[0], "Done.", "the fix is announced as the win")
			}
			for i := len(stops) - 1; i >= 0; i-- {
				require.Equal(t, stops[i], r.game().now)
				r.must("machine back")
			}
			assert.False(t, r.view().Report.HasStopBehind)
			for _, stop := range stops {
				r.must("machine forward")
				require.Equal(t, stop, r.game().now)
			}
			assert.Equal(t, ending, r.board())
		}
	}
	for _, isStill := range []bool{false, true} {
		eachGame(t, "machine-*", isStill, check)
		eachGame(t, "level-*", isStill, check)
	}
}

func TestAQuickPressInATalkIsOneStopToo(t *testing.T) {
	eachGame(t, "machine-deleted-key", false, func(t *testing.T, r *reader) {
		stops := r.walkShow()
		r.must("begin; machine advance; machine advance; machine advance; rest")
		assert.Equal(t, stops[2], r.game().now)
		r.must("resume; rest")
		assert.Equal(t, stops[len(stops)-1], r.game().now, "the play button runs through the stops")
	})
}

func TestSavedTriesKeepTheirResults(t *testing.T) {
	eachGame(t, "level-orders", true, func(t *testing.T, r *reader) {
		r.must("machine design=(all, 3, 1, false); machine attack")
		r.must("machine design=(all, 3, 3, false); machine attack")
		tries := r.view().Panel.Board.Level.Tries
		require.NotEqual(t, tries[0].Result, tries[1].Result)
		r.follow("")
		assert.Equal(t, tries, r.view().Panel.Board.Level.Tries)

		rounds := r.machine.(*level).roundNames()
		r.must("machine round=" + rounds[1])
		r.follow("")
		r.must("machine round=" + rounds[0])
		assert.Equal(t, tries, r.view().Panel.Board.Level.Tries)
	})
}
