package kafkacli_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAResetGoesOnPastAnActiveGroup(t *testing.T) {
	s := simulate(t, "cluster", "topic t", "producer app", "produce app t count=3",
		"consumer c1 t group=active", "wait 10s", "reset-offsets idle t to=3")
	plan := s.must("kafka-consumer-groups --reset-offsets --all-groups --topic t --to-earliest " +
		"--execute")
	assert.Equal(t, []string{"reset-offsets idle t partition=0 to=0"}, plan.Commands)
	assert.Contains(t, strings.Join(plan.Output, "\n"), "Error: Assignments can only be reset if "+
		"the group 'active' is inactive, but the current state is Stable.")
}

func TestGroupsAreListedFromEveryPartitionOfTheOffsetsTopic(t *testing.T) {
	s := simulate(t, "cluster", "topic t", "reset-offsets billing t to=0",
		"reset-offsets mail t to=0")
	assert.Equal(t, []string{"billing", "mail"}, s.must("kafka-consumer-groups --list").Output)
}

// The leader has five records, of which the first two are replicated.
func TestAResetStopsAtTheHighWatermark(t *testing.T) {
	s := simulate(t, "cluster brokers=2", "topic t replicas=2", "producer app acks=1",
		"produce app t count=2", "wait 2s", "suspend b2", "produce app t count=3")
	for option, want := range map[string]string{"--to-latest": "2", "--to-current": "2",
		"--to-offset 4": "2", "--to-offset 1": "1", "--to-earliest": "0"} {
		plan := s.must("kafka-consumer-groups --reset-offsets --group g --topic t " + option)
		assert.Equal(t, []string{"g", "t", "0", want},
			strings.Fields(plan.Output[len(plan.Output)-1]), option)
	}
}
