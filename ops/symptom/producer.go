package symptom

import (
	"highwater/explain/delivery"
	"highwater/text/amount"
)

// clientTexts begin the keys of the causes that differ between clients.
var clientTexts = map[string]string{
	delivery.Librdkafka: "librdkafka", delivery.DotNet: "librdkafka",
	delivery.KafkaPython: "python", delivery.Sarama: "sarama", delivery.KafkaJS: "kafkajs",
	delivery.KafkaGo: "kafka-go", delivery.RubyKafka: "ruby", delivery.Scala: "scala",
	delivery.Other: "other",
}

// producer uses only the stated values of a client that is not Java's.
func (l *list) producer(s delivery.Settings) {
	l.area = "area-producer"
	values := map[string]string{}
	for _, f := range delivery.Fields() {
		if s.Matters(f) {
			values[f.Name] = s.Words(f, amount.EN)
			l.fill(f.Name, s.Words(f, l.lang))
		}
	}
	client := clientTexts[s.Given(delivery.Client)]
	defaults := client
	if s.Given(delivery.Client) == "" && s.Given(delivery.Idempotence) == "" {
		defaults = "java"
		delete(values, delivery.Idempotence) // it depends on the release
	}
	for _, name := range l.unread {
		values[name] = "unread"
	}
	if s.Given(delivery.Client) == delivery.KafkaGo && values[delivery.Acks] == "0" {
		delete(values, delivery.Acks) // its two constructors differ in what 0 means
	}
	acks := values[delivery.Acks]
	if s.Given(delivery.Acks) != "" {
		l.excludeIf(acks == "all", "acks-leader", "minimum-bypassed")
		l.excludeIf(acks == "0" || acks == "1", "one-copy")
	}
	l.damage(values, defaults)
	l.waiting(values, client)

	l.symptom("skew")
	l.add("keys-decide", "partition-count", "other-hash", "partition-order")

	l.symptom("too-large")
	l.add("size-limits")

	transacts := values[delivery.Transactional] == "true"
	l.symptom("transaction")
	l.addBy(delivery.Transactional, transacts, "isolation", "fenced", "transaction-log",
		"offset-gaps", "transaction-calls", "transaction-offsets")
	l.addIf(transacts && client == "", "spring-transaction")

	for _, symptom := range []string{"counts", "lag-stays"} {
		l.alsoExplains(symptom)
		l.addIf(transacts, "offset-gaps")
	}

	l.symptom("ignored")
	l.add("client-settings", "minimum-bypassed", "compression")
	l.addIf(client == "", "java-old-names", "java-buffer", "spring-properties")
}

// damage names the defaults of a client, unless that is "".
func (l *list) damage(values map[string]string, client string) {
	acks, idempotence := values[delivery.Acks], values[delivery.Idempotence]
	idempotent := idempotence == "true" || values[delivery.Transactional] == "true"
	resends := values[delivery.Retries] != "0" &&
		(acks != "0" || client == clientTexts[delivery.Sarama]) // it retries a broken connection
	other := client != ""

	l.symptom("lost")
	l.addBy(delivery.Acks, acks == "0", "acks-none")
	l.addIf(acks == "1", "acks-leader")
	l.addBy(delivery.Retries, values[delivery.Retries] == "0", "no-retries")
	l.addIf(other && acks == "", client+"-defaults")
	l.add("unchecked", "no-flush")
	l.addIf(acks != "0" && acks != "1", "one-copy")
	l.addIf(other && acks != "", client+"-defaults")
	l.add("not-read", "expired-at-once")
	l.add("size-limits")

	l.symptom("duplicates")
	l.addIf(!idempotent && resends, "retry-duplicates")
	l.addIf(other && !idempotent, client+"-defaults")
	l.add("sent-again", "restarted", "read-again")

	l.symptom("order")
	overtakes := !idempotent && resends && values[delivery.InFlight] != "1"
	l.addIf(overtakes && l.setup.States(delivery.InFlight), "retry-overtaken")
	l.add("partition-order")
	l.addIf(overtakes, "retry-overtaken")
	if !idempotent && resends {
		l.addBy(delivery.InFlight, values[delivery.InFlight] == "1", "one-in-flight")
	}
	l.add("added-partitions")
	l.addIf(other && !idempotent, client+"-defaults")
}

func (l *list) waiting(values map[string]string, client string) {
	java := client == ""
	deadline := client + "-deadline"
	if java && values[delivery.DeliveryTimeout] == "" {
		deadline = "old-java-deadline"
	} else if java {
		deadline = "java-deadline"
	}
	librdkafka := client == clientTexts[delivery.Librdkafka]

	l.symptom("timeout")
	l.add(deadline)
	l.addIf(java, "java-metadata")
	l.add("unreachable", "leader-down", "backlog", "idle-connection")

	l.alsoExplains("outage")
	l.add("default-replicas", "last-in-sync", "leader-down", "unreachable")

	l.symptom("no-retry")
	l.addIf(values[delivery.Retries] == "0", "no-retries")
	l.addIf(values[delivery.Acks] == "0", "acks-none")
	l.add(deadline)
	l.addIf(java, "java-metadata")
	l.add("retriable-only")
	l.addIf(java || librdkafka, "reconnects")

	l.symptom("hangs")
	l.addIf(values[delivery.Transactional] == "true", "transaction-log")
	l.addIf(values[delivery.Acks] == "0", "acks-none")
	l.addIf(java, "java-metadata")
	l.add(deadline, "unchecked")
	l.addIf(java || librdkafka, "reconnects")

	l.symptom("slow")
	l.addIf(java, "java-buffer")
	l.addIf(librdkafka, "librdkafka-queue")
	l.addIf(client == clientTexts[delivery.KafkaGo], "kafka-go-batch")
	l.add("one-by-one", "compression")
	l.addIf(values[delivery.Acks] == "all", "acks-latency")
}
