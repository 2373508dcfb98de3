package app

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/bare"
	"highwater/viz/draw"
)

// filmTo shows ten frames a second of a figure's way to a stop, and then the stop.
func filmTo(t *testing.T, keys, stop string, see func(f *draw.Frame)) {
	s := open(t, Options{Lang: "en", Motion: "full"})
	require.NoError(t, s.OpenLink("#ui=bare&lesson="+keys))
	stops := s.FigureReport().Stops
	i := slices.IndexFunc(stops, func(st bare.Stop) bool { return st.ID == stop })
	require.Positive(t, i)
	for beat := stops[i-1].Beat; beat < stops[i].Beat; beat += 0.1 {
		do(t, s, fmt.Sprint("seek beat=", beat))
		see(figureFrame(s, wideFigure))
	}
	do(t, s, "seek stop="+stop)
	see(figureFrame(s, wideFigure))
}

// labelsLike lists a frame's texts that match a pattern as a whole.
func labelsLike(f *draw.Frame, pattern string) (labels []string) {
	whole := regexp.MustCompile("^(" + pattern + ")$")
	for i := range f.Ops {
		text := strings.Join(strings.Fields(f.Ops[i].Text), " ")
		if f.Ops[i].Kind == draw.KindText && whole.MatchString(text) {
			labels = append(labels, text)
		}
	}
	return labels
}

// changesOf lists the states of such labels on the way to a stop.
func changesOf(t *testing.T, keys, stop, pattern string) (states []string) {
	filmTo(t, keys, stop, func(f *draw.Frame) {
		states = append(states, strings.Join(labelsLike(f, pattern), ", "))
	})
	return slices.Compact(states)
}

func TestATimerRunsOutBeforeTheCleanerRemovesItsRecord(t *testing.T) {
	for _, c := range []struct{ keys, stop string }{
		{keys: "wrong-marker&scene=revived-transfer", stop: "compacted"},
		{keys: "mxfo-mxro&scene=saved-transfer&set.mode=kafka", stop: "expired"},
	} {
		states := changesOf(t, c.keys, c.stop, `\d+ h left|expired|cleaner`)
		assert.Regexp(t, `2\d h left; .*; \d h left; .*expired; expired, cleaner; .*expired$`,
			strings.Join(states, "; "), c.keys)
	}
}

func TestReportsGiveTheLimitThatTheCleanerThenMeets(t *testing.T) {
	var formulas, timers []string
	var tips []float32
	filmTo(t, "mcco-mtro&scene=lowest-mcco", "swept", func(f *draw.Frame) {
		formulas = append(formulas, labelsLike(f, `MTRO = .*`)...)
		timers = append(timers, labelsLike(f, `24 h|expired`)...)
		i := slices.IndexFunc(f.Ops, func(op draw.Op) bool { return op.Text == "cleaner" })
		if i >= 0 {
			tips = append(tips, f.Ops[i].X)
		}
	})
	assert.Equal(t, "MTRO = min(4, ?, ?) = ?", formulas[0])
	assert.Equal(t, "MTRO = min(4, 4, 1) = 1", formulas[len(formulas)-1])
	assert.Equal(t, []string{"24 h", "expired"}, slices.Compact(timers))
	assert.True(t, slices.IsSorted(tips))
	assert.Greater(t, len(slices.Compact(tips)), 5)
}

func TestAMirrorsPartsAppearAsTheyAct(t *testing.T) {
	const keys, parts = "first-mirror&scene=in-the-broker", `\?`
	assert.Equal(t, []string{"?, ?, ?", "?, ?"}, changesOf(t, keys, "pulled", parts))
	assert.Equal(t, []string{"?, ?", "?", ""}, changesOf(t, keys, "noted", parts))
}

func TestTheRoofAndTheRulerCountEachElectionTogether(t *testing.T) {
	const keys = "epoch-ratchet&variant=article&scene=head-start"
	want := []string{"A: epoch 0"}
	for epoch := 1; epoch <= 7; epoch++ {
		want = append(want, fmt.Sprintf("election: epoch %d, A: epoch %[1]d", epoch))
	}
	assert.Equal(t, want, changesOf(t, keys, "near", `(election|A): epoch \d+`))
	assert.Equal(t, []string{"bumped to 10", "epoch 10, bumped to 18"},
		changesOf(t, keys, "jumped", `epoch 10|bumped to \d+`))
}

func TestACopiedOrderCrossesBetweenTheSitesAtThePipe(t *testing.T) {
	var crossings []float32
	filmTo(t, "pause-resume&scene=maintenance&set.break=stop", "caught-up", func(f *draw.Frame) {
		link := slices.IndexFunc(f.Groups, func(g draw.Group) bool { return g.Names == "mirror" })
		for _, g := range f.Groups {
			if g.Role == draw.RoleRecord && f.Groups[link].Box.Has(g.Box.Mid()) {
				crossings = append(crossings, g.Box.Mid().X)
			}
		}
	})
	require.Greater(t, len(crossings), 1)
	assert.InDelta(t, slices.Min(crossings), slices.Max(crossings), 1)
}
