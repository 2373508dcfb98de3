package premise

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAPremiseIsFoundInItsManyWordings(t *testing.T) {
	r := NewReader()
	for key, texts := range map[string][]string{
		"no-transactions": {"We aren't using Kafka transactions", "No transactions here",
			"Transactions are not used", "Работаем без транзакций", "У нас нет транзакций"},
		"uncompacted": {"It isn't a compacted topic", "Log compaction is turned off",
			"We lose records, and there is no compaction.", "Компакцию мы отключили"},
		"idempotent": {"Duplicates even if idempotence is enabled", "enable.idempotence: true",
			"Idempotence is on, and auto commit is off", "Продюсер у нас идемпотентный"},
		"acks-all":       {"acks is set to all", "acks=-1"},
		"no-auto-commit": {"We commit offsets manually", "Коммитим оффсеты вручную"},
		"no-mirror":      {"We don't run MM2", "Кластер у нас один"},
		"no-outage":      {"None of the brokers went down", "Брокеры не падали"},
	} {
		for _, text := range texts {
			assert.Contains(t, r.Read(text).Keys, key, text)
		}
	}
}

func TestWordsThatOnlyResembleAPremiseStateNone(t *testing.T) {
	r := NewReader()
	for _, text := range []string{"My topic is not compacted", "Why is compaction disabled?",
		"What if we do not use transactions?", "It does not work without transactions",
		"cleanup.policy=delete,compact", "Is acks=all safer than acks=1?",
		"Does an idempotent producer keep the order?",
		"We have not enabled idempotence", "Идемпотентность не включена",
		"Old values of a key stay, and compaction is off", "Что будет, если отключили компакцию?"} {
		assert.Empty(t, r.Read(text).Keys, text)
	}
}

func TestOnlyADenialLeavesTheQuestion(t *testing.T) {
	r := NewReader()
	assert.NotContains(t, r.Read("Records vanish. It is not a compacted topic").Rest, "compact")
	assert.Contains(t, r.Read("Duplicates, and idempotence is enabled").Rest, "idempotence")
}
