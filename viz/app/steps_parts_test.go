package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestStepsDrawWhatTheyTest(t *testing.T) {
	for _, c := range []struct{ keys, fact, drawn, absent string }{
		{"reorder&scene=late-retry", "1 <", "1 in ISR, needs 2", "2 in ISR again"},
		{"reorder&scene=late-retry", "2 ≥", "2 in ISR again", "1 in ISR, needs 2"},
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
		if strings.Contains(s.turnInput(steppedSizes[0]).Steps.Headline, "`billing` reads") {
			settle(t, s)
			reads++
			isOther := func(text string) bool { return text != "#1" }
			copies := slices.DeleteFunc(drawnTexts(s, 390, 844), isOther)
			assert.GreaterOrEqual(t, len(copies), 2, "in the log and in the consumer")
		}
	}
	assert.Equal(t, 2, reads)
}

func TestAMachinesStepDrawsWhatItsWordsRelyOn(t *testing.T) {
	const lostResponse = "machine-retries&v=15&moves=1s_send_1300ms_lose-response_8s"
	const missedDelete = "machine-deleted-key&v=15&set.mode=kafka&moves=1s_off~b2_1500ms_" +
		"delete_3s_wait_4500ms_wait_4500ms_on~b2_8s_off~b1_5s_rebuild_3s"
	for _, c := range []struct {
		keys, headline, drawn string
		times                 int
	}{
		{"machine-acks&v=15&moves=1500ms_slow~b2_1s_slow~b3_5500ms_off~b1_7s", "picks a new leader",
			"OK", 6},
		{missedDelete, "started its timer", "24 h left", 1},
		{lostResponse, "is lost", "waits 2 s more", 1},
		{lostResponse, "gives up", "timed out", 1},
		{lostResponse, "again", "timed out", 0},
	} {
		s := openSteps(t, c.keys)
		for !strings.Contains(s.turnInput(steppedSizes[0]).Steps.Headline, c.headline) {
			require.Less(t, s.Status().Turn.At, s.Status().Turn.Last, c.headline)
			do(t, s, "steps next")
		}
		settle(t, s)
		texts := slices.DeleteFunc(drawnTexts(s, 1440, 900), func(text string) bool {
			return !strings.HasSuffix(strings.ReplaceAll(text, "\u00a0", " "), c.drawn)
		})
		assert.Len(t, texts, c.times, c.headline)
	}
}
