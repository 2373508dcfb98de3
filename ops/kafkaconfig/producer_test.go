package kafkaconfig

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/delivery"
)

func parseProducer(t *testing.T, text string) (p *Producer, settings string) {
	t.Helper()
	p, err := scan(t, text).Producer()
	require.NoError(t, err, text)
	for _, e := range p.Entries {
		settings += " " + e.Name + "=" + e.Text
	}
	return p, strings.TrimSpace(settings)
}

// oneProducer has the same three settings in each form, beside secrets and other clients' values.
var oneProducer = map[string]string{
	"properties": `bootstrap.servers=secret.example.com:9092
secret.example.com:9093
client.id=secret
sasl.jaas.config=PlainLoginModule required \
  retries=9 password="secret";
acks = 1 # not acks=all
retries:5
request.timeout.ms 60000`,
	"one line": "acks=1, retries=5, request.timeout.ms=60000",
	"prefixed": "request.timeout.ms=1\nproducer.override.acks=1\nproducer.acks=0\n" +
		"producer.retries=5\nproducer.request.timeout.ms=60000\nconsumer.request.timeout.ms=2",
	"Spring properties": `spring.kafka.producer.acks=1
spring.kafka.producer.retries=${SECRET:5}
spring.kafka.producer.properties[request.timeout.ms]=60000
spring.kafka.properties.request.timeout.ms=1
spring.kafka.consumer.properties.retry.backoff.ms=2`,
	"Spring YAML in prose": `This is what we have, and it loses data:
spring:
  datasource: {password: secret, retries: 9}
  kafka:
    properties:
      request:
        timeout.ms: 60000
    producer:
      acks: "1"
      retries: 5
    consumer:
      properties:
        "[request.timeout.ms]": 2
Why is that?`,
	"Compose": `services:
  secret:
    healthcheck: {retries: 9}
    environment:
      - SPRING_KAFKA_PRODUCER_ACKS=1
      - SPRING_KAFKA_PRODUCER_RETRIES=5
      - SPRING_KAFKA_PRODUCER_PROPERTIES_REQUEST_TIMEOUT_MS=60000`,
	"log": "12:00:01 INFO [secret] ProducerConfig values: \n\tacks = 1\n\tretries = 5\n" +
		"\trequest.timeout.ms = 60000\n\ttransactional.id = null\n" +
		"12:00:02 INFO AdminClientConfig values: \n\tretries = 9",
	"Java": `props.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, "ssl://secret:9092");
props.put(ProducerConfig.ACKS_CONFIG, "1"); // props.put("acks", "0");
props.setProperty("retries", Integer.toString(5));
/*
props.put("retries", 9);
*/
props.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
    60 * 1_000);
props.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, 2);`,
	"Kotlin": `mapOf(ACKS_CONFIG to "1", RETRIES_CONFIG to 5, REQUEST_TIMEOUT_MS_CONFIG to 60000)`,
	"JSON":   `{"acks": "1", "retries": 5, "request.timeout.ms": 60000, "secret.key": "secret"}`,
	"command": "kafka-producer-perf-test.sh --topic secret \\\n" +
		"  --producer-props acks=1 retries=5 request.timeout.ms=60000",
}

func TestAProducerReadsTheSameInEveryFormAndKeepsNoSecret(t *testing.T) {
	for name, text := range oneProducer {
		plain, settings := parseProducer(t, text)
		assert.Equal(t, "acks=1 retries=5 request.timeout.ms=60000", settings, name)
		assert.NotContains(t, strings.ToLower(fmt.Sprint(plain)), "secret", name)
		assert.Empty(t, plain.Conflicts, name)
		saved, _ := parseProducer(t,
			strings.ReplaceAll("\ufeff# message.timeout.ms=1\n"+text+"\n#acks=0\n", "\n", "\r\n"))
		assert.Equal(t, plain, saved, name)
	}
}

func TestAProducersDoubtfulSettingsAreNamed(t *testing.T) {
	p, settings := parseProducer(t, `spring.kafka.producer:
  transaction-id-prefix: secret
  client-id: secret
  acks: secret
  batchSize: 32KB
  retries: ${RETRIES:3}
  enable-idempotence: false
  properties: {linger-ms: 9, delivery.timout.ms: 9, max.block.ms: 1}
---
spring.kafka.producer.properties.max.block.ms: 2`)
	assert.Equal(t, "retries=3 max.block.ms=2 batch.size=32768 transactional=true", settings)
	assert.Equal(t, &Producer{Others: []string{"client.id"},
		Selection: Selection{Entries: p.Entries, Unread: []string{"acks"},
			Fallbacks: []string{"retries"}, Conflicts: []string{"max.block.ms"}},
		Ignored: []string{"delivery.timeout.ms", "enable.idempotence", "linger.ms"}}, p)
}

func TestAProducersLogTellsItsRelease(t *testing.T) {
	const dump = "ProducerConfig values:\nacks = 1\nmetadata.max.age.ms = 1\nvalue.serializer = X\n"
	for more, want := range map[string]string{
		"":                             "client=Java-1.0-2.0 acks=1",
		"enable.idempotence = true":    "client=Java-1.0-2.0 enable.idempotence=true",
		"delivery.timeout.ms = 120000": "client=Java-2.1-2.8 acks=1",
		"INFO Kafka version: 3.8.1":    "client=Java-3.7-3.9 acks=1",
	} {
		_, settings := parseProducer(t, dump+more)
		assert.Equal(t, want, settings)
	}
}

func TestAnotherClientsProducerIsNotTakenForJavas(t *testing.T) {
	for text, client := range map[string]string{
		"new Producer(client, { requireAcks: 1 })": delivery.Other + " acks=1",
		"acks=all\nmessage.timeout.ms=300000": delivery.Librdkafka +
			" acks=all delivery.timeout.ms=300000",
		"p = Producer({'bootstrap.servers': 'a', 'acks': 1})": delivery.Librdkafka +
			" acks=1",
		"KafkaProducer(bootstrap_servers='a', acks='all')": delivery.KafkaPython +
			" acks=all",
		"config.Producer.RequiredAcks = sarama.WaitForAll": delivery.Sarama +
			" acks=all",
		"kafka.producer({ idempotent: true })": delivery.KafkaJS +
			" enable.idempotence=true",
		"new ProducerConfig { Acks = Acks.All, LingerMs = 5 };": delivery.DotNet +
			" acks=all linger.ms=5",
	} {
		_, settings := parseProducer(t, text)
		assert.Equal(t, "client="+client, settings)
	}
}

func TestAProducersSettingsArePickedOutOfProse(t *testing.T) {
	p, settings := parseProducer(t, "We send with `acks=1` and `retries=3`, and lose orders.")
	assert.Equal(t, "acks=1 retries=3", settings)
	assert.Equal(t, []string{"acks", "retries"}, p.Picked)
}

func TestOtherTextsAreNoProducer(t *testing.T) {
	for _, text := range []string{"", "acks", "retries make duplicates",
		"compression.type=lz4\nretention.ms=1", "group.id=a\nrequest.timeout.ms=1",
		"producer.id.expiration.ms=1\noffsets.commit.required.acks=-1",
		"services:\n  kafka:\n    healthcheck:\n      retries: 3",
		"KafkaConsumer(bootstrap_servers='a')", "KafkaConfig values:\n\tretries = 1",
		"We use retries=3 here", "lingr.ms=1", "cache.linger.ms=1", "other:\n  a: *b"} {
		_, err := scan(t, text).Producer()
		assert.ErrorIs(t, err, ErrNoProducer, text)
	}
	for _, text := range []string{"producer:\n  acks: *secret", "producer:\n  a: &a [*a]"} {
		_, err := scan(t, text).Producer()
		assert.Equal(t, ErrProducerYAML, err, text)
	}
}
