// Package connection is what Kafka's NetworkClient keeps of a connection to a broker, and its rules
// for backoffs, timeouts and the choice of a broker. The producer and the consumer share it.
package connection
