package kafkaconfig

import (
	"regexp"
	"slices"
)

// The consumers that ConsumerClient tells apart, besides the clients that a producer can have.
const (
	JavaConsumer      = "Java"
	SpringConsumer    = "Spring"
	StreamsConsumer   = "Streams"
	ConnectConsumer   = "Connect"
	SparkConsumer     = "Spark"
	FlinkConsumer     = "Flink"
	ConsoleConsumer   = "kafka-console-consumer"
	ZooKeeperConsumer = "ZooKeeper"
)

const sinkClass = `connector\.class\W+[\w.]*Sink`

// consumerSign matches a setting, a call or a command that only a consumer has.
var consumerSign = regexp.MustCompile(`(?im)ConsumerConfig|config\.Consumer\.|CURRENT-OFFSET\s|` +
	`@(Kafka|Stream)Listener\b|KafkaConsumer\d*[(<\[]|ConsumerBuilder<|kafka\.ReaderConfig|` +
	`consumer\.(subscribe|assign|poll|seek\w*|commit\w*)\(|KafkaUtils\.create|StreamsConfig\.|` +
	sinkClass + `|ConsumerOffsetChecker|\sOffset\s+logSize\s|LOG.END.OFFSET,?\s+LAG|` +
	`kafka-(console-consumer|consumer-groups|consumer-offset-checker)\S*[\s\\]+-|` +
	`(group.?id|auto.?offset.?reset|max.?poll.?(records|interval.?ms)|enable.?auto.?commit|` +
	`isolation.?level|(key|value).?deserializer|(^|[^._])fetch.m(in|ax).bytes|startingOffsets|` +
	`auto.?commit.?(interval(.?ms)?|offset)|max.partition.fetch.bytes|ack.?mode|` +
	`listener.concurrency|consumer_group|bindings\.[\w-]+\.group|fetch.message.max.bytes|` +
	`processing.guarantee|partition.assignment.strategy)(_CONFIG)?["' \t]*[=:,]`)

// frameworkSigns come before clientSigns: a framework decides when its client commits.
var frameworkSigns = []clientSign{
	{ConnectConsumer, regexp.MustCompile(sinkClass)},
	{SparkConsumer, regexp.MustCompile(`KafkaUtils\s*\.create|\breadStream\b|startingOffsets|` +
		`\bkafkaParams\b`)},
	{FlinkConsumer, regexp.MustCompile(`FlinkKafkaConsumer|OffsetsInitializer|scan\.startup\.`)},
	{StreamsConsumer, regexp.MustCompile(`StreamsConfig|StreamsBuilder|processing\.guarantee`)},
	{SpringConsumer, regexp.MustCompile(`(?i)\bspring[._:]|@(Kafka|Stream)Listener|` +
		`ListenerContainer|DefaultKafkaConsumerFactory|\back-?mode\b`)},
	{ZooKeeperConsumer, regexp.MustCompile(`ConsumerConnector|createMessageStreams|` +
		`put\("zookeeper\.connect"`)},
	{JavaConsumer, regexp.MustCompile(`ConsumerConfig(\.[A-Z_]{4}| values)|` +
		`new KafkaConsumer[<\[]|org\.apache\.kafka\.common\.serialization`)},
}

// consoleSign comes last: people check any other consumer against this one.
var consoleSign = clientSign{ConsoleConsumer, regexp.MustCompile(`kafka-console-consumer`)}

// ConsumerClient reports whether a text configures a consumer, and names its client if it shows.
func (t *Text) ConsumerClient() (client string, isConsumer bool) {
	signs := slices.Concat(frameworkSigns, clientSigns, []clientSign{consoleSign})
	return firstClient(signs, t.plain), t.Matches(consumerSign)
}
