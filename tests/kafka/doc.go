// Package kafka tests `highwater audit` against three real Kafka brokers on loopback, and
// `highwater explain` against Kafka's error table. It runs on Linux, with the build tag full.
// The long runs are benchmarks; see docs/audit.md. For the script reproduce, see
// docs/reference/reproduce.md.
package kafka
