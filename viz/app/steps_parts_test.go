package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestStepsDrawWhatTheyTest(t *testing.T) {
	for _, c := range []struct{ keys, fact, drawn, absent string }{
		{"reorder&scene=late-retry", "1 <", "1 in ISR", "2 in ISR"},
		{"reorder&scene=late-retry", "2 ≥", "2 in ISR", "1 in ISR"},
		{"idempotence&scene=check", "baseSequence", "seq 0", "seq 1"},
		{"high-watermark&scene=min-isr", "1 <", "not in ISR", "in ISR"},
		{"transactions&scene=atomic", "committed", "coordinator: awaits the decision",
			"coordinator: ABORT is stored"},
	} {
		s := openSteps(t, c.keys)
		stepUntil(t, s, c.fact)
		settle(t, s)
		assert.Contains(t, drawnTexts(s, 390, 844), c.drawn, c.keys)
		assert.NotContains(t, drawnTexts(s, 390, 844), c.absent, c.keys)
	}
}

func TestAMachinesConsumerShowsTheFollowedRecordAsItReadsIt(t *testing.T) {
	s := openSteps(t, "machine-bookmark&moves=1s_send-carol_1s_send-alice_1s_send-bob_2s_seek~0_4s")
	reads := 0
	for s.Status().Turn.At < s.Status().Turn.Last {
		do(t, s, "steps next")
		if strings.Contains(s.turnInput(steppedSizes[0]).Steps.Headline, "reads from") {
			settle(t, s)
			reads++
			isOther := func(text string) bool { return text != "#1" }
			copies := slices.DeleteFunc(drawnTexts(s, 390, 844), isOther)
			assert.GreaterOrEqual(t, len(copies), 2, "in the log and in the consumer")
		}
	}
	assert.Equal(t, 2, reads)
}
