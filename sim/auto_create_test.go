package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// listedTopics names each user's topic of the last cluster, as NAME PARTITIONSxREPLICAS:RECORDS.
func listedTopics(w *world.World) string {
	var list []string
	c := &w.Clusters[len(w.Clusters)-1]
	for i, t := range c.Image().Topics {
		if t.Exists() && !t.Internal() {
			list = append(list, fmt.Sprintf("%s %dx%d:%d", t.Name, len(t.Parts),
				len(t.Parts[0].Replicas), c.LeaderReplica(int32(i), 0).Log.EndOffset))
		}
	}
	return strings.Join(list, ", ")
}

func TestAClientCreatesAMissingTopic(t *testing.T) {
	scenario.Check(t, "", listedTopics, []scenario.Row{
		{Rule: "a producer does", Want: "t 1x1:1",
			Commands: "cluster brokers=3; producer p; produce p t"},
		{Rule: "it has the brokers' defaults", Want: "t 2x3:1",
			Commands: "cluster brokers=3 num.partitions=2 default.replication.factor=3; " +
				"producer p; produce p t partition=0"},
		{Rule: "a member does", Commands: "cluster; consumer c t group=g", Want: "t 1x1:0"},
		{Rule: "so does a consumer with assign", Commands: "cluster; consume c t", Want: "t 1x1:0"},
		{Rule: "too few brokers for the default factor create nothing", Want: "",
			Commands: "cluster default.replication.factor=3; producer p; produce p t"},
		{Rule: "a send waits for a broker", Want: "t 1x1:1",
			Commands: "cluster; producer p; stop b1; send p t; wait 5s; start b1; wait 30s"},
		{Rule: "and for the quorum", Want: "t 1x1:1",
			Commands: "cluster; producer p; quorum down; send p t; wait 5s; quorum up; wait 30s"},
		{Rule: "a member waits too", Want: "t 1x1:0",
			Commands: "cluster; stop b1; consumer c t group=g; wait 5s; start b1; wait 30s"},
	})
}

func TestADeletedTopicComesBack(t *testing.T) {
	const written = "cluster brokers=3; topic t replicas=3; producer p; produce p t count=3; "
	scenario.Check(t, written, listedTopics, []scenario.Row{
		{Rule: "with the next record", Commands: "delete-topic t; produce p t", Want: "t 1x1:1"},
		{Rule: "with traffic", Want: "t 1x1:1",
			Commands: "traffic p t every=1m; wait 10s; delete-topic t; wait 1m"},
		{Rule: "not before an idle producer's refresh", Commands: "delete-topic t; wait 299s"},
		{Rule: "but with it", Commands: "delete-topic t; wait 301s", Want: "t 1x1:0"},
		{Rule: "unless an earlier refresh has found it unused",
			Commands: "wait 11m; delete-topic t; wait 1h"},
		{Rule: "the refreshes then count from its next send",
			Commands: "wait 14m; produce p t; delete-topic t; wait 299s"},
		{Rule: "or the producer has ended", Commands: "crash p; delete-topic t; wait 1h"},
		{Rule: "as soon as a member's fetch fails", Want: "t 1x1:0",
			Commands: "consumer c t group=g; wait 5s; delete-topic t; wait 1s"},
		{Rule: "unless that forbids it", Commands: "crash p; consumer c t group=g " +
			"allow.auto.create.topics=false; wait 5s; delete-topic t; wait 1h"},
	})
}

func TestMirrorMakerCreatesADeletedCopyWithItsNextRecord(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(),
		scenario.ByMaker+"delete-topic A.orders on=2; produce shop orders; wait 10s")
	assert.Equal(t, "orders 1x1:0, A.orders 1x1:1", listedTopics(w))
}

// The consumer creates the copy with one partition, so the task's first send to the other blocks.
func TestMirrorMakerCommitsOnlyAfterABlockedSend(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(), "cluster latency=100ms; topic t partitions=2; producer p; "+
		"produce p t partition=0; produce p t partition=1; cluster latency=100ms; "+
		"mirrormaker mm from=1 on=2 topics=(t) B.exactly.once.source.support=enabled; "+
		"wait 700ms; consumer d A.t on=2 group=g; wait 10s")
	copies := &w.Clusters[1]
	for part := range int32(2) {
		log := copies.LeaderReplica(copies.Image().TopicIndex("A.t"), part).Log
		assert.EqualValues(t, 2, log.LastStableOffset(), "a record and its marker")
	}
}

func TestACreationNamesTheClientThatHasAsked(t *testing.T) {
	r := sim.NewRun()
	events := mustRun(t, r, "cluster", "producer p", "produce p t")
	i := slices.IndexFunc(events, hasReason(why.TopicAutoCreated))
	require.GreaterOrEqual(t, i, 0)
	assert.Equal(t, "p", r.W.Name(events[i].Peer))
}
