package symptom

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/amount"
	"highwater/viz/form"
)

func TestFactsNameWhatExistsAndLeaveEverySymptomACause(t *testing.T) {
	var c Case
	for _, values := range []form.Values{form.TopicValues{}, form.Producer{}, Consumer, Replication,
		form.MirrorValues{}} {
		c.Assumed = append(c.Assumed, form.Setup{Values: values})
	}
	for _, f := range facts() {
		c.Facts = append(c.Facts, f.key)
		for _, cause := range f.causes {
			assert.True(t, IsCause(cause), "%s rules out %s", f.key, cause)
		}
		for _, symptom := range f.symptoms {
			assert.True(t, texts().Has("symptoms.seen-"+symptom), "%s rules out %s", f.key, symptom)
		}
	}
	for _, l := range c.lists(amount.EN) {
		for _, symptom := range l.offered() {
			assert.NotEmpty(t, c.Causes(symptom.ID), symptom.ID)
		}
	}
}

func TestWordsThatOnlyResembleAFactStateNone(t *testing.T) {
	for _, row := range []struct{ sentence, fact string }{
		{"No transactions can be committed since a broker went down", "no-transactions"},
		{"We are stuck although there are no transactions in progress", "no-transactions"},
		{"It is fast without transactions and hangs with them", "no-transactions"},
		{"Do I need an idempotent producer to stop duplicates?", "idempotent"},
		{"Нужно ли включить идемпотентность, чтобы не было дубликатов?", "idempotent"},
		{"We produce to cluster A, but the topic never appears in cluster B", "client"},
	} {
		assert.NotContains(t, FactsIn([]string{row.sentence}), row.fact, row.sentence)
	}
}
