//go:build full

package app

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app/actionstest"
	"highwater/viz/draw"
	"highwater/viz/words/incident"
)

const lossInASplit = "restart shop acks=1; wait 10s; split brokers=(b1); wait 20s; pause"

// studied is a session whose list of settings is complete.
func studied(t *testing.T, moves string) *Session {
	s := operate(t, moves)
	study(s)
	return s
}

func TestEveryIncidentHasAnOutcome(t *testing.T) {
	assert.Nil(t, operate(t, "20s").Status().Incident.Outcome, "nothing has happened")
	for moves, want := range map[string]string{
		"rolling-restart async; wait 90s": "^Nothing was lost; no write or read .* is final",
		"kill b1; wait 30s":               `^Nothing was lost; writes waited 9 s.*session.timeout.ms=9000`,
		underMinISR + "; wait 3m": `^Writes stopped for 3 min .*; \d+ sends failed .* not final yet` +
			".*`min.insync.replicas=2`",
		"alter orders min.insync.replicas=2; restart shop acks=1; stop b2; stop b3; wait 40s": `` +
			`\d\d records cannot be read`,
	} {
		card := operate(t, moves).Status().Incident.Outcome
		assert.Regexp(t, want, spaced(card.Headline+" "+card.Totals+strings.Join(card.Causes, " ")))
	}
}

func TestTheListShowsTheGainAndThePrice(t *testing.T) {
	list := studied(t, lossInASplit).Status().Incident.Again
	assert.Equal(t, "again acks=all", list.Choices[0].Line)
	assert.Regexp(t, `^nothing lost, but writes waited 3\d s$`, spaced(list.Choices[0].Effect))

	assert.Equal(t, "good", list.Choices[0].Tone)
	assert.Contains(t, list.Choices[0].Price, "slowest in-sync replica")
	assert.Empty(t, list.Note)

	list = studied(t, "rolling-restart async; wait 90s; pause").Status().Incident.Again
	assert.Contains(t, list.Note, "Nothing in this outcome calls for a change")
	assert.Empty(t, list.Choices)
}

func TestTheListSaysWhenItIsOutOfDate(t *testing.T) {
	s := studied(t, lossInASplit)
	perform(t, s, "wait 10s; pause")
	require.True(t, s.Study(1))
	list := s.Status().Incident.Again
	assert.True(t, list.Working)
	assert.Contains(t, list.Note, "Measuring: 0 of")
	assert.True(t, list.Choices[0].Stale || list.Choices[0].Effect == "")
	perform(t, s, "again stop")
	assert.Contains(t, s.Status().Incident.Again.Note, "was stopped")
}

func TestAComparisonNamesEverySettingThatItChanges(t *testing.T) {
	s := operate(t, lossInASplit+"; again enable.idempotence=true; end")
	const both = "`enable.idempotence=true`, and so `acks=all`"
	assert.Contains(t, s.Status().Incident.Table.Title, both)
	assert.Contains(t, s.caption(), both)
	assert.Contains(t, spaced(s.caption()), "`orders-0` has lost 10 records")
}

func TestAComparisonTellsLuckFromAnEffect(t *testing.T) {
	for _, start := range []string{"300ms", "600ms"} {
		s := operate(t, "wait "+start+"; rolling-restart async; wait 70s; pause; again acks=1; end")
		assert.Contains(t, s.caption(), "This is one run")
		study(s)
		assert.Regexp(t, `would be worse: \d+ records? lost \(in [1-4] of 5 runs\)`, s.caption())
		assert.Contains(t, s.caption(), "the guarantees are weaker")
		assert.NotContains(t, s.caption(), "This is one run")
	}
}

func TestAComparisonGoesIntoTheLinkAndTheReport(t *testing.T) {
	s := operate(t, lossInASplit)
	own := s.Link()
	perform(t, s, "again acks=all; 10s")
	table := s.Status().Incident.Table
	assert.Contains(t, table.Rows, incident.Row{Label: "Lost", Own: "10", Other: "0", Tone: "good"})
	assert.Contains(t, s.IncidentReport(""),
		"| | Your run | With `acks=all`, and so `enable.idempotence=true` |\n")
	assert.Contains(t, s.IncidentReport(""), "| Lost | 10 | 0 |\n")

	other := open(t, Options{Chrome: Canvas, Start: sandboxLesson})
	require.NoError(t, other.OpenLink(s.Link()))
	assert.Equal(t, table, other.Status().Incident.Table)
	perform(t, other, "again")
	assert.Equal(t, own, other.Link())
}

func TestAComparisonOpensAtTheMomentAtWhichItWasShared(t *testing.T) {
	for _, moves := range []string{"again acks=all; 60s", "again acks=all; 60s; end",
		"again acks=all; 60s; rewind share=1", "again acks=all; 60s; rewind share=0.5"} {
		s := operate(t, lossInASplit)
		perform(t, s, moves)
		other := open(t, Options{Chrome: Canvas, Start: sandboxLesson})
		require.NoError(t, other.OpenLink(s.Link()))
		assert.Equal(t, s.playhead.Told(), other.playhead.Told(), moves)
		assert.False(t, other.playhead.Moving(), moves)
	}
}

func TestAHiddenResultGivesNothingAway(t *testing.T) {
	s := studied(t, lossInASplit+"; guess on")
	for _, c := range s.Status().Incident.Again.Choices {
		assert.Empty(t, c.Effect+c.Tone)
	}
	hidden := func(s *Session) {
		for _, row := range s.Status().Incident.Table.Rows {
			assert.Equal(t, "?", row.Other+row.Tone)
		}
		assert.Contains(t, s.caption(), "what will change?")
		assert.NotContains(t, s.Frame(1440, 620).String(), "With min")
		assert.Nil(t, s.Status().Slider)
	}
	perform(t, s, "again min.insync.replicas=3; 10s")
	hidden(s)
	require.NoError(t, s.OpenLink(s.Link()))
	hidden(s)
	perform(t, s, "guess reveal; 10s")
	assert.Contains(t, s.Frame(1440, 620).String(), "With min.insync.replicas=3")
	perform(t, s, "again; again acks=all")
	hidden(s)
}

func TestANumericSettingHasASlider(t *testing.T) {
	s := studied(t, "alter orders min.insync.replicas=2; stop b3; wait 30s; pause; "+
		"again min.insync.replicas=1")
	var tones []string
	for _, position := range s.Status().Slider.Positions {
		tones = append(tones, position.Tone)
	}
	assert.Equal(t, []string{"", "", "bad"}, tones)
	perform(t, s, "slide 2")
	assert.Equal(t, "With `min.insync.replicas=3`", s.Status().Incident.Table.Title)
	assert.True(t, s.Idle(), "the picture follows at once")
	assert.Contains(t, s.Frame(1440, 620).String(), "slide share=", "a page's picture draws it")
	perform(t, s, "again acks=1")
	assert.Nil(t, s.Status().Slider)
}

func TestTheTryingIsBoundedAndCanBeStopped(t *testing.T) {
	s := operate(t, lossInASplit)
	require.True(t, s.Study(3))
	perform(t, s, "again stop")
	assert.False(t, s.Study(1))
	perform(t, s, "split brokers=(); pause")
	assert.True(t, s.Study(1), "an action begins it anew")

	s = operate(t, "traffic shop orders every=30s"+strings.Repeat("; wait 8m", 4)+"; pause")
	assert.False(t, s.Study(1))
	assert.Contains(t, spaced(s.Status().Incident.Again.Note), "more than 30 min")
	perform(t, s, "again acks=1")
}

func TestAgainRefusesWhatItCannotRun(t *testing.T) {
	s := operate(t, lossInASplit)
	for command, want := range map[string]string{
		"again acks=7":                       "all, -1, 0, 1",
		"again colour=red":                   "min.insync.replicas",
		"again replication.factor=4":         "at most 3",
		"again acks=1 min.insync.replicas=2": "one setting",
	} {
		assert.ErrorContains(t, s.Do(command), want)
	}
	assert.Error(t, s.OpenLink(s.Link()+"&again=stop"))
	assert.Error(t, open(t, Options{}).Do("again acks=1"))
}

// Any setting can be chosen after any history, and everything that is said has words and fits.
func TestRandomIncidentsRunAgain(t *testing.T) {
	missing := regexp.MustCompile(
		`[{}]|outcome\.|obstacle\.|again\.[a-z]|cure-(name|price)|[Bb]roker 0|` + "``")
	starts := []string{"defaults", "mirroring", "restart-eager", "zones", "challenge-lso"}
	seeds := uint64(15)
	for seed := range seeds {
		s, random := open(t, Options{Start: sandboxLesson}), rand.New(rand.NewPCG(seed, 1))
		perform(t, s, "variant "+starts[seed%5]+"; lang "+[]string{"en", "ru"}[seed%2])
		check := func() {
			p := s.Status().Incident
			require.NotRegexp(t, missing, s.IncidentReport("")+s.caption(), seed)
			for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 760, Y: 460}, {X: 390, Y: 844}} {
				require.Empty(t, draw.Check(s.Frame(size.X, size.Y)), "%d: %+v", seed, p.Outcome)
			}
		}
		for range 5 {
			if s.Do(actionstest.Random(s.playhead.World(), random)) == nil {
				perform(t, s, "wait "+itoa(1+random.IntN(25))+"s; pause")
			}
		}
		perform(t, s, "panel incident")
		check()
		menu := s.settingsMenu(nil)
		perform(t, s, menu[random.IntN(len(menu))].Line+"; 8s")
		check()
		perform(t, s, "panel incident; begin; 1s; end")
		check()
	}
}
