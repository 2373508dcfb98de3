package stepper

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/bare"
	"highwater/viz/parts/stepview"
	"highwater/viz/ui"
)

// scene is oneWrite as a lesson, with some edits of its steps.
func scene(edits string) string {
	return "lesson id=test screen=producer; en: Test; cluster; topic orders; producer shop; " +
		"scene write; fold stop=after; tell kind=(produce, append, ok); " + edits +
		"say at=before why=none; en: Before.; produce shop orders records=(alice=paid); " +
		"say at=after why=none; en: After."
}

func TestAFigureWaitsAtEachPressButTheLast(t *testing.T) {
	s := stepsOf(t, scene("tell kind=append; en: It is *written*.; "))
	stops := s.Stops(i18n.EN)
	require.Len(t, stops, 5)
	assert.Equal(t, bare.Stop{ID: "step-2", Beat: 2, Title: "It is written.", Waits: true},
		stops[2])
	assert.True(t, stops[3].Waits)
	assert.False(t, stops[4].Waits)
	require.NotNil(t, s.Script(inputOf(s)))
	assert.Same(t, s.Script(inputOf(s)), s.Script(inputOf(s)), "it keeps what it has measured")
}

func TestEscapeIsReportedOnlyIfItClosesSomething(t *testing.T) {
	s := stepsOf(t, oneWrite)
	assert.Equal(t, &bare.Steps{}, s.Report(false))
	assert.Equal(t, &bare.Steps{Closes: true, Escape: offLine}, s.Report(true))
	s.Toggle(stepview.List)
	assert.Equal(t, &bare.Steps{Escape: "steps list"}, s.Report(false))
	branch, err := s.RestingAt(1).WhatIf(1)
	require.NoError(t, err)
	assert.True(t, branch.Report(false).IsBranch)
}

func TestAnotherValueKeepsTheReadersPlaceUpToTheFirstDifference(t *testing.T) {
	usual, other := stepsOf(t, scene("")), stepsOf(t, scene("tell kind=append; en: Other.; "))
	for at, want := range []int{0, 1, 2, 2, 4} {
		other.Continue(usual.RestingAt(at), i18n.EN)
		assert.Equal(t, want, other.at, "from press %d", at)
	}
	other.Continue(stepsOf(t, "cluster"), i18n.EN)
	assert.Zero(t, other.at, "steps without a turn were at their start, and not at their end")
	asks := stepsOf(t, scene("tell kind=start; en: Another question?; "))
	asks.Continue(usual.RestingAt(3), i18n.EN)
	assert.Equal(t, 3, asks.at, "the start may differ")
}

func TestAGameEndsWithItsAccount(t *testing.T) {
	for _, row := range []struct {
		rule, edits, because, verdict, follow string
		want                                  bool
	}{
		{rule: "The last press has the game's line and its reason.", because: "So.", want: true},
		{rule: "A line without a reason is not used."},
		{rule: "A verdict with the same line gets it.", because: "So.", verdict: "Won.",
			want: true},
		{rule: "Another verdict stays.", because: "So.", verdict: "Saved."},
		{rule: "So does the author's ending.", because: "So.", edits: "tell kind=result; en: A.; "},
		{rule: "So does that of a followed record.", because: "So.", follow: "alice"},
	} {
		s := New(briefTexts(t), playheadOf(t, scene(row.edits)), &player.Figure{}, row.follow,
			player.Verdict{})
		s.steps.Verdict.Line = lesson.Say{EN: row.verdict}
		s.Account = func(i18n.Lang) (string, string) { return "Won.", row.because }
		assert.Equal(t, row.want, strings.HasPrefix(s.ending(), "Won."), row.rule)
		assert.NotContains(t, s.RestingAt(1).Caption(i18n.EN), "Won.", row.rule)
	}
}

func TestOnlyTheEndOfAGameHasItsMarksAndAWayToItsStart(t *testing.T) {
	s, marks := stepsOf(t, oneWrite), new(player.SavedMarks)
	s.Account, s.steps.Verdict.Marks = func(i18n.Lang) (_, _ string) { return }, marks
	before, end, empty := s.RestingAt(3), s.RestingAt(4), stepsOf(t, "cluster")
	empty.Account = s.Account
	assert.Nil(t, before.SavedMarks())
	assert.Same(t, marks, end.SavedMarks())
	assert.Empty(t, before.View(inputOf(s)).Return.Line)
	assert.Equal(t, "steps to=0", end.View(inputOf(s)).Return.Line)
	assert.Empty(t, empty.View(inputOf(s)).Return.Line)
}

func TestAnExchangeHasTheTurnsWithTheirFoldsClosed(t *testing.T) {
	s := stepsOf(t, scene("tell kind=result; en: It is over.; "))
	closed := s.Exchange(inputOf(s))
	assert.Len(t, closed.Rows, 3)
	assert.Equal(t, "It is over.", closed.Result)
	assert.Empty(t, closed.Caveats)
	s.GoTo(1)
	s.Unfold()
	require.Greater(t, s.Count(), 4)
	s.Fates()
	assert.Equal(t, closed, s.Exchange(inputOf(s)))

	s = stepsOf(t, "cluster mirror.version=1; cluster mirror.version=1; topic orders; "+
		"producer shop; produce shop orders count=1; mirror ab start from=1 on=2; wait 3s")
	differences := s.Fates().Differences(i18n.EN)
	assert.Len(t, s.Exchange(inputOf(s)).Caveats, len(differences))
	assert.NotEmpty(t, differences)
}

func TestAnImageInvitesNoPress(t *testing.T) {
	s := stepsOf(t, scene("tell kind=ok; en: It says OK.; ")).RestingAt(3)
	for _, sheet := range []stepview.Sheet{stepview.NoSheet, stepview.Fields} {
		s.Toggle(sheet)
		v := s.View(inputOf(s))
		s.FitForImage(v, i18n.EN)
		assert.Equal(t, "3/4 · It says OK.", v.Headline)
		assert.Equal(t, sheet == stepview.Fields, v.Card.All != nil)
		assert.Empty(t, v.Report().Rows)
		assert.Empty(t, v.Report().Links)
	}
}

func TestOnlyTheRowsThatADiagramCanShowAreWorded(t *testing.T) {
	s := stepsOf(t, oneWrite)
	s.toldTurns = append(s.toldTurns, slices.Repeat(s.toldTurns[2:3], 3*wordedMax)...)
	worded := func() string {
		rows := slices.DeleteFunc(s.View(inputOf(s)).Rows,
			func(r stepview.Row) bool { return r.Press == ui.Say{} })
		return fmt.Sprint(rows[0].ID, " to ", rows[len(rows)-1].ID)
	}
	s.GoTo(150)
	assert.Equal(t, "50 to 150", worded())
	s.Toggle(stepview.List)
	assert.Equal(t, "50 to 250", worded())
}

func TestASummaryPrefersTheEndThenNewsThenFailures(t *testing.T) {
	s := stepsOf(t, "cluster; topic orders; producer shop; wait 1500ms; drop-response shop; "+
		"produce shop orders count=1")
	summary := func(most int) string {
		var f facts
		for _, step := range s.Worded(i18n.EN, most) {
			f.add(true, "%d %s %s", step.Number, s.toldTurns[step.Number].Name, step.Time)
			f.add(step.IsFailure, "fails")
		}
		return f.String()
	}
	assert.Equal(t, "11 result 31000ms", summary(1))
	assert.Equal(t, "4 lost 1000ms; fails; 11 result 31000ms", summary(2))
	assert.Equal(t, "1 command 1000ms; 4 lost; fails; 11 result 31000ms", summary(3),
		"a time is in whole seconds, and is given when it changes")
	s.toldTurns[1].Repeats, s.toldTurns[4].Repeats = 1, 1
	assert.Equal(t, "2 produce-numbered 1000ms; 11 result 31000ms", summary(2))
}

func TestASummaryNamesAnErrorCodeOnce(t *testing.T) {
	const rejected = "lesson id=test screen=producer; en: Test; cluster; " +
		"topic orders max.message.bytes=100; producer shop; scene write; " +
		"fold stop=after; tell kind=rejected; en: %s; say at=before why=none; en: Before.; " +
		"send shop orders size=200; wait 1s; say at=after why=none; en: After."
	for words, want := range map[string]string{"It fails.": "MESSAGE_TOO_LARGE",
		"It gets `MESSAGE_TOO_LARGE`.": ""} {
		steps := stepsOf(t, fmt.Sprintf(rejected, words)).Worded(i18n.EN, 9)
		assert.Equal(t, want, steps[0].Numbers, words)
		assert.True(t, steps[0].IsFailure)
	}
}

func TestAHistorysStepsOfferFaultsAndAScenesLeaveThemToItsFigure(t *testing.T) {
	history, inScene := stepsOf(t, oneWrite).RestingAt(1), stepsOf(t, scene("")).RestingAt(1)
	assert.Equal(t, "steps if=1", history.offers(i18n.EN)[0].Line)
	history.Toggle(stepview.Faults)
	assert.Equal(t, stepview.Faults, history.sheet)
	assert.Empty(t, inScene.offers(i18n.EN))
}
