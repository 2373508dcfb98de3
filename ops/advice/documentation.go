package advice

import "highwater/viz/form"

// kafkaManual is the manual of Release.
const kafkaManual = "https://kafka.apache.org/42/"

const kafkaWiki = "https://cwiki.apache.org/confluence/display/KAFKA/"

// documentation is keyed by the NAME in {docs-NAME}.
var documentation = map[string]form.Link{
	"kafka":   {Label: "Apache Kafka", URL: "https://kafka.apache.org/documentation/"},
	"kraft":   {Label: "KRaft", URL: kafkaManual + "operations/kraft/"},
	"connect": {Label: "Kafka Connect", URL: kafkaManual + "kafka-connect/user-guide/"},
	"streams": {Label: "Kafka Streams",
		URL: kafkaManual + "streams/developer-guide/app-reset-tool"},
	"mirrormaker": {Label: "MirrorMaker 2",
		URL: kafkaManual + "operations/geo-replication-cross-cluster-data-mirroring/"},
	"tiered-storage": {Label: "Kafka Tiered Storage",
		URL: kafkaManual + "operations/tiered-storage/"},
	"operations": {Label: "Basic Kafka Operations",
		URL: kafkaManual + "operations/basic-kafka-operations/"},
	"elr": {Label: "Eligible Leader Replicas",
		URL: kafkaManual + "operations/eligible-leader-replicas/"},
	"hardware":       {Label: "Hardware and OS", URL: kafkaManual + "operations/hardware-and-os/"},
	"topic-configs":  {Label: "Topic Configs", URL: kafkaManual + "configuration/topic-configs/"},
	"broker-configs": {Label: "Broker Configs", URL: kafkaManual + "configuration/broker-configs/"},
	"log":            {Label: "Log Implementation", URL: kafkaManual + "implementation/log/"},
	"delete-records": {Label: "KIP-107",
		URL: kafkaWiki + "KIP-107%3A+Add+deleteRecordsBefore%28%29+API+in+AdminClient"},
	"hanging-transactions": {Label: "KIP-664",
		URL: kafkaWiki + "KIP-664%3A+Provide+tooling+to+detect+and+abort+hanging+transactions"},
	"flink": {Label: "Apache Flink", URL: "https://nightlies.apache.org/flink/" +
		"flink-docs-stable/docs/connectors/datastream/kafka/"},
	"spark": {Label: "Apache Spark", URL: "https://spark.apache.org/docs/latest/" +
		"streaming/structured-streaming-kafka-integration.html"},
	"debezium": {Label: "Debezium",
		URL: "https://debezium.io/documentation/reference/stable/index.html"},
}
