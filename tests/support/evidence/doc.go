// Package evidence describes what real Kafka brokers returned when tests/kafka/reproduce repeated
// the four failures of compaction. The book's passages about those runs are generated from it.
package evidence
