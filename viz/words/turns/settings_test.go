package turns_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/i18n"
	"highwater/viz/words/turns"
)

func TestTheTableTellsWhatNoLineHasAskedFor(t *testing.T) {
	const start = "cluster; topic orders; producer p; "
	for commands, want := range map[string]string{
		start + "produce p ordres": "a broker created it when p asked for it. " +
			"There is a topic with a similar name: orders.",
		start + "delete-topic orders; produce p orders": "came back, empty, because p asked",
		start + "traffic p orders; jump 1m":             "jump suspended the traffic",
		"cluster offsets.topic.replication.factor=3; topic t; producer p; produce p t; " +
			"consumer c t group=g": "Kafka cannot create that internal topic",
	} {
		r, steps := history(t, commands)
		assert.Contains(t, oneLine(turns.Tell(texts(t), i18n.EN, r, steps, nil).Lines()), want)
	}
}
