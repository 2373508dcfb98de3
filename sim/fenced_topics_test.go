package sim_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/sim"
	"highwater/tests/support/scenario"
)

func TestATopicNeedsALeaderForEachPartition(t *testing.T) {
	run := sim.NewRun()
	scenario.Play(t, run, "cluster brokers=2; kill b2; wait 20s; topic led assignment=(b2:b1)")
	_, err := begin(run, "topic orders assignment=(b1, b2)")
	assert.ErrorContains(t, err, "INVALID_REPLICA_ASSIGNMENT")

	scenario.Play(t, run, "kill b1; wait 20s")
	_, err = begin(run, "topic orders")
	assert.ErrorContains(t, err, "INVALID_REPLICATION_FACTOR")
	scenario.Play(t, run, "start b1; topic orders")
}

func TestATopicThatIsNeededDuringAnOutageGetsItsLeaderAfterIt(t *testing.T) {
	const outage = "cluster brokers=1 mirror.version=1; cluster brokers=2 mirror.version=1; " +
		"topic orders; topic own on=2; kill 2b1; kill 2b2; wait 20s; "
	const mirrors = "mirror m start from=1 on=2 topics=(orders)"
	for topic, command := range map[string]string{
		metadata.ConsumerOffsets:  "consumer c own group=g on=2",
		metadata.TransactionState: "producer p transactional.id=t on=2",
		mirror.Topic:              mirrors,
		"orders":                  mirrors,
	} {
		w := scenario.Play(t, sim.NewRun(), outage+command+"; start 2b1; start 2b2; wait 1min")
		c := &w.Clusters[1]
		index := c.Image().TopicIndex(topic)
		p := c.Partition(index, c.Image().Topics[index].FirstPartition())
		assert.NotZero(t, p.Leader, topic)
		assert.ElementsMatch(t, p.Replicas, p.ISR, topic)
	}
}
