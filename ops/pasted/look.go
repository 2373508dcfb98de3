package pasted

// What to look at next. Kafka's tools are meant as they are called in 4.2; DIR is a directory of
// log.dirs on the broker.
const (
	lookTopic  = "kafka-topics.sh --bootstrap-server HOST:9092 --describe --topic {topic=TOPIC}"
	lookMinISR = "kafka-topics.sh --bootstrap-server HOST:9092 --describe " +
		"--under-min-isr-partitions"
	lookSettings = "kafka-configs.sh --bootstrap-server HOST:9092 --describe --all " +
		"--topic {topic=TOPIC}"
	lookBrokerSettings = "kafka-configs.sh --bootstrap-server HOST:9092 --describe --all " +
		"--broker BROKER_ID"
	lookProducers = "kafka-transactions.sh --bootstrap-server HOST:9092 describe-producers " +
		"--topic {topic=TOPIC} --partition {partition=PARTITION}"
	lookTransaction = "kafka-transactions.sh --bootstrap-server HOST:9092 describe " +
		"--transactional-id {id=ID}"
	lookHanging = "kafka-transactions.sh --bootstrap-server HOST:9092 find-hanging " +
		"--broker-id {node=BROKER_ID}"
	lookOffsets = "kafka-get-offsets.sh --bootstrap-server HOST:9092 --topic {topic=TOPIC}"
	lookGroup   = "kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP"
	lookQuorum  = "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --status"
	lookBrokers = "kafka-broker-api-versions.sh --bootstrap-server HOST:9092"
	lookDirs    = "kafka-log-dirs.sh --bootstrap-server HOST:9092 --describe"
	lookSpace   = "df -h DIR"
	lookLimits  = "cat /proc/PID/limits /proc/sys/vm/max_map_count"
	lookRights  = "kafka-acls.sh --bootstrap-server HOST:9092 --list --topic {topic=TOPIC} " +
		"--resource-pattern-type match"
	lookOffsetsTopic = describeTopic + "__consumer_offsets"
	lookFiles        = "highwater inspect DIR/{tp=TOPIC-0}"
	lookCleaner      = "highwater why DIR/{tp=TOPIC-0}"
	lookReplica      = "highwater compare BROKER1/{tp=TOPIC-0} BROKER2/{tp=TOPIC-0}"
)
