package kafkacli_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWithoutAQuorumOnlyTheBrokersAnswer(t *testing.T) {
	s := simulate(t, "cluster brokers=3", "topic orders replicas=3", "quorum down", "wait 20s")
	assert.Equal(t, []string{"orders"}, s.must("kafka-topics --list").Output)
	assert.NotEmpty(t, s.must("kafka-configs --describe --topic orders").Output)
	for _, text := range []string{
		"kafka-topics --describe --topic orders",
		"kafka-topics --describe --under-replicated-partitions",
		"kafka-leader-election --election-type preferred --topic orders --partition 0",
	} {
		_, _, err := s.run(text)
		assert.ErrorContains(t, err, "the request times out", text)
	}
}
