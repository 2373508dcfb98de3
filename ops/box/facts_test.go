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

func TestAQuestionGetsItsCauseAndNoneThatItRulesOut(t *testing.T) {
	data, err := os.ReadFile("testdata/facts.txt")
	require.NoError(t, err)
	for line := range strings.Lines(string(data)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		wanted, question, _ := strings.Cut(strings.TrimSpace(line), " | ")
		b := entered(t, question)
		places := listed(b)
		require.GreaterOrEqual(t, len(places), 3, question)
		for want := range strings.FieldsSeq(wanted) {
			if ruledOut, isDenied := strings.CutPrefix(want, "!"); isDenied {
				assert.NotContains(t, strings.Join(places, " "), ruledOut, question)
			} else {
				assert.Contains(t, strings.Join(places[:3], " "), want, question)
			}
		}
		var linked Box
		require.NoError(t, linked.Open(b.link()))
		assert.Equal(t, places, listed(&linked), "the link of %q", question)
	}
}

func TestAGrowingLagPutsTheSlowConsumerFirst(t *testing.T) {
	for _, question := range []string{"consumer lag is growing", "consumer lag keeps increasing",
		"my consumer is slow and lag keeps growing", "растёт лаг консьюмера"} {
		assert.Equal(t, "slow-read/slow-consumer", firstListed(entered(t, question)), question)
	}
}

func TestACauseStaysUnlessTheFactsReallyRuleItOut(t *testing.T) {
	const stopped = "The producer stops when a broker is down."
	for _, row := range []struct{ rule, text, cause string }{
		{rule: "A consumer may be a victim too.", cause: "offsets-replicas",
			text: "The producer and the consumers stop when a broker is down."},
		{rule: "A pasted consumer is one.", cause: "offsets-replicas",
			text: stopped + "\nauto.offset.reset=earliest"},
		{rule: "A log line outweighs the words.", cause: "offsets-replicas",
			text: stopped +
				"\nERROR Group coordinator is not available: COORDINATOR_NOT_AVAILABLE"},
		{rule: "The replicas of an application are not the topic's.", cause: "default-replicas",
			text: stopped + " We run three replicas of our service."},
		{rule: "With acks=1, commits still need the minimum ISR.", cause: "small-isr",
			text: "Consumers stop when a broker is down.\nacks=1"},
		{rule: "With acks=all, so do writes.", cause: "small-isr", text: stopped + "\nacks=all"},
	} {
		assert.Contains(t, entered(t, row.text).evidence().Causes("outage"), row.cause, row.rule)
	}
	assert.NotContains(t, entered(t, stopped+"\nacks=1").evidence().Causes("outage"), "small-isr")
}

func TestALinkOpensACardThatItsValuesRuleOutToday(t *testing.T) {
	var b Box
	require.NoError(t, b.Open("#setup=producer&values=acks:1&symptom=lost&cause=one-copy"))
	assert.Contains(t, b.View(amount.EN).Answer.Headline, "only one in-sync replica")
	assert.NotContains(t, b.evidence().Causes("lost"), "one-copy")
}
