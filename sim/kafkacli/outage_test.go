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

// The follower takes over with a high watermark of 0, and is below min.insync.replicas.
func TestToolsTimeOutWhileANewLeaderHasNoLatestOffset(t *testing.T) {
	s := simulate(t, "cluster brokers=3", "topic t assignment=(b1:b2) min.insync.replicas=2",
		"topic __consumer_offsets assignment=(b3) cleanup.policy=compact",
		"reset-offsets g t to=0", "producer p", "produce p t count=3", "kill b1", "wait 15s")
	const reset = "kafka-consumer-groups --reset-offsets --group g --topic t "
	s.must(reset + "--to-earliest")
	for _, text := range []string{reset + "--to-latest", reset + "--to-offset 1",
		"kafka-consumer-groups --describe --group g"} {
		_, _, err := s.run(text)
		assert.ErrorContains(t, err, "OFFSET_NOT_AVAILABLE", text)
	}
}
