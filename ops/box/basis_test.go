package box

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/amount"
)

func TestEveryAnswerAndSymptomStatesItsBasis(t *testing.T) {
	for text, want := range map[string]string{
		"NOT_ENOUGH_REPLICAS":                    "The simulator reproduces the message",
		"acks=all\nretries=5":                    "real Kafka 4.2.0 producers",
		"acks=ALL\nretries=5":                    "not checked on a cluster",
		"cleanup.policy=compact":                 "typical ranges are simulated",
		"clusters=a,b\na->b.enabled=true":        "Your config was not run",
		"group.id=g\nauto.offset.reset=earliest": "not checked",
		"replication.factor=3":                   "not checked",

		"Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2": "Each failure was simulated",
	} {
		b := paste(t, text)
		assert.Contains(t, b.View(amount.EN).Answer.Basis, want, text)
		answer := b.View(amount.RU).Answer
		assert.Regexp(t, "[а-я]", answer.Basis, text)
		for _, symptom := range answer.Symptoms {
			first := b.evidence().Causes(symptom.ID)[0]
			cause, diagnosis, _ := b.evidence().Diagnose(symptom.ID, first, amount.RU)
			assert.Equal(t, strings.Contains(fmt.Sprint(diagnosis.Remedy), "rebuild-replica"),
				strings.Contains(cause.Basis, "проверены на Kafka"), "%s: %s", text, cause.Headline)
		}
		assert.Regexp(t, "[а-я]", answer.Headline, text)
	}
}

func TestARemedyCarriesTheProceduresThatItNames(t *testing.T) {
	b := paste(t, "replication.factor=3")
	require.NoError(t, b.See("no-leader/new-broker-id"))
	remedy := b.View(amount.EN).Diagnosis.Remedy
	var names []string
	for _, p := range remedy.Procedures {
		names = append(names, p.Name)
		assert.Contains(t, remedy.Lines[0], p.Title)
	}
	assert.Equal(t, []string{"elect-unclean", "replace-broker"}, names)
}
