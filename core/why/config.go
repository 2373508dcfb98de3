package why

// Reasons to warn about a setting that was accepted.
const (
	// ConfigBrokerOnly is a broker setting given to a topic.
	ConfigBrokerOnly Why = configBase + iota
	// ConfigIgnored is a valid setting that the simulator does not model.
	ConfigIgnored
	// ConfigAboveInt is a value that does not fit Kafka's type INT.
	ConfigAboveInt
	// ConfigFetchWait is a fetch wait above the socket timeout or the maximum lag.
	ConfigFetchWait
	// ConfigSmallBuffer is a deduplication buffer below 1 MiB per cleaner thread.
	ConfigSmallBuffer
	// ConfigTooNew is a feature level that the cluster's version lacks.
	ConfigTooNew
	// ConfigLibrdkafka is a setting of librdkafka that the Java client has no name for.
	ConfigLibrdkafka
	// ConfigNeedsAlias is a setting that MirrorMaker 2 reads only behind a cluster's alias.
	ConfigNeedsAlias
	// ConfigNoGroup is a group.id for MirrorMaker 2, which keeps its position in no consumer group.
	ConfigNoGroup
	// ConfigNeedsBrokers is a replication factor of an internal topic above the number of brokers.
	ConfigNeedsBrokers
	// TopicAutoCreated is auto.create.topics.enable: a client has asked for a missing topic.
	TopicAutoCreated
)

var configKeys = [...]string{
	"config-broker-only",
	"config-ignored",
	"config-above-int",
	"config-fetch-wait",
	"config-small-buffer",
	"config-too-new",
	"config-librdkafka",
	"config-needs-alias",
	"config-no-group",
	"config-needs-brokers",
	"auto-created",
}
