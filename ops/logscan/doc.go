// Package logscan reads the logs of Kafka brokers and clients as people save them, and counts the
// messages that ops/pasted recognises.
//
//	file ─▶ unpack, decode ─▶ lines ─▶ unwrap JSON ─▶ entries with stack traces ─▶ Report
//
// Errors that are not recognised and files that are skipped are part of the report.
package logscan
