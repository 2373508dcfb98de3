package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/bare"
	"highwater/viz/draw"
)

func figureOfScene(t *testing.T, id, keys string) *Session {
	s := open(t, Options{Start: id})
	require.NoError(t, s.OpenLink("#lesson="+id+"&ui=bare&"+keys))
	return s
}

func drawnReport(s *Session, width float32) (*draw.Frame, bare.Report) {
	f := s.Frame(width, s.FigureHeight(width))
	return f, s.FigureReport()
}

// pressInSteps goes to the first step that offers a command, and presses that.
func pressInSteps(t *testing.T, s *Session, prefix string) {
	t.Helper()
	for _, stop := range s.FigureReport().Stops {
		perform(t, s, "seek stop="+stop.ID)
		_, report := drawnReport(s, 1040)
		for _, m := range slices.Concat(report.Offer.Moves, report.Offer.Menu) {
			if strings.HasPrefix(m.Line, prefix) && !m.Chosen {
				perform(t, s, m.Line)
				return
			}
		}
	}
	require.Fail(t, "no step offers "+prefix)
}

func TestStepsInAFigureKeepOneHeightAndCloseToTheFigureAsItWas(t *testing.T) {
	s := figureOfScene(t, "lost-response", "scene=duplicate")
	perform(t, s, "seek stop="+s.FigureReport().Stops[1].ID)
	f, before := drawnReport(s, 360)
	picture := f.String()
	for _, link := range []string{"steps why", "steps list", "steps terms", "steps records",
		"steps fields", "set "} {
		perform(t, s, "steps on")
		require.True(t, s.HasOpenedSteps())
		height := s.FigureHeight(360)
		pressInSteps(t, s, link)
		if link == "steps records" {
			perform(t, s, "steps record=1")
			assert.Contains(t, s.Link(), "follow=")
		}
		assert.Equal(t, height, s.FigureHeight(360), link)
		for range 2 {
			if steps := s.FigureReport().Offer.Steps; steps != nil {
				perform(t, s, steps.Escape)
			}
		}
		f, after := drawnReport(s, 360)
		assert.Equal(t, before, after, link)
		assert.Equal(t, picture, f.String(), link)
	}
}

func TestANarrowFiguresControlTellsTheOtherOutcomeInItsSteps(t *testing.T) {
	s := figureOfScene(t, "deleted-comes-back", "scene=key-returns&lang=ru")
	control := s.FigureReport().Control
	perform(t, s, "steps on; end")
	_, told := drawnReport(s, 360)
	other := slices.IndexFunc(control.Positions, func(p bare.Position) bool {
		return p.Tone != control.Positions[control.At].Tone &&
			slices.ContainsFunc(told.Offer.Moves,
				func(m bare.Move) bool { return m.Line == p.Line })
	})
	require.GreaterOrEqual(t, other, 0)
	perform(t, s, control.Positions[other].Line)
	now := s.FigureReport()
	assert.Equal(t, now.Still, now.Stop, "from the result to the result")
	assert.NotEqual(t, told.Caption, now.Caption)
}

func TestABlockOfStepsRestsOnItsWholeExchange(t *testing.T) {
	s := figureOfScene(t, "idempotence", "scene=number&steps=on")
	assert.Empty(t, s.FigureReport().Offer.Steps.Escape)
	rows := s.turnInput(describedSize).Steps.Rows
	perform(t, s, "begin")
	f, report := drawnReport(s, 360)
	assert.Empty(t, report.Offer.Moves)
	for _, row := range rows[1 : len(rows)-1] {
		assert.True(t, slices.ContainsFunc(f.Groups,
			func(g draw.Group) bool { return g.ID == "steps row "+row.ID }), row.Label)
	}
	boxOf := func(id string) draw.Box {
		at := slices.IndexFunc(f.Groups, func(g draw.Group) bool { return g.ID == id })
		return f.Groups[at].Box
	}
	last := boxOf("steps row " + rows[len(rows)-2].ID)
	assert.Less(t, boxOf("steps result").Y-last.Bottom(), 2*last.H, "the rows use the height")
}

func TestASharedStepOpensInAFigureAndItsImageHasNoButtons(t *testing.T) {
	s := open(t, Options{Start: "idempotence"})
	require.NoError(t, s.OpenLink("#lesson=idempotence&scene=number&steps=start"))
	assert.Equal(t, "panel review", s.Status().Turn.Leave.Line, "it leads back to the text")
	perform(t, s, "steps to="+itoa(s.steps.Count()/2))
	caption, count := s.caption(), s.steps.Count()
	require.NoError(t, s.OpenLink(s.Link()+"&ui=bare"))
	f, report := drawnReport(s, 720)
	assert.Equal(t, caption, report.Caption)
	assert.Len(t, report.Stops, count+1)
	assert.NotEmpty(t, f.Hits)
	s.HideStepButtons()
	f, _ = drawnReport(s, 720)
	assert.Empty(t, f.Hits)
}

func TestTheStepsOfEverySceneFitTheirFigure(t *testing.T) {
	s, count := open(t, Options{}), 0
	for _, l := range sampleLessons(t, s) {
		require.NoError(t, s.openLesson(l.ID))
		if s.run().Live() {
			continue
		}
		for _, scene := range s.run().SceneNames() {
			count++
			t.Run(l.ID+"/"+scene, func(t *testing.T) {
				require.NoError(t, s.OpenLink("#ui=bare&lang=ru&lesson="+l.ID+"&scene="+scene))
				perform(t, s, "steps on")
				for _, stop := range s.FigureReport().Stops {
					perform(t, s, "seek stop="+stop.ID)
					f, _ := drawnReport(s, []float32{phoneFigure, wideFigure}[count%2])
					require.Empty(t, draw.Check(f), "%v %s", f.W, stop.ID)
				}
			})
		}
	}
}

func TestPreparedStepsAreThoseThatWouldHaveOpened(t *testing.T) {
	for between, isUsed := range map[string]bool{"begin": true, "set outage=6h": false} {
		usual := figureOfScene(t, "deleted-comes-back", "scene=key-returns")
		early := figureOfScene(t, "deleted-comes-back", "scene=key-returns")
		early.PrepareSteps(720)
		prepared := early.prepared.steps
		for _, line := range []string{between, "steps on", "end", "steps off"} {
			perform(t, usual, line)
			perform(t, early, line)
			wantFrame, want := drawnReport(usual, 720)
			frame, got := drawnReport(early, 720)
			assert.Equal(t, want, got, line)
			assert.Equal(t, wantFrame.String(), frame.String(), line)
			if line == "steps on" {
				assert.Equal(t, isUsed, early.stepping.first == prepared)
			}
		}
	}
}

// A fault adds requests that the scene's own history does not have.
func TestNoLineCrossesTheWordsOfAProducersWhatIf(t *testing.T) {
	for _, c := range []struct{ lesson, scene, moves string }{
		{lesson: "idempotence", scene: "order", moves: "steps to=10; steps if=1"},
		{lesson: "five-in-flight", scene: "five-slots", moves: "steps to=5; steps if=2"},
		{lesson: "segments", scene: "roll", moves: "steps to=1; steps if=1"},
	} {
		s := figureOfScene(t, c.lesson, "lang=ru&scene="+c.scene)
		perform(t, s, c.moves)
		for _, stop := range s.FigureReport().Stops {
			perform(t, s, "seek stop="+stop.ID)
			for _, width := range []float32{360, 720} {
				f, _ := drawnReport(s, width)
				assert.Empty(t, draw.Check(f), s.Link())
			}
		}
	}
}

func TestALongErrorCodeStaysWhole(t *testing.T) {
	s := figureOfScene(t, "idempotence", "scene=order")
	perform(t, s, "steps on")
	stepUntil(t, s, "errorCode OUT_OF")
	f, report := drawnReport(s, 720)
	require.Contains(t, report.Offer.Facts, "OUT_OF_ORDER_SEQUENCE_NUMBER")
	assert.Empty(t, labelsLike(f, `OUT_OF.*…`))
}

func TestAnotherSessionContinuesTheSteps(t *testing.T) {
	for _, moves := range []string{"steps on; set outage=6h; steps to=3",
		"steps follow=alice; steps to=2", "steps to=3; steps if=1; steps to=2"} {
		first := figureOfScene(t, "deleted-comes-back", "scene=key-returns")
		second := figureOfScene(t, "deleted-comes-back", "scene=key-returns")
		perform(t, first, moves)
		require.NoError(t, second.ContinueSteps(first))
		assert.Equal(t, first.Link(), second.Link())
		assert.Equal(t, first.caption(), second.caption())
	}
}

func TestTheStepsKeepTheScenesTimersAndStopThemInTime(t *testing.T) {
	for scene, fact := range map[string]string{keyReturns: "fetchOffset",
		"lost-response&scene=duplicate": "baseOffset 2"} {
		s := openSteps(t, scene)
		stepUntil(t, s, fact)
		drawn := s.Frame(1440, 900).String()
		assert.Regexp(t, "delete.retention.ms|request.timeout.ms", drawn)
		assert.NotRegexp(t, "so.far", drawn, scene)
	}
}
