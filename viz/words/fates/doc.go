// Package fates words the table of fates: its cells, and where a history would go otherwise in
// Kafka.
package fates
