// Package protocol describes a simulated message as Kafka would: its API, its fields under the
// names of Kafka 4.2's request log, and whether it tells its receiver anything new.
//
// The simulator's own structs must not be shown, because they have fields that no wire carries. A
// field is listed here only if it was checked against a recording in testdata or Kafka's source.
package protocol
