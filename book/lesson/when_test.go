package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
)

// The record expires after an hour, and the next check, within five minutes, deletes it.
const expiryLesson = `lesson id=expiry screen=calendar
en: Expiry

param later is=2h values=(10m, 30m, 2h, 1d) unit=time range=1m..30d
en: Time that passes

param keep is=3600000 values=(3600000, 86400000) unit=ms
en: retention.ms

cluster
topic events retention.ms=$keep
producer app linger.ms=0
produce app events records=(alice=1)

ask at=guess
en: Is the record there after $later?
* en: No
holds: b1.records=0
- en: Yes
holds: b1.records=1
when outcome=good
right: 2

wait $(later - 1m)
wait 1m

outcome kept given=(b1.records=1) tone=good
en: Kept

outcome kept given=(b1.records=0) tone=bad
en: Deleted

say at=later outcome=kept slider=later
en: Gone within $later: ` + "`wait $later`, `jump $(1d + keep)`." + `
when b1.records=1
en: Still there.

say at=cure if=(outcome.later=bad, later<1d, event=remove-segment/retention-ms)
en: A day would do.
`

func playExpiry(t *testing.T, own ...Setting) *Run {
	l, err := Parse("expiry", []byte(expiryLesson))
	require.NoError(t, err)
	r, err := l.Play("", own)
	require.NoError(t, err)
	require.Empty(t, r.Failed)
	return r
}

func TestTextsAndAnswersFollowTheSimulation(t *testing.T) {
	gone, kept := playExpiry(t), playExpiry(t, Setting{"keep", "3 hours"})
	assert.Equal(t, "Gone within 2\u00a0h: `wait 2h`, `jump 1d1h`.", gone.Stops[1].Say.EN)
	assert.Equal(t, "Gone within 2\u00a0ч: `wait 2h`, `jump 1d1h`.", gone.Stops[1].Say.RU)
	assert.True(t, gone.Stops[0].Ask.Answers[0].Right)
	assert.Equal(t, "Still there.", kept.Stops[1].Say.EN)
	assert.True(t, kept.Stops[0].Ask.Answers[1].Right)
	assert.Len(t, gone.Stops, 3)
	assert.Len(t, kept.Stops, 2)
	assert.Len(t, playExpiry(t, Setting{"later", "24h"}).Stops, 2, "later<1d")
}

func TestTypedValuesAreSpelledOneWay(t *testing.T) {
	for text, want := range map[string]string{"36 hours": "1d12h", "1,5 ч": "1h30m",
		"7200000": "2h", "24h": "1d"} {
		r := playExpiry(t, Setting{"later", text})
		assert.Equal(t, []string{"later=" + want}, r.Timeline.Journal().Set, text)
	}
	_, err := playExpiry(t).Lesson.Play("", []Setting{{"later", "1 year"}})
	assert.EqualError(t, err, "1 year is out of range; expected later=1m..30d")
}

func TestMistakesInRangesFormulasAndConditionsAreNamed(t *testing.T) {
	for _, c := range [][3]string{
		{"unit=time range", "range", "range= needs unit="},
		{"(10m, 30m,", "(30m, 10m,", "in ascending order"},
		{"is=2h", "is=soon", `"soon" is not a value in the unit time`},
		{"1m..30d", "30d..1m", "expected LOW..HIGH"},
		{"later - 1m", "later-1m", "with + - * or / between spaces"},
		{"later - 1m", "later / 0", "it divides by 0"},
		{"later - 1m", "later * 9000000000000", "too large"},
		{"later - 1m", "later - 3h", "a time must be from 0"},
		{"when outcome=good", "when outcome=fine", "expected outcome=good|warn|bad|plain|none"},
		{"outcome.later=bad", "outcome.cure=bad", `no stop "cure" stands above`},
		{"later<1d", "later<soon", "expected a value in the unit time"},
		{"event=remove-segment", "event=remove-segmnt", "did you mean remove-segment?"},
		{"when b1.records=1", "when b1.recods=1", `when b1.recods: fact "b1.recods"`},
		{"when b1.records=1", "when records=1", "no such param is declared above"},
	} {
		require.Contains(t, expiryLesson, c[0])
		l, err := Parse("expiry", []byte(strings.Replace(expiryLesson, c[0], c[1], 1)))
		if err == nil {
			_, err = l.Play("", nil)
		}
		assert.ErrorContains(t, err, c[2], c[1])
	}
}

func TestShellSyntaxInACaptionIsNoFormula(t *testing.T) {
	l := playExpiry(t).Lesson
	text, err := l.fill("echo $(date + 1) $(later + 1h)", nil)
	require.NoError(t, err)
	assert.Equal(t, "echo $(date + 1) 3h", text)
}

func TestSearchFindsTheThresholdOneRunAtATime(t *testing.T) {
	l := playExpiry(t).Lesson
	search := l.Search(l.param("later"), "later", "", []Setting{{"keep", "5h"}})
	for steps := 0; !search.Done; steps++ {
		require.Equal(t, steps, len(search.tones))
		search.Step()
	}
	require.Len(t, search.Found, 1)
	const hour, check = 3_600_000, 30_000 // checks run half a minute past each fifth minute
	assert.Less(t, search.Found[0].Below, int64(5*hour+check))
	assert.GreaterOrEqual(t, search.Found[0].Above, int64(5*hour+check))
	assert.Equal(t, subject.Bad, search.Found[0].Tone)
}

func TestTrySlidersWarnsOfValuesThatFailOrHaveNoOutcome(t *testing.T) {
	assert.Empty(t, playExpiry(t).TrySliders())
	for _, c := range [][3]string{
		{"later - 1m", "later - 20m", "later=10m cannot be played"},
		{"given=(b1.records=1)", "given=(b1.records=2)", "later=10m has no outcome here"},
	} {
		l, err := Parse("expiry", []byte(strings.Replace(expiryLesson, c[0], c[1], 1)))
		require.NoError(t, err)
		r, err := l.Play("", nil)
		require.NoError(t, err)
		warnings := r.TrySliders()
		require.NotEmpty(t, warnings)
		assert.ErrorContains(t, warnings[0], c[2])
	}
}
