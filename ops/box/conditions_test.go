package box

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/amount"
)

func entered(t *testing.T, text string) *Box {
	t.Helper()
	var b Box
	require.NoError(t, b.Enter(text))
	return &b
}

func TestAQuestionGetsEveryCauseOfItsSymptomWithItsCondition(t *testing.T) {
	data, err := os.ReadFile("testdata/questions.txt")
	require.NoError(t, err)
	for line := range strings.Lines(string(data)) {
		wanted, question, isRow := strings.Cut(strings.TrimSpace(line), " | ")
		if !isRow {
			continue
		}
		b := entered(t, question)
		if !assert.Contains(t, strings.Join(listed(b), " "), wanted, question) {
			continue
		}
		for i, group := range b.View(amount.EN).Suggestions.Groups {
			key := b.complaint.suggested[i]
			var alone Box
			require.NoError(t, alone.Open(b.link()+"&symptom="+key))
			assert.ElementsMatch(t, listed(&alone), idsOf(group.Choices), question)
			for _, cause := range group.Choices {
				assert.Regexp(t, "^If ", cause.Lines[0], cause.ID)
			}
		}
	}
}

func TestNoWordsOrderTheCausesOfASymptomOrRuleOneOut(t *testing.T) {
	want := entered(t, "Why do I get duplicates?").evidence().Causes("duplicates")
	for _, question := range []string{"Why do I get duplicates without any rebalance?",
		"Why do I get duplicates after a rebalance?",
		"We get duplicates, although the producer is idempotent and was never restarted"} {
		assert.Equal(t, want, entered(t, question).evidence().Causes("duplicates"), question)
	}
}

func TestALogLinePointsToACauseAndSaysSo(t *testing.T) {
	b := entered(t, "We get duplicates.\nINFO Preparing to rebalance group billing")
	require.NoError(t, b.See("duplicates"))
	groups := b.View(amount.EN).Suggestions.Groups
	assert.Equal(t, "duplicates/read-again", groups[0].Choices[0].ID)
	assert.Contains(t, groups[0].Choices[0].Lines[1], "Your log has")
	assert.Len(t, groups[1].Choices[0].Lines, 1)
}

func TestAnAddressWithWhatWordsOnceStatedOpensWithAllCauses(t *testing.T) {
	const plain = "#setup=question&ask=duplicates,reread"
	var want Box
	require.NoError(t, want.Open(plain))
	for _, keys := range []string{"&fits=restarted", "&facts=idempotent,no-restart,client",
		"&named=jitter,retention.bytes"} {
		var b Box
		require.NoError(t, b.Open(plain+keys))
		assert.Equal(t, want.View(amount.EN), b.View(amount.EN), keys)
		require.NoError(t, b.Open(plain+keys+"&symptom=duplicates&cause=sent-again"))
		assert.Contains(t, b.View(amount.EN).Answer.Headline, "sent the record twice")
	}
}

func TestALinkOpensACardThatItsValuesRuleOutToday(t *testing.T) {
	var b Box
	require.NoError(t, b.Open("#setup=producer&values=acks:1&symptom=lost&cause=one-copy"))
	assert.Contains(t, b.View(amount.EN).Answer.Headline, "only one in-sync replica")
	assert.NotContains(t, b.evidence().Causes("lost"), "one-copy")
}
