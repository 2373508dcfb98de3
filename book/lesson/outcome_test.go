package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
)

const outcomeScene = `lesson id=x part=storage screen=stage
en: X

param value is=100 values=(100, 200, *a*)
en: Value

cluster brokers=1
topic accounts
producer app
produce app accounts records=(alice=$value, bob=1, bob)

`

func playScene(text string, set ...Setting) (*Run, error) {
	l, err := Parse("x", []byte(outcomeScene+text))
	if err != nil {
		return nil, err
	}
	return l.Play("", set)
}

func TestTheLastCaseThatHoldsIsTheOutcome(t *testing.T) {
	const text = `outcome balance
en: ` + "`alice`" + ` = {b1.value.alice}
note en: {b1.copies.bob} of bob, now {b1.value.bob}

outcome balance given=(accounts-0.value.alice=200) tone=bad
en: doubled

say at=end outcome=balance
en: End.
`
	const note = "2 of bob, now —"
	for set, want := range map[Setting]subject.Outcome{
		{"value", "100"}:                {Text: "`alice` = 100", Note: note},
		{"value", "200"}:                {Text: "doubled", Tone: subject.Bad},
		{"value", "*a*"}:                {Text: "`alice` = \\*a\\*", Note: note},
		{"rename", "alice=K balance=B"}: {},
		{"rename", "alice=balance"}:     {Text: "`balance` = 100", Note: note},
	} {
		run, err := playScene(text, set)
		if want == (subject.Outcome{}) {
			assert.ErrorContains(t, err, "no topic, key or client", "an outcome's name stays")
			continue
		}
		require.NoError(t, err)
		stop, tl := &run.Stops[0], run.Timeline
		assert.Equal(t, want, stop.OutcomeAt(tl.World(stop.Step), tl, stop.Step, "en"), set)
	}
}

func TestSubjectsAndOutcomesAreChecked(t *testing.T) {
	const size = "outcome size\nen: {b1.size} B\n\n"
	for text, want := range map[string]string{
		"outcome sure\nen: 3 lost\n\nsay at=a":           "does not depend on the simulation",
		size + "say at=a outcome=sise":                   "did you mean size?",
		"outcome o\nen: {b9.size}\n\nsay at=a outcome=o": `there is no "b9"`,
		"outcome o given=(b1.leo)\nen: x\n\nsay at=a":    "expected a comparison",
		size + "say at=a slider=value":                   "slider= needs outcome=",
		size + "say at=a outcome=size slider=speed":      `no param "speed"`,
		"say at=a subject=(alice)":                       `cannot read "alice"`,
		"say at=a subject=(offset:5..2)":                 `cannot read "offset:5..2"`,
		"say at=a subject=(none, key:alice)":             `cannot read "none"`,
		"outcome o\nen: {b1.size} bytes, which is far too many words to draw large\n\n" +
			"say at=a outcome=o": "the limit is 40",
	} {
		_, err := playScene(text + "\nen: A.\n")
		assert.ErrorContains(t, err, want, text)
	}
}

func TestASubjectHoldsUntilTheNextOne(t *testing.T) {
	run, err := playScene("say at=a subject=(key:alice, client:ap)\nen: A.\n\n" +
		"say at=b hide=(hash)\nen: B.\n\nsay at=c subject=none\nen: C.\n")
	require.NoError(t, err)
	assert.Equal(t, []subject.Key{{Name: "alice"}}, run.Stops[1].Picture.Subject.Keys)
	assert.Nil(t, run.Stops[2].Picture.Subject)
	require.Len(t, run.Failed, 1)
	assert.ErrorContains(t, run.Failed[0], "did you mean app?")
	require.Len(t, run.Warnings, 1)
	assert.ErrorContains(t, run.Warnings[0], `the stage screen has no part "hash"`)
}

func TestWhatTheClusterScreenIgnoresGetsAWarning(t *testing.T) {
	l, err := Parse("x", []byte("lesson id=x screen=cluster\nen: X\n\ncluster\ntopic t\n"+
		"consumer c t group=g\nwait 5s\n\nscene s cast=(t, __consumer_offsets)\n"+
		"say at=a show=(ledgers)\nen: A.\n"))
	require.NoError(t, err)
	run, err := l.Play("", nil)
	require.NoError(t, err)
	require.Len(t, run.Warnings, 2)
	assert.ErrorContains(t, run.Warnings[0], `only a machine has the part "ledgers"`)
	assert.ErrorContains(t, run.Warnings[1], "does not draw the internal topic __consumer_offsets")
}

func TestACaseCanListValues(t *testing.T) {
	const text = "say at=a\nen: Other.\nwhen value=100|200\nen: A number.\n"
	for value, want := range map[string]string{"200": "A number.", "*a*": "Other."} {
		run, err := playScene(text, Setting{"value", value})
		require.NoError(t, err)
		assert.Equal(t, want, run.Stops[0].Say.EN)
	}
}

func TestACaptionMayContinueWithTheWordOutcome(t *testing.T) {
	run, err := playScene("say at=a\nen: The marker stores the\noutcome of the transaction.\n")
	require.NoError(t, err)
	assert.Equal(t, "The marker stores the outcome of the transaction.", run.Stops[0].Say.EN)
}

func TestValuesOfKeysCanBeCompared(t *testing.T) {
	run, err := playScene(`produce app accounts records=(carol=100)

outcome same given=(b1.value.alice=b1.value.carol)
en: same

outcome same given=(b1.value.alice!=b1.value.carol)
en: different

say at=end outcome=same
en: End.
`)
	require.NoError(t, err)
	stop, tl := &run.Stops[0], run.Timeline
	assert.Equal(t, "same", stop.OutcomeAt(tl.World(stop.Step), tl, stop.Step, "en").Text)
}

func TestAFactWithoutAValueIsAWarning(t *testing.T) {
	run, err := playScene("say at=a\nen: A {{b1.mtro}.\nline en: {b1.leo} and {expired.age}.\n")
	require.NoError(t, err)
	require.Len(t, run.Warnings, 1)
	assert.ErrorContains(t, run.Warnings[0], "{expired.age} has no value")
}
