package box

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/amount"
)

func TestACardStatesItsCondition(t *testing.T) {
	texts := adviceTexts()
	for key, pattern := range map[string]string{
		"age-by-timestamp":          "`cleanup.policy`.*`compact,delete`",
		"size-wins":                 "`cleanup.policy`",
		"acks-leader":               "even a planned|даже плановой",
		"auto-commit-late":          "by hand|вручную",
		"hanging-transaction.check": "`Describe`.*`__transaction_state`",
	} {
		inBoth(key, pattern).check(t, texts["symptoms."+key])
	}
}

func TestAQuestionOfTimeGetsWhatIsComputed(t *testing.T) {
	const resource = "\nkind: KafkaTopic\nmetadata:\n  name: "
	const topics = resource + "clicks\nspec:\n  config:\n    retention.ms: 7200000\n---" +
		resource + "profiles\nspec:\n  config:\n    cleanup.policy: compact"
	for _, question := range []string{"How long do clicks stay?", "When will they be deleted?",
		"Сколько хранятся клики?"} {
		v := paste(t, question+topics).View(amount.EN)
		assert.Regexp(t, "2.h to 7.d", v.Answer.Headline, question)
		assert.Len(t, v.Topics, 2)
	}
	assert.NotEmpty(t, listed(paste(t, "Когда брокер падает, почему пропадают записи?"+topics)))
}

func TestALossWithoutSettingsHasACauseInEachPlace(t *testing.T) {
	b := paste(t, "Обработчик работает параллельно. Десятое сообщение закончилось раньше пятого. "+
		"После перезапуска пятое потерялось.")
	assert.Subset(t, listed(b),
		[]string{"lost/age-by-timestamp", "lost/unchecked", "lost/commit-covers"})
}

func TestAQuestionLeadsToSymptoms(t *testing.T) {
	b := paste(t, "Почему теряются сообщения?")
	v := b.View(amount.EN)
	require.Nil(t, v.Answer)
	require.NoError(t, b.See(v.Ways[0].ID))
	assert.Regexp(t, "^lost/", firstListed(b))
}

func TestACauseStandsWhereItsVictimLooks(t *testing.T) {
	for _, place := range []string{"not-compacted/other-hash", "not-compacted/added-partitions",
		"copy-differs/copy-expired", "copy-start/copy-expired", "lost/copy-expired"} {
		assert.NoError(t, paste(t, otherSubject).See(place), place)
	}
}
