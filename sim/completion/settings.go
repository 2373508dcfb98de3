package completion

import (
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/core/producer"
	"highwater/sim"
)

// consumerSettings are the names that a consumer's Config.Set reads, which has no table of them. A
// test compares this list with the simulator.
var consumerSettings = []string{"auto.offset.reset", "isolation.level", "enable.auto.commit",
	"auto.commit.interval.ms", "max.poll.interval.ms", "max.poll.records", "group.protocol",
	"group.instance.id", "session.timeout.ms", "heartbeat.interval.ms",
	"partition.assignment.strategy", "metadata.max.age.ms", "allow.auto.create.topics"}

// settings returns the names of Kafka's settings that the simulator reads in a command.
func settings(command []string, names Names) []string {
	switch command[0] {
	case "cluster":
		return brokerSettings()
	case "configure":
		return only(brokerSettings(), metadata.Dynamic)
	case "topic", "alter":
		return topicSettings()
	case "producer":
		return sorted(producer.SettingNames())
	case "consumer", "restart-group":
		return consumerSettings
	case "mirror":
		return metadata.MirrorSettings()
	case "mirrormaker":
		return makerSettings()
	case "restart":
		if len(command) > 1 && slices.Contains(names.Producers, command[1]) {
			return sorted(producer.SettingNames())
		} else if len(command) > 1 && slices.Contains(names.Members, command[1]) {
			return consumerSettings
		}
	}
	return nil
}

func sorted(names []string) []string { return slices.Sorted(slices.Values(names)) }

func only(names []string, keep func(string) bool) []string {
	return sorted(slices.DeleteFunc(names, func(name string) bool { return !keep(name) }))
}

func topicSettings() []string { return only(slices.Clone(log.Keys()), sim.ModelsTopicConfig) }

// brokerSettings has a default for topics only if a topic's own setting has an effect.
func brokerSettings() []string {
	ofTopics := topicSettings()
	return only(metadata.Names(), func(name string) bool {
		return log.TopicKey(name) == "" || slices.Contains(ofTopics, log.TopicKey(name))
	})
}

// makerSettings leaves out the names that begin with a cluster's alias, which the line chooses.
func makerSettings() []string {
	const alias = "*"
	_, names := mirrormaker.Ignored(alias, alias, nil)
	return only(names, func(name string) bool { return !strings.HasPrefix(name, alias) })
}
