package symptom

import (
	"maps"
	"slices"

	"highwater/explain/delivery"
	"highwater/ops/kafkaconfig"
)

const (
	offsetReset  = "auto.offset.reset"
	autoCommit   = "enable.auto.commit"
	ackMode      = "ack-mode" // Spring's
	isolation    = "isolation.level"
	pollInterval = "max.poll.interval.ms"
)

// Consumer is the empty form of a consumer, in any client.
var Consumer = Stated{kind: &statedKind{
	fields: []delivery.Field{
		{Name: delivery.Client, Choices: slices.Sorted(maps.Keys(consumerClients))},
		{Name: offsetReset, Choices: []string{"latest", "earliest", "none"}},
		{Name: autoCommit, Choices: switches},
		{Name: isolation, Choices: []string{"read_uncommitted", "read_committed"}},
		{Name: ackMode, Advanced: true, Choices: []string{"batch", "record", "manual",
			"manual_immediate", "time", "count", "count_time"}},
		{Name: pollInterval, Range: duration, Advanced: true},
		{Name: "max.poll.records", Range: count, Advanced: true},
		{Name: "session.timeout.ms", Range: duration, Advanced: true},
	},
	headline: (*list).resumption,
	symptoms: (*list).consumer,
	scene:    "#lesson=consumer-groups&at=uncommitted",
}}

// uses reports whether the consumer is one of some clients, where "" is an unknown one.
func (s Stated) uses(clients ...string) bool {
	return slices.Contains(clients, s.values[delivery.Client])
}

// isJob reports whether the consumer keeps its position in checkpoints of its own.
func (s Stated) isJob() bool { return s.uses(kafkaconfig.SparkConsumer, kafkaconfig.FlinkConsumer) }

func (s Stated) readsCommitted() bool { return s.values[isolation] == "read_committed" }

// mayReadCommitted also holds if that is the client's default, or the client is not known.
func (s Stated) mayReadCommitted() bool {
	return s.readsCommitted() || s.values[isolation] == "" && s.uses("", delivery.Librdkafka,
		delivery.DotNet, delivery.KafkaJS, kafkaconfig.StreamsConsumer)
}

func (s Stated) mayStartAtEnd() bool {
	return s.values[offsetReset] == "latest" || s.values[offsetReset] == "" &&
		!s.uses(kafkaconfig.StreamsConsumer, kafkaconfig.ConnectConsumer, delivery.KafkaGo)
}

func (l *list) resumption(s Stated) (key, decides string) {
	if s.isJob() {
		return "job-resumes", delivery.Client
	}
	return "resumes", ""
}

func (l *list) consumer(s Stated) {
	l.area = "area-consumer"
	l.lacks = s.client().lacks
	l.excludeIf(s.readsCommitted(), "isolation")
	l.position(s)
	l.silence(s)
	l.group(s)
	l.processing(s)
}

// position has the symptoms of reading from the wrong offset.
func (l *list) position(s Stated) {
	client := s.client().texts
	manual := s.values[autoCommit] == "false"
	automatic := s.values[autoCommit] == "true" ||
		!manual && !s.isJob() && !s.uses(kafkaconfig.SpringConsumer)
	mayBeSpring := manual && s.uses("", kafkaconfig.JavaConsumer)

	l.symptom("reread")
	l.addBy(autoCommit, manual, "manual-commit")
	l.addIf(client != "", s.commits())
	l.addIf(s.isJob(), client+"-start")
	l.addIf(automatic || !s.isJob(), "auto-commit-late")
	l.add("no-commits", "slow-poll", "separate-groups", "commit-gone", "bad-record")

	l.alsoExplains("duplicates")
	l.add("read-again")

	l.symptom("lost")
	l.addIf(len(s.values) == 0, "commit-covers") // it needs no particular setting or client
	l.addIf(s.mayStartAtEnd(), "starts-at-end")
	l.addIf(automatic, "auto-commit-early")
	l.addIf(s.isJob() || s.uses(kafkaconfig.ZooKeeperConsumer), client+"-start")
	l.addIf(s.uses(kafkaconfig.JavaConsumer), s.commits())
	l.add("commit-covers", "shared-group", "commit-gone", "offset-gaps")

	l.symptom("wrong-start")
	l.add("reset-only-once")
	l.addIf(s.mayStartAtEnd(), "starts-at-end")
	l.addIf(client != "", client+"-start")
	l.addIf(client == "", "seek")
	l.add("reset-tool", "commit-gone")

	l.symptom("not-redelivered")
	l.add("commit-covers")
	l.addIf(s.uses(kafkaconfig.SpringConsumer), "spring-errors")
	l.addIf(client != "", s.commits())
	l.add("retry-topic")
	l.addIf(manual && s.mayStartAtEnd(), "starts-at-end")
	l.addIf(mayBeSpring, "framework-commits")
	l.addIf(automatic, "auto-commit-early")
}

// silence has the symptom of reading nothing.
func (l *list) silence(s Stated) {
	l.symptom("nothing-read")
	l.addIf(s.readsCommitted(), "open-transaction", "aborted-run", "hanging-transaction")
	l.addIf(s.mayStartAtEnd(), "starts-at-end")
	l.addIf(!s.mayStartAtEnd(), "reset-only-once")
	l.addIf(s.isJob() || s.uses(kafkaconfig.ConsoleConsumer, kafkaconfig.ZooKeeperConsumer,
		kafkaconfig.StreamsConsumer), s.client().texts+"-start")
	l.add("first-polls", "shared-group", "no-coordinator", "silent-wait", "slow-poll")
	l.addBy(isolation, s.mayReadCommitted(),
		"open-transaction", "aborted-run", "hanging-transaction")
	l.add("watermark-held", "new-topics")
	l.addIf(s.uses(kafkaconfig.SpringConsumer), "spring-listener")
}

// group has the symptoms of sharing partitions.
func (l *list) group(s Stated) {
	client := s.client().texts

	l.symptom("idle-members")
	l.addIf(s.uses(kafkaconfig.FlinkConsumer), "flink-commits")
	l.add("shared-group", "separate-groups", "keys-decide", "assignor")
	l.addIf(s.uses(kafkaconfig.SpringConsumer), "spring-concurrency")

	l.symptom("rebalances")
	l.add("slow-poll", "two-timeouts", "session-limits", "joining", "unrelated-members",
		"cooperative", "static-member")

	l.symptom("lag-stays")
	l.addBy(isolation, s.readsCommitted(), "offset-gaps", "open-transaction")
	l.add("group-listing", "offset-gaps")
	l.addIf(client != "", s.commits())
	l.addIf(s.values[autoCommit] == "false", "manual-commit")
	l.add("assigned", "old-commits", "commit-behind-start")

	l.symptom("outage")
	l.add("offsets-replicas", "default-replicas", "last-in-sync", "existing-topics", "quorum",
		"silent-wait")
}

func (l *list) processing(s Stated) {
	isSpring := s.uses(kafkaconfig.SpringConsumer)

	l.symptom("slow-read")
	l.addIf(s.isJob(), "job-rate")
	l.add("slow-consumer", "fetch-size")
	l.addIf(isSpring, "spring-concurrency")
	l.add("joining", "new-topics")

	l.symptom("order")
	l.add("partition-order", "uneven-fetch", "worker-order")

	l.symptom("transaction")
	l.addIf(!s.readsCommitted(), "isolation")
	l.add("transaction-offsets", "offset-gaps", "open-transaction", "transaction-log",
		"hanging-transaction")
	l.addIf(isSpring, "spring-transaction")

	l.alsoExplains("counts")
	l.add("offset-gaps")

	l.symptom("ignored")
	l.addIf(isSpring, "spring-properties")
	l.addIf(s.uses(kafkaconfig.StreamsConsumer), "streams-commits")
	l.add("reset-only-once", "client-settings", "fetch-size", "session-limits")
}
