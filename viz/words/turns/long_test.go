//go:build full

package turns_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/i18n"
	"highwater/viz/words/turns"
)

func TestAHistoryThatIsTooLongIsToldInPart(t *testing.T) {
	const restart = "; produce p t records=(k=1); kill b1; wait 15s; start b1; wait 15s"
	r, steps := history(t, "cluster brokers=3; topic t replicas=3; producer p"+
		strings.Repeat(restart, 600)+"; produce p t records=(last=1); wait 1s")
	said := oneLine(turns.Tell(texts(t), i18n.EN, r, steps, nil).Lines())
	told, table, _ := strings.Cut(said, "What became of each record")
	assert.Contains(t, told, "the steps show only what happened up to")
	assert.NotContains(t, told, "last=1")
	assert.Contains(t, table, "last=1")

	steps.Follow = "last"
	said = oneLine(turns.Tell(texts(t), i18n.EN, r, steps, nil).Lines())
	assert.Contains(t, said, "appends last=1 from the retry, at offset 600")
	assert.Contains(t, said, "the steps begin when this record is sent")
	assert.NotContains(t, said, "the steps show only")
}
