package box

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/amount"
)

func TestEnterShowsTheSymptomsOfAComplaint(t *testing.T) {
	for text, wanted := range map[string]string{
		"Why is my disk full even though retention is 1 day?":  "full-disk/",
		"my consumer keeps rebalancing":                        "rebalances/",
		"deleted users reappeared in our KTable":               "comes-back/",
		"consumer skipped messages":                            "lost/",
		"на брокере кончается место на диске":                  "full-disk/",
		"With a transactional producer the offsets go 0, 2, 4": "counts/offset-gaps",
		"Why is my log larger than retention.bytes?":           "full-disk/size-per-partition",
		"A compacted topic with jitter rolls on every write":   "segments/roll-jitter",
	} {
		var typed, linked Box
		require.NoError(t, typed.Enter(text))
		view := typed.View(amount.EN)
		if assert.NotNil(t, view.Suggestions, text) {
			assert.Contains(t, strings.Join(listed(&typed), " "), wanted, text)
			require.NoError(t, linked.Open(view.Link))
			assert.Equal(t, view.Suggestions, linked.View(amount.EN).Suggestions, text)
		}
	}
}

func TestNumbersAndClosingPhrasesDoNotChangeTheList(t *testing.T) {
	const question = "Is the order in a partition guaranteed?\n" +
		"When the producer retries, my batches seem to swap"
	answer := func(ending string) []string {
		var b Box
		require.NoError(t, b.Enter(question+ending))
		return listed(&b)
	}
	want := answer(".")
	require.Contains(t, want, "order/retry-overtaken")
	for _, ending := range []string{" 1,2,3 and 4,5,6.", ". What is the technical reason?",
		". Any ideas? Thanks in advance!"} {
		assert.Equal(t, want, answer(ending), ending)
	}
}

func TestEnterLeavesASubjectToTheSearch(t *testing.T) {
	for _, text := range []string{"tombstone", "log compaction", "What is a leader epoch?",
		"How does retention work?", "Is auto commit safe?", "Что такое сегмент?"} {
		var b Box
		require.NoError(t, b.Enter(text))
		assert.Nil(t, b.View(amount.EN).Answer, text)
	}
}

func TestACompactedTopicIsNotAssumedToDelete(t *testing.T) {
	const configs = " rolls a new segment on every write.\nsegment.jitter.ms=600000\n"
	var compacted, other Box
	require.NoError(t, compacted.Enter("A compacted topic"+configs))
	view := compacted.View(amount.EN)
	assert.Contains(t, view.Link, "cleanup.policy:compact")
	assert.Equal(t, "segments/roll-jitter", listed(&compacted)[0])
	require.NoError(t, other.Enter("It is not a compacted topic, but it"+configs))
	assert.NotContains(t, other.View(amount.EN).Link, "cleanup.policy:compact")
}
