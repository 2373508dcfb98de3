package symptom

import (
	"slices"
	"strings"

	"highwater/explain/delivery"
	"highwater/ops/kafkaconfig"
)

// consumerClient is how the answer for one client differs from that for an unknown one.
type consumerClient struct {
	// texts begins the keys of its own causes, which end in -commits and -start.
	texts string
	// lacks are the causes that are not true of it.
	lacks []string
}

// These causes presume something that not every client has.
var (
	ofOwnCommits = strings.Fields("manual-commit transaction-offsets")
	ofMembers    = strings.Fields(`shared-group separate-groups assignor joining first-polls
		cooperative unrelated-members static-member slow-poll two-timeouts slow-consumer`)
	ofGroupStart = strings.Fields("reset-only-once starts-at-end reset-tool no-commits commit-gone")
	ofJavaTimers = strings.Fields("two-timeouts slow-poll new-topics")

	librdkafkaConsumer = consumerClient{texts: "librdkafka", lacks: []string{"new-topics"}}
	notOfJobs          = slices.Concat(ofOwnCommits, ofMembers, ofGroupStart,
		[]string{"new-topics", "uneven-fetch"})
)

var consumerClients = map[string]consumerClient{
	kafkaconfig.JavaConsumer:    {texts: "java"},
	kafkaconfig.ConsoleConsumer: {texts: "console"},
	kafkaconfig.SpringConsumer:  {texts: "spring", lacks: []string{"manual-commit"}},
	kafkaconfig.ConnectConsumer: {texts: "connect", lacks: slices.Concat(ofOwnCommits,
		strings.Fields("auto-commit-early first-polls bad-record separate-groups"))},
	kafkaconfig.SparkConsumer: {texts: "spark", lacks: notOfJobs},
	kafkaconfig.FlinkConsumer: {texts: "flink", lacks: notOfJobs},
	kafkaconfig.StreamsConsumer: {texts: "streams", lacks: slices.Concat(ofOwnCommits,
		strings.Fields(`auto-commit-early assignor two-timeouts first-polls uneven-fetch
			commit-covers reset-only-once no-commits separate-groups bad-record`))},
	kafkaconfig.ZooKeeperConsumer: {texts: "zookeeper", lacks: slices.Concat(ofGroupStart,
		ofJavaTimers, strings.Fields(`old-commits no-coordinator offsets-replicas silent-wait
			session-limits bad-record cooperative
			first-polls static-member assigned isolation transaction-offsets open-transaction
			aborted-run hanging-transaction`))},
	delivery.KafkaPython: {texts: "python"},
	delivery.Librdkafka:  librdkafkaConsumer,
	delivery.DotNet:      librdkafkaConsumer,
	delivery.Sarama:      {texts: "sarama", lacks: ofJavaTimers},
	delivery.KafkaJS:     {texts: "kafkajs", lacks: []string{"two-timeouts", "new-topics"}},
	delivery.KafkaGo: {texts: "kafka-go",
		lacks: slices.Concat(ofJavaTimers, []string{"uneven-fetch"})},
}

// KnowsConsumer reports whether the form of a consumer offers a client.
func KnowsConsumer(client string) bool { return consumerClients[client].texts != "" }

func (s Stated) client() consumerClient { return consumerClients[s.values[delivery.Client]] }

// commits is the key of the text on when a known client commits.
func (s Stated) commits() string {
	if s.uses(kafkaconfig.SpringConsumer) && strings.HasPrefix(s.values[ackMode], "manual") {
		return "spring-manual"
	}
	return s.client().texts + "-commits"
}
