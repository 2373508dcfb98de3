package sim_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/core/producer"
)

// sameValue takes 0.5 and 0.50 for one number.
func sameValue(kafka, ours string) bool {
	x, errOfKafka := strconv.ParseFloat(kafka, 64)
	y, errOfOurs := strconv.ParseFloat(ours, 64)
	return kafka == ours || errOfKafka == nil && errOfOurs == nil && x == y
}

// inEffect has a consumer's values whether they are set or not.
func inEffect(c consumer.Config) []any {
	return []any{c.Reset, c.AutoCommit, c.ReadCommitted, c.CommitInterval, c.MaxPollInterval,
		c.AllowsAutoCreate, c.Protocol(), c.SessionTimeout(), c.HeartbeatInterval(),
		c.MetadataMaxAge(), c.BatchLimit()}
}

// makerHasDefault is hasDefault for a line of mm2.properties. A replication factor that is set
// differs from its default in a small cluster, so it is compared in a large one.
func makerHasDefault(t *testing.T, key, value string) (isModelled, isSame bool) {
	lines := []mirrormaker.Property{{Key: key, Value: value}}
	if ignored, _ := mirrormaker.Ignored("A", "B", lines); ignored != nil {
		return false, false
	}
	set, err := mirrormaker.NewConfig("A", "B", lines)
	require.NoError(t, err)
	unset, err := mirrormaker.NewConfig("A", "B", nil)
	require.NoError(t, err)
	if strings.HasSuffix(key, "replication.factor") {
		return true, slices.Equal(replicasOf(&set), replicasOf(&unset))
	}
	return true, assert.ObjectsAreEqual(set, unset)
}

func replicasOf(c *mirrormaker.Config) (replicas []int32) {
	for _, factor := range append(c.StorageFactors(mirrormaker.Target),
		c.FactorOf(mirrormaker.Source, c.SyncsTopic()), c.FactorOf(mirrormaker.Target, "A.orders"),
		c.FactorOf(mirrormaker.Target, c.CheckpointsTopic())) {
		replicas = append(replicas, factor.In(7, 1))
	}
	return replicas
}

// hasDefault reports whether the simulator models a setting, and then whether it has a value.
func hasDefault(t *testing.T, owner, name, value string) (isModelled, isSame bool) {
	broker := metadata.DefaultConfig()
	switch owner {
	case "producer":
		ours, isModelled := producer.DefaultConfig().Get(name)
		return isModelled, sameValue(value, ours)
	case "topic":
		ours, isModelled := broker.Log.Get(name)
		return isModelled, sameValue(value, ours)
	case "admin":
		return name == "default.api.timeout.ms", value == fmt.Sprint(mirrormaker.StartTimeout.MS())
	case "connector":
		return makerHasDefault(t, name, value)
	case "worker":
		return makerHasDefault(t, "B."+name, value)
	case "consumer":
		set := consumer.DefaultConfig()
		if !consumer.Models(name) {
			return false, false
		}
		require.NoError(t, set.Set(name, value))
		return true, slices.Equal(inEffect(set), inEffect(consumer.DefaultConfig()))
	}
	if name == "offsets.retention.check.interval.ms" {
		first := broker.OffsetsCheckAfter(api.Start)
		period := api.Span(broker.OffsetsCheckAfter(first+1) - first)
		return true, value == strconv.FormatInt(period.MS(), 10)
	}
	if ours, isModelled := broker.Get(name); isModelled {
		return true, sameValue(value, ours)
	}
	topicKey := log.TopicKey(name)
	ours, isModelled := broker.Log.Get(topicKey)
	forTopics, _ := log.TopicValue(name, value)
	return isModelled, sameValue(forTopics, ours)
}

// tests/record/tools/Defaults.java has written the file.
func TestEveryModelledSettingHasKafkasDefault(t *testing.T) {
	modelled := map[string]int{}
	for _, text := range drillLines(t, "testdata/defaults.kafka-4.2.0.txt") {
		owner, setting, _ := strings.Cut(text, " ")
		name, value, _ := strings.Cut(setting, "=")
		if isModelled, isSame := hasDefault(t, owner, name, value); isModelled {
			modelled[owner]++
			assert.True(t, isSame, text)
		}
	}
	for _, owner := range []string{"broker", "topic", "producer", "consumer", "connector"} {
		assert.GreaterOrEqual(t, modelled[owner], 10, owner)
	}
	assert.Equal(t, 5, modelled["worker"])
	assert.Equal(t, 1, modelled["admin"])
}
