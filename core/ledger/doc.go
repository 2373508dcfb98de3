// Package ledger holds what applications keep beside Kafka: the records that a producer's has
// taken, and the results or the table that a consumer's has saved.
// A record's key and value are its ID.
package ledger
