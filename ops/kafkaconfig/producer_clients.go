package kafkaconfig

import (
	"regexp"

	"highwater/explain/delivery"
)

var (
	javaSigns = regexp.MustCompile(`org\.apache\.kafka\.|ProducerConfig(\.[A-Z_]{4}| values)|` +
		`KafkaProducer<|(?i)\bspring[._:]`)
	producerSigns = regexp.MustCompile(`(?i)producer|acks|linger|idempoten|queue\.buffering|` +
		`message\.?(send|timeout)|Writer(Config)?\{|max_send_retries`)
)

type clientSign struct {
	client string
	sign   *regexp.Regexp
}

// clientSigns are the keys and calls that the Java client does not have.
var clientSigns = []clientSign{
	{delivery.Sarama, regexp.MustCompile(`\b[Ss]arama\b|` +
		`\bProducer\.(RequiredAcks|Retry\.|Idempotent|Return\.)|\bNet\.MaxOpenRequests`)},
	{delivery.Scala, regexp.MustCompile(`kafka\.serializer\.\w+Encoder|\bproducer\.type\W+a?sync`)},
	{delivery.KafkaGo, regexp.MustCompile(
		`kafka\.(Writer(Config)?\{|ReaderConfig|Require(All|One|None))`)},
	{delivery.RubyKafka, regexp.MustCompile(`@type kafka(2|_buffered)|\bmax_send_retries |` +
		`Kafka\.new\b|\.async_producer|\brequired_acks:? +:all`)},
	{delivery.DotNet, regexp.MustCompile(`\bAcks\.(All|Leader|None)\b|\b(BootstrapServers|` +
		`EnableIdempotence|MessageSendMaxRetries|MessageTimeoutMs|LingerMs)"?\s*[=:]|` +
		`Dictionary<string, ?(object|string)>|\bProduceAsync\(|\bAutoOffsetReset\.[EL][a-z]`)},
	{delivery.KafkaJS, regexp.MustCompile(`["']kafkajs["']|\.(producer|consumer)\(\s*\{|` +
		`\b(maxInFlightRequests|initialRetryTime|allowAutoTopicCreation)"?\s*:`)},
	{delivery.Librdkafka, regexp.MustCompile(
		`(\b(queue\.buffering\.max\.\w+|message\.timeout\.ms|` +
			`message\.send\.max\.retries|request\.required\.acks|metadata\.broker\.list|` +
			`batch\.num\.messages|max\.in\.flight|sasl\.(mechanisms|username)|` +
			`ssl\.ca\.location|enable\.gapless\.guarantee)["']?\s*[=:,])|confluent_kafka|` +
			`kafka\.ConfigMap|\bProducer\(\s*\{\s*["']\w+\.|'bootstrap\.servers'\s*(:|=>)|` +
			`(^|[^.])compression\.codec["']?\s*[=:,]|` +
			`rd_kafka_conf|socket\.keepalive\.enable|(?i:rdkafka)|ClientConfig::new|` +
			`api\.version\.request|default\.topic\.config|\bdr_(msg_)?cb\b|` +
			`statistics\.interval\.ms`)},
	{delivery.KafkaPython, regexp.MustCompile(`\b(bootstrap_servers|linger_ms|value_serializer|` +
		`enable_idempotence|max_in_flight_requests_per_connection|request_timeout_ms|` +
		`retry_backoff_ms)["']?\s*(:|=[^>])|KafkaProducer\(\s*\w+=|from kafka import`)},
	{delivery.Other, regexp.MustCompile(`\b(HighLevel)?Producer\(\s*(\{|conf|client)|` +
		`producer\.send\(\{|(\bidempotent|[rR]equired?_?[aA]cks)"?\s*[=:]|` +
		`\bkgo\.|get_(sync_)?producer`)},
}

// otherClient names the client whose producer a text configures, unless that may be Java's.
func otherClient(text string) string {
	if javaSigns.MatchString(text) || !producerSigns.MatchString(text) {
		return ""
	}
	return firstClient(clientSigns, text)
}

func firstClient(signs []clientSign, text string) string {
	for _, c := range signs {
		if c.sign.MatchString(text) {
			return c.client
		}
	}
	return ""
}

// sharedSettings mean the same in every client that has them.
var sharedSettings = []string{delivery.Acks, delivery.Idempotence, delivery.Retries,
	delivery.InFlight, delivery.DeliveryTimeout, delivery.RequestTimeout, delivery.Backoff,
	delivery.Linger, keyTransactionalID}
