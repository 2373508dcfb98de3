package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/ops/advice"
)

func firstAddresses(query string) (list []string) {
	const first = 3
	found, _ := builtinIndex().Search(query)
	for _, p := range found[:min(len(found), first)] {
		if p.Section != nil {
			list = append(list, p.Section.Address("en"))
		}
	}
	return list
}

func TestEveryRepairIsFoundAndItsResultWarns(t *testing.T) {
	for _, p := range advice.Procedures {
		assert.Contains(t, firstAddresses(p.Title("en")), "procedures/#"+p.Name)
		assert.Contains(t, firstAddresses(p.Title("ru")), "procedures/#"+p.Name)
	}
	u := launch(t, Options{Lang: "en"})
	u.enter("Is it safe to delete a replica's files?")
	assert.Contains(t, u.text(), "You can lose data this way.")
	u.resultCard(u.catalog.results[0]).open()
	assert.Equal(t, "Rebuild a replica in place", u.dialog.title)
}

func TestAQuestionFindsItsAnswerWithoutTheBooksTerms(t *testing.T) {
	for address, queries := range map[string][]string{
		"procedures/#rebuild-in-place": {"can I rm the partition folder",
			"опасно ли удалять папку партиции"},
		"procedures/#replace-broker": {"disk died, how to replace it",
			"замена диска на брокере"},
		"procedures/#reset-offsets":     {"is resetting offsets dangerous"},
		"procedures/#shorten-retention": {"disk full, can I lower retention"},
		"procedures/#abort-transaction": {"как отменить зависшую транзакцию"},
		"articles/design/#forget": {"Как удалить персональные данные в срок?",
			"GDPR delete within 30 days"},
		"articles/producer/#a-restarted-producer-is-a-stranger": {
			"my app dies between the db commit and sending the message",
			"записали в БД и упали, сообщение не отправили"},
	} {
		for _, query := range queries {
			assert.Contains(t, firstAddresses(query), address, query)
		}
	}
}
