package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// internalPartitions lists them with their numbers of replicas, and then what each member has read.
func internalPartitions(w *world.World) string {
	var list []string
	for _, t := range w.Clusters[0].Image().Topics {
		for number, p := range t.Partitions() {
			if t.Internal() {
				list = append(list, fmt.Sprintf("%s-%d/%d x%d", t.Name, number, len(t.Parts),
					len(p.Replicas)))
			}
		}
	}
	for _, m := range w.Members {
		list = append(list, fmt.Sprint(m.Name, " read ", m.Records))
	}
	return strings.Join(list, ", ")
}

// Java's "a".hashCode() is 97, and that of "b" is 98.
func TestAnInternalTopicHasThePartitionsInUse(t *testing.T) {
	const written = "; topic t; producer p; produce p t; "
	const a, b = "consumer a t group=a auto.offset.reset=earliest; wait 10s; ",
		"consumer b t group=b auto.offset.reset=earliest; wait 10s; "
	scenario.Check(t, "", internalPartitions, []scenario.Row{
		{Rule: "each group hashes to one of 50", Commands: "cluster brokers=3" + written + a + b,
			Want: "__consumer_offsets-47/50 x3, __consumer_offsets-48/50 x3, a read 1, b read 1"},
		{Rule: "so does a transactional id", Want: "__transaction_state-47/50 x3",
			Commands: "cluster brokers=3; producer x transactional.id=a; txn x init"},
		{Rule: "a number that is set is created whole",
			Commands: "cluster offsets.topic.num.partitions=2" + written + a,
			Want:     "__consumer_offsets-0/2 x1, __consumer_offsets-1/2 x1, a read 1"},
		{Rule: "a small cluster takes what it can hold",
			Commands: "cluster brokers=2" + written + a,
			Want:     "__consumer_offsets-47/50 x2, a read 1"},
		{Rule: "a factor that is set is never lowered", Want: "a read 0",
			Commands: "cluster offsets.topic.replication.factor=2" + written + a},
		{Rule: "the group starts once the cluster has grown",
			Commands: "cluster offsets.topic.replication.factor=2" + written + a +
				"add-broker; wait 20s",
			Want: "__consumer_offsets-47/50 x2, a read 1"},
		{Rule: "a broker takes only its own groups with it, even one that starts later",
			Commands: "cluster brokers=3 offsets.topic.replication.factor=1" + written + a +
				"stop b2; " + b + "produce p t; wait 10s",
			Want: "__consumer_offsets-47/50 x1, __consumer_offsets-48/50 x1, a read 2, b read 0"},
		{Rule: "a new group needs no quorum",
			Commands: "cluster brokers=3" + written + a + "quorum down; " + b,
			Want:     "__consumer_offsets-47/50 x3, __consumer_offsets-48/50 x3, a read 1, b read 1"},
	})
}

func TestAClientIsToldWhyItHasNoCoordinator(t *testing.T) {
	for _, client := range []string{"consumer c t group=g", "producer p transactional.id=p"} {
		events := mustRun(t, sim.NewRun(), "cluster offsets.topic.replication.factor=2 "+
			"transaction.state.log.replication.factor=2", "topic t", client)
		assert.True(t, slices.ContainsFunc(events, hasReason(why.ConfigNeedsBrokers)), client)
	}
}
