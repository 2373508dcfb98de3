package app

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

const decisionLesson = `lesson id=x screen=cluster
en: Two decisions

param orders is=1 values=(1, 2)
en: Orders

cluster brokers=1
topic orders
producer shop

scene shop control=orders

say at=idle subject=all
en: The shop is idle.

produce shop orders records=(alice=placed)

say at=first
en: The first order is written.

move one on=shop do=(set orders=1)
en: Send one

move two on=shop do=(set orders=2)
en: Send two

produce shop orders count=$orders

say at=more
en: More orders are written.

move off on=shop icon=power
en: Switch off

crash shop

say at=off
en: The shop is off.
`

func openDecisions(t *testing.T, keys string) *Session {
	s, err := New(Options{Lessons: []Source{{Name: "x.lesson", Text: decisionLesson}},
		Texts: assets.Texts, Chrome: Canvas, Lang: "en"})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#lesson=x&ui=bare&scene=shop"+keys))
	do(t, s, "seek stop=idle")
	return s
}

// waiting is the stop at which a figure rests, followed by the moves that it offers there.
func waiting(s *Session) []string {
	moves := offeredMoves(s, wideFigure)
	state := []string{s.FigureReport().Stop}
	for _, move := range moves {
		state = append(state, move.Line)
	}
	return state
}

func ordersWritten(s *Session) int64 {
	return s.playhead.World().LeaderReplica(0, 0).Log.EndOffset
}

func TestASceneWaitsAtEachDecision(t *testing.T) {
	s := openDecisions(t, "")
	assert.Equal(t, []string{"idle"}, waiting(s))
	do(t, s, "play until=move")
	assert.Equal(t, []string{"first", "move one", "move two"}, waiting(s))
	do(t, s, "play until=move")
	assert.Equal(t, "first", s.FigureReport().Stop, "it does not decide by itself")

	require.NoError(t, s.Do("move two"))
	assert.EqualValues(t, 1, ordersWritten(s), "the consequence is played, and not jumped to")
	perform(t, s, "300ms")
	assert.Empty(t, offeredMoves(s, wideFigure))
	settle(t, s)
	assert.Equal(t, []string{"more", "move off"}, waiting(s))
	assert.EqualValues(t, 3, ordersWritten(s))
	do(t, s, "move off")
	assert.Equal(t, []string{"off"}, waiting(s))
}

func TestOnlyAFigureThatAsksForMovesWaitsForAnOptionalOne(t *testing.T) {
	text := strings.Replace(decisionLesson, "is idle.\n",
		"is idle.\n\nmove open on=shop optional\nen: Open\n", 1)
	for keys, want := range map[string][]string{
		"":            {"first", "move one", "move two"},
		"&show=moves": {"idle", "move open"},
	} {
		s, err := New(Options{Lessons: []Source{{Name: "x.lesson", Text: text}},
			Texts: assets.Texts, Chrome: Canvas, Lang: "en"})
		require.NoError(t, err)
		require.NoError(t, s.OpenLink("#lesson=x&ui=bare&scene=shop"+keys))
		do(t, s, "play until=move")
		assert.Equal(t, want, waiting(s))
	}
}

func TestSeekingBackOffersTheOtherMove(t *testing.T) {
	s := openDecisions(t, "")
	do(t, s, "play until=move", "move two", "move off", "seek stop=first")
	assert.Equal(t, []string{"first", "move one", "move two"}, waiting(s))
	do(t, s, "move one")
	assert.EqualValues(t, 2, ordersWritten(s))
}

func TestPlayMakesTheUsualChoice(t *testing.T) {
	for _, before := range []string{"pause", "play until=move"} {
		s := openDecisions(t, "")
		do(t, s, before, "play")
		assert.Equal(t, []string{"off"}, waiting(s), before)
		assert.EqualValues(t, 2, ordersWritten(s), before)
	}
}

func TestAMoveIsMadeOnlyAtItsStop(t *testing.T) {
	s := openDecisions(t, "")
	assert.Error(t, s.Do("move two"))
	do(t, s, "play until=move")
	assert.ErrorContains(t, s.Do("move off"), "one, two")
	assert.Equal(t, "first", s.FigureReport().Stop)
}

func TestAFigureOffersNoHiddenMovesAndNoneAtItsEnd(t *testing.T) {
	for keys, stop := range map[string]string{"&hide=moves": "first", "&to=more": "more"} {
		s := openDecisions(t, keys)
		do(t, s, "seek stop="+stop)
		assert.Equal(t, []string{stop}, waiting(s), keys)
	}
}

func TestAFigureDoesNotWaitForAChoiceThatIsMade(t *testing.T) {
	buttons := strings.Replace(decisionLesson, "control=orders", "control=orders as=buttons", 1)
	without := func(moves string) string {
		return regexp.MustCompile("move ("+moves+") .*\n.*\n").ReplaceAllString(buttons, "")
	}
	lessons := map[string]string{"moves choose": buttons, "buttons choose": without("one|two|off"),
		"a move chooses nothing": without("one|two")}
	for _, c := range []struct{ lesson, keys, rests string }{
		{"moves choose", "", "first"},
		{"moves choose", "set.orders=1", "off"},
		{"moves choose", "set.orders=2&control=none", "off"},
		{"moves choose", "set.orders=2&show=moves", "first"},
		{"moves choose", "hide=moves", "off"},
		{"buttons choose", "", "first"},
		{"buttons choose", "set.orders=2", "off"},
		{"buttons choose", "set.orders=2&show=moves", "first"},
		{"buttons choose", "hide=moves", "off"},
		{"a move chooses nothing", "set.orders=2", "more"},
		{"a move chooses nothing", "hide=moves", "off"},
	} {
		s, err := New(Options{Lessons: []Source{{Name: "x.lesson", Text: lessons[c.lesson]}},
			Texts: assets.Texts, Chrome: Canvas})
		require.NoError(t, err)
		link := "#lesson=x&ui=bare&scene=shop&" + c.keys
		for _, how := range []string{"as written", "copied"} {
			require.NoError(t, s.OpenLink(link))
			do(t, s, "seek stop=idle", "play until=move")
			report := s.FigureReport()
			assert.Equal(t, c.rests, report.Stop, "%v, %s", c, how)
			if c.rests == "off" && report.Control != nil {
				assert.False(t, report.Control.ByMoves, "%v: buttons offer the other values", c)
			}
			link = report.Link
		}
	}
}
