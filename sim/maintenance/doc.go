// Package maintenance holds an operator's work on a cluster, which is no part of Kafka: the state
// of a rolling restart or of a broker's removal, and plans for moving replicas.
package maintenance
