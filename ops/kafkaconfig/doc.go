// Package kafkaconfig reads topic and broker configs in the forms that operators have them, and
// resolves them with Kafka's precedence.
//
// Scan reads a paste, which may mix prose, documents and code. Each kind of config selects its
// settings from that one Text.
//
// Parse turns one file into entries. Resolve picks those of one topic and records where each value
// came from. A setting in the input is used, reported in a Note or rejected with an error. Notes
// never contain the values of unknown settings, which may be passwords.
package kafkaconfig
