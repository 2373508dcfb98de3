package lesson

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
)

func TestAMarkBeginsAScene(t *testing.T) {
	run, err := playScene(`say at=before time=(segment)
en: Before.

wait 1s
scene app cast=(billing, accounts, b1) large=(records) play=(append) control=value as=buttons
en: The balance is $value.

consume billing accounts
say at=after
en: After.

sandbox at=free
en: Your turn.
`, Setting{"rename", "app=shop billing=audit"})
	require.NoError(t, err)
	require.Empty(t, run.Failed)
	before, after, free := run.Stops[0], run.Stops[1], run.Stops[2]
	assert.Zero(t, before.Scene)
	assert.Equal(t, subject.Scene{Name: "app", From: after.Step - 1, Control: "value",
		Form: subject.Buttons, Large: []string{"records"}, Play: []string{"append"},
		Cast: subject.Cast{Brokers: subject.Names{"b1"}, Clients: subject.Names{"audit"},
			Topics: subject.Names{"accounts"}}}, after.Scene)
	assert.Equal(t, "The balance is 100.", after.Claim.EN)
	assert.Empty(t, after.Picture.Time, "the stage is clean")
	assert.Equal(t, []string{"", "value", ""}, []string{before.Slider, after.Slider, free.Slider})
}

func TestMistakesInAScene(t *testing.T) {
	const stop = "\nsay at=end\nen: End.\n"
	for text, want := range map[string]string{
		"scene a":                 "scene a has no stop",
		"scene a\nscene b" + stop: "scene a has no stop",
		"scene a\nsay at=x\nen: X\n\nscene a" + stop: `duplicate scene "a"`,
		"scene a play=(apend)" + stop:                `there is no event "apend"`,
		"scene a large=(hash)" + stop:                `this screen has no part "hash"`,
		"scene a control=size" + stop:                `the lesson has no param "size"`,
		"scene a as=switch" + stop:                   "add control=",
		"scene a control=value as=switch" + stop:     "needs two values=",
		"scene a control=value as=arrows" + stop:     "the start from B and then from A",
		"scene a cast=(b2)" + stop:                   `no broker, client or topic "b2"`,
		"say at=x\nen: X\nscene a" + stop:            "put a blank line before it",
	} {
		run, err := playScene(text)
		if err == nil {
			err = errors.Join(run.Failed...)
		}
		assert.ErrorContains(t, err, want, text)
	}
}

func TestEachOwnerHasItsOutcomeAndTheFirstDecides(t *testing.T) {
	run, err := playScene(`outcome both owner=app given=(app.acked=3) tone=good
en: Sent

outcome both owner=b1 tone=bad
en: Has {b1.records}

say at=end outcome=both
en: End.
`)
	require.NoError(t, err)
	stop, tl := &run.Stops[0], run.Timeline
	assert.Equal(t, []subject.Outcome{{Text: "Sent", Tone: subject.Good, Owner: "app"},
		{Text: "Has 3", Tone: subject.Bad, Owner: "b1"}},
		stop.OutcomesAt(tl.World(stop.Step), tl, stop.Step, "en"))
	assert.Equal(t, "good", stop.Tone())
}
